/** Encodes the keys of unique and debounced jobs, and finds the jobs that hold one. See `key_holders.lua`. */

import type { Deduplication } from '../../../core/job.ts'
import { RuleKind } from '../../../lua/key-map/codes.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { listOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/**
 * The field of a key in the `dedupe` hash. Unique and debounced jobs share their keys, and throttles have their own. A
 * job type contains no line feed, so the parts are unambiguous.
 */
export const dedupeField = (kind: Deduplication['kind'], type: string, key: string): string =>
  `${kind === 'throttle' ? RuleKind.THROTTLE : RuleKind.UNIQUE}\n${type}\n${key}`

/** Encodes `<kind><period or wait> <max wait> <sender>`. Only a debounce has the last two, but their spaces remain. */
function packRuleSettings(rule: Deduplication, mayBeResent: boolean): string {
  if (rule.kind === 'debounce')
    return `${mayBeResent ? RuleKind.DEBOUNCE_RESEND : RuleKind.DEBOUNCE}${rule.waitMs} ${rule.maxWaitMs ?? ''} ${rule.sender}`
  return rule.kind === 'throttle' ? `${RuleKind.THROTTLE}${rule.forMs}  ` : `${RuleKind.UNIQUE}0  `
}

/** Prepends the deduplication rule to a job's spec (its encoded enqueue options), as `unique_rules.lua` expects. */
export function packRule(type: string, rule: Deduplication, mayBeResent: boolean, spec = ''): string {
  const field = dedupeField(rule.kind, type, rule.key)
  // The common case has a short form.
  if (rule.kind === 'unique' && spec === '') return field
  return `#${packRuleSettings(rule, mayBeResent)} ${Buffer.byteLength(field)} ${field} ${spec}`
}

export async function keyHolders(
  session: RedisSession,
  { queue, type, key }: Request<'job.keyHolders'>,
): Promise<Reply<'job.keyHolders'>> {
  const fields = [dedupeField('unique', type, key), dedupeField('throttle', type, key)]
  const ids = listOf(await session.runOnJobs('job_key_holders', queue, fields, (reply) => listOf(reply).length === 0))
  return { ids: ids.map((id) => `${queue}/${textOf(id)}`) }
}

export async function idempotencyOwner(
  session: RedisSession,
  { queue, key }: Request<'job.idempotencyOwner'>,
): Promise<Reply<'job.idempotencyOwner'>> {
  const id = textOf(await session.runOnJobs('job_idempotency_owner', queue, [key], (reply) => textOf(reply) === ''))
  return { id: id === '' ? null : `${queue}/${id}` }
}
