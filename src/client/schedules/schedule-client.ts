/** The calls of a client about schedules. */
import type { JobContract } from '../../definitions/job-definition.ts'
import type { ScheduleOptions } from '../../schedules/options.ts'
import type { JobHandle } from '../jobs/job-handle.ts'
import type { ScheduleInfo } from './schedule-info.ts'
import type { Scheduled, ScheduleListOptions, ScheduleOperations } from './schedule-operations.ts'

type Contract<Input, Output> = JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown>

/** Each rejects with UNSUPPORTED unless `capabilities.schedules`. */
export interface ScheduleClient {
  /**
   * Enqueues a job at each tick from now on, once for all processes, as long as a worker of any kind is there. Safe at every start of every process: the same
   * again changes nothing. Another input or option counts from the next tick on, another `cron` or `every` from now. Rejects as `enqueue` does.
   */
  schedule<Input, Output>(
    id: string,
    job: Contract<Input, Output> | string,
    input: Input,
    options: ScheduleOptions,
  ): Promise<Scheduled>
  /** All schedules, by id. */
  schedules(options?: ScheduleListOptions): Promise<readonly ScheduleInfo[]>
  /** Removes a schedule; jobs that it has made stay. False when there is none of this id. */
  unschedule(id: string): Promise<boolean>
  /** No tick becomes a job until `resumeSchedule`. Rejects with SCHEDULE_NOT_FOUND. */
  pauseSchedule(id: string): Promise<void>
  /** Ends a pause; what ticked meanwhile is not made up for. Rejects with SCHEDULE_NOT_FOUND. */
  resumeSchedule(id: string): Promise<void>
  /** Makes a job of the schedule now, also of one that is paused; its ticks stay as they are. Rejects with SCHEDULE_NOT_FOUND. */
  runSchedule(id: string): Promise<JobHandle>
}

export const scheduleCalls = (schedules: ScheduleOperations) => ({
  schedule: (id: string, job: JobContract | string, input: unknown, options: ScheduleOptions) =>
    schedules.schedule(id, job, input, options),
  schedules: (options?: ScheduleListOptions) => schedules.list(options),
  unschedule: (id: string) => schedules.remove(id),
  pauseSchedule: (id: string) => schedules.pause(id),
  resumeSchedule: (id: string) => schedules.resume(id),
  runSchedule: (id: string) => schedules.run(id),
})
