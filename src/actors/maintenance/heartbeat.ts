/**
 * Says every few seconds that this worker is there and what it does, and that it has left when it stops. Whoever reads the list sees
 * who could run a job. Nothing depends on it but answers to people: a beat that is lost costs no lease and no claim.
 */
import type { Heartbeat, Reply, SeriesPoint } from '../../backends/protocol/index.ts'
import { type Clock, type TimerHandle, type Timers, withDeadline } from '../../core/clock.ts'
import { HoldfastError } from '../../core/errors.ts'
import { DEFAULTS } from '../../core/options/config.ts'
import type { Random } from '../../core/random.ts'
import type { Warn } from '../../core/telemetry.ts'
import { Actor } from '../kernel/actor.ts'
import type { BackendActor } from '../kernel/backend-actor.ts'
import type { EndCount } from './attempt-counts.ts'

const JITTER = 0.1
/** Names of queues and types that a worker tells of, each. */
const NAMES_MAX = 200

/** What stays the same as long as the worker lives. */
export interface WorkerIdentity {
  readonly id: string
  readonly queues: readonly string[]
  readonly types: readonly string[]
  readonly host: string
  readonly pid: number
  readonly nodeVersion: string
  readonly version: string
  readonly leaseMs: number
  /** Of the application. */
  readonly release?: string
}

export interface MembershipOptions {
  readonly backend: BackendActor
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
  readonly warn: Warn
  readonly identity: WorkerIdentity
  /** What has ended goes with each beat. */
  readonly ends: Pick<EndCount, 'take' | 'putBack'>
  /** What the worker does now. */
  readonly look: () => Pick<Heartbeat, 'concurrency' | 'running' | 'isStopping' | 'topics' | 'groups' | 'steps'>
  /** Told after each beat, also one that the store did not take: then there is no answer. */
  readonly onHeartbeat?: (answer: Reply<'worker.heartbeat'> | null) => void
}

type MembershipMessage =
  { readonly type: 'beat' } | { readonly type: 'over'; readonly answer: Reply<'worker.heartbeat'> | HoldfastError }

export class HeartbeatSender extends Actor<MembershipMessage> {
  private readonly options: MembershipOptions
  private readonly startedAt: number
  private timer: TimerHandle = null
  private underWay: Promise<void> | null = null
  private hasFailed = false
  private isStoreSilent = false

  constructor(options: MembershipOptions) {
    super('membership')
    this.options = options
    this.startedAt = options.clock.monotonic()
  }

  /** Nobody waits for the first beat: a worker works also where it cannot be announced. */
  protected override onStart(): void {
    this.tell({ type: 'beat' })
  }

  /** What it says has changed so much that others should not wait for the next beat. */
  heartbeatNow(): void {
    this.tell({ type: 'beat' })
  }

  /** From now on a goodbye is sent, and nobody waits for its answer: the store is known to be silent. */
  giveUpOnStore(): void {
    this.isStoreSilent = true
  }

  /** A beat that is under way must be over first, or it would announce the worker again. */
  protected override async onStop(): Promise<void> {
    const { timers } = this.options
    timers.clear(this.timer)
    const left = (this.underWay ?? Promise.resolve()).then(() => this.leave())
    if (this.isStoreSilent) left.catch(() => {})
    else await withDeadline(left, DEFAULTS.stopSilenceMs, timers, unheard).catch(() => {})
  }

  private async leave(): Promise<void> {
    await this.say([], [this.options.identity.id])
  }

  private say(workers: readonly Heartbeat[], gone: readonly string[]): Promise<Reply<'worker.heartbeat'>> {
    const { backend, ends } = this.options
    const series: readonly SeriesPoint[] = ends.take()
    const request = { workers, gone, forgetAfterMs: DEFAULTS.workerForgetMs, ...(series.length > 0 && { series }) }
    return backend.ask('worker.heartbeat', request).catch((error: unknown) => {
      ends.putBack(series)
      throw error
    })
  }

  protected override onRestart(): void {
    this.arm()
  }

  protected override receive(message: MembershipMessage): void {
    if (message.type === 'beat') this.beat()
    else this.over(message.answer)
  }

  private beat(): void {
    if (this.underWay !== null || this.state !== 'active') return
    this.underWay = this.say([this.worker()], []).then(
      (reply) => this.ended(reply),
      (error: HoldfastError) => this.ended(error),
    )
  }

  private ended(answer: Reply<'worker.heartbeat'> | HoldfastError): void {
    this.underWay = null
    this.tell({ type: 'over', answer })
  }

  private over(answer: Reply<'worker.heartbeat'> | HoldfastError): void {
    const error = answer instanceof HoldfastError ? answer : null
    // Once for each outage: a role that may not do it would say so for ever.
    if (error !== null && !this.hasFailed && this.state === 'active')
      this.options.warn({ code: error.code, err: error.message }, 'this worker could not be announced to the store')
    this.hasFailed = error !== null
    if (this.state === 'active') this.options.onHeartbeat?.(answer instanceof HoldfastError ? null : answer)
    this.arm()
  }

  private arm(): void {
    const { timers, random } = this.options
    timers.clear(this.timer)
    if (this.state !== 'active') return
    const waitMs = DEFAULTS.heartbeatMs * (1 + JITTER * (2 * random.next() - 1))
    // Keeps the process: a worker with all slots taken, or a consumer without a partition, may wait for nothing else.
    this.timer = timers.set(() => this.tell({ type: 'beat' }), waitMs)
  }

  private worker(): Heartbeat {
    const { clock, identity, look } = this.options
    const { queues, types } = identity
    return {
      ...identity,
      ...look(),
      queues: queues.slice(0, NAMES_MAX),
      types: types.slice(0, NAMES_MAX),
      moreQueues: Math.max(0, queues.length - NAMES_MAX),
      moreTypes: Math.max(0, types.length - NAMES_MAX),
      upMs: Math.round(clock.monotonic() - this.startedAt),
    }
  }
}

const unheard = (): HoldfastError => new HoldfastError('STORE_TIMEOUT', 'the store did not hear that a worker has left')
