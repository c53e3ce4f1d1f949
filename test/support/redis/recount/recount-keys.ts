/** Checks the concurrency keys of a queue: every key with parked jobs must be reachable by a claim. */
import { createHash } from 'node:crypto'
import type { Column } from '../dump.ts'

export const KEY_TYPES: Readonly<Record<string, Column['type']>> = {
  key_order: 'zset',
  key_state: 'hash',
  key_expiry: 'zset',
  key_settings: 'zset',
}
export const KEY_META_FIELDS = ['fair', 'key_rate', 'key_epoch', 'labels', 'unindexed']

const HEAD = -1
const DIGEST_LENGTH = 40
/** Length of the inverted priority, run time and sequence. */
const ORDER_LENGTH = 37

const digestOf = (key: string): string => createHash('sha1').update(Buffer.from(key, 'latin1')).digest('hex')

export function keyFaults(columns: ReadonlyMap<string, Column>): readonly string[] {
  const hash = (role: string): ReadonlyMap<string, string> => {
    const column = columns.get(role)
    return column?.type === 'hash' ? column.fields : new Map()
  }
  const zset = (role: string): ReadonlyMap<string, number> => {
    const column = columns.get(role)
    return column?.type === 'zset' ? column.scores : new Map()
  }
  const meta = hash('meta')
  const isKeyed = meta.get('limits')?.endsWith(' k') === true
  const indexMark = meta.get('parked_after')
  if (!isKeyed) {
    const allowed = indexMark === undefined ? [] : ['key_order', 'labels', 'unindexed']
    const left = [
      ...Object.keys(KEY_TYPES).filter((role) => columns.has(role)),
      ...KEY_META_FIELDS.filter((field) => meta.has(field)),
    ].filter((name) => !allowed.includes(name))
    if (left.length > 0 || indexMark !== 'indexed') return left.map((name) => `${name} exists outside keyed mode`)
  }
  const faults = stateFaults(hash('key_state'), zset('key_expiry'), zset('key_settings'))
  return meta.has('unindexed')
    ? faults
    : [...faults, ...orderFaults(zset('parked'), hash('concurrency'), zset('key_order'))]
}

function stateFaults(
  records: ReadonlyMap<string, string>,
  expiries: ReadonlyMap<string, number>,
  settings: ReadonlyMap<string, number>,
): readonly string[] {
  const named = [...expiries.keys(), ...[...settings.keys()].map((member) => member.slice(DIGEST_LENGTH))]
  const faults = named.filter((key) => !records.has(key)).map((key) => `the key ${key} is indexed, but has no state`)
  for (const [key, record] of records) {
    const fields = record.split(' ')
    const [hasOverride, pausedUntil] = [fields.slice(0, 5).join('') !== '', fields[10]]
    if ((hasOverride || pausedUntil !== '') && !settings.has(digestOf(key) + key))
      faults.push(`key_settings lacks ${key}`)
    if (expiries.has(key) === (hasOverride || pausedUntil === '9999999999999'))
      faults.push(`key_expiry is wrong about ${key}, whose state is ${record}`)
  }
  return faults
}

function orderFaults(
  parked: ReadonlyMap<string, number>,
  places: ReadonlyMap<string, string>,
  order: ReadonlyMap<string, number>,
): readonly string[] {
  const heads = new Map<string, string>()
  for (const [member, score] of [...order].sort().reverse())
    if (score === HEAD) heads.set(member.slice(ORDER_LENGTH), member.slice(0, ORDER_LENGTH))
  return [...parked.keys()].flatMap((member) => {
    const [digest, rest] = [member.slice(0, DIGEST_LENGTH), member.slice(DIGEST_LENGTH)]
    const key = places.get(rest.slice(ORDER_LENGTH)) ?? ''
    const isReachable = key.startsWith('\x01') || order.has(digest + key) || (heads.get(key) ?? 'z') <= rest
    return isReachable ? [] : [`key_order does not lead to ${rest.slice(ORDER_LENGTH)} of the key ${key}`]
  })
}
