/** The route's view of one chat. It needs no worker. */
import { setTimeout } from 'node:timers/promises'
import type { Holdfast } from '../../client/client.ts'
import { clientInternals } from '../../client/client-internals.ts'
import type { EntityRef } from '../../client/entities/entity-client.ts'
import { isHoldfastError } from '../../core/errors.ts'
import type { JobId, JobRecord, JobState } from '../../core/job.ts'
import { LIMITS } from '../../core/options/config.ts'
import { sequenceOf } from '../../entities/header.ts'
import { FAILED, readStored } from '../event-stream.ts'
import type { Part } from '../sdk.ts'
import { furthestRun, runsOf, toMessage } from './chunks.ts'
import type { ChatEntity, ChatMessages } from './definition.ts'
import { type Ask, applyAsk, applyStop, type ChatState, lastAnswerOf, type Stop } from './history.ts'

const FAILED_STATES: readonly JobState[] = ['dlq', 'cancelled']
/** Allows for the difference between the clocks of the web server and the store. */
const CLOCK_SKEW_MS = 5 * 60_000
const REREAD_MS_MAX = 500

export interface ChatView {
  /** Includes the changes that still wait for a worker. */
  readonly state: ChatState
  /** The job that answers the open turn, if it is retained. */
  readonly job: JobRecord | undefined
}

/** A job that is completed here has stored its answer after the state was read. */
export const isAnswering = ({ job }: ChatView): boolean => job !== undefined && !FAILED_STATES.includes(job.state)

function ignoreMissingJob(error: unknown): undefined {
  if (!isHoldfastError(error) || error.code !== 'JOB_NOT_FOUND') throw error
}

export class StoredChat {
  readonly #ref: EntityRef<ChatState, ChatMessages>

  constructor(
    readonly hf: Holdfast,
    private readonly entity: ChatEntity,
    id: string,
  ) {
    this.#ref = hf.entity(entity, id)
  }

  /** A new turn has no job for a moment, between the two sends of its request. It must not look like a failed one. */
  async read(): Promise<ChatView> {
    for (let delayMs = 10; ; delayMs *= 2) {
      const view = await this.#readOnce()
      if (view.state.open === null || view.job !== undefined || delayMs > REREAD_MS_MAX) return view
      await setTimeout(delayMs)
    }
  }

  /** Returns the unfinished jobs in order. `ref.messages()` would also scan the jobs of all other chats. */
  async #readSequence(): Promise<readonly (JobRecord & { readonly input?: unknown })[]> {
    const { queue, type } = this.entity.job
    const query = { queue, key: sequenceOf(type, this.#ref.key), limit: LIMITS.listLimit }
    const { ids } = await clientInternals(this.hf).engine.backend.ask('sequence.get', query)
    return (await Promise.all(ids.map((id) => this.hf.get(id)))).flatMap((job) => job ?? [])
  }

  async #readOnce(): Promise<ChatView> {
    // The state is read last, so it has the change of any job that finishes meanwhile.
    const jobs = await this.#readSequence()
    let state = (await this.#ref.state()) ?? this.entity.initial(this.#ref.key)
    for (const { entity, input } of jobs.filter((job) => job.input && !FAILED_STATES.includes(job.state))) {
      if (entity?.message === 'ask') state = applyAsk(state, input as Ask)
      if (entity?.message === 'stop') state = applyStop(state, input as Stop)
    }
    const { open } = state
    if (open === null) return { state, job: undefined }
    const isAnswer = ({ metadata }: JobRecord): boolean => metadata?.chatTurn === open.turn
    const failed = { state: FAILED_STATES, since: new Date(open.at - CLOCK_SKEW_MS) }
    return { state, job: jobs.find(isAnswer) ?? (await this.#ref.messages(failed)).jobs.find(isAnswer) }
  }

  async readAnswer(id: JobId | undefined): Promise<{ runs: readonly (readonly Part[])[]; cursor: string | undefined }> {
    const entries = (id && (await readStored(this.hf, id).catch(ignoreMissingJob))?.entries) || []
    return { runs: runsOf(entries), cursor: entries.at(-1)?.cursor }
  }

  /** Returns what remains of an answer that does not complete. The job's own error could reveal secrets. */
  async readUnfinished({ state, job }: ChatView): Promise<{ stop: Stop; errorText: string }> {
    const { runs } = await this.readAnswer(job?.id)
    // Chunks that the SDK rejects have failed the job, and must not block the chat too.
    const partial = await toMessage(furthestRun(runs), lastAnswerOf(state)).catch(() => undefined)
    const errorText = String(runs.at(-1)?.find(({ type }) => type === 'error')?.errorText ?? FAILED)
    return { stop: { turn: state.open?.turn ?? '', partial }, errorText }
  }

  /** Returns the state without an open turn. */
  async stop(view: ChatView): Promise<ChatState> {
    const { state, job } = view
    if (state.open === null) return state
    if (job !== undefined) await this.hf.cancel(job.id).catch(ignoreMissingJob)
    const { stop } = await this.readUnfinished(view)
    await this.send('stop', stop)
    return applyStop(state, stop)
  }

  async send<Type extends keyof ChatMessages>(type: Type, message: ChatMessages[Type]): Promise<JobId> {
    const { turn } = message
    const options = { idempotencyKey: `${type}:${turn}`, ...(type === 'answer' && { metadata: { chatTurn: turn } }) }
    return (await this.#ref.send(type, message, options)).id
  }
}
