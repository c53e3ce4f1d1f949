/** Checks the archives of a dump, and returns the dump as it would be without them, for all other checks. */
import { inflateSync } from 'node:zlib'
import type { Column, Dump } from '../dump.ts'

type Columns = Map<string, Column>

const ROLES: Readonly<Record<string, string>> = { o: 'outputs', p: 'progress', l: 'logs', f: 'failures', h: 'history' }
const POINTER = /^((?:[^|]*\|){5}[^|@]*)@(\w+)\.([a-z]+)(\|[\s\S]*)$/

export function withoutArchive(dump: Dump, report: (fault: string) => void): Dump {
  const names = [...dump.keys()].filter((name) => /\}:archive|:~archive\}/.test(name))
  if (names.length === 0) return dump
  const columns = structuredClone(dump) as Columns
  for (const name of names)
    if (name.endsWith('}:archive')) unpackQueue(columns, name.slice(0, -'archive'.length), report)
  for (const name of names) if (name.includes(':~archive}')) columns.delete(name)
  return new Map([...columns].filter(([, column]) => column.type !== 'hash' || column.fields.size > 0))
}

function hashOf(columns: Columns, name: string): Map<string, string> {
  if (!columns.has(name)) columns.set(name, { type: 'hash', fields: new Map() })
  return (columns.get(name) as { fields: unknown }).fields as Map<string, string>
}

function takeMembers(columns: Columns, name: string): readonly string[] {
  const column = columns.get(name)
  columns.delete(name)
  return column?.type === 'zset' ? [...column.scores.keys()] : []
}

function unpackQueue(columns: Columns, prefix: string, report: (fault: string) => void): void {
  const hash = (role: string) => hashOf(columns, prefix + (columns.has(`${prefix}topic:meta`) ? 'topic:' : '') + role)
  const parts = new Map<string, string>()
  for (const bucket of takeMembers(columns, `${prefix}archive`)) {
    const name = `${prefix}archived:${bucket}`
    if (!columns.has(name)) report(`${name} is listed, but does not exist`)
    for (const [field, part] of hashOf(columns, name)) parts.set(`${bucket} ${field}`, part)
    columns.delete(name)
  }
  const bytes = [...parts.values()].reduce((sum, part) => sum + part.length, 0)
  if (hash('meta').get('archive_bytes') !== String(bytes))
    report(`${prefix}meta does not count ${bytes} archived bytes`)
  for (const member of takeMembers(columns, `${prefix}archive_trash`)) parts.delete(member)
  for (const [id, run] of hash('run')) {
    const [, before, bucket, letters = '', after] = POINTER.exec(run) ?? []
    for (const letter of letters) {
      const part = parts.get(`${bucket} ${letter}${id}`)
      if (part === undefined) report(`${prefix}archived:${bucket} lacks part ${letter} of ${id}`)
      else unpackPart(part, id, hash)
      parts.delete(`${bucket} ${letter}${id}`)
      hash('run').set(id, `${before}${after}`)
    }
  }
  for (const name of parts.keys()) report(`${prefix}archive has ${name}, which no job points to`)
}

function unpackPart(part: string, id: string, hash: (role: string) => Map<string, string>): void {
  for (let text = inflateSync(Buffer.from(part, 'latin1')).toString('latin1'); text !== ''; ) {
    const [line = text, length, kind = '', rest] = /^(\d+) (.)(.*)\n/.exec(text) ?? []
    const end = line.length + Number(length ?? 0)
    const [value, role] = [text.slice(line.length, end), ROLES[kind]]
    if (kind === 'i') hash('defs').set(id, `${hash('defs').get(id)?.slice(0, -2)}\n${value}`)
    else hash(role ?? 'steps').set(role === undefined ? `${kind}${rest} ${id}` : id + rest, value)
    text = text.slice(end)
  }
}
