/** Adapts batch leases to the model test. Their tokens have a suffix and a shared epoch, unlike the memory store's. */
import type { Backend } from '#dist/src/backends/backend.js'
import type { ModelClock, Subject } from '../../model/store/store-pair.ts'

function mapTokens<T>(value: T, map: (token: string) => string): T {
  if (Array.isArray(value)) return value.map((item) => mapTokens(item, map)) as T
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  const entries = Object.entries(value).map(([key, item]) => [
    key,
    key === 'token' && typeof item === 'string' ? map(item) : mapTokens(item, map),
  ])
  return Object.fromEntries(entries)
}

/**
 * Members share one epoch, which equals the epoch of a row lease only if every claim is later than the previous one.
 * The clock therefore ticks after each claim, and never goes back. `issued` collects the tokens of members, by the
 * token that the memory store issues for the same lease.
 */
export function batchSubject(backend: Backend, clock: ModelClock, issued: Map<string, string>): Subject {
  const withoutSuffix = (token: string): string => {
    const plain = token.replace('.b.', '.')
    if (plain !== token) issued.set(plain, token)
    return plain
  }
  return {
    clock: { now: () => clock.now(), advance: (ms) => clock.advance(Math.abs(ms)) },
    call: async (type, request) => {
      const sent = mapTokens(request, (token) => issued.get(token) ?? token)
      const reply = await backend.call(type, sent)
      if (type === 'job.ackAndClaim') clock.advance(1)
      return mapTokens(reply, withoutSuffix)
    },
  }
}
