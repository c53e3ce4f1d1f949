/** Backend wrappers that simulate network faults or observe replies. */

import { HoldfastError } from 'holdfast'
import type { Backend } from '#dist/src/backends/backend.js'
import type { MessageType } from '#dist/src/backends/protocol/index.js'
import { localSubscription } from '#dist/src/backends/shared/local.js'

/** The same store, with some members replaced. */
export function over(backend: Backend, changes: Partial<Backend>): Backend {
  return {
    name: backend.name,
    capabilities: backend.capabilities,
    limits: backend.limits,
    transactional: backend.transactional,
    call: (type, request) => backend.call(type, request),
    subscribe: (...subscription) => backend.subscribe(...subscription),
    onJobsFinished: (queue, listener) => backend.onJobsFinished(queue, listener),
    onChange: (listener) => backend.onChange(listener),
    archive: backend.archive,
    keepLeases: (terms) => backend.keepLeases(terms),
    close: () => backend.close(),
    ...changes,
  }
}

export const withoutHints = (backend: Backend): Backend =>
  over(backend, { subscribe: () => localSubscription(() => {}), onJobsFinished: () => () => {} })

/** Executes each call, and drops the reply if `isLost` returns true. */
export function losingReplies(backend: Backend, isLost: (type: MessageType) => boolean): Backend {
  return over(backend, {
    call: async (type, request) => {
      const reply = await backend.call(type, request)
      if (!isLost(type)) return reply
      throw new HoldfastError('STORE_TIMEOUT', 'the reply was lost', { details: { outcome: 'unknown' } })
    },
  })
}

/** Calls `onEmpty` whenever a claim returns no jobs. */
export function reportingEmptyClaims(backend: Backend, onEmpty: () => void): Backend {
  return over(backend, {
    call: async (type, request) => {
      const reply = await backend.call(type, request)
      if ('claimResults' in reply && reply.claimResults.some(({ jobs }) => jobs.length === 0)) setImmediate(onEmpty)
      return reply
    },
  })
}

/** `isIdle` is true when the store's only worker has no call in flight and is waiting for a wake-up. */
export function watchingIdleness(backend: Backend): { readonly backend: Backend; readonly isIdle: () => boolean } {
  let turns = 0
  let isWanted = false
  const watched = over(backend, {
    call: async (type, request) => {
      const count = type === 'job.ackAndClaim' ? 1 : 0
      turns += count
      try {
        return await backend.call(type, request)
      } finally {
        turns -= count
      }
    },
    subscribe: (queues, listener) => {
      const subscription = backend.subscribe(queues, listener)
      return {
        want: (isNow) => {
          isWanted = isNow
          subscription.want(isNow)
        },
        get isReliable() {
          return subscription.isReliable
        },
        stop: () => subscription.stop(),
      }
    },
  })
  return { backend: watched, isIdle: () => isWanted && turns === 0 }
}
