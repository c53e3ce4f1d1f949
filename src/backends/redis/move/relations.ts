/** Moves the dependencies and the deduplication keys of a queue. */
import { RuleKind } from '../../../lua/key-map/codes.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { ChildStatus, ParentFlag, ParentState, Score } from '../../../lua/key-map/records.ts'
import type { MovedDeduplication, MovedDependency } from '../../protocol/index.ts'
import { dedupeField } from '../deduplication/keys.ts'
import { readJobs } from '../jobs/read.ts'
import type { Slot } from './slot.ts'

/** Parses a `ParentRecord`. `notified` is the status of a child that knows the latest outcome. */
export function parseParent(record: string | null | undefined) {
  const [head = ParentState.UNFINISHED, , , ...inline] = record?.split(' ') ?? []
  const notified = head.includes(ParentFlag.RESOLVED_BY_REPLAY) ? ChildStatus.NOTIFIED_OF_REPLAY : ChildStatus.NOTIFIED
  return { state: head[0], flags: head.slice(1), inline: inline.filter(Boolean), notified }
}

export async function hasRemovedParentToReport(slot: Slot): Promise<boolean> {
  for await (const page of slot.members(Key.pending_notifications)) {
    const ids = page.map(([id]) => id)
    for (const [index, { flags, notified }] of (await slot.texts(Key.parents, ids)).map(parseParent).entries()) {
      const range = [`[${ids[index]}${ChildStatus.UNNOTIFIED}`, `(${ids[index]}${notified}`]
      if (flags.includes(ParentFlag.DELETED) && (await slot.count('ZLEXCOUNT', Key.children, ...range)) > 0) return true
    }
  }
  return false
}

export async function* exportDependencies(slot: Slot): AsyncGenerator<readonly MovedDependency[]> {
  for await (const page of slot.entries(Key.parents))
    yield page.flatMap(([id, record]) => {
      const { state, inline } = parseParent(record)
      const isNotified = state === ParentState.COMPLETED
      return inline.map((child) => ({ parent: slot.fullId(id), child: slot.fullId(child), isNotified }))
    })
  for await (const page of slot.members(Key.children)) {
    const members = page.map(([member]) => /^(\S+)( .)(.*)$/s.exec(member) ?? [])
    const records = await slot.texts(
      Key.parents,
      members.map(([, id = '']) => id),
    )
    yield members.flatMap(([, id = '', status, child = ''], index) => {
      const { flags, notified } = parseParent(records[index])
      if (records[index] === null || flags.includes(ParentFlag.DELETED)) return []
      return { parent: slot.fullId(id), child, isNotified: status === notified }
    })
  }
}

export async function importDependencies(
  slot: Slot,
  dependencies: readonly MovedDependency[],
  now: number,
): Promise<void> {
  const records = await slot.texts(
    Key.parents,
    dependencies.map(({ parent }) => slot.idInQueue(parent)),
  )
  for (const [index, { parent, child, isNotified }] of dependencies.entries()) {
    const [id, { state, notified }] = [slot.idInQueue(parent), parseParent(records[index])]
    const pending = notified === ChildStatus.NOTIFIED ? ChildStatus.UNNOTIFIED : ChildStatus.NOTIFIED
    slot.add(Key.children, Score.LEXICAL, id + (isNotified ? notified : pending) + child)
    if (!isNotified && state !== ParentState.UNFINISHED) slot.add(Key.pending_notifications, now, id)
  }
}

export async function* exportDeduplication(slot: Slot): AsyncGenerator<readonly MovedDeduplication[]> {
  for await (const page of slot.entries(Key.dedupe)) {
    const records = page.flatMap(([field, text]) => parseHolders(slot, field, text) ?? [])
    const held = records.filter((record) => record.kind !== 'throttle')
    const owners = await readJobs(
      slot.session,
      held.map(({ owner }) => owner),
      'plain',
    )
    yield records.filter(({ kind }) => kind === 'throttle')
    yield held.flatMap((record, index) => {
      const owner = owners[index]?.job
      if (owner?.finishedAt !== null) return []
      return { ...record, kind: owner.deduplication?.kind === 'debounce' ? 'debounce' : 'unique' } as const
    })
  }
}

/** Returns null for a field that maps a job to its key. */
function parseHolders(slot: Slot, field: string, text: string): MovedDeduplication | null {
  const [, rule, type = '', key = ''] = /^(.)\n([^\n]*)\n(.*)$/s.exec(field) ?? []
  if (rule === undefined) return null
  const [first = '', second = '', followUp] = text.split(' ')
  const name = { queue: slot.name, type, key }
  if (rule === RuleKind.THROTTLE)
    return { ...name, kind: 'throttle', owner: slot.fullId(second), expiresAt: Number(first) }
  return { ...name, kind: 'unique', owner: slot.fullId(first), followUp: followUp ? slot.fullId(followUp) : null }
}

export function importDeduplication(slot: Slot, record: MovedDeduplication): void {
  const [field, owner] = [dedupeField(record.kind, record.type, record.key), slot.idInQueue(record.owner)]
  if (record.kind === 'throttle') {
    slot.set(Key.dedupe, field, `${record.expiresAt} ${owner}`)
    slot.add(Key.throttles, record.expiresAt, field)
    return
  }
  const followUp = slot.idInQueue(record.followUp ?? '')
  slot.set(Key.dedupe, field, `${owner} ${record.kind === 'unique' ? RuleKind.UNIQUE : RuleKind.DEBOUNCE} ${followUp} `)
  for (const id of [owner, followUp]) if (id !== '') slot.set(Key.dedupe, id, field)
}
