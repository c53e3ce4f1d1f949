/** Creates the pool of threads and processes for a worker's `inThread` handlers. */
import { PoolActor, type PoolOptions } from '../actors/pool/pool-actor.ts'
import type { ThreadHandler } from '../definitions/job-definition.ts'
import type { Engine, WorkerSettings } from './engine.ts'

/** Returns null if all handlers run inline. */
export function newPool(
  { timers, logger }: Pick<Engine, 'timers' | 'logger'>,
  { handlers, concurrency: threads }: WorkerSettings,
  hooks: Pick<PoolOptions, 'lost' | 'onRetry'>,
): PoolActor | null {
  const modules = [...handlers.values()].filter((handler): handler is ThreadHandler => handler.kind === 'thread')
  if (modules.length === 0) return null
  const onIdleCrash = (error: unknown): void => logger.warn({ err: error }, 'an idle handler thread crashed')
  return new PoolActor({ threads, timers, modules, onIdleCrash, ...hooks })
}
