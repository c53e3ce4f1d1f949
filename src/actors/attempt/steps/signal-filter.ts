/**
 * Validates the stored signals of one run against the job definition, because a sender may not have had the definition.
 * An invalid signal is reported and hidden from the handler, unless its sender's schema has accepted it.
 */
import type { StoredSignal } from '../../../backends/protocol/index.ts'
import { toFailure } from '../../../core/failure.ts'
import type { UnlimitedCode } from '../../../core/warning-codes.ts'
import { parseSignal, type SignalDefinition } from '../../../rules/steps/signal-validation.ts'
import type { AttemptOwner } from '../attempt-owner.ts'
import { createLog } from '../job-log.ts'

export interface CheckedSignal extends StoredSignal {
  /** Why this worker's schema rejects a signal with `isValidated`. The wait that takes the signal stops the run. */
  readonly rejection?: string
}

export class SignalFilter {
  /** By signal number, so that each signal is validated once. Null stands for an invalid signal. */
  readonly #results = new Map<number, Promise<CheckedSignal | null>>()
  readonly #invalidNumbersByName = new Map<string, readonly number[]>()

  constructor(
    private readonly owner: AttemptOwner,
    private readonly definition: SignalDefinition,
  ) {}

  /** Returns the valid signals, with the output of their schemas as values, and those that have a `rejection`. */
  async selectValid(signals: readonly StoredSignal[]): Promise<readonly CheckedSignal[]> {
    const results = signals.map((signal) => {
      const result = this.#results.get(signal.number) ?? this.#validate(signal)
      this.#results.set(signal.number, result)
      return result
    })
    return (await Promise.all(results)).filter((signal) => signal !== null)
  }

  /** Returns the numbers of the invalid signals with this name. Each number is returned once. */
  takeInvalid(name: string): readonly number[] {
    const numbers = this.#invalidNumbersByName.get(name) ?? []
    this.#invalidNumbersByName.delete(name)
    return numbers
  }

  async #validate(signal: StoredSignal): Promise<CheckedSignal | null> {
    try {
      return { ...signal, value: await parseSignal(this.definition, signal, this.owner.env.payloadBytesMax) }
    } catch (error) {
      if (signal.isValidated) return { ...signal, rejection: toFailure(error).message }
      const { name, number } = signal
      this.#invalidNumbersByName.set(name, [...(this.#invalidNumbersByName.get(name) ?? []), number])
      // The job's log also reaches the dashboard and the CLI, where the sender can see it.
      createLog(this.owner).warn(
        { code: 'SIGNAL_INVALID' satisfies UnlimitedCode, signal: name, reason: toFailure(error).message },
        'the job ignored a signal that does not match its definition. Correct the signal, and send it again once the job waits for it',
      )
      return null
    }
  }
}
