/** The workers that a store knows, as users and `explain` see them. Who counts as alive is decided here, by the store's clock. */
import type { BackendActor } from '../actors/kernel/backend-actor.ts'
import type { Reply, SeenWorker } from '../backends/protocol/index.ts'
import { DEFAULTS } from '../core/options/config.ts'

/** A worker that the store has heard of within the last minutes. */
export interface WorkerInfo {
  readonly id: string
  readonly queues: readonly string[]
  /** The job types that it has handlers for. */
  readonly types: readonly string[]
  /** Types and queues that it has beside and does not list: a worker lists 200 of each. */
  readonly moreTypes: number
  readonly moreQueues: number
  /** @deprecated Use `queues`. */
  readonly lanes: readonly string[]
  /** @deprecated Use `moreQueues`. */
  readonly moreLanes: number
  readonly concurrency: number
  /** Handlers that ran when it was heard of last. */
  readonly running: number
  /** It claims nothing more and lets end what runs. */
  readonly isStopping: boolean
  /** Heard of within 15 s. One that is not has died, hangs, or cannot reach the store; its jobs are taken back when their leases end. */
  readonly isAlive: boolean
  /** Milliseconds since it was heard of last, by the store's clock. A live one is heard of every 5 s. */
  readonly lastBeatMs: number
  /** Epoch milliseconds on the store's clock. */
  readonly startedAt: number
  readonly host: string
  readonly pid: number
  readonly nodeVersion: string
  /** Of this package. */
  readonly version: string
  /** Of a consumer: its stream and group, as `orders/billing`. Absent: it is none. */
  readonly groups?: readonly string[]
  /** Of the application, as `connect` or `HOLDFAST_RELEASE` says it. Absent: it does not say. */
  readonly release?: string
}

/** Those heard of within the last 5 minutes, the latest beat first. */
export const seenWorkers = (backend: BackendActor): Promise<Reply<'worker.list'>> =>
  backend.ask('worker.list', { forgetAfterMs: DEFAULTS.workerForgetMs, limit: DEFAULTS.workerListMax })

export const infosOf = ({ workers, nowMs }: Reply<'worker.list'>): readonly WorkerInfo[] =>
  workers.map((worker) => infoOf(worker, nowMs))

export const listWorkers = async (backend: BackendActor): Promise<readonly WorkerInfo[]> =>
  infosOf(await seenWorkers(backend))

function infoOf(
  { heartbeatAgoMs, upMs, leaseMs: _leaseMs, steps: _steps, ...worker }: SeenWorker,
  nowMs: number,
): WorkerInfo {
  return {
    ...worker,
    lanes: worker.queues,
    moreLanes: worker.moreQueues,
    isAlive: heartbeatAgoMs <= DEFAULTS.workerLiveMs,
    lastBeatMs: heartbeatAgoMs,
    startedAt: Math.round(nowMs - heartbeatAgoMs - upMs),
  }
}
