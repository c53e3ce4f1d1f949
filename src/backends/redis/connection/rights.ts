/**
 * Asks the server which of the commands that Holdfast needs are denied to the ACL user, so that all can be reported at
 * once.
 */
import { registryKey } from '../key.ts'
import { listOf, textOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

/**
 * Each command with its minimum number of arguments, where K stands for a key or any value. With too few arguments,
 * some servers report the command as denied, and others read past the end and may crash (Redis 7.0 with EVAL).
 */
const COMMAND_FORMS = [
  ...['blpop K K', 'del K', 'eval K 1 K', 'evalsha K 1 K', 'exists K', 'get K', 'hdel K K', 'hexists K K', 'hget K K'],
  ...['hincrby K K K', 'hlen K', 'hmget K K', 'hset K K K', 'hsetnx K K K', 'info', 'lindex K K', 'llen K'],
  ...['lrange K K K', 'lset K K K', 'ltrim K K K', 'pexpire K K', 'rpush K K', 'set K K', 'time', 'zadd K K K'],
  ...['zcard K', 'zrange K K K', 'zrangebylex K K K', 'zrangebyscore K K K', 'zrem K K', 'zremrangebyrank K K K'],
  ...['zrevrangebyscore K K K', 'zscore K K'],
]
/** Needed only for streams. */
const STREAM_FORMS = ['hgetall K', 'unlink K', 'xadd K K K K', 'xlen K', 'xrange K K K', 'xtrim K K K']

export const ALL_FORMS: readonly string[] = [...COMMAND_FORMS, ...STREAM_FORMS]

const nameOf = (form: string): string => form.replace(/ .*/, '')

/**
 * The required commands. A test compares this list and `docs/reference/redis-keys.md` with the commands that the code sends.
 * PUBLISH and SUBSCRIBE are optional: without them, results are polled.
 */
export const NEEDED_COMMANDS: readonly string[] = COMMAND_FORMS.map(nameOf)
export const STREAM_COMMANDS: readonly string[] = STREAM_FORMS.map(nameOf)

/** An unused queue name, for testing access to the key pattern of queues. */
const NO_QUEUE = 'holdfast.doctor'

/** Each field is a list such as `+blpop, +zadd`, or empty if nothing is missing. */
export interface MissingRights {
  readonly missingRights: string
  readonly missingStreamRights: string
}

export async function missingRights(session: RedisSession): Promise<MissingRights> {
  const script = session.scripts.rights_check
  const keys = [registryKey(session.namespace), session.keys(NO_QUEUE).key('meta')]
  const replies = await Promise.all(keys.map((key) => session.servers.run(script, [key], ALL_FORMS)))
  const missing = new Set(replies.flatMap((reply) => listOf(reply).map(textOf)))
  const formatMissing = (names: readonly string[]): string =>
    names.flatMap((name) => (missing.has(name) ? [`+${name}`] : [])).join(', ')
  return { missingRights: formatMissing(NEEDED_COMMANDS), missingStreamRights: formatMissing(STREAM_COMMANDS) }
}
