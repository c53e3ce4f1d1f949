/**
 * Checks a topic's partitions from its raw keys. Every unfinished job must be in one partition queue, and the first job
 * of each must be its head.
 */
import type { Column } from '../dump.ts'

type Columns = ReadonlyMap<string, Column>

const PLACE = 31

const hash = (columns: Columns, role: string): ReadonlyMap<string, string> => {
  const column = columns.get(role)
  return column?.type === 'hash' ? column.fields : new Map()
}
const zset = (columns: Columns, role: string): ReadonlyMap<string, number> => {
  const column = columns.get(role)
  return column?.type === 'zset' ? column.scores : new Map()
}

export function partitionFaults(columns: Columns): readonly string[] {
  const faults: string[] = []
  const [defs, runs, places] = ['defs', 'run', 'places'].map((role) => hash(columns, role)) as [
    ReadonlyMap<string, string>,
    ReadonlyMap<string, string>,
    ReadonlyMap<string, string>,
  ]
  const line = zset(columns, 'line')
  const firsts = new Map<string, string>()
  for (const member of [...line.keys()].sort()) {
    const [partition, id] = [member.slice(0, 3), member.slice(PLACE)]
    const state = runs.get(id)?.[0] ?? '-'
    if (!defs.has(id) || 'CKD'.includes(state)) faults.push(`line has ${id} in state ${state}`)
    if (places.get(id)?.slice(0, PLACE) !== member.slice(0, PLACE)) faults.push(`line has ${member}, not as in places`)
    if (!firsts.has(partition)) firsts.set(partition, id)
    else if ('RX'.includes(state)) faults.push(`${id} runs behind ${firsts.get(partition)}`)
  }
  for (const id of defs.keys()) {
    const place = places.get(id)
    const isOver = 'CKD'.includes(runs.get(id)?.[0] ?? '-')
    // Jobs that finished before the queue became a topic have no position.
    if (place === undefined) faults.push(...(isOver ? [] : [`${id} has no place`]))
    else if (line.has(place.slice(0, PLACE) + id) === isOver) faults.push(`line ${isOver ? 'has' : 'lacks'} ${id}`)
  }
  for (const id of places.keys()) if (!defs.has(id)) faults.push(`places has ${id}, which is not in defs`)
  const expected = [...firsts.values()]
    .filter((id) => !'RX'.includes(runs.get(id)?.[0] ?? '-') && !delayedIn(columns).has(id))
    .map((id) => {
      const place = places.get(id) ?? ''
      return `${defs.get(id)?.slice(14, 28)}${place.slice(0, 3)}${id} ${Number(place.slice(PLACE, 44))}`
    })
  const heads = [...zset(columns, 'heads')].map(([member, score]) => `${member} ${score}`)
  if (heads.sort().join() !== expected.sort().join()) faults.push(`heads are ${heads}, not ${expected}`)
  return faults
}

const delayedIn = (columns: Columns): ReadonlySet<string> =>
  new Set(
    ['scheduled', 'retrying'].flatMap((role) =>
      [...zset(columns, role).keys()].map((member) => member.slice(member.indexOf(':') + 1)),
    ),
  )

/**
 * Converts a topic's keys to the layout of an ordinary queue. Jobs in a partition queue that are not delayed count as
 * ready.
 */
export function asOrdinary(columns: Columns): Columns {
  const others = [...columns].filter(([role]) => !['line', 'heads', 'places', 'parked'].includes(role))
  const [runs, places] = [hash(columns, 'run'), hash(columns, 'places')]
  const later = delayedIn(columns)
  const waiting = [...zset(columns, 'line').keys()]
    .map((member) => member.slice(PLACE))
    .filter((id) => !later.has(id) && !'RX'.includes(runs.get(id)?.[0] ?? '-'))
  const sequenceOf = (id: string): string => hash(columns, 'defs').get(id)?.slice(14, 28) ?? ''
  const ready = new Map(waiting.map((id) => [`${places.get(id)?.slice(PLACE, 44)}${sequenceOf(id)}${id}`, 0] as const))
  return new Map<string, Column>([
    ...others,
    ...(ready.size > 0 ? [['ready', { type: 'zset', scores: ready }] as const] : []),
  ])
}
