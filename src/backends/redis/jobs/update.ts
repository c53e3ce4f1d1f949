/**
 * Stores job updates (progress, logs, checkpoints and live output), and reads logs and states. A job's log is one hash
 * value that is trimmed as it grows.
 */

import { HoldfastError } from '../../../core/errors.ts'
import type { JobId, JobState, Payload } from '../../../core/job.ts'
import { AckCode } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { ValueKind } from '../../../lua/key-map/records.ts'
import type { AckResult, Checkpoint, JobUpdate, LogQuery, Reply, Request, StoredLogLine } from '../../protocol/index.ts'
import { findValues } from '../archive/lookup.ts'
import type { RedisArgument } from '../connection/servers.ts'
import { STATES } from '../dependencies/dependencies.ts'
import { decodeLetter, hasGoneFlag, hasMissing, optionalText, storedValue, textOf } from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, mapInBatches, type RedisSession } from '../session.ts'
import { valueArgument } from '../value-argument.ts'
import { readOutputs } from './read.ts'

export const ACK_RESULTS: Readonly<Record<string, AckResult>> = {
  [AckCode.APPLIED]: 'applied',
  [AckCode.ALREADY_APPLIED]: 'alreadyApplied',
  [AckCode.CANCELLED]: 'cancelled',
  [AckCode.LEASE_LOST]: 'leaseLost',
  [AckCode.GONE]: 'gone',
}

/**
 * Estimates how much an update adds to the cost of a call. Appending rewrites the stored log, so the estimate includes
 * the lines that this attempt has already logged, and an allowance for earlier attempts.
 */
export function updateBytes({ progress, lines, maxLogLines, steps = [], emitted }: JobUpdate): number {
  const outputBytes = emitted?.reduce((sum, { data }) => sum + data.length + CHUNK_OVERHEAD_BYTES, 0) ?? 0
  const valueBytes = steps.reduce((sum, step) => sum + stepBytes(step), outputBytes + (progress?.length ?? 0))
  const lastLine = lines.at(-1)
  if (lastLine === undefined) return valueBytes
  const newLineBytes = lines.reduce((sum, { text }) => sum + text.length, 0)
  const storedLineBytes = Math.min(maxLogLines, lastLine.number) * Math.max(LINE_BYTES_MIN, newLineBytes / lines.length)
  return valueBytes + newLineBytes + storedLineBytes + maxLogLines * EARLIER_BYTES_PER_LINE
}

const CHUNK_OVERHEAD_BYTES = 100
const LINE_BYTES_MIN = 150
const EARLIER_BYTES_PER_LINE = 40

/** Encodes one update as the arguments that `apply_updates.lua` decodes. */
export function updateArguments(
  { progress, lines, maxLogLines, steps = [], emitted = [] }: JobUpdate,
  { idInQueue, token }: { readonly idInQueue: string; readonly token: string },
): readonly RedisArgument[] {
  const epoch = token.slice(0, token.indexOf(':'))
  const args: RedisArgument[] = [
    idInQueue,
    token,
    progress === null ? '' : valueArgument(progress),
    maxLogLines,
    countsArgument(lines.length, steps.length, emitted.length),
    ...lines.map(({ number, text }) => `${epoch} ${number} ${text}`),
  ]
  for (const step of steps) args.push(...stepArguments(step))
  for (const { end, data } of emitted) args.push(valueArgument(data, `${end} `))
  return args
}

/** Encodes `<lines>+<steps>+<chunks>`, leaving out the step and chunk counts that are zero. */
function countsArgument(lines: number, steps: number, chunks: number): RedisArgument {
  if (chunks > 0) return `${lines}+${steps === 0 ? '' : steps}+${chunks}`
  return steps === 0 ? lines : `${lines}+${steps}`
}

export const stepBytes = ({ head, value }: Checkpoint): number => head.length + value.length

/** Encodes one checkpoint as the arguments that `checkpoint_store.lua` decodes. */
export function stepArguments({ number, takes, freesKey, head, value }: Checkpoint): readonly RedisArgument[] {
  return [number, freesKey === true ? `-${takes}` : (takes ?? ''), valueArgument(value, `${head}\n`)]
}

