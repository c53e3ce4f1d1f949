/**
 * Reads the checkpoints of jobs, delivers signals, and copies the checkpoints of a job to its replay.
 * `StepField` in `lua/key-map/keys.ts` describes the storage layout.
 */

import type { JobDefinition, JobId, Payload } from '../../../core/job.ts'
import { SignalCode } from '../../../lua/key-map/codes.ts'
import { Key, StepField } from '../../../lua/key-map/keys.ts'
import { Encoding, SignalHead, StepHeader, ValueKind } from '../../../lua/key-map/records.ts'
import {
  inheritedSignal,
  type JobSteps,
  LAST_CHECKPOINT,
  type NewSignal,
  outcomeWhenFinished,
  type ReplayLink,
  type Reply,
  type Request,
  SIGNALS_MAX,
  type SignalOutcome,
  STEPS_PAGE,
  type StepQuery,
  type StoredSignal,
  signalsAfter,
  validationField,
  withOmittedValue,
} from '../../protocol/index.ts'
import type { QueueContext } from '../archive/buckets.ts'
import { firstPage, seriesOf, withArchived } from '../archive/lookup.ts'
import type { RedisArgument, RedisReply } from '../connection/servers.ts'
import { DamagedJobs, unlessCorrupt } from '../jobs/control.ts'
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
import { BATCH, chunksOf, groupByQueue, mapInBatches, type RedisSession } from '../session.ts'
import { valueArgument } from '../value-argument.ts'

