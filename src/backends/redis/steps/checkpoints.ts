/**
 * Reads the checkpoints of jobs, delivers signals, and copies the checkpoints of a job to its replay.
 * `StepField` in `lua/key-map/keys.ts` describes the storage layout.
 */

import type { JobDefinition, JobId, Payload } from '../../../core/job.ts'
import { SignalCode } from '../../../lua/key-map/codes.ts'
import { Key, StepField } from '../../../lua/key-map/keys.ts'
import { StepHeader, ValueKind } from '../../../lua/key-map/records.ts'
import {
  inheritedSignal,
  type JobSteps,
  LAST_CHECKPOINT,
  type NewSignal,
  outcomeWhenFinished,
  type Reply,
  type Request,
  SIGNALS_MAX,
  type SignalOutcome,
  STEPS_PAGE,
  signalsAfter,
} from '../../protocol/index.ts'
import type { QueueContext } from '../archive/buckets.ts'
import { firstPage, seriesOf, withArchived } from '../archive/lookup.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { unlessCorrupt } from '../jobs/control.ts'
import { type EnqueueContext, enqueue } from '../jobs/enqueue.ts'
import { parseJson } from '../jobs/record.ts'
import { states, stepArguments, stepBytes } from '../jobs/update.ts'
import {
  bufferOf,
  decodeLetter,
  hasMissing,
  hasMissingEntry,
  listOf,
  numberOf,
  optionalText,
  storedValue,
  textOf,
} from '../reply.ts'
import { BATCH, chunksOf, groupByQueue, mapInBatches, type RedisSession, splitJobId } from '../session.ts'
import { valueArgument } from '../value-argument.ts'

export async function steps(
  session: RedisSession,
  { queries, headsOnly }: Request<'job.steps'>,
): Promise<Reply<'job.steps'>> {
  const jobs: (JobSteps | null)[] = queries.map(() => null)
  let nowMs = 0
  const calls = groupByQueue(queries, ({ id }) => id).map(async ({ queue, items }) => {
    for (let readCount = 0; readCount < items.length; ) {
      const batch = items.slice(readCount, readCount + BATCH.reads)
      const perJob = batch.flatMap(({ item, idInQueue }) => [idInQueue, item.after])
      const args = [STEPS_PAGE, BATCH.bytes, headsOnly ? 1 : 0, ...perJob]
      const [now, ...pages] = listOf(await session.runOnJobs('job_steps', queue, args, hasMissingEntry))
      for (const [position, { item, idInQueue, index }] of batch.slice(0, pages.length).entries()) {
        const page = await withArchivedSteps({ session, queue }, idInQueue, item.after, pages[position] ?? null)
        jobs[index] = page === null ? null : decodePage(listOf(page))
      }
      // Cluster nodes have different clocks. Use the earliest, so that no wait is considered over too soon.
      nowMs = Math.min(nowMs || Number.POSITIVE_INFINITY, numberOf(now))
      // The script stops when its reply is full, so it may have read only part of the batch.
      readCount += pages.length
    }
  })
  await Promise.all(calls)
  return { jobs, nowMs }
}

function withArchivedSteps(context: QueueContext, id: string, after: number, reply: RedisReply): Promise<RedisReply> {
  const args = [STEPS_PAGE, BATCH.bytes, 0, id, after]
  return withArchived(context, id, reply, {
    kinds: ValueKind.CHECKPOINT,
    runOf: (row) => row && listOf(row)[4],
    reread: async () => listOf(await context.session.run('job_steps', context.queue, args))[1] ?? null,
    merge(row, values) {
      const unread = seriesOf(values, ValueKind.CHECKPOINT).filter(([number]) => number > after)
      const page = firstPage(unread, STEPS_PAGE, BATCH.bytes)
      return [page.flat(), Number(page.length < unread.length), ...listOf(row).slice(2)]
    },
  })
}

const decodePage = ([records, more, signals, signalCount]: readonly RedisReply[]): JobSteps => ({
  steps: decodeEntries(listOf(records)),
  more: more === 1,
  signals: decodeEntries(listOf(signals)).map(({ head, ...rest }) => ({
    ...rest,
    name: parseJson<string>(head, 'signal'),
  })),
  signalCount: numberOf(signalCount),
})

interface Entry {
  readonly number: number
  readonly at: number
  readonly head: string
  readonly value: Payload
}

const TIME_DIGITS = 13

/**
 * Decodes pairs of a number and an entry. An entry consists of a timestamp, a line of JSON and the value. A corrupt
 * entry gets an empty head, which makes its reader fail.
 */
