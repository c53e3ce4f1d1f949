/** Checks the consistency of a queue's dependency data, from its raw keys. */
import type { Column } from '../dump.ts'
import { entriesOf, followUpsIn } from './recount-deduplication.ts'

type Columns = ReadonlyMap<string, Column>

export const LINK_TYPES: Readonly<Record<string, Column['type']>> = {
  ...{ parents: 'hash', waits: 'hash', released: 'hash' },
  ...{ children: 'zset', untold: 'zset', leaving: 'zset', open_parents: 'zset', questions: 'zset' },
}

const NEVER = 9_999_999_999_999
const hash = (columns: Columns, role: string): ReadonlyMap<string, string> => {
  const column = columns.get(role)
  return column?.type === 'hash' ? column.fields : new Map()
}
const zset = (columns: Columns, role: string): ReadonlyMap<string, number> => {
  const column = columns.get(role)
  return column?.type === 'zset' ? column.scores : new Map()
}
const idsOf = (columns: Columns, role: string): ReadonlySet<string> =>
  new Set([...zset(columns, role).keys()].map((member) => member.split(' ', 1)[0] ?? ''))

/** Returns the ids of related jobs from the same batch. They follow the first `words` fields of the record. */
const nearOf = (text: string, words: number): readonly string[] =>
  text
    .split(' ')
    .slice(words)
    .filter((id) => id !== '')

export function dependencyFaults(columns: Columns): readonly string[] {
  const faults: string[] = []
  const [defs, runs, waits, parents] = ['defs', 'run', 'waits', 'parents'].map((role) => hash(columns, role)) as [
    ReadonlyMap<string, string>,
    ReadonlyMap<string, string>,
    ReadonlyMap<string, string>,
    ReadonlyMap<string, string>,
  ]
  const blockedByKey = new Set([...followUpsIn(columns), ...entriesOf(columns, 'sequence_positions').keys()])
  const held = [...zset(columns, 'scheduled')]
    .filter(([, at]) => at === NEVER)
    .map(([member]) => member.split(':')[1] ?? '')
    .filter((id) => !blockedByKey.has(id))
  const same = (what: string, found: Iterable<unknown>): void => {
    if ([...found].sort().join() !== [...held].sort().join()) faults.push(`${what} are ${[...found]}, not ${held}`)
  }
  same('waits', waits.keys())
  const released = hash(columns, 'released')
  same(
    'questions',
    [...zset(columns, 'questions').keys()].filter((id) => waits.has(id) || !released.has(id)),
  )
  const together = [...waits].filter(([, text]) => text.split(' ').length > 7)
  same('open_parents', [...idsOf(columns, 'open_parents'), ...together.map(([id]) => id)])
  for (const [id, text] of together)
    if (!nearOf(text, 7).some((parent) => /^-[a-m]*n/.test(parents.get(parent) ?? '')))
      faults.push(`${id} waits for nothing: ${text}`)
  const noted = new Set(idsOf(columns, 'children'))
  for (const [id, text] of parents) if (nearOf(text, 3).length > 0) noted.add(id)
  for (const id of noted) if (!/^.[a-m]*n/.test(parents.get(id) ?? '')) faults.push(`children has ${id}, not a parent`)
  for (const [id, text] of parents) {
    const [, state = '', marks = ''] = /^([-CKD])([a-z]*) \d+ /.exec(text) ?? []
    const ended = /^[CKD]/.exec(runs.get(id) ?? '')?.[0] ?? '-'
    if (defs.has(id) === marks.includes('x')) faults.push(`parents has ${id} as ${text}`)
    if (defs.has(id) && state !== ended) faults.push(`parents has ${id} as ${text}, it is ${ended}`)
    if (marks.includes('n') && !noted.has(id)) faults.push(`nothing is noted under ${id}, which is ${text}`)
  }
  for (const role of ['untold', 'leaving'])
    for (const id of zset(columns, role).keys()) if (!parents.has(id)) faults.push(`${role} has ${id}, not a parent`)
  const isLinked = hash(columns, 'meta').has('linked')
  if (!isLinked && parents.size + waits.size > 0) faults.push('meta does not say that jobs have links')
  return faults
}
