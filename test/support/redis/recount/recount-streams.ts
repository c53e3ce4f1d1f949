/**
 * Checks stream partitions from their raw keys. Offsets must be gapless up to the end, and every group must be
 * registered and not past the end.
 */
import type { Column, Dump } from '../dump.ts'

const META_FIELDS = ['end', 'joins', 'minute', 'waited', 'waited_here', 'copy_token', 'copied']
const TYPES = {
  meta: 'hash',
  events: 'stream',
  events_copy: 'stream',
  positions: 'hash',
  sent_even: 'hash',
  sent_odd: 'hash',
} as const

/** Parses a key such as `hf:{NS:$STREAM/PARTITION}:ROLE`. Returns null if it is not a stream key. */
export const streamKeyOf = (name: string): RegExpExecArray | null => /^hf:\{[^:]*:\$(.*)\/(\d+)\}:(.*)$/.exec(name)

const fieldsOf = (column: Column | undefined): ReadonlyMap<string, string> =>
  column?.type === 'hash' ? column.fields : new Map()

export function streamFaults(dump: Dump, namespace: string): readonly string[] {
  const records = fieldsOf(dump.get(`hf:{${namespace}}:streams`))
  const partitions = new Map<string, Map<string, Column>>()
  for (const [name, column] of dump) {
    const [, stream, partition, role = ''] = streamKeyOf(name) ?? []
    if (stream === undefined) continue
    const place = `${stream}/${partition}`
    partitions.set(place, (partitions.get(place) ?? new Map<string, Column>()).set(role, column))
  }
  return [...partitions].flatMap(([place, columns]) => {
    const [stream, partition] = [place.slice(0, place.lastIndexOf('/')), place.slice(place.lastIndexOf('/') + 1)]
    const [head = '', ...groups] = (records.get(stream) ?? '').split('\n').slice(0, -1)
    const [count, , , joins] = head.split(' ').map(Number)
    const isThere = Number(partition) < (count ?? 0)
    const faults = partitionFaults(columns, { joins: joins ?? 0, groups })
    return [...(isThere ? [] : ['is of no stream']), ...faults].map((fault) => `stream ${place}: ${fault}`)
  })
}

interface Known {
  readonly joins: number
  /** Lines such as `1 s billing`. */
  readonly groups: readonly string[]
}

function partitionFaults(columns: ReadonlyMap<string, Column>, { joins, groups }: Known): readonly string[] {
  const faults: string[] = []
  for (const [role, { type }] of columns)
    if (!Object.entries(TYPES).some(([known, its]) => known === role && its === type))
      faults.push(`${role} is an unexpected ${type}`)
  const [meta, events] = [fieldsOf(columns.get('meta')), columns.get('events')]
  for (const field of meta.keys()) if (!META_FIELDS.includes(field)) faults.push(`meta has a field ${field}`)
  if (Number(meta.get('joins') ?? 0) > joins) faults.push(`meta has join ${meta.get('joins')} of ${joins}`)
  const end = Number(meta.get('end') ?? 0)
  const ids = events?.type === 'stream' ? events.ids : []
  const expected = ids.map((_, index) => `${end + 1 - ids.length + index}-0`)
  if (ids.join() !== expected.join()) faults.push(`events are ${ids.at(0)} to ${ids.at(-1)}, the end is ${end}`)
  for (const [group, place] of fieldsOf(columns.get('positions'))) {
    if (group.endsWith('\ncrashes')) continue
    const [join, offset] = place.split(' ').map(Number)
    if (!groups.some((line) => line.startsWith(`${join} `) && line.endsWith(` ${group}`)))
      faults.push(`${group} has a place and is not in the list`)
    if ((offset ?? 0) > end) faults.push(`${group} is at ${offset}, the end is ${end}`)
  }
  for (const role of ['sent_even', 'sent_odd'])
    for (const first of fieldsOf(columns.get(role)).values())
      if (Number(first) > end) faults.push(`${role} has ${first}, the end is ${end}`)
  return faults
}
