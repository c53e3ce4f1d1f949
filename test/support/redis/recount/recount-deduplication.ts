/** Checks the consistency of a queue's unique, debounce and throttle keys, from its raw keys. */
import type { Column } from '../dump.ts'

type Columns = ReadonlyMap<string, Column>

export const NEVER = 9_999_999_999_999

export function entriesOf(columns: Columns, role: string): ReadonlyMap<string, string> {
  const column = columns.get(role)
  if (column?.type === 'zset') return new Map([...column.scores].map(([member, score]) => [member, String(score)]))
  return column?.type === 'hash' ? column.fields : new Map()
}

/** Returns the owner and follow-up of each unique or debounce key. */
const holdersIn = (columns: Columns): readonly { field: string; owner: string; followUp: string }[] =>
  [...entriesOf(columns, 'dedupe')]
    .filter(([field]) => field.startsWith('u\n'))
    .map(([field, text]) => {
      const [owner = '', , followUp = ''] = text.split(' ')
      return { field, owner, followUp }
    })

export const followUpsIn = (columns: Columns): ReadonlySet<string> =>
  new Set(holdersIn(columns).flatMap(({ followUp }) => (followUp === '' ? [] : [followUp])))

/** Returns the field of its key for each unfinished job that was enqueued with `unique` or `debounce`. */
function expectedFields(columns: Columns): readonly string[] {
  const runs = entriesOf(columns, 'run')
  return [...entriesOf(columns, 'defs')].flatMap(([id, text]) => {
    const [, type, options = ''] = text.split('\n', 3)
    if (!options.includes('"deduplication"') || /^[CKD]/.test(runs.get(id) ?? '')) return []
    // A new job may have taken the key of a job that is being cancelled.
    if (runs.get(id)?.startsWith('X') && !entriesOf(columns, 'dedupe').has(id)) return []
    const { deduplication }: { deduplication?: { kind: string; key: string } } = JSON.parse(options)
    return deduplication === undefined || deduplication.kind === 'throttle'
      ? []
      : `${id}: u\n${type}\n${deduplication.key}`
  })
}

export function deduplicationFaults(columns: Columns): readonly string[] {
  const faults: string[] = []
  const same = (what: string, found: readonly string[], expected: readonly string[]): void => {
    if (found.toSorted().join() !== expected.toSorted().join()) faults.push(`${what} are ${found}, not ${expected}`)
  }
  const fields = [...entriesOf(columns, 'dedupe')]
  const expected = expectedFields(columns)
  const held = holdersIn(columns).flatMap(({ field, owner, followUp }) =>
    [owner, followUp].filter((id) => id !== '').map((id) => `${id}: ${field}`),
  )
  same('the holders of keys', held, expected)
  const named = fields.filter(([field]) => !field.includes('\n')).map(([id, field]) => `${id}: ${field}`)
  same('the keys of jobs', named, expected)
  const periods = fields
    .filter(([field]) => field.startsWith('t\n'))
    .map(([field, text]) => `${field} ${text.split(' ')[0]}`)
  const indexed = [...entriesOf(columns, 'throttles')].map(([field, end]) => `${field} ${end}`)
  same('the throttle periods', indexed, periods)
  const followUps = followUpsIn(columns)
  const counted = Number(entriesOf(columns, 'meta').get('follow_ups') ?? 0)
  if (counted !== followUps.size) faults.push(`meta counts ${counted} follow-ups, not ${followUps.size}`)
  const blocked = [...entriesOf(columns, 'scheduled')].filter(([, at]) => Number(at) === NEVER)
  const waiting = blocked.map(([member]) => member.slice(member.indexOf(':') + 1)).filter((id) => followUps.has(id))
  same('the waiting follow-ups', waiting, [...followUps])
  return faults
}
