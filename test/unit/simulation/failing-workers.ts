/** Decides whether a worker that keeps failing a job type may leave it to others, from what the workers have sent. */
import type { Heartbeat, QueueType, Request } from '#dist/src/backends/protocol/index.js'
import { DEFAULTS } from '#dist/src/core/options/config.js'
import { failureMarkOf } from '#dist/src/worker/step-aside/fault-marks.js'

/** A worker learns of a change in the fleet with its next heartbeat. */
export const HEARTBEAT_GAP_MS = 1.2 * DEFAULTS.heartbeatMs

export class FailingWorkers {
  readonly #marks = new Map<string, readonly string[]>()
  readonly #claimedTypes = new Map<string, readonly string[] | null | undefined>()
  /** For each worker and type, the time until which the worker counts as a help. */
  readonly #helps = new Map<string, { worker: Heartbeat; until: Map<string, number> }>()

  noteHeartbeat({ workers, stoppedWorkerIds, member }: Request<'worker.heartbeat'>, now: number): void {
    if (member?.record && workers[0]) this.#marks.set(workers[0].id, JSON.parse(member.record).faults ?? [])
    for (const id of [...stoppedWorkerIds, ...workers.map((worker) => worker.id)]) {
      const until = this.#helps.get(id)?.until ?? new Map()
      for (const [type, time] of until) until.set(type, Math.min(time, now))
    }
    for (const worker of workers.filter(({ isStopping }) => !isStopping)) {
      const until = this.#helps.get(worker.id)?.until ?? new Map()
      this.#helps.set(worker.id, { worker, until })
      // A killed worker sends nothing, so only missing heartbeats can show its end.
      for (const type of worker.types)
        if (!this.#isFailing(worker.id, type)) until.set(type, now + DEFAULTS.workerLiveMs)
    }
  }

  noteClaims(claims: Request<'job.ackAndClaim'>['claims']): void {
    for (const { workerId, types } of claims) this.#claimedTypes.set(workerId, types)
  }

  /** True while the worker has stepped aside, and cannot know that no other worker would do better. */
  mayLeave(workerId: string, { queue, type }: QueueType, now: number): boolean {
    if (!this.#isFailing(workerId, type) || this.#claimedTypes.get(workerId)?.includes(type) !== false) return false
    return [...this.#helps.values()].some(
      ({ worker, until }) =>
        worker.id !== workerId &&
        worker.queues.includes(queue) &&
        now <= (until.get(type) ?? -Infinity) + HEARTBEAT_GAP_MS,
    )
  }

  #isFailing(workerId: string, type: string): boolean {
    return this.#marks.get(workerId)?.includes(failureMarkOf(type)) === true
  }
}
