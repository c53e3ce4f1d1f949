/**
 * Sends a worker's heartbeat to the store every few seconds, and deregisters the worker when it stops. The worker list
 * shows which workers could run a job. A lost heartbeat does not affect leases or claims.
 *
 * The sender alternates between waiting for its timer and having one heartbeat in flight.
 */
import {
  COUNTS_ONLY,
  type Heartbeat,
  type MemberUpdate,
  type Reply,
  type SeriesPoint,
} from '../../backends/protocol/index.ts'
import { succeedsWithin, type TimerHandle } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { Random } from '../../core/random.ts'
import { hasWarned, warnOnce } from '../../core/warnings.ts'
import { Actor } from '../kernel/actor.ts'
import type { ActorServices } from '../kernel/backend-actor.ts'
import type { MemberRecord, Membership } from '../kernel/membership.ts'
import { listWorkers } from '../kernel/store-reads.ts'
import type { TaskLocks } from '../kernel/task-locks.ts'
import type { AttemptCounts } from './attempt-counts.ts'

const JITTER = 0.1
/** The maximum number of queue names, and of type names, in a heartbeat. */
export const NAMES_MAX = 200
const SHARED_ID_CHECK_MS = 60_000
const BUSY_HEARTBEAT_MS = 1_000

/** The heartbeat fields that never change during a worker's life. */
export interface WorkerIdentity
  extends Pick<
    Heartbeat,
    | 'id'
    | 'queues'
    | 'types'
    | 'queueTypes'
    | 'host'
    | 'pid'
    | 'nodeVersion'
    | 'version'
    | 'release'
    | 'retentionMs'
    | 'retentionCounts'
  > {
  readonly leaseMs: number
  readonly definitions?: NonNullable<Heartbeat['definitions']>
}

export interface HeartbeatOptions extends ActorServices {
  readonly random: Random
  readonly identity: WorkerIdentity
  /** The attempt counts that are sent with each heartbeat. */
  readonly attemptCounts: Pick<AttemptCounts, 'take' | 'putBack'>
  /** Returns the worker's current status. */
  readonly status: () => Pick<
    Heartbeat,
    'concurrency' | 'running' | 'isStopping' | 'isLoading' | 'topics' | 'groups' | 'steps'
  >
  /** Other workers share batches by this worker's free slots, so a report of busy slots must not get old. */
  readonly sharesBatches?: boolean
  /** Each reply updates the membership and the locks before `onHeartbeat` is called. */
  readonly membership?: Membership
  readonly locks: TaskLocks
  /** Returns the fields of the member record that are not part of the status. */
  readonly memberFields?: () => Partial<MemberRecord>
  /** Null if no other process can have this worker's id. */
  readonly sharedIdCheck?: SharedIdCheck | null
  /** Called after each heartbeat with the reply, or with null if the heartbeat failed. */
  readonly onHeartbeat?: (reply: Reply<'worker.heartbeat'> | null) => void
}

type HeartbeatMessage =
  | { readonly type: 'heartbeat' }
  | { readonly type: 'finished'; readonly result: Reply<'worker.heartbeat'> | HoldfastError }

export class HeartbeatSender extends Actor<HeartbeatMessage> {
  private readonly startedAt: number
  private timer: TimerHandle = null
  private inFlight: Promise<void> | null = null
  /** True if the status has changed since the heartbeat in flight was built. */
  private isOutdated = false
  private hasFailed = false
  private intervalMs: number = DEFAULTS.heartbeatMs
  private isRegistered = false
  private isStoreUnresponsive = false

  constructor(private readonly options: HeartbeatOptions) {
    super('heartbeat')
    this.startedAt = options.clock.monotonic()
  }

  /** Startup does not wait for the first heartbeat, because a worker can run jobs without being registered. */
  protected override onStart(): void {
    this.tell({ type: 'heartbeat' })
  }

  /** Sends a heartbeat now, for a status change that other workers should see at once. */
  heartbeatNow(): void {
    this.isOutdated = true
    this.tell({ type: 'heartbeat' })
  }

  /** Marks the store as unresponsive. Stopping then sends the deregistration without waiting for the reply. */
  giveUpOnStore(): void {
    this.isStoreUnresponsive = true
  }

  /** Waits for a heartbeat in flight before deregistering, because it would register the worker again. */
  protected override async onStop(): Promise<void> {
    const { timers, identity } = this.options
    timers.clear(this.timer)
    const deregistered = (this.inFlight ?? Promise.resolve()).then(() => this.send([], [identity.id]))
    if (this.isStoreUnresponsive) deregistered.catch(() => {})
    else await succeedsWithin(deregistered, DEFAULTS.stopSilenceMs, timers)
  }

  private send(
    workers: readonly Heartbeat[],
    stoppedIds: readonly string[],
    member?: MemberUpdate,
  ): Promise<Reply<'worker.heartbeat'>> {
    const { backend, attemptCounts } = this.options
    const series: readonly SeriesPoint[] = attemptCounts.take()
    const request = {
      workers,
      stoppedWorkerIds: stoppedIds,
      forgetAfterMs: DEFAULTS.workerForgetMs,
      ...(series.length > 0 && { series }),
      ...(member && { member }),
    }
    return backend.ask('worker.heartbeat', request).catch((error: unknown) => {
      attemptCounts.putBack(series)
      throw error
    })
  }

