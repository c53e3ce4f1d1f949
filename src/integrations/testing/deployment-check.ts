/**
 * Compares the calls of a handler with the checkpoints that other code has stored. A run replays all stored results
 * before it starts new work, so a stored call that follows new work shows that the work was inserted before it.
 */
import { inspect } from 'node:util'
import { HoldfastError } from '../../core/errors.ts'
import type { StepRecord } from '../../definitions/step.ts'
import { isPatchMarker } from '../../rules/steps/markers.ts'
import { isFinished } from './given-checkpoints.ts'

export class DeploymentCheck {
  readonly #stored: ReadonlyMap<string, StepRecord>
  readonly #unused: Set<string>
  /** The calls without a stored result that have returned, in order. */
  readonly #newWork = new Set<string>()
  /** How many of them came before a stored call, and the name of that call. */
  #inserted = { count: 0, before: '' }
  #changedKind: StepRecord | null = null

  constructor(records: readonly StepRecord[]) {
    this.#stored = new Map(records.filter(({ name }) => !isPatchMarker(name)).map((record) => [record.name, record]))
    this.#unused = new Set(this.#stored.keys())
  }

  onCalled(name: string, isTransaction: boolean): void {
    const record = this.#stored.get(name)
    if (record === undefined || !this.#unused.delete(name)) return
    if (isTransaction !== (record.kind === 'transaction')) this.#changedKind ??= record
    if (this.#newWork.size > this.#inserted.count) this.#inserted = { count: this.#newWork.size, before: name }
  }

  onReturned(name: string): void {
    const record = this.#stored.get(name)
    if (record === undefined ? !isPatchMarker(name) : !isFinished(record)) this.#newWork.add(name)
  }

  /** Throws BAD_STEP if the job would repeat work, or do it out of order. */
  verify(): void {
    const outOfOrder = [...this.#newWork].slice(0, this.#inserted.count)
    const added = [...this.#newWork].filter((name) => !this.#stored.has(name))
    const unused = [...this.#unused]
    const problems: string[] = []
    if (outOfOrder.length > 0)
      problems.push(
        `${inspect(outOfOrder)} would run out of order, because the job has already reached '${this.#inserted.before}'. Guard new steps with ctx.patched`,
      )
    if (unused.length > 0 && added.length > 0)
      problems.push(
        `the handler never asks for ${inspect(unused)} and runs ${inspect(added)}, so a renamed step would run again. Keep the old names, or leave removed steps out of \`checkpoints\``,
      )
    if (this.#changedKind !== null)
      problems.push(`'${this.#changedKind.name}' was stored as a ${this.#changedKind.kind}. Keep that kind of call`)
    if (problems.length > 0)
      throw new HoldfastError('BAD_STEP', `with these checkpoints, ${problems.join('. Also, ')}`, {
        details: {
          reason: 'rehearsal',
          step: outOfOrder[0] ?? this.#changedKind?.name ?? added[0],
          outOfOrder,
          unused,
        },
      })
  }
}
