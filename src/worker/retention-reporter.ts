/**
 * Records the worker's retention for each of its queues and job types, at its start and then once an hour. The store
 * applies it when another process finishes such a job. Heartbeats cannot carry it, because they omit some types.
 */
import type { WorkerService } from '../actors/worker-service.ts'
import { OWNER_REFRESH_MS, type RetentionOwner } from '../backends/protocol/index.ts'
import { succeedsWithin } from '../core/clock.ts'
import type { HoldfastError } from '../core/errors.ts'
import { DEFAULTS } from '../core/options/config.ts'
import { batchesOf } from '../core/values/chunks.ts'
import { hasSetCancelledAge, type Retention, retentionOf } from '../definitions/retention.ts'
import type { WorkerEngine, WorkerSettings } from './engine.ts'

const BATCH_SIZE = 500

const ownersOf = (retention: Retention, { queues, handlers }: WorkerSettings): readonly RetentionOwner[] =>
  queues.flatMap((queue) =>
    handlers.types.flatMap((type) => {
      const handler = handlers.get({ queue, type })
      if (handler === undefined) return []
      const ages = retentionOf(retention, { queue, metadata: null }, handler.contract.retention)
      const { cancelledMs, deadMs } = ages
      return { queue, type, cancelledMs, isCancelledSet: hasSetCancelledAge(ages), deadMs }
    }),
  )

export function reportRetention(engine: WorkerEngine, settings: WorkerSettings): WorkerService {
  const { backend, clock, timers, retention, warn } = engine
  let dueAt = Number.POSITIVE_INFINITY
  const record = async (): Promise<void> => {
    dueAt = clock.monotonic() + OWNER_REFRESH_MS
    try {
      for (const owners of batchesOf(ownersOf(retention, settings), BATCH_SIZE))
        await backend.ask('retention.record', { owners })
    } catch (error) {
      const { code, message, retryable } = error as HoldfastError
      // The heartbeat reports an unavailable store, and tells when it is back.
      if (retryable) dueAt = clock.monotonic()
      else if (code !== 'CLOSED') warn({ code, err: message }, "could not record the worker's retention")
    }
  }
  return {
    actor: {
      name: 'retention',
      // A worker must also start while the store is unavailable.
      start: async () => void (await succeedsWithin(record(), DEFAULTS.stopSilenceMs, timers)),
      stop: async () => {},
    },
    onHeartbeat: (reply) => {
      if (reply !== null && clock.monotonic() >= dueAt) void record()
    },
  }
}
