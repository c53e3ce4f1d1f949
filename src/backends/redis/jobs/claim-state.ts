/** Accumulates the result of one claim across its queues. */
import type { JobId } from '../../../core/job.ts'
import type { Claim, ClaimedJob, ClaimResult, Throttle } from '../../protocol/index.ts'
import { Load } from '../../shared/claim-bytes.ts'

/** The claimed jobs and the state of a queue after one script call. */
export interface QueueView {
  readonly more: boolean
  readonly dueInMs: number | null
  readonly isDeadlined: boolean
  readonly isLimited: boolean
  readonly throttle: Throttle | null
  readonly jobs: readonly ClaimedJob[]
}

export class ClaimState {
  readonly claim: Claim
  readonly deadlined: JobId[] = []
  private readonly jobs: ClaimedJob[]
  private readonly limit: number
  private readonly load: Load
  private more = false
  private dueInMs: number | null = null
  private readonly throttled: Throttle[] = []
  private readonly limited = new Set<string>()

  constructor(claim: Claim, leased: readonly ClaimedJob[]) {
    this.claim = claim
    this.jobs = [...leased]
    this.load = new Load(claim.bytes)
    this.limit = leased.length > 0 ? leased.length : claim.limit
  }

  get count(): number {
    return this.jobs.length
  }

  get left(): number {
    return this.load.isFull ? 0 : this.limit - this.jobs.length
  }

  get isFull(): boolean {
    return this.left <= 0
  }

  add(jobs: readonly ClaimedJob[]): void {
    this.jobs.push(...jobs)
    for (const { payload } of jobs) this.load.add(payload.length)
  }

  limits(queue: string, { isLimited, throttle }: QueueView): void {
    if (isLimited) this.limited.add(queue)
    if (throttle !== null) this.throttled.push(throttle)
  }

  addOutlook(more: boolean, dueInMs: number | null): void {
    this.more ||= more
    if (dueInMs !== null) this.dueInMs = Math.min(this.dueInMs ?? dueInMs, dueInMs)
  }

  /** Records that a queue was skipped, so more jobs may be available. */
  unvisited(): void {
    this.more = true
  }

  result(): ClaimResult {
    return {
      jobs: this.jobs,
      more: this.more,
      dueInMs: this.dueInMs,
      deadlined: this.deadlined,
      ...(this.throttled.length > 0 && { throttled: this.throttled }),
      ...(this.limited.size > 0 && { limited: [...this.limited] }),
    }
  }
}
