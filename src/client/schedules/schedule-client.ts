/** The schedule methods of a client. */

import type { JobContract } from '../../definitions/job-definition.ts'
import type { Argument, InputFor } from '../../definitions/job-types.ts'
import type { ScheduleOptions } from '../../rules/schedules/options.ts'
import type { ScheduleInfo } from '../../rules/schedules/schedule-info.ts'
import type { JobHandle } from '../jobs/job-handle.ts'
import type { Scheduled, ScheduleListOptions, ScheduleOperations } from './schedule-operations.ts'
import type { ScheduleRequest, ScheduleSync, SyncedSchedules, SyncSchedulesOptions } from './schedule-sync.ts'

type Contract<Input, Output> = JobContract<Input, never, Output, never> | JobContract<Input, unknown, Output, unknown>

/** The schedule methods of a client. */
export interface ScheduleClient {
  /**
   * Creates or updates a schedule. While at least one worker is running, the schedule enqueues one job at each
   * scheduled time (a tick), however many processes there are. The call is idempotent, so every process can make it at
   * startup. A changed input or option applies from the next tick. A changed `cron` or `every` applies immediately.
   * Rejects with the same errors as `enqueue()`. A paused schedule stays paused. `id` has at most 128 printable
   * characters.
   *
   * @example
   * await hf.schedule('digest', sendEmail, { to: 'ada@example.org' }, { cron: '0 8 * * *', timeZone: 'Europe/Berlin' })
   */
  schedule<Input, Output, Job = JobContract<Input, unknown>, const Given = Input>(
    id: string,
    job: Argument<Job, Contract<Input, Output> | string>,
    input: InputFor<Job, Input, Given>,
    options: ScheduleOptions,
  ): Promise<Scheduled>
  /**
   * Creates or updates the schedules in `list`, and removes all others whose id starts with `prefix`. A process of an
   * earlier deployment changes nothing while processes with a newer list are running. Rejects with the same errors as
   * `schedule()`, and stores nothing if an entry is invalid. Without the `release` option of `connect()`, Holdfast
   * tells deployments apart by the ids in the list.
   */
  syncSchedules<Inputs extends readonly unknown[]>(
    prefix: string,
    list: readonly [...{ [Index in keyof Inputs]: ScheduleRequest<Inputs[Index]> }],
    options?: SyncSchedulesOptions,
  ): Promise<SyncedSchedules>
  /** Returns one schedule, or null if it does not exist. */
  getSchedule(id: string, options?: Pick<ScheduleListOptions, 'next'>): Promise<ScheduleInfo | null>
  /** Lists all schedules or one page of them, ordered by id. */
  schedules(options?: ScheduleListOptions): Promise<readonly ScheduleInfo[]>
  /** Removes a schedule, but not the jobs that it created. Returns false if the schedule does not exist. */
  unschedule(id: string): Promise<boolean>
  /**
   * Pauses a schedule. The schedule creates no jobs until you call `resumeSchedule()`. Rejects with SCHEDULE_NOT_FOUND
   * if it does not exist.
   */
  pauseSchedule(id: string): Promise<void>
  /**
   * Resumes a paused schedule. Ticks that passed during the pause are skipped. Rejects with SCHEDULE_NOT_FOUND if the
   * schedule does not exist.
   */
  resumeSchedule(id: string): Promise<void>
  /**
   * Enqueues the schedule's job now, even if the schedule is paused. Future ticks are unchanged. Rejects with
   * SCHEDULE_NOT_FOUND if the schedule does not exist.
   */
  runSchedule(id: string): Promise<JobHandle>
}

export const scheduleCalls = (schedules: ScheduleOperations, sync: ScheduleSync) => ({
  schedule: (id: string, job: JobContract | string, input: unknown, options: ScheduleOptions) =>
    schedules.schedule(id, job, input, options),
  schedules: (options?: ScheduleListOptions) => schedules.list(options),
  getSchedule: (id: string, options?: Pick<ScheduleListOptions, 'next'>) => schedules.get(id, options),
  syncSchedules: (prefix: string, list: readonly ScheduleRequest[], options?: SyncSchedulesOptions) =>
    sync.sync(prefix, list, options),
  unschedule: (id: string) => schedules.remove(id),
  pauseSchedule: (id: string) => schedules.pause(id),
  resumeSchedule: (id: string) => schedules.resume(id),
  runSchedule: (id: string) => schedules.run(id),
})
