/** Checks the consistency of a queue's sequences and entity records, from its raw keys. */
import type { Column } from '../dump.ts'
import { entriesOf, NEVER } from './recount-deduplication.ts'

export const SEQUENCE_TYPES = {
  ...{ sequences: 'zset', sequence_positions: 'hash', receipts: 'hash', receipt_times: 'zset' },
  ...{ entities: 'hash', entity_index: 'zset', outbox: 'zset', sequence_history: 'zset' },
} as const
export const SEQUENCE_META_FIELDS = ['has_sequences', 'repaired_until', 'outbox_number', 'history_checked_until']

export function sequenceFaults(columns: ReadonlyMap<string, Column>): readonly string[] {
  const entries = (role: string) => [...entriesOf(columns, role)]
  const names = (role: string) => [...entriesOf(columns, role).keys()].sort()
  const runs = entriesOf(columns, 'run')
  const positions = new Map(entries('sequence_positions').filter(([field]) => !field.startsWith('/')))
  const history = entries('sequence_positions').flatMap(([field, at]) =>
    field.startsWith('/') ? at + field.slice(1) : [],
  )
  const unfinished = entries('defs').flatMap(([id, text]) => {
    const options = text.split('\n', 3)[2] ?? ''
    const hasSequence = options.includes('"sequence"') && JSON.parse(options).sequence !== undefined
    const isHolding = runs.get(id)?.startsWith('D') && positions.get(id)?.slice(34) === 'H'
    return hasSequence && (isHolding || !/^[CKD]/.test(runs.get(id) ?? '')) ? id : []
  })
  const members = names('sequences')
  const behindHead = members.filter((member, index) => members[index - 1]?.startsWith(member.slice(0, 20)))
  const blocked = entries('scheduled').flatMap(([member, at]) =>
    Number(at) === NEVER ? member.replace(/^.*?:/, '') : [],
  )
  const comparisons: Record<string, readonly [found: string[], expected: string[]]> = {
    'jobs in sequences': [[...positions.keys()], unfinished],
    'members of sequences': [members, [...positions].map(([id, position]) => position.slice(0, 34) + id)],
    'blocked jobs of sequences': [blocked.filter((id) => positions.has(id)), behindHead.map((each) => each.slice(34))],
    'members of the history': [names('sequence_history'), history],
    'fields of entities': [names('entities'), names('entity_index')],
  }
  return Object.entries(comparisons).flatMap(([what, [found, expected]]) =>
    found.sort().join() === expected.sort().join() ? [] : `the ${what} are ${found}, not ${expected}`,
  )
}
