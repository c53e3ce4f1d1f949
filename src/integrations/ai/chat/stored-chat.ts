/** The server's view of one chat. It needs no worker. */

import { randomUUID } from 'node:crypto'
import { setTimeout } from 'node:timers/promises'
import { encodeValue } from '../../../backends/codec.ts'
import type { Holdfast } from '../../../client/client.ts'
import { clientInternals } from '../../../client/client-internals.ts'
import { ignoreMissingJob } from '../../../client/entities/chat-deletion.ts'
import type { EntityRef } from '../../../client/entities/entity-client.ts'
import { isTerminal, type JobId, type JobRecord, type JobState } from '../../../core/job.ts'
import { LIMITS } from '../../../core/options/config.ts'
import type { AnyEntity } from '../../../definitions/entity.ts'
import { retry } from '../../../definitions/retry-policy.ts'
import { parseHeader } from '../../../rules/entities/header.ts'
import { FAILED, readStored } from '../event-stream.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { digestOf } from '../step-names.ts'
import { furthestRun, runsOf, toMessage, withEnding } from './chunks.ts'
import type { ChatEntity, ChatMessages } from './definition.ts'
import { followUpOf } from './follow-up.ts'
import { applyStop, applyWrite, closeAll, type Stop } from './history.ts'
import { parseLoadedMessages } from './messages.ts'
import { FAILED_STATES, predictChat, readJobs } from './pending-state.ts'
import type { ChatApprovalRequest } from './server-approval.ts'
import { chatTooLarge, historyLimit } from './size-limit.ts'
import { type ChatState, isNew, lastAnswerOf, versionOf, type Write } from './state.ts'

/** Allows for the difference between the clocks of the web server and the store. */
const CLOCK_SKEW_MS = 5 * 60_000
const REREAD_MS_MAX = 500
/** A worker ends a cancelled job within its `killGrace`. After this time, it has probably crashed. */
const STOP_WAIT_MS = 10_000
const STOP_POLL_MS_MAX = 200
/** A write calls no model, so it is safe to repeat. Under a chat's `retry.none()`, one crash would lose it. */
const WRITE_RETRY = retry.fixed(LIMITS.attempts, '2s')

interface OpenChat {
  /** Includes the changes that still wait for a worker. */
  readonly state: ChatState
  /** The job that answers the open turn, if it is retained. */
  readonly job: JobRecord | undefined
  /** The unfinished jobs of decisions. */
  readonly decisions: readonly JobId[]
}

export interface ChatView extends OpenChat {
  /** The state with the remains of a failed turn. That turn stays open, so a replay of its dead letter can answer it. */
  readonly shown: ChatState
  readonly errorText?: string
  /** The history from `load`. Both states have it, but it is not stored yet. */
  readonly imported?: Write
}

interface StoredAnswer {
  readonly runs: readonly (readonly Part[])[]
  readonly cursor: string | undefined
}

/** A job that is completed here has stored its answer after the state was read. */
export const isAnswering = ({ job }: OpenChat): boolean => job !== undefined && !FAILED_STATES.includes(job.state)

export class StoredChat {
  readonly #ref: EntityRef<ChatState, ChatMessages>

  constructor(
    readonly hf: Holdfast,
    private readonly entity: ChatEntity,
    id: string,
  ) {
    this.#ref = hf.entity(entity, id)
  }

  async read(): Promise<ChatView> {
    const chat = await this.#readTurn()
    if (chat.state.open === null || isAnswering(chat)) return { ...chat, shown: chat.state }
    const { stop, errorText } = await this.#readUnfinished(chat)
    return { ...chat, shown: applyStop(chat.state, stop), ...(chat.job?.state !== 'cancelled' && { errorText }) }
  }

