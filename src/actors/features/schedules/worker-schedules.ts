/** Attaches the scheduler to a worker. */
import { originOf } from '../../../core/origin.ts'
import type { ServiceHost, WorkerService } from '../../worker-service.ts'
import { Scheduler, type SchedulerOptions } from './scheduler.ts'

export function serveSchedules(host: ServiceHost, listeners: SchedulerOptions['listeners']): WorkerService {
  const { env, fleet, dispatcher, isOneShot, onStoreTime } = host
  const { backend, clock, timers, random, warn } = env
  const scheduler = new Scheduler({
    ...{ backend, clock, timers, random, warn, isOneShot, listeners, onStoreTime },
    locks: fleet.locks,
    workerCount: () => fleet.membership.counts.recent,
    onFired: () => dispatcher.wake(),
  })
  return {
    actor: scheduler,
    untilEmpty: { begin: () => scheduler.fireAll(), onSettled: () => scheduler.fireAll() },
    onHeartbeat(reply): void {
      if (reply?.scheduleInMs !== undefined) scheduler.onNextTick(reply.scheduleInMs)
    },
    onFinished({ metadata }): void {
      const schedule = originOf(metadata)?.schedule
      if (schedule?.isAwaited === true) scheduler.onRunFinished(schedule.id)
    },
  }
}
