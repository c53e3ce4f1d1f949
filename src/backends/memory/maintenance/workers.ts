/** The last heartbeat of each worker in the memory store. */
import type { Heartbeat, Reply, Request } from '../../protocol/index.ts'
import type { Schedules } from '../schedules/schedules.ts'

interface Heard {
  readonly worker: Heartbeat
  readonly at: number
}

export class Workers {
  /** Ordered from the oldest heartbeat to the newest. */
  private readonly heard = new Map<string, Heard>()

  beat(
    { workers, gone, forgetAfterMs }: Request<'worker.heartbeat'>,
    now: number,
    schedules: Pick<Schedules, 'nextInMs'>,
  ): Reply<'worker.heartbeat'> {
    for (const [id, { at }] of this.heard) if (Math.abs(now - at) > forgetAfterMs) this.heard.delete(id)
    for (const id of gone) this.heard.delete(id)
    for (const worker of workers) {
      this.heard.delete(worker.id)
      this.heard.set(worker.id, { worker, at: now })
    }
    const scheduleInMs = schedules.nextInMs(now)
    return { noted: workers.length, ...(scheduleInMs !== null && { scheduleInMs }) }
  }

  list({ forgetAfterMs, limit }: Request<'worker.list'>, now: number): Reply<'worker.list'> {
    const workers = [...this.heard.values()]
      .map(({ worker, at }) => ({ ...worker, heartbeatAgoMs: Math.max(0, now - at) }))
      .filter(({ heartbeatAgoMs }) => heartbeatAgoMs <= forgetAfterMs)
      .sort((a, b) => a.heartbeatAgoMs - b.heartbeatAgoMs)
    return { workers: workers.slice(0, limit), nowMs: now }
  }
}
