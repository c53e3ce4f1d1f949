/** Encodes the keys of unique and debounced jobs, and finds the jobs that hold one. See `key_holders.lua`. */
import type { Deduplication } from '../../../core/job.ts'
import type { Reply, Request } from '../../protocol/index.ts'
import { listOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/** The field of a key in the `dedupe` hash. A job type contains no line feed, so two keys never share a field. */
const fieldOf = (kind: Deduplication['kind'], type: string, key: string): string =>
  `${kind === 'throttle' ? 't' : 'u'}\n${type}\n${key}`

function settingsOf(rule: Deduplication, mayBeResent: boolean): string {
  if (rule.kind === 'debounce') return `${mayBeResent ? 'r' : 'd'}${rule.waitMs} ${rule.maxWaitMs ?? ''} ${rule.sender}`
  return rule.kind === 'throttle' ? `t${rule.forMs}  ` : 'u0  '
}

/** Encodes the prefix of a job's spec that `rule_spec.lua` decodes. */
export function packRule(type: string, rule: Deduplication, mayBeResent: boolean): string {
  const field = fieldOf(rule.kind, type, rule.key)
  return `#${settingsOf(rule, mayBeResent)} ${Buffer.byteLength(field)} ${field} `
}

export async function keyHolders(
  session: RedisSession,
  { queue, type, key }: Request<'job.keyHolders'>,
): Promise<Reply<'job.keyHolders'>> {
  const fields = [fieldOf('unique', type, key), fieldOf('throttle', type, key)]
  const ids = listOf(await session.runOnJobs('job_key_holders', queue, fields, (reply) => listOf(reply).length === 0))
  return { ids: ids.map((id) => `${queue}/${textOf(id)}`) }
}
