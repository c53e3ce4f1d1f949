/**
 * Wakes idle workers in this process and in others. If this process has an idle worker for a job, other processes are
 * not notified. A claim that leaves ready jobs behind notifies them. All wake-ups are hints, because workers also poll.
 * Notifications identify a queue by its mark, a short hash of its name.
 */
import type { JobDefinition } from '../../../core/job.ts'
import type { TimeAndRandom } from '../../../core/random.ts'
import type { CancelListener, HintListener, HintSubscription, PeerGroup } from '../../backend.ts'
import type { SendBehind } from '../connection/database.ts'
import { markOf } from './channel.ts'
import { PostgresLookout } from './lookout.ts'
import type { Notifier } from './notifier.ts'
import { Responder } from './responder.ts'
import { SharedHandOver } from './shared-hand-over.ts'

/** A job that is due sooner than this may have been claimed already. */
const DUE_MARGIN_MS = 100
const BACKLOG_INTERVAL_MS_MIN = 50
const BACKLOG_INTERVAL_MS_MAX = 1000

interface Subscriber {
  /** Queue names by mark. */
  readonly queues: ReadonlyMap<string, string>
  readonly listener: HintListener
  readonly onCancel: CancelListener | undefined
  /** Whether the worker is idle and wants hints. */
  isWanted: boolean
  /** Whether a hint arrived while the worker was busy, possibly after its last claim. */
  hasMissedHint: boolean
  responder?: Responder
  lookout?: PostgresLookout
  sharedHandOver?: SharedHandOver
  group?: PeerGroup
}

export interface WakeOptions extends TimeAndRandom {
  /** Notifies other processes, or null if notifications are disabled. */
  readonly notifier: Pick<Notifier, 'notify' | 'notifyEarly' | 'notifyTogether' | 'notifyCancelled' | 'close'> | null
  /** Receives notifications from other processes, or null if listening is disabled. */
  readonly listener: { readonly isReliable: boolean; start(): void; close(): Promise<void> } | null
}

export class Wake {
  private readonly subscribers = new Set<Subscriber>()
  private readonly lastDueAt = new Map<string, number>()
  private readonly backlogs = new BacklogNotifications()
  /**
   * Known topics. Only one worker is assigned each partition, and this class does not know which, so it wakes all
   * workers.
   */
  private readonly topics = new Set<string>()

  constructor(private readonly options: WakeOptions) {}

  subscribe(queues: readonly string[], listener: HintListener, onCancel?: CancelListener): HintSubscription {
    const { options, subscribers } = this
    const marks = new Map(queues.map((queue) => [markOf(queue), queue]))
    const subscriber: Subscriber = { queues: marks, listener, onCancel, isWanted: false, hasMissedHint: false }
    subscribers.add(subscriber)
    options.listener?.start()
    return {
      want: (isWanted) => {
        subscriber.isWanted = isWanted
        if (!isWanted || !subscriber.hasMissedHint) return
        subscriber.hasMissedHint = false
        listener(null)
      },
      // A process with notifications disabled cannot assume that other processes send them.
      get isReliable() {
        return options.listener?.isReliable === true && options.notifier !== null
      },
      get receivesCancels() {
        return options.listener?.isReliable === true && options.notifier !== null
      },
      // Without notifications, workers cannot wake each other, so each must act as if it were alone.
      ...(options.notifier !== null &&
        options.listener !== null && { joinGroup: (group: PeerGroup) => this.join(subscriber, group) }),
      get lookout() {
        return subscriber.lookout
      },
      handOver: (isRoutine) => (isRoutine ? subscriber.sharedHandOver?.request() : this.handOver(subscriber)),
      stop: () => {
        subscriber.sharedHandOver?.flush()
        subscriber.lookout?.stop()
        subscriber.responder?.stop()
        subscribers.delete(subscriber)
      },
    }
  }

