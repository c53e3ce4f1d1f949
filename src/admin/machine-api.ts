/** The types with which the dashboard inspects durable machines. The conventions in `api.ts` apply. */
import type { JobId } from '../core/job.ts'
import type { AcceptedEvent, MachineChart } from '../rules/entities/machine-chart.ts'
import type { ActorStatus, MachineStep, StateVisit } from '../rules/entities/machine-state.ts'
import type { ApiResponse } from './job-api.ts'

export interface PublishedChart {
  /** A hash of the version and the content. */
  readonly id: string
  readonly version: number
  readonly machines: MachineChart
}

export interface PublishedCharts {
  /** The distinct charts of the known workers, newest first. */
  readonly charts: readonly PublishedChart[]
  /** True if a worker has omitted the chart because of its size. */
  readonly isChartTooLarge: boolean
}

export interface InstanceCounts {
  /** When the count started. */
  readonly at: number
  /** False while the first count is still running. Further requests continue it. */
  readonly isComplete: boolean
  readonly total: number
  readonly statuses: readonly (readonly [status: string, count: number])[]
  /** An instance counts for each of its active states, including their ancestors. */
  readonly states: readonly (readonly [id: string, count: number])[]
}

/** `GET entities/:queue/:name/machine` */
export interface MachineOverview extends ApiResponse, PublishedCharts {
  /** Null if the entity is not a machine. */
  readonly counts: InstanceCounts | null
}

/** The root machine of an instance, or a running child machine. */
export interface ActorView {
  readonly number: number
  readonly name: string
  /** The index of its machine in the chart, or null if the chart lacks it. */
  readonly machine: number | null
  readonly states: readonly string[]
}

export interface MachineInstance extends Pick<PublishedCharts, 'isChartTooLarge'> {
  readonly status: ActorStatus
  readonly chart: PublishedChart | null
  /** The root machine, and the first of its `childCount` running descendants. */
  readonly actors: readonly [ActorView, ...ActorView[]]
  /** One for each active state of the root machine. */
  readonly visits: readonly StateVisit[]
  readonly childCount: number
  /** Null if no known chart has all active states. */
  readonly events: readonly AcceptedEvent[] | null
  /** The latest steps, oldest first. Null if this process cannot decode the state. */
  readonly steps: readonly MachineStep[] | null
  readonly timers: readonly { readonly id: JobId; readonly event: string; readonly dueAt: number }[]
  readonly invocations: readonly { readonly id: JobId; readonly src: string; readonly startedAt: number | null }[]
  /** The message of the error that ended the instance. */
  readonly error: string | null
}
