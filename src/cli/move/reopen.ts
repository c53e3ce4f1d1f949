/** Opens a store that a move has closed. Without `isForced`, it does so only if no copy can have been opened. */
import { randomUUID } from 'node:crypto'
import { checkWorkers } from './checks.ts'
import { checkUrls } from './inspect.ts'
import { isClosed, type Mark } from './mark.ts'
import { refusal, type Store, type StoreOptions, withStore } from './store.ts'

export interface ReopenResult {
  readonly outcome: 'reopened' | 'already_open'
  readonly store: string
  /** A target that may still accept work, because the command could not close it. */
  readonly openTarget: string | null
}

export interface ReopenOptions extends StoreOptions {
  readonly from: string
  readonly to: string | null
  readonly isForced: boolean
}

export async function reopenStore({ from, to, isForced, ...options }: ReopenOptions): Promise<ReopenResult> {
  await checkUrls(from, to)
  return withStore(from, options, (store) =>
    to === null ? reopen(store, null, isForced) : withStore(to, options, (target) => reopen(store, target, isForced)),
  )
}

export async function reopen(store: Store, target: Store | null, isForced: boolean): Promise<ReopenResult> {
  const { mark, label } = store
  if (mark === null) return { outcome: 'already_open', store: label, openTarget: null }
  let openTarget: string | null = null
  if (mark.phase === 'arrived') await store.setMark(mark)
  else if (mark.phase === 'open' || mark.phase === 'leaving' || mark.phase === 'left') {
    if (mark.phase === 'left' && !(await revokeTarget(mark, target, isForced))) openTarget = mark.to
    await store.setMark({ ...mark, phase: 'open' })
    const copy = target?.mark
    if (target && copy?.moveId === mark.moveId && (copy.phase === 'arriving' || copy.phase === 'abandoned'))
      await discardCopy(target, copy)
  } else {
    if (mark.phase === 'arriving' && !isForced)
      throw refusal(
        `the store has an unfinished copy of ${mark.from}; reopen that store, or pass --force to delete the copy`,
      )
    if (mark.phase !== 'reserved') await discardCopy(store, mark)
    await store.setMark({ ...mark, moveId: randomUUID(), phase: 'open' })
  }
  return { outcome: isClosed(mark) ? 'reopened' : 'already_open', store: label, openTarget }
}

async function discardCopy(target: Store, mark: Mark): Promise<void> {
  await target.setMark({ ...mark, phase: 'abandoned' })
  await target.mover.clear(target.fence)
}

/** Makes sure that the target of a committed move stays closed. Returns false if `target` is not that store. */
async function revokeTarget(left: Mark, target: Store | null, isForced: boolean): Promise<boolean> {
  const phase = target?.mark?.runId === left.runId ? target.mark.phase : null
  if (target !== null && (phase === 'arriving' || phase === 'abandoned')) {
    await target.setMark({ ...left, phase: 'abandoned' })
    return true
  }
  if (!isForced)
    throw refusal(
      `the store has moved to ${left.to}. Reopening it would repeat the jobs that have run there, and leave newer jobs behind. To keep that work, move back with --replace. To reopen anyway, pass --force and --to`,
    )
  if (target === null || phase !== 'arrived') return false
  const problem = await checkWorkers(target)
  if (problem !== null) throw refusal(problem)
  // The target keeps its data, like any store that has been left.
  await target.setMark({
    ...left,
    moveId: randomUUID(),
    runId: randomUUID(),
    from: left.to,
    to: left.from,
    phase: 'left',
  })
  return true
}
