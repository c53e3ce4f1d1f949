/**
 * Where the promises of a machine are on its clock. A promise starts on that clock when its state is entered, and then
 * takes as long as it really runs. The time that it waits for a worker does not count.
 */
import { decodeValue } from '../../../backends/codec.ts'
import type { ClaimedJob, StoredJob } from '../../../backends/protocol/index.ts'
import { isTerminal, type JobId } from '../../../core/job.ts'
import type { StoredTask } from '../../../rules/entities/header.ts'
import { isStartMarker } from '../../../rules/entities/task.ts'
import type { Position } from '../../../rules/entities/timers.ts'
import type { QueuedMessage, SequenceReader } from './sequence-reader.ts'

/**
 * A promise can run for days. Once it has run this long, it holds back no message because of a restart, and no event
 * that was sent while it was running.
 */
export const CATCH_UP_MS = 60_000
/**
 * The promise that waits may need the slot of another promise of the instance, which only a held message would cancel.
 * So a running promise can outlive that message by at most this long. The waiting promise is still called afterwards.
 */
const OVERRUN_MS = 10_000
/** The events of a promise that started this promptly are already in order. */
const PROMPT_START_MS = 50

interface Run {
  /** When the promise was called, on the store's clock. */
  readonly startedAt: number
  readonly isRestart: boolean
}

/** `suspended` means that the promise has started and waits on purpose, so its time counts. */
type Status = Run | 'waiting' | 'suspended' | 'finished'

async function statusOf(job: StoredJob, now: number, reader: SequenceReader): Promise<Status> {
  const { state, progress, leaseExpiresAt } = job
  if (isTerminal(state)) return 'finished'
  const marker = progress === null ? null : decodeValue(progress)
  if (state === 'scheduled') {
    // A worker without a free slot also schedules a task.
    const hasSnoozed = progress !== null && (!isStartMarker(marker) || marker.hasSnoozed)
    if (hasSnoozed || (progress !== null && (await reader.hasCheckpoints(job.id)))) return 'suspended'
    // A longer wait without a marker is that of a promise which has started without storing one.
    return job.runAt - job.updatedAt > 2 * CATCH_UP_MS ? 'suspended' : 'waiting'
  }
  if (state !== 'running' || (leaseExpiresAt ?? now) < now) return 'waiting'
  if (progress === null) return 'waiting'
  const claimedAt = job.startedAt ?? now
  // The promise's own progress replaces the marker, so this may be a restart.
  if (!isStartMarker(marker)) return { startedAt: claimedAt, isRestart: true }
  return { startedAt: Math.max(claimedAt, marker.promiseStartedAt), isRestart: marker.promiseStartedAt < claimedAt }
}

/** Returns how long it takes until a task has run for `runMs` since its first call. It is infinite before that call. */
export async function remainingRunMs(
  ids: readonly JobId[],
  runMs: number,
  now: number,
  reader: SequenceReader,
): Promise<number> {
  for await (const { state, progress, startedAt } of reader.jobs(ids)) {
    if (isTerminal(state)) continue
    if (progress === null) return Number.POSITIVE_INFINITY
    const marker = decodeValue(progress)
    return (isStartMarker(marker) ? marker.promiseStartedAt : (startedAt ?? 0)) + runMs - now
  }
  return 0
}

const isCatchingUp = ({ startedAt, isRestart }: Run, now: number): boolean =>
  !isRestart || now - startedAt < CATCH_UP_MS

export class PromiseRuns {
  /** The start of each promise on the machine's clock. */
  readonly #starts: ReadonlyMap<JobId | undefined, number>
  readonly #statuses = new Map<JobId, Status>()
  /** The waiting results and events of the promises, in the order of the sequence. */
  #messages: readonly QueuedMessage[] = []

  constructor(
    private readonly tasks: readonly StoredTask[],
    readonly now: number,
  ) {
    this.#starts = new Map(tasks.flatMap(({ id, at }) => (at === undefined ? [] : [[id, at]])))
  }

  /** `finishedTask` is the task whose result `head` carries. A machine with one promise then needs no read. */
  async read(head: ClaimedJob, finishedTask: JobId | undefined, reader: SequenceReader): Promise<void> {
    const ids = [...this.#starts.keys()].filter((id): id is JobId => id !== finishedTask)
    const states = await reader.states(head.queue, ids)
    for (const [index, id] of ids.entries())
      this.#statuses.set(id, states[index] === 'queued' || states[index] === 'retry_wait' ? 'waiting' : 'finished')
    const started = ids.filter((_, index) => states[index] === 'running' || states[index] === 'scheduled')
    for await (const job of reader.jobs(started)) this.#statuses.set(job.id, await statusOf(job, this.now, reader))
    if (!ids.some((id) => this.#mayHaveLateMessages(id))) return
    const waiting = await reader.waitingMessages(head)
    this.#messages = waiting.filter(({ address }) => this.#starts.has(address.task?.id ?? address.sentByTask))
  }

  #mayHaveLateMessages(id: JobId): boolean {
    const status = this.#statuses.get(id)
    if (typeof status !== 'object') return status === 'finished'
    return isCatchingUp(status, this.now) && status.startedAt - (this.#starts.get(id) ?? 0) > PROMPT_START_MS
  }

  /** Returns the time of a message on the machine's clock. Only a promise's message can be earlier than its job. */
  timeOf({ address: { task, sentByTask, run }, createdAt }: QueuedMessage): number {
    const start = this.#starts.get(task?.id ?? sentByTask)
    if (start === undefined) return createdAt
    if (sentByTask === undefined) return Math.min(createdAt, start + (run?.durationMs ?? Number.POSITIVE_INFINITY))
    // An event must stay ahead of its promise's result, because the machine ignores the events of a stopped actor.
    const finished = this.#messages.find(({ address }) => address.task?.id === sentByTask)?.address.run
    const status = this.#statuses.get(sentByTask)
    const startedAt =
      finished?.startedAt ?? (typeof status === 'object' && isCatchingUp(status, this.now) ? status.startedAt : start)
    return Math.min(
      createdAt,
      start + Math.min(createdAt - startedAt, finished?.durationMs ?? Number.POSITIVE_INFINITY),
    )
  }

  messagesBefore(head: Position): readonly { readonly id: JobId; readonly time: number }[] {
    return this.#messages
      .map((each) => ({ id: each.id, time: this.timeOf(each) }))
      .filter(({ time }) => time < head.time)
  }

  /** The names of the tasks that wait for a worker. */
  get waiting(): readonly string[] {
    return this.tasks.filter(({ id }) => this.#statuses.get(id) === 'waiting').map(({ name }) => name)
  }

  /** Returns the longest that a message must wait for a promise that may still settle before it. */
  holdMs({ time, chain }: Position): number {
    const remaining = [...this.#statuses].flatMap(([id, status]) => {
      if (typeof status !== 'object') return []
      const { startedAt, isRestart } = status
      const start = this.#starts.get(id) ?? time
      // A chain that has skipped past a late promise would otherwise wait for it in every round.
      const neededMs = start < (chain?.skippedTo ?? 0) ? 0 : Math.max(0, time - start)
      const isCapped = isRestart || (chain === null && time >= startedAt)
      const reachedAt = startedAt + (isCapped ? Math.min(neededMs, CATCH_UP_MS) : neededMs)
      return Math.max(Math.min(time, this.now), reachedAt) - this.now
    })
    return Math.max(0, ...remaining, this.waiting.length > 0 ? Math.min(...remaining) + OVERRUN_MS : 0)
  }
}
