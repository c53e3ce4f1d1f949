/**
 * Moves a namespace to another store: closes both, copies, compares, and opens the target. The source's change to `left`
 * commits the move. A run that finds an earlier phase starts the copy again, so it never trusts a target that crashed.
 */
import { randomUUID } from 'node:crypto'
import { invalidArgument, isHoldfastError } from '../../core/errors.ts'
import { type CheckSettings, checkAccess, findProblems, type LostCapability, lostCapabilities } from './checks.ts'
import { closeSource, closeTarget, settle } from './close.ts'
import { compareStores } from './compare.ts'
import { checkUrls, previewNewTarget, type TargetFacts } from './inspect.ts'
import type { Run } from './mark.ts'
import { availableMemory, checkMemory, leastMemory, targetFull } from './memory.ts'
import { readPages } from './pages.ts'
import { refusal, Store, type StoreOptions, withStore } from './store.ts'
import { type MoveProgress, Tally, type Totals } from './tally.ts'

export type { MoveProgress }

export interface MoveSettings extends CheckSettings {
  readonly skipsHistory?: boolean
  readonly isDryRun?: boolean
  readonly onProgress?: (progress: MoveProgress) => void
  /** Called if the move fails and may have left the source closed. */
  readonly onInterrupted?: () => void
}

export interface MoveResult extends Readonly<Totals> {
  readonly outcome: 'moved' | 'already_moved' | 'dry_run'
  readonly namespace: string
  readonly from: string
  readonly to: string
  readonly lostCapabilities: readonly LostCapability[]
  /** The reasons why a real run would be refused. Empty unless this is a dry run. */
  readonly problems: readonly string[]
}

export async function moveStore(
  options: MoveSettings & StoreOptions & { readonly from: string; readonly to: string },
): Promise<MoveResult> {
  const { from, to, isDryRun } = options
  await checkUrls(from, to, isDryRun)
  return withStore(from, options, async (source) => {
    if (!isDryRun) return withStore(to, options, (target) => new Move(source, target, options).run())
    const tryWith = (target: TargetFacts): Promise<MoveResult> => dryRun(source, target, options)
    const newTarget = await previewNewTarget(to)
    return newTarget === null ? withStore(to, options, tryWith) : tryWith(newTarget)
  })
}

const describeMove = (source: Store, target: TargetFacts) => ({
  namespace: source.client.namespace,
  from: source.label,
  to: target.label,
  lostCapabilities: lostCapabilities(source.capabilities, target.capabilities),
})

/** Returns the earlier run that has committed the move to this very target, if there is one. */
function committedRun({ mark: left }: Store, { mark: arrival }: Store): Run | null {
  const isTarget = arrival?.phase === 'arriving' || arrival?.phase === 'arrived'
  return left?.phase === 'left' && isTarget && arrival.runId === left.runId ? left : null
}

async function measure(source: Store, settings: MoveSettings): Promise<{ totals: Totals; memory: number }> {
  const tally = new Tally(source, settings.onProgress)
  const onPage = await tally.startStage('counting')
  let memory = 0
  for await (const page of readPages(source, settings.skipsHistory === true)) {
    onPage(page)
    memory += leastMemory(page)
  }
  return { totals: tally.totals, memory }
}

async function dryRun(source: Store, target: TargetFacts, settings: MoveSettings): Promise<MoveResult> {
  const { totals, memory } = await measure(source, settings)
  const result = { outcome: 'dry_run', ...describeMove(source, target), ...totals } as const
  if (target instanceof Store && committedRun(source, target) !== null) return { ...result, problems: [] }
  const problems = [...(await findProblems(source, target, settings)), await checkAccess(source)]
  if (target instanceof Store)
    problems.push(await checkAccess(target), checkMemory(memory, await availableMemory(target)))
  return { ...result, problems: problems.filter((problem) => problem !== null) }
}

export class Move {
  private readonly tally: Tally
  private mayBeClosed = false

  constructor(
    private readonly source: Store,
    private readonly target: Store,
    private readonly settings: MoveSettings = {},
  ) {
    this.tally = new Tally(source, settings.onProgress)
  }

  async run(): Promise<MoveResult> {
    const { source, target, settings } = this
    const committed = committedRun(source, target)
    if (committed === null) await this.check()
    if (committed !== null && target.mark?.phase === 'arrived') {
      await target.setMark(target.mark)
      return this.result('already_moved')
    }
    try {
      await this.commit(committed ?? (await this.copy(await this.close())))
    } catch (error) {
      if (this.mayBeClosed) settings.onInterrupted?.()
      throw error
    }
    return this.result('moved')
  }

  private async check(): Promise<void> {
    const { source, target, settings } = this
    const [problem] = await findProblems(source, target, settings)
    if (problem !== undefined) throw refusal(problem)
    const available = await availableMemory(target)
    const shortage = available === null ? null : checkMemory((await measure(source, settings)).memory, available)
    if (shortage !== null) throw refusal(shortage)
  }

  private async close(): Promise<Run> {
    const { source, target, settings } = this
    const { mark } = source
    const moveId = mark === null || mark.phase === 'arrived' ? randomUUID() : mark.moveId
    const skipsHistory = settings.skipsHistory === true
    const run = { moveId, runId: randomUUID(), from: source.label, to: target.label, skipsHistory }
    this.mayBeClosed = mark?.phase === 'leaving'
    await this.tally.startStage('closing')
    // From here on, an earlier run that is still alive cannot commit.
    await source.setMark({ ...run, phase: this.mayBeClosed ? 'leaving' : 'open' })
    if ((await target.mover.mark())?.text === source.fence)
      throw invalidArgument('to', 'names the same store as the source')
    if (!this.mayBeClosed) await settle(source)
    await closeTarget(target, run)
    this.mayBeClosed = true
    await closeSource(source, run)
    return run
  }

  private async copy(run: Run): Promise<Run> {
    const { target } = this
    await target.mover.clear(target.fence)
    try {
      await this.importPages(run)
    } catch (error) {
      if (!isHoldfastError(error) || error.code !== 'STORE_FULL') throw error
      // The next run discards the partial copy anyway. Until then, it would keep the server full for its other users.
      await target.mover.clear(target.fence)
      throw targetFull(target, error)
    }
    return run
  }

  private async importPages(run: Run): Promise<void> {
    const { mover, fence } = this.target
    const onPage = await this.tally.startStage('copying')
    const pages = readPages(this.source, run.skipsHistory)
    for (let next = await pages.next(); !next.done; ) {
      const { kind, records } = next.value
      onPage(next.value)
      // The source reads the next page while the target writes this one.
      const [following] = await Promise.all([pages.next(), records.length > 0 && mover.import(fence, kind, records)])
      next = following
    }
    await mover.finishImport(fence)
  }

  private async commit(run: Run): Promise<void> {
    const { source, target } = this
    this.mayBeClosed = true
    await compareStores({
      source,
      target,
      skipsHistory: run.skipsHistory,
      onPage: await this.tally.startStage('comparing'),
    })
    await source.setMark({ ...run, phase: 'left' })
    await target.setMark({ ...run, phase: 'arrived' })
  }

  private result(outcome: MoveResult['outcome']): MoveResult {
    return { outcome, ...describeMove(this.source, this.target), ...this.tally.totals, problems: [] }
  }
}
