/** The last heartbeat of each worker in the memory store. */
import type { Heartbeat, Reply, Request } from '../../protocol/index.ts'
import type { Schedules } from '../schedules/schedules.ts'

interface LastHeartbeat {
  readonly worker: Heartbeat
  readonly at: number
}

export class Workers {
  /** Ordered from the oldest heartbeat to the newest. */
  private readonly heartbeats = new Map<string, LastHeartbeat>()

  heartbeat(
    { workers, gone, forgetAfterMs }: Request<'worker.heartbeat'>,
    now: number,
    schedules: Pick<Schedules, 'nextInMs'>,
  ): Reply<'worker.heartbeat'> {
    for (const [id, { at }] of this.heartbeats) if (Math.abs(now - at) > forgetAfterMs) this.heartbeats.delete(id)
    for (const id of gone) this.heartbeats.delete(id)
    for (const worker of workers) {
      this.heartbeats.delete(worker.id)
      this.heartbeats.set(worker.id, { worker, at: now })
    }
    const scheduleInMs = schedules.nextInMs(now)
    return { recorded: workers.length, ...(scheduleInMs !== null && { scheduleInMs }) }
  }

  list({ forgetAfterMs, limit }: Request<'worker.list'>, now: number): Reply<'worker.list'> {
    const workers = [...this.heartbeats.values()]
      .map(({ worker, at }) => ({ ...worker, heartbeatAgoMs: Math.max(0, now - at) }))
      .filter(({ heartbeatAgoMs }) => heartbeatAgoMs <= forgetAfterMs)
      .sort((a, b) => a.heartbeatAgoMs - b.heartbeatAgoMs)
    return { workers: workers.slice(0, limit), nowMs: now }
  }
}