export async function steps(session: RedisSession, request: Request<'job.steps'>): Promise<Reply<'job.steps'>> {
  const { queries, headsOnly = false } = request
  const jobs: (JobSteps | null)[] = queries.map(() => null)
  let nowMs = 0
  const calls = groupByQueue(queries, ({ id }) => id).map(async ({ queue, items }) => {
    for (let readCount = 0; readCount < items.length; ) {
      const batch = items.slice(readCount, readCount + BATCH.reads)
      const perJob = batch.flatMap(({ item, idInQueue }) => [idInQueue, item.after])
      const args = [...pageArguments(request), ...perJob]
      const [now, ...pages] = listOf(await session.runOnJobs('job_steps', queue, args, hasMissingEntry))
      for (const [position, { item, idInQueue, index }] of batch.slice(0, pages.length).entries()) {
        const query = { ...request, id: idInQueue, after: item.after }
        const page = await withArchivedSteps({ session, queue }, query, pages[position] ?? null)
        jobs[index] = page === null ? null : decodePage(listOf(page), headsOnly)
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

type PageOptions = Pick<Request<'job.steps'>, 'headsOnly' | 'firstOnly'>

const pageArguments = ({ headsOnly, firstOnly }: PageOptions): readonly RedisArgument[] => [
  STEPS_PAGE,
  BATCH.bytes,
  headsOnly ? 1 : 0,
  firstOnly ? 1 : 0,
]

/** The checkpoints of an archived job are compressed together, so even their heads cost a read of all values. */
function withArchivedSteps(
  context: QueueContext,
  query: StepQuery & PageOptions,
  reply: RedisReply,
): Promise<RedisReply> {
  const { id, after, headsOnly, firstOnly } = query
  const args = [...pageArguments(query), id, after]
  return withArchived(context, id, reply, {
    kinds: ValueKind.CHECKPOINT,
    runOf: (row) => row && listOf(row)[4],
    reread: async () => listOf(await context.session.run('job_steps', context.queue, args))[1] ?? null,
    merge(row, values) {
      const unread = seriesOf(values, ValueKind.CHECKPOINT).filter(([number]) => number > after)
      const entries = headsOnly ? unread.map(([number, entry]) => [number, withSizeAsValue(entry)] as const) : unread
      const page = firstPage(entries, firstOnly ? 1 : STEPS_PAGE, BATCH.bytes)
      return [page.flat(), Number(page.length < unread.length), ...listOf(row).slice(2)]
    },
  })
}

/** Does what job_steps.lua does for `heads_only`. */
function withSizeAsValue(entry: Buffer): Buffer {
  const valueStart = entry.indexOf('\n') + 1
  const size = entry.length - valueStart - Encoding.JSON.length
  return Buffer.concat([entry.subarray(0, valueStart), Buffer.from(Encoding.JSON + size)])
}

const decodePage = ([records, more, signals, signalCount]: readonly RedisReply[], headsOnly: boolean): JobSteps => ({
  steps: decodeEntries(listOf(records)).map((step) => (headsOnly ? withOmittedValue(step, Number(step.value)) : step)),
  more: more === 1,
  signals: decodeEntries(listOf(signals)).map(({ head, ...rest }) => ({
    ...rest,
    name: parseJson<string>(head, 'signal'),
    ...validationField(head.endsWith(SignalHead.VALIDATED)),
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
  { signals, isShared }: Request<'job.signal'>,
  onReady: (queue: string) => void,
): Promise<Reply<'job.signal'>> {
  const outcomes: SignalOutcome[] = signals.map(() => 'not_found')
  const damaged = new DamagedJobs(isShared)
  for (const { queue, items } of groupByQueue(signals, ({ id }) => id)) {
    for (const chunk of chunksOf(items, BATCH.moves, ({ item }) => item.value.length)) {
      const args = chunk.flatMap(({ item, idInQueue }) => [idInQueue, ...signalArguments(item)])
      const letters = textOf(await session.runOnJobs('job_signal', queue, [SIGNALS_MAX, ...args], hasMissing))
      if (letters.includes(SignalCode.WOKE_JOB)) onReady(queue)
      for (const [position, { item, idInQueue, index }] of chunk.entries()) {
        const outcome = damaged.check(decodeLetter(SIGNAL_OUTCOMES, letters[position]), item.id)
        outcomes[index] =
          outcome === 'already_terminal' ? await signalFinished(session, { queue, idInQueue }, item, onReady) : outcome
      }
    }
  }
  return { outcomes, ...damaged.reply }
}

export const signalHead = ({ name, isValidated }: Pick<StoredSignal, 'name' | 'isValidated'>): string =>
  JSON.stringify(name) + (isValidated ? SignalHead.VALIDATED : '')

const signalArguments = (signal: Omit<NewSignal, 'id'>): readonly RedisArgument[] => [
  signal.key,
  signalHead(signal),
  valueArgument(signal.value),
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
  await listUnderSources(session, links, 2)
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
      const isEnqueued = (await session.run('job_inherit', queue, [idInQueue, 0, 1, ...signalArguments(copy)])) === 0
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
  await inherit(session, entries.flatMap(inheritedParts))
  const linked = entries.filter(({ item }) => item.replayOf !== null)
  // From here on, the sender of a signal passes it to the replay.
  const signalCounts = await listUnderSources(session, linked.map(linkOf), 1)
  const outdated = linked.filter(({ item }, at) => (signalCounts[at] ?? -1) > (item.signalsSeen ?? Infinity))
  await inherit(session, (await Promise.all(outdated.map((entry) => lateSignalParts(session, entry)))).flat())
  const reply = await enqueue(context, request)
  // A failure here must not hide the enqueue's result. Maintenance deletes unused checkpoints, and an unconfirmed
  // replay counts for as long as it is stored.
  const outcomeOf = ({ index }: ReplayEntry) => reply.results[index]?.outcome
  // Another bulk replay may pass the rate limit with the same id, and needs the checkpoints that it has stored.
  const unused = entries.filter((entry) => outcomeOf(entry) !== 'created' && outcomeOf(entry) !== 'refused')
  await Promise.allSettled([
    listUnderSources(session, linked.filter((entry) => outcomeOf(entry) === 'created').map(linkOf), 2),
    ...unused.map(({ queue, idInQueue }) => session.run('job_inherit', queue, [idInQueue, 0, 0])),
  ])
  return reply
}

interface ReplayEntry extends JobAddress {
  readonly item: JobDefinition
  readonly index: number
}

const linkOf = ({ item }: ReplayEntry): ReplayLink => ({ source: item.replayOf ?? '', replay: item.id })

/** Some checkpoints or signals of one replay, as arguments of `job_inherit.lua`. */
interface InheritedPart {
  readonly id: JobId
  readonly args: readonly RedisArgument[]
  readonly count: number
  readonly bytes: number
}

const signalBytes = ({ value }: Omit<NewSignal, 'id'>): number => value.length

function inheritedParts(entry: ReplayEntry): readonly InheritedPart[] {
  const { id, steps = [], signals } = entry.item
  const stepParts = chunksOf(steps, STEPS_PAGE, stepBytes).map((chunk) => ({
    id,
    args: [entry.idInQueue, chunk.length, 0, ...chunk.flatMap(stepArguments)],
    count: chunk.length,
    bytes: chunk.reduce((sum, step) => sum + stepBytes(step), 0),
  }))
  return [...stepParts, ...signalParts(entry, signals)]
}

const signalParts = (entry: ReplayEntry, signals: JobDefinition['signals'] = []): readonly InheritedPart[] =>
  chunksOf(signals, BATCH.moves, signalBytes).map((chunk) => ({
    id: entry.item.id,
    args: [entry.idInQueue, 0, chunk.length, ...chunk.flatMap(signalArguments)],
    count: chunk.length,
    bytes: chunk.reduce((sum, each) => sum + signalBytes(each), 0),
  }))

/** Copies the signals that the source has kept since the replay was prepared. */
async function lateSignalParts(session: RedisSession, entry: ReplayEntry): Promise<readonly InheritedPart[]> {
  const [source] = (await steps(session, { queries: [{ id: linkOf(entry).source, after: LAST_CHECKPOINT }] })).jobs
  return signalParts(entry, signalsAfter(entry.item.signalsSeen, source?.signals))
}

/** The calls of a queue are sequential, because the parts of one replay must keep their order. */
async function inherit(session: RedisSession, parts: readonly InheritedPart[]): Promise<void> {
  const sizeOf = ({ count, bytes }: InheritedPart): number => Math.max(bytes, (count * BATCH.bytes) / STEPS_PAGE)
  const calls = groupByQueue(parts, ({ id }) => id).map(async ({ queue, items }) => {
    for (const chunk of chunksOf(items, BATCH.updates, ({ item }) => sizeOf(item)))
      await session.run(
        'job_inherit',
        queue,
        chunk.flatMap(({ item }) => item.args),
      )
  })
  await Promise.all(calls)
}

/** Returns the signal count of each source, or -1 if it does not exist. */
function listUnderSources(
  session: RedisSession,
  links: readonly ReplayLink[],
  times: 1 | 2,
): Promise<readonly number[]> {
  const batching = { idOf: ({ source }: ReplayLink) => source, maxItems: BATCH.moves, fallback: -1 }
  return mapInBatches(links, batching, async (queue, chunk) => {
    const args = [times, ...chunk.flatMap(({ item, idInQueue }) => [idInQueue, item.replay])]
    const reply = await session.runOnJobs('signal_forward', queue, args, (counts) => listOf(counts).includes(-1))
    return listOf(reply).map(numberOf)
  })
}
