/**
 * The messages about the workers of a store: each says every few seconds that it is there and what it does. That is information for
 * people and for `explain`, and tells whoever takes back a lease whether its worker has died.
 */
import type { SeriesNumbers } from '../../core/series.ts'

/** What a worker says of itself. */
export interface Heartbeat {
  readonly id: string
  readonly queues: readonly string[]
  /** The job types that it has handlers for, `moreTypes` not listed. */
  readonly types: readonly string[]
  readonly moreTypes: number
  readonly moreQueues: number
  readonly concurrency: number
  /** Handlers that run now. */
  readonly running: number
  /** It claims nothing more and lets end what runs. */
  readonly isStopping: boolean
  readonly host: string
  readonly pid: number
  /** How long ago it started. */
  readonly upMs: number
  readonly nodeVersion: string
  /** Of this package. */
  readonly version: string
  /** The shortest that it asks for; absent: an earlier release, which does not say. */
  readonly leaseMs?: number
  /** Of the application, as its operators call it; absent: it does not say. */
  readonly release?: string
  /** Topics whose partitions it runs if it wins them; empty: it claims nothing for now, and others are told; absent: it has none. */
  readonly topics?: readonly string[]
  /** Of a consumer: the groups whose partitions it takes if it wins them, as `<stream>/<group>`; absent: it is none. */
  readonly groups?: readonly string[]
  /** The steps that it has been running longest, with the ids of their jobs; absent: none. */
  readonly steps?: readonly { readonly id: string; readonly name: string; readonly forMs: number }[]
}

/** What ended since the last beat of a worker, of one type in one queue; both empty: of all that it does not name. */
export interface SeriesPoint {
  readonly queue: string
  readonly type: string
  /** See `core/series.ts`: a store adds them up one by one. */
  readonly numbers: SeriesNumbers
}

/** The buckets that a store keeps, from the beginning of the epoch on: each point is added to one of each kind, by the store's clock. */
export const SERIES_BUCKETS = [
  { everyMs: 60_000, keepMs: 3 * 3_600_000 },
  { everyMs: 600_000, keepMs: 8 * 86_400_000 },
] as const

export type SeriesEveryMs = (typeof SERIES_BUCKETS)[number]['everyMs']

/** Points that one beat carries; a worker puts the rest together in one without names. */
export const SERIES_POINTS_MAX = 100

/** A worker as the store knows it. */
export interface SeenWorker extends Heartbeat {
  /** Age of its last beat on the store's clock. */
  readonly heartbeatAgoMs: number
}

/** What ended in a while that began at `at`, epoch milliseconds. */
export interface SeriesBucket {
  readonly at: number
  readonly points: readonly SeriesPoint[]
}

export interface WorkerProtocol {
  /** Notes workers as heard of now, forgets those that have left, and those not heard of for `forgetAfterMs`. */
  'worker.heartbeat': {
    request: {
      readonly workers: readonly Heartbeat[]
      readonly gone: readonly string[]
      readonly forgetAfterMs: number
      /** Absent: nothing ended. A beat that is sent again may count twice: charts bear that. */
      readonly series?: readonly SeriesPoint[]
    }
    reply: {
      readonly noted: number
      /** Until the first schedule has to be looked at, 0 when its time has come; absent: none has. */
      readonly scheduleInMs?: number
    }
  }
  /** Those heard of within `forgetAfterMs`, at most `limit` of them, the latest first. */
  'worker.list': {
    request: { readonly forgetAfterMs: number; readonly limit: number }
    reply: { readonly workers: readonly SeenWorker[]; readonly nowMs: number }
  }
  /** The buckets of that kind that begin at `since` or later, in order, those without anything left out. */
  'store.series': {
    request: { readonly everyMs: SeriesEveryMs; readonly since: number }
    reply: { readonly buckets: readonly SeriesBucket[]; readonly nowMs: number }
  }
}
