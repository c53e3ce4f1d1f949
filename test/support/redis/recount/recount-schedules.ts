/**
 * Checks the schedules of a namespace from its raw keys. Each schedule needs an id entry and its next check time, and
 * each pending job needs a time.
 */
import type { Dump } from '../dump.ts'

const SCHEDULE_KEYS = ['schedules', 'schedule_ids', 'schedule_looks', 'schedule_jobs']

export function scheduleFaults(dump: Dump, namespace: string): readonly string[] {
  const entries = (role: string): ReadonlyMap<string, string | number> => {
    const column = dump.get(`hf:{${namespace}}:${role}`)
    if (column?.type === 'hash') return column.fields
    return column?.type === 'zset' ? column.scores : new Map()
  }
  const [records, ids, looks, jobs] = SCHEDULE_KEYS.map(entries) as [
    ReadonlyMap<string, string>,
    ReadonlyMap<string, number>,
    ReadonlyMap<string, number>,
    ReadonlyMap<string, string>,
  ]
  const due = [...records].flatMap(([id, record]) => {
    const checkAt = record.split(' ', 2)[1] ?? ''
    return checkAt === '' ? [] : [`s${id} ${checkAt}`]
  })
  const found = [...looks].map(([member, at]) => (member.startsWith('s') ? `${member} ${at}` : member))
  const wanted = [...due, ...[...jobs.keys()].map((name) => `j${name}`)]
  return [
    ...[...records.keys()].filter((id) => !ids.has(id)).map((id) => `schedule ${id} is not among the ids`),
    ...[...ids.keys()].filter((id) => !records.has(id)).map((id) => `the id ${id} has no schedule`),
    ...wanted.filter((look) => !found.includes(look)).map((look) => `schedule_looks lacks ${look}`),
    ...found.filter((look) => !wanted.includes(look)).map((look) => `schedule_looks has ${look}`),
  ]
}
