/** Sends the body of a callback to its job as a signal, and finds out whether the job has this body. */

import { isDeepStrictEqual } from 'node:util'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { readStates, readSteps } from '../../actors/kernel/store-reads.ts'
import { decodeValue } from '../../backends/codec.ts'
import { alwaysIfSmall, LAST_CHECKPOINT } from '../../backends/protocol/index.ts'
import type { JobId, Payload } from '../../core/job.ts'
import { headOf } from '../../rules/steps/checkpoint.ts'
import { CALLBACK_CLOSED, type CallbackAddress, callbackKey, callbackSignal } from '../../rules/steps/markers.ts'

/** When several replays continue one job, the first of these that any of them reports is the outcome. */
const OUTCOMES = ['full', 'received', 'conflict', 'dead', 'gone'] as const

export type DeliveryOutcome = (typeof OUTCOMES)[number]

export class Delivery {
  readonly #signal: string

  constructor(
    private readonly backend: BackendActor,
    private readonly address: CallbackAddress,
    private readonly value: Payload,
  ) {
    this.#signal = callbackSignal(address)
  }

  async send(id: JobId = this.address.jobId): Promise<DeliveryOutcome> {
    const { backend, value } = this
    const signals = [{ id, name: this.#signal, key: callbackKey(this.#signal), value }]
    const [outcome = 'not_found'] = (await backend.ask('job.signal', { signals, ...alwaysIfSmall(value) })).outcomes
    if (typeof outcome !== 'string') return this.#forward(outcome.forwardTo)
    if (outcome === 'delivered') return 'received'
    if (outcome === 'not_found') return 'gone'
    if (outcome === 'full') return 'full'
    // `stored` is also the reply if an earlier request or the timeout has taken the key.
    const first = await this.#readFirst(id)
    if (first === undefined) return (await readStates([id], backend)).get(id) === 'dlq' ? 'dead' : 'gone'
    if (first === CALLBACK_CLOSED) return 'gone'
    return isDeepStrictEqual(decodeValue((await backend.blobs?.load(first)) ?? first), decodeValue(value))
      ? 'received'
      : 'conflict'
  }

  /** Reads the signals before the checkpoints, because a worker may move the value to a checkpoint between the reads. */
  async #readFirst(id: JobId): Promise<Payload | undefined> {
    const [job] = (await this.backend.ask('job.steps', { queries: [{ id, after: LAST_CHECKPOINT }] })).jobs
    const pending = job?.signals.find(({ name }) => name === this.#signal)
    if (pending !== undefined) return pending.value
    return (await readSteps(id, this.backend)).find((step) => {
      const { name, kind, outcome } = headOf(step)
      return name === this.address.name && kind === 'signal' && outcome !== 'open'
    })?.value
  }

  /** Skips the replays that have not inherited the URL. They would never read the signal. */
  async #forward(replays: readonly JobId[]): Promise<DeliveryOutcome> {
    const outcomes = new Set<DeliveryOutcome>()
    for (const id of replays) {
      const steps = await readSteps(id, this.backend)
      if (steps.some((step) => headOf(step).callback?.signal === this.#signal)) outcomes.add(await this.send(id))
    }
    return OUTCOMES.find((outcome) => outcomes.has(outcome)) ?? 'gone'
  }
}