  /** Asks the application for a chat that is not stored. */
  async readOrLoad(): Promise<ChatView> {
    const view = await this.read()
    if (!isNew(view.state)) return view
    const messages = parseLoadedMessages((await this.entity.chat.load?.(this.#ref.key)) ?? [])
    if (messages.length === 0) return view
    const imported = { turn: randomUUID(), version: versionOf(view.state), messages }
    const state = applyWrite(view.state, imported)
    return { state, shown: state, job: undefined, decisions: [], imported }
  }

  /** True if the application may have a copy of this chat that nothing has imported. */
  isUnknown(state: ChatState): boolean {
    return isNew(state) && this.entity.chat.load === undefined
  }

  watch(): ReturnType<EntityRef['watch']> {
    return this.#ref.watch()
  }

  /** Returns the jobs that wait for the server approvals of this state. */
  async readTaskIds({ approvals = [] }: ChatState): Promise<readonly JobId[]> {
    if (approvals.length === 0) return []
    const address = { queue: this.entity.job.queue, name: this.entity.name, key: this.#ref.key }
    const [record] = (await clientInternals(this.hf).engine.backend.ask('entity.get', { queries: [address] })).entities
    const tasks = (record && parseHeader(record.header).tasks) ?? []
    return tasks.flatMap(({ name, id }) => (approvals.some((approval) => approval.id === name) ? id : []))
  }

  async readApprovals(state: ChatState): Promise<readonly (ChatApprovalRequest & { jobId: JobId })[]> {
    const ids = await this.readTaskIds(state)
    const jobs = (await readJobs(this.hf, ids)).filter(({ state }) => !isTerminal(state))
    return jobs.map(({ id, input }) => ({ ...(input as ChatApprovalRequest), jobId: id }))
  }

  /** A new turn has no job for a moment, between the two sends of its request. It must not look like a failed one. */
  async #readTurn(): Promise<OpenChat> {
    for (let delayMs = 10; ; delayMs *= 2) {
      const view = await this.#readOnce()
      if (view.state.open === null || view.job !== undefined || delayMs > REREAD_MS_MAX) return view
      await setTimeout(delayMs)
    }
  }

  async #readOnce(): Promise<OpenChat> {
    const { state, answers } = await predictChat(this.hf, this.entity as AnyEntity, this.#ref.key)
    const { open } = state
    const decisions = [...answers].flatMap(([turn, id]) => (turn === id ? id : []))
    if (open === null) return { state, job: undefined, decisions }
    const id = answers.get(open.turn)
    const job = id === undefined ? undefined : await this.hf.get(id)
    const isAnswer = ({ metadata, entity }: JobRecord): boolean =>
      (metadata?.chatTurn ?? followUpOf(state, entity?.task?.name)?.turn) === open.turn
    const failed = { state: FAILED_STATES, since: new Date(open.at - CLOCK_SKEW_MS) }
    return { state, decisions, job: job ?? (await this.#ref.messages(failed)).jobs.find(isAnswer) }
  }

  async readAnswer(id: JobId | undefined): Promise<StoredAnswer> {
    const entries = (id && (await readStored(this.hf, id).catch(ignoreMissingJob))?.entries) || []
    return { runs: runsOf(entries), cursor: entries.at(-1)?.cursor }
  }

  /** Returns what remains of an answer that does not complete. The job's own error could reveal secrets. */
  async #readUnfinished({ state, job }: OpenChat): Promise<{ stop: Stop; errorText: string }> {
    const { runs } = await this.readAnswer(job?.id)
    // Chunks that the SDK rejects have failed the job, and must not block the chat too.
    const answer = await toMessage(withEnding(furthestRun(runs)), lastAnswerOf(state)).catch(() => undefined)
    // Closing drops the parts that were cut off, which must not count as new parts that replace the backups.
    const [partial] = closeAll(state, answer ? [answer] : [])
    const errorText = String(runs.at(-1)?.find(({ type }) => type === 'error')?.errorText ?? FAILED)
    return {
      stop: { turn: state.open?.turn ?? '', partial, hasFailed: job === undefined || job.state === 'dlq' },
      errorText,
    }
  }

  /** Stores an imported history, or stops the open turn. Returns the state after that. */
  async settle(view: ChatView): Promise<ChatState> {
    const { state, job, imported } = view
    if (imported !== undefined) await this.send('write', imported)
    if (state.open === null) return state
    if (job !== undefined && isAnswering(view) && (await this.#cancel(job.id)) !== 'cancelled') {
      const { state: latest } = await this.#readOnce()
      if (latest.open?.turn !== state.open.turn) return latest
    }
    const { stop } = await this.#readUnfinished(view)
    await this.send('stop', stop)
    // The first job changes nothing if `onFinish` keeps failing. The answer and its tool results must not be lost.
    await this.#ref.send('stop', { ...stop, isBackup: true }, { idempotencyKey: `backup:${stop.turn}` })
    return applyStop(state, stop)
  }

  /** Waits until the worker has ended the job. Until then, the job can still start tools and record their results. */
  async #cancel(id: JobId): Promise<JobState | undefined> {
    const { backend, clock } = clientInternals(this.hf).engine
    const deadline = clock.monotonic() + STOP_WAIT_MS
    await this.hf.cancel(id).catch(ignoreMissingJob)
    for (let delayMs = 5; ; delayMs = Math.min(2 * delayMs, STOP_POLL_MS_MAX)) {
      const state = (await backend.ask('job.states', { ids: [id] })).states[0] ?? undefined
      if (state === undefined || isTerminal(state)) return state
      if (clock.monotonic() > deadline) await this.hf.cancel(id, { force: true }).catch(ignoreMissingJob)
      await setTimeout(delayMs)
    }
  }

  /** Returns the page that was first to claim the open calls of the last answer, unless a later one has replaced it. */
  async claim(answer: UiMessage, page: string): Promise<string | undefined> {
    const calls = digestOf(
      answer.id,
      answer.parts.map(({ toolCallId }) => toolCallId),
    )
    await this.send('stop', { turn: `claim ${calls}`, claim: { calls, page } })
    const { claim } = (await this.#readOnce()).state
    return claim?.calls === calls ? claim.page : undefined
  }

  get payloadBytesMax(): number {
    return clientInternals(this.hf).engine.payloadBytesMax
  }

  requireRoom(state: ChatState): void {
    try {
      // The answer takes the place of the messages that a regeneration replaces.
      encodeValue({ ...state, open: null }, 'message', historyLimit(this.payloadBytesMax))
    } catch (error) {
      throw Object(error).code === 'PAYLOAD_TOO_LARGE' ? chatTooLarge(this.payloadBytesMax) : error
    }
  }

  async send<Type extends Exclude<keyof ChatMessages, 'approval'>>(
    type: Type,
    message: ChatMessages[Type],
  ): Promise<JobId> {
    const { turn } = message
    const options = {
      idempotencyKey: `${type}:${turn}`,
      ...(type === 'answer' && { metadata: { chatTurn: turn } }),
      ...(type === 'write' && { retry: WRITE_RETRY }),
    }
    return (await this.#ref.send(type, message, options)).id
  }
}