  private join(subscriber: Subscriber, group: PeerGroup): (count: number) => void {
    const { timers, random, notifier } = this.options
    const shared = { timers, random, group, notify: (names: readonly string[]) => notifier?.notifyTogether(names) }
    subscriber.group = group
    subscriber.lookout = new PostgresLookout(shared)
    subscriber.sharedHandOver = new SharedHandOver(this.options, group.name, (name) =>
      this.handOver(subscriber, [name]),
    )
    const responder = new Responder({
      ...shared,
      deliver: (queues) => deliver(subscriber, queues),
      isIdle: () => subscriber.isWanted,
      hasMissedHint: () => subscriber.hasMissedHint,
    })
    subscriber.responder = responder
    return (count) => responder.wakePeers(count)
  }

  private handOver({ queues, group, responder }: Subscriber, signals: readonly string[] = []): void {
    const names = [...queues.values()]
    // All workers of a topic would respond, and each of them watches its due times already.
    if (group === undefined || names.every((queue) => this.topics.has(queue))) return
    const shared = names.filter((queue) => !this.topics.has(queue) && group.knownOthersIn(queue).length > 0)
    responder?.wakePeers(1, [...shared, ...signals])
  }

  /** Announces that this process made jobs ready in the queue. null means any queue. See `Notifier.notify`. */
  ready(queue: string | null, enqueueStartedAt?: number): void {
    if (!this.wakeHere(queue)) this.options.notifier?.notify(queue, enqueueStartedAt)
  }

  /** Like `ready`, for an insert that is in flight. See `Notifier.notifyEarly`. */
  readySoon(queue: string, sendBehind: SendBehind): (() => void) | undefined {
    if (this.idleWorkerFor(queue) !== undefined) return undefined
    const confirm = this.options.notifier?.notifyEarly(queue, sendBehind)
    if (confirm === undefined) return undefined
    return () => {
      confirm()
      this.wakeHere(queue)
    }
  }

  /** Wakes the workers of this process. Returns true if one was idle, so that other processes need no notification. */
  private wakeHere(queue: string | null): boolean {
    if (this.subscribers.size === 0) return false
    const idle = this.idleWorkerFor(queue)
    if (idle === undefined) this.wakeAll(queue === null ? null : [markOf(queue)])
    else idle.listener(queue)
    return idle !== undefined
  }

  private idleWorkerFor(queue: string | null): Subscriber | undefined {
    const mayBeTopic = queue === null ? this.topics.size > 0 : this.topics.has(queue)
    const isIdle = ({ isWanted, queues }: Subscriber) => isWanted && (queue === null || queues.has(markOf(queue)))
    return mayBeTopic ? undefined : [...this.subscribers].find(isIdle)
  }

  /**
   * Returns true if the queue's enqueued jobs are due after a delayed job that this process has announced. The worker that
   * claims that job learns their due time, so their notification can wait.
   */
  followsDelayedJob(queue: string, jobs: readonly JobDefinition[]): boolean {
    const now = this.options.clock.now()
    let dueAt = Number.POSITIVE_INFINITY
    for (const job of jobs) {
      if (job.queue !== queue) continue
      dueAt = Math.min(dueAt, job.runAt ?? now + job.delayMs)
      if (dueAt <= now || job.deduplication !== undefined || job.keyHash !== undefined) return false
    }
    if (dueAt === Number.POSITIVE_INFINITY) return false
    const previousAt = this.lastDueAt.get(queue) ?? 0
    this.lastDueAt.set(queue, dueAt)
    return previousAt > now + DUE_MARGIN_MS && previousAt <= dueAt
  }

  /** Registers topics that a worker in this process claims from. */
  registerTopics(topics: readonly string[]): void {
    for (const topic of topics) this.topics.add(topic)
  }

  /**
   * Called when jobs may be ready that the workers of this process cannot handle. One worker might be the wrong one, so
   * all are woken.
   */
  foundJobsForOthers(queue: string | null): void {
    this.wakeAll(queue === null ? null : [markOf(queue)])
    this.options.notifier?.notify(queue)
  }

