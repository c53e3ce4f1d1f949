/** Records the latest steps and emitted events of an instance. Both lists are bounded, so the state does not grow. */
import { encodeValue, sizeOf } from '../../backends/codec.ts'
import { HoldfastError } from '../../core/errors.ts'
import type { EmittedEvent, MachineState, MachineStep } from '../../rules/entities/machine-state.ts'

type Entries = Pick<MachineState, 'steps' | 'emitted' | 'emitCount'>

const STEPS_RETAINED = 30
/** An endless `always` or `raise` cycle would otherwise block the worker's event loop forever. */
const STEPS_PER_MESSAGE_MAX = 100_000
/** Listeners poll the state, so an emitted event stays in it for this long, unless later events need the space. */
const EMITTED_RETENTION_MS = 60_000
const EMITTED_BYTES_MAX = 32_768

export class Journal {
  /** The number of steps that this message has caused. */
  stepCount = 0
  readonly #steps: MachineStep[]
  readonly #emitted: EmittedEvent[] = []

  constructor(
    private readonly now: number,
    private readonly stored: Entries = { steps: [], emitted: [], emitCount: 0 },
  ) {
    this.#steps = [...stored.steps]
  }

  addStep(step: Omit<MachineStep, 'number' | 'at'>): void {
    if (++this.stepCount > STEPS_PER_MESSAGE_MAX) {
      const problem = `the machine took more than ${STEPS_PER_MESSAGE_MAX} transitions for one event. Check the cycle through '${step.transitions[0]?.source}'`
      throw new HoldfastError('INVALID_STATE', problem, { details: { limit: STEPS_PER_MESSAGE_MAX } })
    }
    const number = (this.#steps.at(-1)?.number ?? 0) + 1
    if (this.#steps.push({ number, at: this.now, ...step }) > STEPS_RETAINED) this.#steps.shift()
  }

  addEmitted(event: EmittedEvent['event']): void {
    this.#emitted.push({ at: this.now, event })
  }

  entries(): Entries {
    const { emitted: earlier, emitCount } = this.stored
    let bytes = 0
    const lastExpired = earlier.findLastIndex((entry) => {
      bytes += sizeOf(encodeValue(entry, 'emitted', Number.POSITIVE_INFINITY))
      return bytes > EMITTED_BYTES_MAX || entry.at < this.now - EMITTED_RETENTION_MS
    })
    const emitted = [...earlier.slice(lastExpired + 1), ...this.#emitted]
    return { steps: this.#steps, emitted, emitCount: emitCount + this.#emitted.length }
  }
}
