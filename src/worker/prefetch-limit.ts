/** Chooses how many jobs a worker may prefetch. */
import { DEFAULTS } from '../core/options/config.ts'
import type { RetryOption } from '../definitions/retry-policy.ts'
import type { WorkerSettings } from './engine.ts'

/** With fewer attempts, one crash dead-letters a job or makes it a suspected poison job. */
const PREFETCH_ATTEMPTS_MIN = 3

const hasFewAttempts = (retry: RetryOption | null | undefined): boolean =>
  typeof retry === 'object' && retry !== null && retry.attempts < PREFETCH_ATTEMPTS_MIN

/**
 * By default, a worker does not prefetch if one of its retry policies has few attempts, or a definition has a low
 * `maxCrashes`. A job can inherit these limits without the store knowing, and the reaper would then charge the job for a
 * crash although it had not started.
 */
export function prefetchLimitOf(settings: WorkerSettings, storeDefault: number = DEFAULTS.prefetch): number {
  const { prefetch, retry, queueRetry, handlers } = settings
  if (prefetch !== null) return prefetch
  const policies = [retry, ...queueRetry.values(), ...handlers.values().map(({ contract }) => contract.retry)]
  const hasFewCrashes = handlers.values().some(({ contract }) => contract.maxCrashes < DEFAULTS.maxCrashes)
  return policies.some(hasFewAttempts) || hasFewCrashes ? 0 : storeDefault
}