  /** True if the queue is no topic, and all its other workers are peers of the one worker in this process. */
  hasOnlyPeersIn(queue: string): boolean {
    const mark = markOf(queue)
    const workers = [...this.subscribers].filter(({ queues }) => queues.has(mark))
    return !this.topics.has(queue) && workers.length === 1 && workers[0]?.group?.othersIn(queue)?.length === 0
  }

  /** Called when a claim left ready jobs that other workers can take. */
  jobsLeft(queue: string): void {
    const { clock, notifier } = this.options
    if (this.backlogs.isDue(queue, clock.monotonic())) notifier?.notify(queue)
  }

  /** Called when a claim left no ready jobs. */
  drained(queue: string): void {
    this.backlogs.end(queue)
  }

  /** Called when this process cancelled a running job. */
  cancelled(): void {
    this.options.notifier?.notifyCancelled()
  }

  receivedCancel(): void {
    for (const { onCancel } of this.subscribers) onCancel?.()
  }

  /** Handles a notification from another process. */
  received(marks: readonly string[] | null): void {
    const now = this.options.clock.monotonic()
    for (const subscriber of this.subscribers) {
      const queues = queuesOf(subscriber, marks)
      for (const queue of queues) if (queue !== null) this.backlogs.received(queue, now)
      subscriber.sharedHandOver?.received(marks ?? [])
      subscriber.lookout?.received(marks ?? [])
      if (subscriber.responder === undefined) deliver(subscriber, queues)
      else subscriber.responder.received(marks ?? [], queues)
    }
  }

  async close(): Promise<void> {
    this.options.notifier?.close()
    await this.options.listener?.close()
  }

  private wakeAll(marks: readonly string[] | null): void {
    for (const subscriber of this.subscribers) deliver(subscriber, queuesOf(subscriber, marks))
  }
}

const queuesOf = ({ queues }: Subscriber, marks: readonly string[] | null): readonly (string | null)[] =>
  marks?.flatMap((mark) => queues.get(mark) ?? []) ?? [null]

function deliver(subscriber: Subscriber, queues: readonly (string | null)[]): void {
  if (subscriber.isWanted) for (const queue of queues) subscriber.listener(queue)
  else if (queues.length > 0) subscriber.hasMissedHint = true
}

interface Backlog {
  notifiedAt: number
  /** The time since which every claim has left jobs, or null if the last claim left none. */
  backlogSince: number | null
}

/**
 * Decides when a busy worker notifies other processes that a queue has more jobs. A notification wakes a connection and
 * a process for every worker, and no worker is idle during a long backlog. The interval therefore grows with the age of
 * the backlog. During a backlog, a notification from another process also restarts the interval.
 */
class BacklogNotifications {
  private readonly queues = new Map<string, Backlog>()

  /** Records a claim that left jobs. Returns true if the caller should send a notification. */
  isDue(queue: string, now: number): boolean {
    const state = this.queues.get(queue) ?? { notifiedAt: Number.NEGATIVE_INFINITY, backlogSince: null }
    this.queues.set(queue, state)
    state.backlogSince ??= now
    const intervalMs = Math.min(
      BACKLOG_INTERVAL_MS_MAX,
      Math.max(BACKLOG_INTERVAL_MS_MIN, (now - state.backlogSince) / 2),
    )
    if (now - state.notifiedAt < intervalMs) return false
    state.notifiedAt = now
    return true
  }

  /** Records a claim that left no jobs. */
  end(queue: string): void {
    const state = this.queues.get(queue)
    if (state !== undefined) state.backlogSince = null
  }

  /** Records that the workers of a queue were notified. */
  received(queue: string, now: number): void {
    const state = this.queues.get(queue)
    if (state !== undefined && state.backlogSince !== null) state.notifiedAt = now
  }
}