function decodeEntries(pairs: readonly RedisReply[]): readonly Entry[] {
  return Array.from({ length: pairs.length / 2 }, (_, index) => {
    const bytes = bufferOf(pairs[2 * index + 1])
    const headEnd = bytes.indexOf('\n')
    return {
      number: numberOf(pairs[2 * index]),
      at: Number(bytes.toString('latin1', 0, TIME_DIGITS)),
      head: bytes.toString('utf8', TIME_DIGITS, headEnd),
      value: storedValue(bytes.subarray(headEnd + 1)) ?? '',
    }
  })
}

const SIGNAL_OUTCOMES: Readonly<Record<string, Extract<SignalOutcome, string> | 'damaged'>> = {
  [SignalCode.WOKE_JOB]: 'delivered',
  [SignalCode.STORED]: 'stored',
  [SignalCode.TOO_MANY]: 'full',
  [SignalCode.JOB_FINISHED]: 'already_terminal',
  [SignalCode.NOT_FOUND]: 'not_found',
  [SignalCode.CORRUPT]: 'damaged',
}

/**
 * Runs the scripts sequentially to preserve the order of the signals. Calls `onReady` for queues in which a job was
 * woken.
 */
export async function signal(
  session: RedisSession,
  { signals }: Request<'job.signal'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.signal'>> {
  const outcomes: SignalOutcome[] = signals.map(() => 'not_found')
  for (const { queue, items } of groupByQueue(signals, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.moves, ({ item }) => item.value.length)) {
      const args = chunk.flatMap(({ item, idInQueue }) => [idInQueue, ...signalArguments(item)])
      const letters = textOf(await session.runOnJobs('job_signal', queue, [SIGNALS_MAX, ...args], hasMissing))
      if (letters.includes(SignalCode.WOKE_JOB)) onReady(queue)
      for (const [position, { item, idInQueue, index }] of chunk.entries()) {
        const outcome = unlessCorrupt(decodeLetter(SIGNAL_OUTCOMES, letters[position]), item.id)
        outcomes[index] =
          outcome === 'already_terminal' ? await signalFinished(session, { queue, idInQueue }, item, onReady) : outcome
      }
    }
  }
  return { outcomes }
}

const signalArguments = ({ key, name, value }: Omit<NewSignal, 'id'>): readonly RedisArgument[] => [
  key,
  JSON.stringify(name),
  valueArgument(value),
]

interface JobAddress {
  readonly queue: string
  readonly idInQueue: string
}

/** Returns the replays of a finished job, and whether the job has seen a signal with this key. */
async function readFinished(
  session: RedisSession,
  { queue, idInQueue }: JobAddress,
  key = '',
): Promise<{ readonly replayIds: readonly JobId[]; readonly isDuplicate: boolean }> {
  const [isDuplicate, entries] = listOf(await session.run('signal_finished', queue, [idInQueue, key]))
  return { replayIds: await storedReplays(session, listOf(entries).map(textOf)), isDuplicate: isDuplicate === 1 }
}

async function storedReplays(session: RedisSession, listed: readonly JobId[]): Promise<readonly JobId[]> {
  // A replay that is listed only once may never have been stored (see `signal_forward.lua`).
  const unconfirmed = listed.filter((id) => listed.indexOf(id) === listed.lastIndexOf(id))
  const found = (await states(session, { ids: unconfirmed })).states
  const missing = unconfirmed.filter((_, index) => found[index] === null)
  return [...new Set(listed)].filter((id) => !missing.includes(id))
}

export async function replays(session: RedisSession, { ids }: Request<'job.replays'>): Promise<Reply<'job.replays'>> {
  const batching = { idOf: (id: JobId) => id, maxItems: BATCH.reads, fallback: '' }
  const headers = await mapInBatches(ids, batching, async (queue, chunk) => {
    const key = session.keys(queue).key(Key.steps)
    const fields = chunk.map(({ idInQueue }) => StepField.HEADER + idInQueue)
    return listOf(await session.servers.command('HMGET', key, [key, ...fields])).map((text) => optionalText(text) ?? '')
  })
  const reads = headers.map((header) =>
    header.startsWith(StepHeader.DELETED_PREFIX)
      ? []
      : storedReplays(session, header.split(StepHeader.REPLAY_PREFIX).slice(1)),
  )
  return { replays: await Promise.all(reads) }
}

export async function linkReplays(
  session: RedisSession,
  { links }: Request<'job.linkReplays'>,
): Promise<Reply<'job.linkReplays'>> {
  await Promise.all(links.map(({ source, replay }) => listUnderSource(session, { id: replay, replayOf: source }, 2)))
  return {}
}

