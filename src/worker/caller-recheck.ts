/**
 * Makes one worker of the namespace check the callers of sub-jobs after a failover or a restart of the server. A caller
 * never polls, so it would never resume if the store had lost its sub-jobs or the signal that resumes it.
 */

import { ReadBudget } from '../actors/kernel/read-budget.ts'
import type { ServiceHost, WorkerService } from '../actors/worker-service.ts'
import { delay } from '../core/clock.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { warnOfError } from '../core/telemetry.ts'
import type { Engine } from './engine.ts'

/** A call that began on the old server can still store its checkpoint on the new one. */
const DELAY_MS = DEFAULTS.callDeadlineMs

/** The check stays due in the other workers, in case one of them takes the lock over. */
export function recheckCallers(engine: Engine, { fleet }: ServiceHost): WorkerService {
  const { backend, clock, timers, warn, advanceGroups } = engine
  let dueAt = Number.POSITIVE_INFINITY
  let isChecking = false
  let isStopped = false
  let changesSeen = backend.serverChanges
  const schedule = (): void => {
    dueAt = clock.monotonic() + DELAY_MS
  }
  async function check(): Promise<void> {
    dueAt = Number.POSITIVE_INFINITY
    isChecking = true
    try {
      // The check reads the whole backlog of a store that has just recovered.
      const budget = new ReadBudget(backend)
      const pages = advanceGroups()[Symbol.asyncIterator]()
      while (!isStopped && !(await budget.charge(() => pages.next())).done) await delay(budget.waitMs, timers, true)
    } catch (error) {
      schedule()
      if (!isStopped) warnOfError(warn, error, 'could not check the callers of sub-jobs, and will retry')
    }
    isChecking = false
  }
  return {
    start() {
      isStopped = false
    },
    stop() {
      isStopped = true
    },
    onHeartbeat(reply) {
      if (changesSeen !== backend.serverChanges) schedule()
      changesSeen = backend.serverChanges
      if (reply !== null && !isChecking && clock.monotonic() >= dueAt && fleet.locks.holds('callers')) void check()
    },
  }
}
