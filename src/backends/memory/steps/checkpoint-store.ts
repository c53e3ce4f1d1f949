/**
 * The checkpoints (stored step results) and unread signals of one job in the memory store. The store is created on
 * first use and removed with the job.
 */
import type { JobId } from '../../../core/job.ts'
import {
  type Checkpoint,
  type JobSteps,
  type NewSignal,
  outcomeWhenFinished,
  SIGNALS_MAX,
  type SignalOutcome,
  STEPS_PAGE,
  type StoredCheckpoint,
  type StoredSignal,
  validationField,
} from '../../protocol/index.ts'

export class CheckpointStore {
  /** The signals that wake the job from its latest suspension. Null if it has none, or was delayed since. */
  awaits: readonly string[] | null = null
  /** The total number of signals that the job has received. */
  signalCount = 0
  /** The replays that continue this finished job. */
  readonly replays: JobId[] = []
  readonly steps: StoredCheckpoint[] = []
  signals: StoredSignal[] = []
  /** The number of the signal that has used each key. */
  private readonly signalKeys = new Map<string, number>()

  /**
   * Appends checkpoints, and removes the signals that they consumed. A resent checkpoint is recognized by its number.
   */
  store(entries: readonly Checkpoint[], at: number): void {
    for (const { number, head, value, takes: consumedSignal, freesKey } of entries) {
      if (number <= (this.steps.at(-1)?.number ?? 0)) continue
      this.steps.push({ number, at, head, value })
      // @guard memory-step-consumes-signal
      if (consumedSignal !== undefined) this.signals = this.signals.filter((signal) => signal.number !== consumedSignal)
      if (freesKey === true) this.freeKeyOf(consumedSignal)
    }
  }

  private freeKeyOf(signal: number | undefined): void {
    for (const [key, number] of this.signalKeys) if (number === signal) this.signalKeys.delete(key)
  }

  /** Stores a signal, unless its key is a duplicate or the job has too many pending signals. */
  accept({ name, key, value, isValidated }: Omit<NewSignal, 'id'>, at: number): 'new' | 'known' | 'full' {
    if (this.signalKeys.has(key)) return 'known'
    if (this.signals.length >= SIGNALS_MAX) return 'full'
    this.wake(at, name, value, isValidated)
    this.signalKeys.set(key, this.signalCount)
    return 'new'
  }

  outcomeWhenFinished(key: string): SignalOutcome {
    return outcomeWhenFinished([...this.replays], this.signalKeys.has(key))
  }

  /** Adds a signal. An unnamed signal ends the wait with the earliest deadline. */
  wake(at: number, name = '', value: NewSignal['value'] = '', isValidated = false): void {
    this.signalCount += 1
    this.signals.push({ number: this.signalCount, name, at, value, ...validationField(isValidated) })
  }

  read(after: number): JobSteps {
    const remaining = this.steps.filter(({ number }) => number > after)
    const steps = remaining.slice(0, STEPS_PAGE)
    return { steps, more: remaining.length > steps.length, signals: [...this.signals], signalCount: this.signalCount }
  }
}