  protected override onRestart(): void {
    this.armTimer()
  }

  protected override receive(message: HeartbeatMessage): void {
    if (message.type === 'heartbeat') this.heartbeat()
    else this.handleResult(message.result)
  }

  private heartbeat(): void {
    if (this.inFlight !== null || this.state !== 'active') return
    this.isOutdated = false
    const heartbeat = this.buildHeartbeat()
    this.intervalMs = this.options.sharesBatches && heartbeat.running > 0 ? BUSY_HEARTBEAT_MS : DEFAULTS.heartbeatMs
    if (this.isRegistered) void this.options.sharedIdCheck?.run(heartbeat)
    const member = this.buildMemberUpdate(heartbeat)
    this.inFlight = this.send([heartbeat], [], member).then(
      (reply) => {
        if (reply.membership !== undefined) this.options.membership?.apply(member.since, reply.membership)
        this.onReply(reply)
      },
      (error: HoldfastError) => this.onReply(error),
    )
  }

  private onReply(reply: Reply<'worker.heartbeat'> | HoldfastError): void {
    this.inFlight = null
    this.tell({ type: 'finished', result: reply })
  }

  private handleResult(reply: Reply<'worker.heartbeat'> | HoldfastError): void {
    const error = reply instanceof HoldfastError ? reply : null
    // Warn once per outage. A database role without the permission would otherwise cause endless warnings.
    if (error !== null && !this.hasFailed && this.state === 'active')
      this.options.warn({ code: error.code, err: error.message }, "could not send the worker's heartbeat")
    this.options.locks.onReply(reply instanceof HoldfastError ? undefined : reply.locks)
    this.hasFailed = error !== null
    this.isRegistered ||= error === null
    if (this.state === 'active') this.options.onHeartbeat?.(reply instanceof HoldfastError ? null : reply)
    this.armTimer()
    if (this.isOutdated && error === null) this.heartbeat()
  }

  private armTimer(): void {
    const { timers, random } = this.options
    timers.clear(this.timer)
    if (this.state !== 'active') return
    const waitMs = this.intervalMs * (1 + JITTER * (2 * random.next() - 1))
    // This timer keeps the process alive. A full worker or a consumer without partitions may have no other timer.
    this.timer = timers.set(() => this.tell({ type: 'heartbeat' }), waitMs)
  }

  private buildMemberUpdate({ concurrency, isStopping, topics, groups }: Heartbeat): MemberUpdate {
    const { membership, locks, memberFields, sharesBatches } = this.options
    const flags = { ...(isStopping && { isStopping }), ...(sharesBatches && { sharesBatches }) }
    const record = JSON.stringify({ concurrency, topics, groups, ...flags, ...memberFields?.() })
    return { record, since: membership?.since ?? COUNTS_ONLY, ...locks.request() }
  }

  private buildHeartbeat(): Heartbeat {
    const { clock, identity, status } = this.options
    const { queues, types, queueTypes, ...rest } = identity
    return {
      ...rest,
      // A truncated list would hide handlers. Without the list, the worker counts as handling its types in every queue.
      ...(queueTypes !== undefined && queueTypes.length <= NAMES_MAX && { queueTypes }),
      ...status(),
      queues: queues.slice(0, NAMES_MAX),
      types: types.slice(0, NAMES_MAX),
      moreQueues: Math.max(0, queues.length - NAMES_MAX),
      moreTypes: Math.max(0, types.length - NAMES_MAX),
      upMs: Math.round(clock.monotonic() - this.startedAt),
    }
  }
}

/**
 * Warns if another process uses this worker's id. Both would overwrite one heartbeat record, so the worker list,
 * `explain` and the detection of crashes and unknown job types would be wrong. The check reads the record just before
 * the worker overwrites it. Only a worker that has just started checks, because one of the two always starts later.
 */
export class SharedIdCheck {
  constructor(private readonly services: Pick<ActorServices, 'backend' | 'warn'>) {}

  /** Call this only after a heartbeat was stored. Until then, the record may be that of a dead predecessor. */
  async run({ id, host, pid, upMs }: Heartbeat): Promise<void> {
    if (hasWarned(this, 'WORKER_ID_SHARED') || upMs > SHARED_ID_CHECK_MS) return
    const { backend } = this.services
    // The heartbeat already reports an unavailable store.
    const { workers } = await listWorkers(backend, DEFAULTS.workerForgetMs, [id]).catch(() => ({ workers: [] }))
    const other = workers.find((worker) => worker.id === id && (worker.host !== host || worker.pid !== pid))
    if (other === undefined) return
    warnOnce(
      this,
      this.services,
      { code: 'WORKER_ID_SHARED', worker_id: id, other_host: other.host, other_pid: other.pid },
      'another process uses the same worker id, so both appear as one worker. Omit the id option, or make it unique',
    )
  }
}
