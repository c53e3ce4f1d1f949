/** Stores the jobs of `enqueue --jsonl`. A single `enqueueMany` validates all of them before it stores the first. */

import { setImmediate as nextTurn } from 'node:timers/promises'
import { type BatchObserver, observedEnqueueMany } from '../../client/bulk/bulk-admin.ts'
import {
  type EnqueueOptions,
  type EnqueueRequest,
  type Holdfast,
  HoldfastError,
  isHoldfastError,
  type JobHandle,
} from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { type FlagValues, UsageError } from '../input/arguments.ts'
import { inputFor, type JsonLine } from '../input/job-input.ts'
import { lineKeys } from '../input/line-keys.ts'
import { showNumber } from '../output/text.ts'
import { withDeferredSignal } from '../signals.ts'

interface Import {
  readonly type: string
  readonly lines: readonly JsonLine[]
  readonly options: EnqueueOptions
}

/** Both count jobs from the start of the file. The jobs between them have an unknown outcome. */
interface Progress {
  stored: number
  sent: number
}

export function refuseSharedKey({ key, topic, unique, debounce }: FlagValues): void {
  if ((unique ?? debounce) !== undefined || (key !== undefined && topic === undefined))
    throw new UsageError(
      '--jsonl: all lines would share one key and become one job; remove --key, --unique or --debounce. --idempotency-key gives each line its own key',
    )
}

export async function enqueueLines(
  context: CommandContext,
  store: Holdfast,
  file: Import,
): Promise<readonly JobHandle[]> {
  const requests = await toRequests(context, store, file)
  const progress: Progress = { stored: 0, sent: 0 }
  const interruption = (): string => `interrupted: ${describeProgress(file, progress)}`
  // A second signal exits without waiting for the store.
  const onExit = (): void => context.warn(interruption())
  process.once('exit', onExit)
  try {
    return await withDeferredSignal((stop) => {
      const observer: BatchObserver = {
        async beforeBatch(size) {
          // A signal that arrived during synchronous work is delivered only after a full turn of the event loop.
          await nextTurn().then(nextTurn)
          if (stop.aborted) throw new Error(interruption())
          progress.sent += size
        },
        afterBatch() {
          progress.stored = progress.sent
        },
      }
      return observedEnqueueMany(store, requests, observer)
    })
  } catch (cause) {
    if (!isHoldfastError(cause)) throw cause
    throw new HoldfastError(cause.code, describeFailure(cause, file, progress), { details: cause.details, cause })
  } finally {
    process.off('exit', onExit)
  }
}

async function toRequests(
  context: CommandContext,
  store: Holdfast,
  { type, lines, options }: Import,
): Promise<readonly EnqueueRequest[]> {
  const keyOf = typeof options.idempotencyKey === 'string' ? lineKeys(options.idempotencyKey) : null
  const requests: EnqueueRequest[] = []
  for (const { location, value } of lines) {
    const warn = (text: string): void => context.warn(`${location}: ${text}`)
    try {
      requests.push({
        job: type,
        options: keyOf === null ? options : { ...options, idempotencyKey: keyOf(value) },
        input: await inputFor({ ...context, warn }, store, type, value),
      })
    } catch (error) {
      throw new UsageError(`${location}: ${(error as Error).message}`)
    }
  }
  return requests
}

function describeFailure({ message, category, details }: HoldfastError, file: Import, progress: Progress): string {
  const { index, stored: ids } = details
  if (typeof index === 'number') return `${file.lines[index]?.location}: ${message.replace(/^requests\[\d+\]: /, '')}`
  if (Array.isArray(ids)) {
    const stored = ids.indexOf(null)
    const sent = ids.findLastIndex((id) => id !== null) + 1
    return `${describeProgress(file, { stored, sent })}: ${message}`
  }
  return category === 'caller' && progress.stored === 0 ? message : `${describeProgress(file, progress)}: ${message}`
}

/** Says where to continue, because running the command again without a key would repeat the stored jobs. */
function describeProgress({ lines, options }: Import, { stored, sent }: Progress): string {
  const line = (count: number): string => `line ${lines[count - 1]?.number}`
  const parts = [`${showNumber(stored)} of ${showNumber(lines.length)} jobs were enqueued`]
  if (stored > 0) parts.push(`the last stored line is ${line(stored)}`)
  if (sent > stored) parts.push(`${line(stored + 1)} to ${line(sent)} may also be stored`)
  if (options.idempotencyKey !== undefined) parts.push('run the same command again to enqueue the rest')
  else if (sent > stored) parts.push('check with holdfast jobs before you send the rest')
  else if (stored < lines.length) parts.push(`continue from ${line(stored + 1)}`)
  return parts.join('; ')
}
