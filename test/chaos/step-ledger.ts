/** What the steps of a chaos run did outside, held against what their store has of them. A run is known by the epoch of its lease, which is also the result of its steps. */
import type { StepRecord } from 'holdfast'

export class StepLedger {
  /** By kind, job and step: runs that had its `effect`, and runs whose result a handler was `given`. */
  readonly #epochs = new Map<string, number[]>()
  /** Effects of runs that ended before the result was stored; of the jobs that were judged. */
  unstored = 0
  /** Results that were given again in a later run; the same. */
  recalled = 0

  constructor(text: string) {
    for (const [, key = '', epoch] of text.matchAll(/^(.+) (\d+)$/gm))
      this.#epochs.set(key, [...this.#of(key), Number(epoch)])
  }

  #of(key: string): readonly number[] {
    return this.#epochs.get(key) ?? []
  }

  /** Empty: each of so many steps had its effect, in order, and none in a run after the one that stored it. */
  judge(id: string, records: readonly StepRecord[], count: number): readonly string[] {
    const steps = records.filter(({ kind }) => kind === 'step')
    if (steps.length !== count || steps.some(({ name }, step) => name !== `step:${step}`))
      return [`${id} has stored ${steps.map(({ name }) => name).join(' ')}`]
    const faults: string[] = []
    const cut: number[] = []
    for (const [step, { leaseEpoch }] of steps.entries()) {
      const [effects, given] = [this.#of(`effect ${id} ${step}`), this.#of(`given ${id} ${step}`)]
      const say = (what: string) => faults.push(`step ${step} of ${id}, stored by ${leaseEpoch}, ${what}`)
      if (!effects.includes(leaseEpoch) || given.length === 0) say('was skipped')
      if (effects.filter((epoch) => epoch >= leaseEpoch).length > 1) say(`ran again: ${effects}`)
      if (given.some((epoch) => epoch !== leaseEpoch)) say(`had other results: ${given}`)
      cut.push(...effects.filter((epoch) => epoch < leaseEpoch))
      this.recalled += given.length - 1
    }
    if (new Set(cut).size < cut.length) faults.push(`a run of ${id} went on behind a step that was not stored: ${cut}`)
    this.unstored += cut.length
    return faults
  }
}