export async function applyUpdates(
  session: RedisSession,
  { updates }: Request<'job.update'>,
): Promise<Reply<'job.update'>> {
  const ackResults: AckResult[] = updates.map(() => 'gone')
  const calls = groupByQueue(updates, ({ id }) => id).flatMap(({ queue, items }) =>
    chunksOf(items, BATCH.updates, ({ item }) => updateBytes(item)).map(async (chunk) => {
      // Every step takes this path, and flatMap is slow.
      const args: RedisArgument[] = [chunk.length]
      for (const { item, idInQueue } of chunk) args.push(...updateArguments(item, { idInQueue, token: item.token }))
      const reply = await session.unlessDown(queue, () => session.runOnJobs('job_update', queue, args, hasGoneFlag))
      const letters = reply === undefined ? null : textOf(reply)
      chunk.forEach(({ index }, position) => {
        ackResults[index] = letters === null ? 'unavailable' : decodeLetter(ACK_RESULTS, letters[position])
      })
    }),
  )
  await Promise.all(calls)
  return { ackResults }
}

/** `<lease epoch> <line number> <text>` */
const LOG_LINE = /^(\d+) (\d+) ([\s\S]*)$/

export async function logs(session: RedisSession, { queries }: Request<'job.logs'>): Promise<Reply<'job.logs'>> {
  const batching = { idOf: ({ id }: LogQuery) => id, maxItems: BATCH.values, fallback: [] }
  const logsByQuery = await mapInBatches(queries, batching, async (queue, chunk) => {
    const read = () => findValues({ session, queue }, chunk, { role: Key.logs, kind: ValueKind.LOG })
    const wasTopic = session.isTopic(queue)
    let found = await read()
    const isMissing = found.some(({ value, run }) => value === null && run === null)
    if (!wasTopic && isMissing && (await session.detectTopic(queue))) found = await read()
    return chunk.map(({ item }, position) => parseLog(optionalText(found[position]?.value), item))
  })
  return { logs: logsByQuery }
}

export function parseLog(text: string | null, { id, after, limit }: LogQuery): readonly StoredLogLine[] {
  if (text === null) return []
  // The first line is a header, and the text ends with a line feed.
  const lines = text
    .split('\n')
    .slice(1, -1)
    .map((line) => parseLogLine(line, id))
  if (after === null) return lines.slice(0, limit)
  const isAfterCursor = ({ leaseEpoch, number }: StoredLogLine): boolean =>
    leaseEpoch > after.leaseEpoch || (leaseEpoch === after.leaseEpoch && number > after.number)
  return lines.filter(isAfterCursor).slice(0, limit)
}

function parseLogLine(line: string, id: string): StoredLogLine {
  const match = LOG_LINE.exec(line)
  if (match === null)
    throw new HoldfastError('STORE_CORRUPT', 'The log of a job in Redis is corrupt', {
      details: { outcome: 'refused', id },
    })
  const [, epoch, number, text = ''] = match
  return { leaseEpoch: Number(epoch), number: Number(number), text }
}

export async function states(
  session: RedisSession,
  { ids, withProgress, withOutputs, valueBytesMax }: Request<'job.states'>,
): Promise<Reply<'job.states'>> {
  const batching = { idOf: (id: JobId) => id, maxItems: BATCH.leases, fallback: null }
  const jobStates = await mapInBatches(ids, batching, async (queue, chunk): Promise<(JobState | null)[]> => {
    const args = chunk.map(({ idInQueue }) => idInQueue)
    const letters = textOf(await session.runOnJobs('job_states', queue, args, hasMissing))
    return chunk.map((_job, position) => decodeLetter(STATES, letters[position]))
  })
  return {
    states: jobStates,
    ...(withProgress === true && { progress: await readProgress(session, ids) }),
    ...(withOutputs === true && { outputs: await readOutputs(session, ids, valueBytesMax) }),
  }
}

function readProgress(session: RedisSession, ids: readonly JobId[]): Promise<readonly (Payload | null)[]> {
  return mapInBatches(ids, { idOf: (id) => id, maxItems: BATCH.values, fallback: null }, async (queue, chunk) => {
    const found = await findValues({ session, queue }, chunk, { role: Key.progress, kind: ValueKind.PROGRESS })
    return found.map(({ value }) => storedValue(value))
  })
}
