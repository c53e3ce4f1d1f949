/** The client's calls for named limits. */

import { JointTake, waiterFor } from '../../actors/attempt/limits/joint-take.ts'
import { closedError } from '../../actors/kernel/store-call.ts'
import type { LimitWaiter } from '../../backends/protocol/index.ts'
import { orderOf } from '../../backends/shared/limit-record.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Duration, parseDuration } from '../../core/time/duration.ts'
import {
  createGrants,
  type LimitDefinition,
  type LimitGrant,
  parseLimitTarget,
  parseTakes,
  splitLimitId,
  type TakeOptions,
  type TakePart,
} from '../../definitions/named-limit.ts'
import { type LimitUsage, readLimitUsage } from '../../observe/explain/limit-status.ts'
import type { Engine } from '../../worker/engine.ts'

const TAKE_OPTIONS = new Set(['cost', 'key', 'timeout', 'signal'])
const PAUSE_OPTIONS = new Set(['key', 'for'])
const KEY_OPTIONS = new Set(['key'])
/** A take outside a job ranks like a job with the default priority. */
const CLIENT_WAITER: LimitWaiter = { order: orderOf(0), groups: [0, 0], flow: 0 }

/** Options of `hf.take()`. */
export interface ClientTakeOptions extends TakeOptions {
  /** The longest wait for the limit. With 0, the take succeeds only if the units are free now. Default 30 s. */
  readonly timeout?: Duration | Unset
  /** Ends the wait. The take then rejects with the signal's reason. */
  readonly signal?: AbortSignal | Unset
}

export interface LimitClient {
  /**
   * Waits until a named limit allows `cost` more units, and counts them. Rejects with LIMIT_TIMEOUT as soon as the
   * expected wait exceeds `timeout`. In a handler, use `ctx.take()`, which can free the worker slot.
   */
  take(limit: LimitDefinition, options?: ClientTakeOptions): Promise<LimitGrant>
  /**
   * Takes from up to 8 limits for one call. Resolves with a grant for each, once all have room at the same time. If two
   * of the limits have windows above a minute, and other takes keep both full, the take can wait until one of those
   * backlogs ends.
   */
  take<const Parts extends readonly TakePart[]>(
    limits: Parts,
    options?: Pick<ClientTakeOptions, 'timeout' | 'signal'>,
  ): Promise<{ [Index in keyof Parts]: LimitGrant }>
  /** Pauses one key of a named limit in all processes. A pause never shortens an earlier one. */
  pauseLimit(limit: LimitDefinition, options: { readonly for: Duration } & Pick<TakeOptions, 'key'>): Promise<void>
  /** Ends the pause of one key of a named limit, and wakes the takes that fit the numbers of `limit`. */
  resumeLimit(limit: LimitDefinition, options?: Pick<TakeOptions, 'key'>): Promise<void>
  /** Returns the use of one key of a named limit, or null if the key is idle. */
  limitUsage(limit: LimitDefinition, options?: Pick<TakeOptions, 'key'>): Promise<LimitUsage | null>
}

export function limitCalls({ limits, backend, clock }: Engine): { calls: LimitClient; close(): void } {
  const sleepers = new Set<() => void>()
  let isClosed = false
  const calls: LimitClient = {
    async take(limit: LimitDefinition | readonly TakePart[], options: ClientTakeOptions = {}) {
      const requests = parseTakes(limit, options, TAKE_OPTIONS)
      const { timeout = '30s', signal } = options
      if (signal !== undefined && typeof signal?.throwIfAborted !== 'function')
        throw invalidArgument('signal', `expected an AbortSignal; got ${show(signal)}`)
      const endsAt = clock.monotonic() + parseDuration(timeout, 'timeout')
      const take = new JointTake(requests, { limits, clock })
      try {
        while (!isClosed) {
          signal?.throwIfAborted()
          const waitMs = await take.ask((request, change) =>
            limits.send(request, {
              ...(!change.isProbe && { waiter: waiterFor(change, CLIENT_WAITER) }),
              maxWaitMs: Math.floor(endsAt - clock.monotonic()),
              ...change,
            }),
          )
          if (waitMs === 0) return createGrants<never>(limit, requests, take.accept(), limits.adjust.bind(limits))
          if (take.ticket === undefined) throw timeoutError(splitLimitId(take.awaited.id).name, waitMs)
          if (!isClosed && signal?.aborted !== true)
            await limits.watch.sleep(take.awaited.id, take.ticket, waitMs, sleepers, signal)
        }
        throw closedError()
      } finally {
        void take.leave()
        if (take.holdsUnits && !isClosed) await take.refund()
      }
    },
    async pauseLimit(limit, options) {
      refuseUnknown(options, PAUSE_OPTIONS, 'options')
      const forMs = Math.ceil(parseDuration(options.for, 'for'))
      await limits.send(parseLimitTarget(limit, options.key), { kind: 'pause', forMs })
    },
    async resumeLimit(limit, options = {}) {
      refuseUnknown(options, KEY_OPTIONS, 'options')
      await limits.send(parseLimitTarget(limit, options.key), { kind: 'resume' })
    },
    async limitUsage(limit, options = {}) {
      refuseUnknown(options, KEY_OPTIONS, 'options')
      return (await readLimitUsage(backend, parseLimitTarget(limit, options.key).id))[0] ?? null
    },
  }
  const close = (): void => {
    isClosed = true
    limits.waker.close()
    for (const wake of sleepers) wake()
  }
  return { calls, close }
}

const timeoutError = (name: string, retryAfterMs: number): HoldfastError =>
  new HoldfastError(
    'LIMIT_TIMEOUT',
    `the limit '${name}' has no room for another ${retryAfterMs} ms, which exceeds the timeout. Retry later, or raise the timeout`,
    { details: { limit: name, retryAfterMs } },
  )
