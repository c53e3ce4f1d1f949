/** What a job waits for, and how it is released in the step in which the last of them completes. */
import type { JobId, ParentPolicy } from '../../../core/job.ts'
import type { Link } from '../../protocol/index.ts'
import { readObject, writeObject } from '../jobs/row.ts'
import { byId, change, type Plan, read } from '../plan.ts'

/** What the row of a child says. */
export interface Waits {
  readonly parents: readonly JobId[]
  readonly onFailure: ParentPolicy
  /** From its release; null: it runs at a given time. */
  readonly delayMs: number | null
  /** Since when a parent of it is not there. */
  readonly unknownSince?: number
}

export const waitsIn = (text: string | null, id: JobId): Waits =>
  readObject<Waits>(text, id, 'waits') ?? { parents: [], onFailure: 'cancel', delayMs: 0 }

export interface ChildRow {
  readonly id: JobId
  readonly state: string
  readonly token: string | null
  readonly waits: string | null
  readonly now: number
}

/** As if each child were told that its parent has completed; gives those that wait for nobody any more. */
export function* lighten(links: readonly Link[]): Plan<readonly JobId[]> {
  const parentsOf = new Map<JobId, Set<JobId>>()
  for (const { child, parent } of links) parentsOf.set(child, (parentsOf.get(child) ?? new Set()).add(parent))
  const rows = yield* read<ChildRow>('child_find', byId([...parentsOf.keys()].sort()))
  const left = rows
    .filter(({ state }) => state === 'waiting')
    .map(({ id, waits: text }) => {
      const waits = waitsIn(text, id)
      return {
        id,
        waits: { ...waits, parents: waits.parents.filter((parent) => parentsOf.get(id)?.has(parent) !== true) },
      }
    })
  const free = left.filter(({ waits }) => waits.parents.length === 0)
  yield* change(
    'child_set',
    left.filter((each) => !free.includes(each)).map(({ id, waits }) => ({ id, waits: writeObject(waits) })),
  )
  yield* change(
    'child_release',
    free.map(({ id, waits }) => ({ id, delay_ms: waits.delayMs })),
  )
  return free.map(({ id }) => id)
}

/** Of these parents what is told no more: all of their children have heard. */
export function* settleTold(parents: readonly JobId[]): Plan<void> {
  yield* change('parent_notified', byId(parents))
  yield* change('parent_drop', byId(parents))
}
