/** Reads and changes queue policies. Each change is one script in the queue's slot, so claims see it atomically. */

import type {
  PolicyChange,
  QueueLimits,
  QueuePolicy,
  QueueUsage,
  RateLimit,
  Reply,
  Request,
  ThrottleCount,
  ThrottleReason,
} from '../../protocol/index.ts'
import { FULL_KEYS_MAX } from '../../protocol/index.ts'
import { NO_LIMITS } from '../../shared/limits.ts'
import type { RedisReply } from '../connection/servers.ts'
import type { ControlContext } from '../jobs/control.ts'
import { listOf, numberOf, optionalNumber, optionalText, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

export async function policy(
  { session, registry, onReady }: ControlContext,
  { changes, usage = [] }: Request<'queue.policy'>,
): Promise<Reply<'queue.policy'>> {
  for (const change of changes) {
    const registering = registry.register(change.queue)
    if (registering !== null) await registering
    await session.detectTopic(change.queue)
    await session.run('queue_policy', change.queue, changeArguments(change))
    if (change.paused !== true) onReady(change.queue)
  }
  const policies = await Promise.all((await registry.list()).map((queue) => policyOf(session, queue)))
  return {
    policies: policies.flatMap((each) => each ?? []),
    usage: await Promise.all(usage.map((queue) => usageOf(session, queue))),
  }
}

/** The argument that leaves a setting unchanged. */
const UNCHANGED = '-'

function changeArguments(change: PolicyChange): readonly string[] {
  const { paused, pause, maxInFlight, rate, maxPerKey, enqueueRate } = change
  const part = <T>(value: T | null | undefined, pack: (value: T) => string): string =>
    value === undefined ? UNCHANGED : value === null ? '' : pack(value)
  return [
    part(paused, (is) => (is ? '1' : '0')),
    part(maxInFlight, String),
    part(rate, ({ limit, perMs, burst }) => `${limit} ${perMs} ${burst}`),
    part(maxPerKey, String),
    part(enqueueRate, ({ limit, perMs }) => `${limit} ${perMs}`),
    JSON.stringify([pause?.by ?? null, pause?.reason ?? null]),
  ]
}

async function policyOf(session: RedisSession, queue: string): Promise<QueuePolicy | null> {
  const meta = session.keys(queue).key('meta')
  const fields = listOf(await session.servers.command('HMGET', meta, [meta, 'paused', 'limits', 'gate']))
  const [paused, limits, enqueueRate] = fields.map(optionalText)
  const policy: QueuePolicy = {
    queue,
    paused: paused !== null,
    ...limitsOf(limits ?? null),
    enqueueRate: enqueueRateOf(enqueueRate ?? null),
    ...pauseOf(paused ?? null),
  }
  const isAny = policy.paused || [policy.maxInFlight, policy.rate, policy.maxPerKey, policy.enqueueRate].some(Boolean)
  return isAny ? policy : null
}

/** Returns no details if an older release, which stores only a flag, paused the queue. */
function pauseOf(text: string | null): Pick<QueuePolicy, 'pause'> {
  const [, since, details = ''] = /^(\d+) (.+)$/s.exec(text ?? '') ?? []
  if (since === undefined) return {}
  try {
    const [by = null, reason = null] = JSON.parse(details)
    return { pause: { by, reason, since: Number(since) } }
  } catch {
    return {}
  }
}

function limitsOf(text: string | null): QueueLimits {
  if (text === null) return NO_LIMITS
  const [maxInFlight, limit, perMs, burst, maxPerKey] = text.split(' ').map(numberOrNull)
  const rate = limit == null || perMs == null || burst == null ? null : { limit, perMs, burst }
  return { ...NO_LIMITS, maxInFlight: maxInFlight ?? null, rate, maxPerKey: maxPerKey ?? null }
}

const numberOrNull = (text: string): number | null => (text === '' ? null : Number(text))

function enqueueRateOf(text: string | null): RateLimit | null {
  if (text === null) return null
  const [limit = 0, perMs = 0] = text.split(' ').map(Number)
  return { limit, perMs, burst: limit }
}

/** In the same order as the reply of `queue_usage`. */
const REASONS: readonly ThrottleReason[] = [
  'IN_FLIGHT_EXCEEDED',
  'RATE_EXCEEDED',
  'KEY_LIMIT_EXCEEDED',
  'ENQUEUE_RATE_EXCEEDED',
]

async function usageOf(session: RedisSession, queue: string): Promise<QueueUsage> {
  const reply = listOf(await session.run('queue_usage', queue, [FULL_KEYS_MAX]))
  const [inFlight, parked, tokens, enqueueTokens, full, ...counts] = reply
  return {
    queue,
    inFlight: numberOf(inFlight),
    tokens: optionalNumber(tokens),
    enqueueTokens: optionalNumber(enqueueTokens),
    fullKeys: listOf(full).map(textOf),
    parked: numberOf(parked),
    throttles: counts
      .flatMap((count, index) => throttleOf(REASONS[index], count))
      .sort((a, b) => (a.reason < b.reason ? -1 : 1)),
  }
}

function throttleOf(reason: ThrottleReason | undefined, reply: RedisReply): readonly ThrottleCount[] {
  const text = optionalText(reply)
  if (text === null || reason === undefined) return []
  const [count = 0, firstAt = 0, lastAt = 0] = text.split(' ').map(Number)
  return [{ reason, count, firstAt, lastAt }]
}