async function signalFinished(
  session: RedisSession,
  job: JobAddress,
  sent: NewSignal,
  onReady: (queue: string) => void,
): Promise<SignalOutcome> {
  const { replayIds, isDuplicate } = await readFinished(session, job, sent.key)
  const outcome = outcomeWhenFinished(replayIds, isDuplicate)
  if (outcome !== 'already_terminal' || sent.keepIf === undefined) return outcome
  if ((await states(session, { ids: [sent.id] })).states[0] !== sent.keepIf) return outcome
  const args = [SIGNALS_MAX, job.idInQueue, ...signalArguments(sent)]
  const [code, number, pending = []] = listOf(await session.run('signal_keep', job.queue, args))
  // These replays are being enqueued, and may have copied the job's signals already.
  for (const { queue, items } of groupByQueue(listOf(pending).map(textOf), (id) => id))
    for (const { item: id, idInQueue } of items) {
      const copy = inheritedSignal({ ...sent, number: numberOf(number) })
      const isEnqueued = (await session.run('job_inherit', queue, [idInQueue, 0, ...signalArguments(copy)])) === 0
      if (isEnqueued) await signal(session, { signals: [{ ...copy, id, keepIf: sent.keepIf }] }, onReady)
    }
  return unlessCorrupt(decodeLetter(SIGNAL_OUTCOMES, textOf(code)), sent.id)
}

export const inheritsSteps = ({ steps }: JobDefinition): boolean => steps !== undefined

/**
 * Stores the inherited checkpoints before the job, in batches, so that no claim finds the job without them. Maintenance
 * removes checkpoints whose job was never stored.
 */
export async function enqueueWithSteps(
  context: EnqueueContext,
  request: Request<'job.enqueue'>,
): Promise<Reply<'job.enqueue'>> {
  const { session, registry } = context
  const groups = groupByQueue(request.jobs, ({ id }) => id)
  const entries = groups.flatMap(({ queue, items }) =>
    items.filter(({ item }) => inheritsSteps(item)).map((each) => ({ queue, ...each })),
  )
  for (const queue of new Set(entries.map((entry) => entry.queue)))
    if (!(await session.detectTopic(queue))) await registry.register(queue)
  await Promise.all(entries.map((entry) => inherit(session, entry, entry.item)))
  const reply = await enqueue(context, request)
  // A failure here must not hide the enqueue's result. Maintenance deletes unused checkpoints, and an unconfirmed
  // replay counts for as long as it is stored.
  await Promise.allSettled(
    entries.map(async ({ queue, idInQueue, index, item }) => {
      const outcome = reply.results[index]?.outcome
      if (outcome === 'created') await listUnderSource(session, item, 2)
      // Another bulk replay may pass the rate limit with the same id, and needs the checkpoints that it has stored.
      else if (outcome !== 'refused') await session.run('job_inherit', queue, [idInQueue, 0])
    }),
  )
  return reply
}

async function inherit(session: RedisSession, { queue, idInQueue }: JobAddress, replay: JobDefinition): Promise<void> {
  const addSignals = async (signals: JobDefinition['signals'] = []): Promise<void> => {
    for (const chunk of chunksOf(signals, BATCH.moves, ({ value }) => value.length))
      await session.run('job_inherit', queue, [idInQueue, 0, ...chunk.flatMap(signalArguments)])
  }
  for (const chunk of chunksOf(replay.steps ?? [], STEPS_PAGE, stepBytes))
    await session.run('job_inherit', queue, [idInQueue, chunk.length, ...chunk.flatMap(stepArguments)])
  await addSignals(replay.signals)
  // From here on, the sender of a signal passes it to the replay.
  const signalCount = await listUnderSource(session, replay, 1)
  if (replay.replayOf === null || signalCount <= (replay.signalsSeen ?? Infinity)) return
  const [source] = (await steps(session, { queries: [{ id: replay.replayOf, after: LAST_CHECKPOINT }] })).jobs
  await addSignals(signalsAfter(replay.signalsSeen, source?.signals))
}

/** Returns the signal count of the source, or -1 if there is no source. */
async function listUnderSource(
  session: RedisSession,
  { id, replayOf }: Pick<JobDefinition, 'id' | 'replayOf'>,
  times: 1 | 2,
): Promise<number> {
  const source = replayOf === null ? null : splitJobId(replayOf)
  if (source === null) return -1
  const args = [source.idInQueue, id, times]
  return numberOf(await session.runOnJobs('signal_forward', source.queue, args, (reply) => reply === -1))
}
