/**
 * Checks the queues of a huge backlog one at a time, and continues in the client's next check. A queue keeps its
 * findings until it has been checked again.
 */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { QueueStats } from '../../backends/protocol/index.ts'
import type { Finding } from './finding.ts'
import { isRecent, type ScanBudget } from './scan-budget.ts'
import { hasUnfinishedSearch } from './stuck/oldest-jobs.ts'

/** The typical number of requests in a row for a queue that needs any. */
const ROUND_TRIPS = 8

/** `previous` has the findings that must remain if a part of the check fails. */
type Check = (queues: readonly QueueStats[], previous: readonly Finding[]) => Promise<readonly Finding[]>

class QueueRotation {
  #findings: readonly Finding[] = []
  /** The queues that the current pass has not reached. */
  #pending: string[] = []
  /** False if the pass started before the oldest jobs of all types were known. */
  #hasAllJobs = false
  #last: { readonly completedAt: number } | null = null

  constructor(private readonly backend: BackendActor) {}

  isUnfinished(nowMs: number): boolean {
    return this.#last !== null && !isRecent(this.#last, nowMs)
  }

  async checkAll(queues: readonly QueueStats[], check: Check): Promise<readonly Finding[]> {
    const findings = await check(queues, [])
    this.#findings = findings
    this.#pending = []
    this.#last = null
    return findings
  }

  /** A new pass takes the queues in the given order. */
  async checkSome(queues: readonly QueueStats[], check: Check, budget: ScanBudget, nowMs: number) {
    const byName = new Map(queues.map((stats) => [stats.queue, stats]))
    this.#last ??= { completedAt: Number.NEGATIVE_INFINITY }
    if (this.#pending.length === 0) {
      this.#pending = [...byName.keys()]
      this.#hasAllJobs = !hasUnfinishedSearch(this.backend, nowMs)
    }
    while (this.#pending.length > 0 && !budget.isSpent) {
      // A queue whose check fails leaves the pass, so that it cannot block the others.
      const stats = byName.get(this.#pending.shift() ?? '')
      if (stats === undefined) continue
      const previous = this.#findings.filter(({ queue }) => queue === stats.queue)
      const found = await budget.step(() => check([stats], previous), ROUND_TRIPS)
      this.#findings = [...this.#findings.filter(({ queue }) => queue !== stats.queue), ...found]
    }
    if (this.#pending.length === 0 && this.#hasAllJobs) this.#last = { completedAt: nowMs }
    this.#findings = this.#findings.filter(({ queue = '' }) => byName.has(queue))
    return this.#findings
  }
}

const rotations = new WeakMap<BackendActor, QueueRotation>()

export function rotationOf(backend: BackendActor): QueueRotation {
  const rotation = rotations.get(backend) ?? new QueueRotation(backend)
  rotations.set(backend, rotation)
  return rotation
}

/** True if the last check left jobs or queues unread that no recent scan has covered. */
export const hasUnfinishedScan = (backend: BackendActor, nowMs: number): boolean =>
  hasUnfinishedSearch(backend, nowMs) || (rotations.get(backend)?.isUnfinished(nowMs) ?? false)
