/** Orders the sends and the subscriptions of one client, as the synchronous calls of XState are ordered. */
import type { JobHandle } from '../../client/jobs/job-handle.ts'
import { type Timers, withDeadline } from '../../core/clock.ts'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import type { JobId } from '../../core/job.ts'
import type { MachineState } from '../../rules/entities/machine-state.ts'

/** A subscription outlasts an outage, but a send must fail. */
const FIRST_READ_DEADLINE_MS = 10_000
/** `result()` takes no abort signal, so the wait for a message is divided. */
const ABORT_CHECK_MS = 1_000

const readsByClient = new WeakMap<object, Map<string, Promise<unknown>>>()

const firstReadTimeout = (): HoldfastError =>
  new HoldfastError(
    'STORE_UNAVAILABLE',
    `nothing was sent, because a new subscription could not read the instance within ${FIRST_READ_DEADLINE_MS} ms. Send it again`,
    { details: { outcome: 'notDone' } },
  )

/**
 * A send waits for the first read of earlier subscriptions, so that they cannot miss its effects. All references to an
 * instance share the wait, or a later send could overtake a waiting one.
 */
export class FirstReads {
  readonly #reads: Map<string, Promise<unknown>>

  constructor(
    private readonly client: { readonly timers: Timers },
    private readonly instance: string,
  ) {
    this.#reads = readsByClient.get(client) ?? new Map()
    readsByClient.set(client, this.#reads)
  }

  get pending(): Promise<unknown> | undefined {
    return this.#reads.get(this.instance)
  }

  add(read: Promise<void>): void {
    const all = Promise.all([
      this.pending,
      withDeadline(read, FIRST_READ_DEADLINE_MS, this.client.timers, firstReadTimeout),
    ])
    const remove = (): unknown => this.pending === all && this.#reads.delete(this.instance)
    this.#reads.set(this.instance, all)
    all.then(remove, remove)
  }
}

export const lastStepOf = (state: MachineState | undefined): number => state?.steps.at(-1)?.number ?? 0

/** Recognises the states from before a send. Otherwise `send(FETCH)` and a wait for `idle` would return at once. */
export class SendBarrier {
  #isPassed = false
  /** A state that was read after the job had finished. */
  #laterState: MachineState | undefined

  constructor(
    private readonly sent: Promise<JobHandle<unknown> | null> | null,
    private readonly read: () => Promise<MachineState | undefined>,
    private readonly signal: AbortSignal,
  ) {}

  /** Call it with the states in order. It may wait until the message has finished. */
  async isOutdated(state: MachineState, writtenBy: JobId | undefined): Promise<boolean> {
    const job = await this.sent
    this.#isPassed ||= job?.id === writtenBy
    if (job === null || this.#isPassed) return false
    if (this.#laterState?.startedBy !== state.startedBy) this.#laterState = await this.#readAfter(job)
    this.#isPassed =
      this.#laterState?.startedBy === state.startedBy && lastStepOf(state) >= lastStepOf(this.#laterState)
    return !this.#isPassed
  }

  async #readAfter(job: JobHandle<unknown>): Promise<MachineState | undefined> {
    for (;;) {
      this.signal.throwIfAborted()
      // A message that has failed, or was deleted, has also finished.
      const isUnfinished = await job.result({ timeout: ABORT_CHECK_MS }).then(() => false, isTemporary)
      try {
        if (!isUnfinished) return await this.read()
      } catch (error) {
        if (!isTemporary(error)) throw error
      }
    }
  }
}

const isTemporary = (error: unknown): boolean =>
  isHoldfastError(error) && ['RESULT_TIMEOUT', 'STORE_UNAVAILABLE', 'STORE_TIMEOUT'].includes(error.code)
