/**
 * Chooses one worker for each periodic task. Each heartbeat requests expiring locks, and its reply lists the granted
 * ones. The locks only save work: every task tolerates duplicates, so a worker that is in doubt runs the task.
 */
import { createHash } from 'node:crypto'
import type { MemberUpdate } from '../../backends/protocol/index.ts'
import { DEFAULTS } from '../../core/options/config.ts'

/** The longest interval between heartbeats, including jitter. */
export const HEARTBEAT_GAP_MS = 1.1 * DEFAULTS.heartbeatMs
const LOCK_MS = Math.round(HEARTBEAT_GAP_MS) + 1_000
/** The longest time from the death of a holder until another worker has its locks. */
export const TAKEOVER_MS = LOCK_MS + HEARTBEAT_GAP_MS

export type Task = 'reap' | 'maintain' | 'expire' | 'schedules' | 'poll' | 'clock' | 'backlog' | 'callers'

export interface TaskRule {
  /** A `digestOf` everything that affects the task's result. Only workers with the same scope share a lock. */
  readonly scope: string
  /** The worker releases the lock while this returns false. */
  readonly isEligible: () => boolean
  /** Also chooses a second worker, for tasks that cannot wait until the lock of a dead holder has expired. */
  readonly hasStandby?: boolean
}

/** Returns a short digest of JSON values. */
export const digestOf = (...values: readonly unknown[]): string =>
  createHash('sha256').update(JSON.stringify(values)).digest('base64url').slice(0, 10)

export class TaskLocks {
  /** Null before the first heartbeat, and after a failed one. */
  #granted: readonly string[] | null = null

  /** A task without a rule needs no lock. */
  constructor(private readonly rules: Readonly<Partial<Record<Task, TaskRule>>>) {}

  /** True unless the last heartbeat has left the task to other workers. */
  holds(task: Task): boolean {
    const rule = this.rules[task]
    return rule === undefined || (this.#granted?.includes(lockName(task, rule)) ?? true)
  }

  isStandby(task: Task): boolean {
    const rule = this.rules[task]
    return rule !== undefined && this.#granted?.includes(standbyName(task, rule)) === true
  }

  request(): Pick<MemberUpdate, 'locks' | 'unlocks' | 'lockMs'> {
    const locks = Object.entries(this.rules).flatMap(([task, rule]) => {
      if (!rule.isEligible()) return []
      const mayStandBy = rule.hasStandby === true && !this.holds(task as Task)
      return mayStandBy ? [lockName(task, rule), standbyName(task, rule)] : [lockName(task, rule)]
    })
    return { locks, unlocks: this.#granted?.filter((name) => !locks.includes(name)) ?? [], lockMs: LOCK_MS }
  }

  onReply(granted: readonly string[] | undefined): void {
    this.#granted = granted ?? null
  }
}

const lockName = (task: string, { scope }: TaskRule): string => `${task}:${scope}`
const standbyName = (task: string, rule: TaskRule): string => `${lockName(task, rule)}:standby`
