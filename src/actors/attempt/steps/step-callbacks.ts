/** The worker's side of `ctx.callback`: creates the URL, and ends the wait without dropping an accepted request. */
import { encodeValue } from '../../../backends/codec.ts'
import { SIGNALS_MAX, type StoredSignal } from '../../../backends/protocol/index.ts'
import { HoldfastError } from '../../../core/errors.ts'
import { reportAsMisuse } from '../../../core/steps/misuse.ts'
import { requireCallbackUrls } from '../../../rules/steps/callback-urls.ts'
import { RECEIPTS_HEAD } from '../../../rules/steps/checkpoint.ts'
import {
  CALLBACK_CLOSED,
  type CallbackMarker,
  callbackKey,
  callbackSignal,
  markerName,
} from '../../../rules/steps/markers.ts'
import type { WaitEnd } from '../../../rules/steps/options.ts'
import { leaseLost } from '../attempt-owner.ts'
import type { Checkpoints } from './checkpoints.ts'

export class StepCallbacks {
  readonly #checkpoints: Checkpoints
  /** Callbacks close one at a time, so that thousands of timeouts do not exceed the limit of unconsumed signals. */
  #lastClosing: Promise<unknown> = Promise.resolve()

  constructor(checkpoints: Checkpoints) {
    this.#checkpoints = checkpoints
  }

  /** Stores the whole URL, so that it survives a change of the secret or the base URL. */
  create(name: string, end: WaitEnd): Promise<unknown> {
    const { owner, time } = this.#checkpoints
    const urls = reportAsMisuse('callback', name, () => requireCallbackUrls(owner.env.callbackUrls))
    const until = 'until' in end ? end.until : Math.ceil(time.storeAt(owner.env.clock.monotonic()) + end.spanMs)
    const address = { jobId: owner.job.id, name }
    const signal = callbackSignal(address)
    const marker: CallbackMarker = { url: urls.create({ ...address, until }), signal, until }
    return this.#checkpoints.record(
      { name: markerName('callback', name), kind: 'step', outcome: 'done', durationMs: 0, callback: { signal, until } },
      encodeValue(marker, 'callback'),
    )
  }

  /** Stores the end of the wait. `received` is null after the timeout, and has an empty name after `retryNow`. */
  async finish(name: string, signal: string, received: StoredSignal | null): Promise<unknown> {
    if (received?.name === signal) return this.#record(name, received)
    // An unconsumed wake-up would end a later wait.
    if (received !== null) void this.#checkpoints.writeBookkeeping(RECEIPTS_HEAD, '[]', received.number)
    const closing = this.#lastClosing.then(async () => {
      const result = this.#record(name, await this.#close(name, signal))
      result.catch(() => undefined)
      // Wrapped, because the result is not delivered until this promise has settled.
      return { result }
    })
    this.#lastClosing = closing.catch(() => undefined)
    return (await this.#checkpoints.holdResults(closing)).result
  }

  /** Returns the signal that the store has accepted first: the closing signal or a request, however late it was. */
  async #close(name: string, signal: string): Promise<StoredSignal> {
    const checkpoints = this.#checkpoints
    const { env, job } = checkpoints.owner
    // The checkpoint that consumes the previous closing signal is sent in the next tick. A fast store answers sooner.
    await new Promise<void>((resolve) => env.timers.defer(resolve))
    checkpoints.requireActive()
    const signals = [{ id: job.id, name: signal, key: callbackKey(signal), value: CALLBACK_CLOSED }]
    const { outcomes } = await checkpoints.retryWhileUnavailable(() =>
      env.backend.ask('job.signal', { signals, whenFull: 'always' }),
    )
    await checkpoints.refresh()
    checkpoints.requireActive()
    const first = checkpoints.findSignal(signal)
    if (first === null)
      throw outcomes[0] === 'full' ? signalsFull(name) : leaseLost(job, 'another run has ended the callback')
    checkpoints.takeSignal(first)
    return first
  }

  #record(name: string, { value, number }: StoredSignal): Promise<unknown> {
    const outcome = value === CALLBACK_CLOSED ? 'timed_out' : 'done'
    return this.#checkpoints.record({ name, kind: 'signal', outcome, durationMs: null }, value, number)
  }
}

const signalsFull = (step: string): HoldfastError =>
  new HoldfastError(
    'SIGNALS_FULL',
    `the callback '${step}' could not be answered, because the job has reached the limit of ${SIGNALS_MAX} unconsumed signals. Await its callbacks together, with Promise.all`,
    { details: { step, limit: SIGNALS_MAX } },
  )
