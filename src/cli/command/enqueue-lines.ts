/** Stores the jobs of `enqueue --jsonl`. A single `enqueueMany` validates all of them before it stores the first. */

import {
  type EnqueueOptions,
  type EnqueueRequest,
  type Holdfast,
  HoldfastError,
  isHoldfastError,
  type JobId,
} from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { UsageError } from '../input/arguments.ts'
import { inputFor, type JsonLine } from '../input/job-input.ts'

export function refuseSharedKey({ idempotencyKey, unique, debounce }: EnqueueOptions): void {
  if ((idempotencyKey ?? unique ?? debounce) !== undefined)
    throw new UsageError(
      '--jsonl: all lines would share one key and become one job; remove the idempotency, unique or debounce key',
    )
}

export async function enqueueLines(
  context: CommandContext,
  store: Holdfast,
  {
    type,
    lines,
    options,
  }: { readonly type: string; readonly lines: readonly JsonLine[]; readonly options: EnqueueOptions },
): Promise<readonly JobId[]> {
  const requests: EnqueueRequest[] = []
  for (const { location, value } of lines) {
    const warn = (text: string): void => context.warn(`${location}: ${text}`)
    const input = await inputFor({ ...context, warn }, store, type, value).catch((error: Error) => {
      throw new UsageError(`${location}: ${error.message}`)
    })
    requests.push({ job: type, input, options })
  }
  try {
    return (await store.enqueueMany(requests)).map(({ id }) => id)
  } catch (cause) {
    if (!isHoldfastError(cause)) throw cause
    throw new HoldfastError(cause.code, describeFailure(cause, lines), { details: cause.details, cause })
  }
}

/** Names the line, and says what was stored, because running the command again would repeat those jobs. */
function describeFailure(
  { message, category, details: { index, stored } }: HoldfastError,
  lines: readonly JsonLine[],
): string {
  if (typeof index === 'number') return `${lines[index]?.location}: ${message.replace(/^requests\[\d+\]: /, '')}`
  if (Array.isArray(stored)) {
    const count = stored.filter((id) => id !== null).length
    return `${count} of ${lines.length} jobs were enqueued, and the first missing one is ${lines[stored.indexOf(null)]?.location}: ${message}`
  }
  return category === 'caller' ? message : `the first lines may have been enqueued: ${message}`
}
