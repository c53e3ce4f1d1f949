/** Lets `runUntilEmpty` run the waiters of named limits that have units. Between two runs, no timer wakes them. */
import type { ServiceHost, WorkerService } from '../actors/worker-service.ts'

export function serveLimitWaiters({ env: { backend, limits }, dispatcher }: ServiceHost): WorkerService {
  const { waker } = limits
  let [seenCount, hasCaughtUp] = [waker.promotedCount, false]
  const onSettled = async (): Promise<boolean> => {
    // A waiter is a scheduled job, so a run without any makes no call.
    if (!hasCaughtUp && Number.isFinite(dispatcher.claims.queues.nextDueAt)) {
      hasCaughtUp = true
      // After a failure, the next run tries again.
      const reply = await backend.ask('lease.reap', { decisions: [], limit: 1, skipLocked: true }).catch(() => null)
      await waker.catchUp(reply?.dueLimits ?? [])
    }
    await waker.flush()
    const hasPromoted = waker.promotedCount > seenCount
    seenCount = waker.promotedCount
    return hasPromoted
  }
  return { untilEmpty: { onSettled } }
}
