/**
 * Turns the live output of a job into the chunks of one assistant message. The protocol can discard only the latest
 * model call, so concurrent calls are sent one after another, in the order in which they started.
 */
import type { OutputEntry } from '../../client/live-output/output-watch.ts'
import { ChatToolCalls } from './chat-tool-calls.ts'
import type { Part } from './sdk.ts'
import { appendJoined } from './ui-chunks.ts'

/** A handler may emit other values, which the chat client would reject. */
const OUTSIDE_MODEL_CALLS = /^(?:start-step$|message-metadata$|data-|tool-input-available$|tool-(?:output|approval)-)/

/** A whole model call, or a single chunk outside model calls. */
interface Section {
  readonly step: string | undefined
  readonly isModelCall: boolean
  readonly unsent: Part[]
  readonly toolCallIds: Set<string>
  isOpen: boolean
}

export class ChatTranscript {
  readonly toolCalls: ChatToolCalls
  finishReason: unknown
  /** True if the page has withdrawn parts that only a new response can remove. */
  isStale = false
  #queue: Section[] = []
  readonly #openCalls = new Map<string | undefined, Section>()
  /** The sections that have added parts to the page's message. */
  readonly #shown: Section[] = []
  readonly #dataCounts = new Map<string | undefined, number>()
  /** The number of model calls that the page has from an earlier response. */
  readonly #knownCalls: number
  #startedCalls = 0
  #attempt = 0
  #output: Part[] = []
  /** A reset leaves the start of its model call in the message, and the next call reuses it. */
  #hasSpareStart = false

  constructor(
    pageParts: readonly Part[],
    private readonly redact: (chunk: Part) => Part | null,
  ) {
    this.toolCalls = new ChatToolCalls(pageParts)
    this.#knownCalls = pageParts.filter(({ type }) => type === 'step-start').length
  }

  get needsAnswer(): boolean {
    return this.#queue.length === 0 && this.toolCalls.needsAnswer
  }

  add({ value, step, attempt, withdrawn }: OutputEntry): void {
    if (attempt !== this.#attempt) this.#dataCounts.delete(undefined)
    this.#attempt = attempt
    if (withdrawn !== undefined) this.#withdraw(new Set(withdrawn))
    else if (typeof Object(value).type === 'string') this.#addChunk(value as Part, step)
  }

  /** Returns the chunks that can be sent now. */
  take(): readonly Part[] {
    let finished = 0
    for (const section of this.#queue) {
      for (const chunk of section.unsent.splice(0)) this.#send(chunk, section)
      if (section.isOpen) break
      finished += 1
    }
    this.#queue.splice(0, finished)
    return this.#output.splice(0)
  }

  #addChunk(emitted: Part, step: string | undefined): void {
    const chunk = this.redact(emitted)
    if (chunk === null) return
    const call = this.#openCalls.get(step)
    if (call !== undefined) {
      appendJoined(call.unsent, chunk)
      call.isOpen = chunk.type !== 'finish-step'
      if (!call.isOpen) this.#openCalls.delete(step)
    } else if (OUTSIDE_MODEL_CALLS.test(chunk.type)) {
      const isModelCall = chunk.type === 'start-step'
      const section = {
        step,
        isModelCall,
        unsent: [this.#withId(chunk, step)],
        toolCallIds: new Set<string>(),
        isOpen: isModelCall,
      }
      this.#queue.push(section)
      if (isModelCall) this.#openCalls.set(step, section)
    }
  }

  /** With an id, a data part that a later run or response repeats replaces the earlier one. */
  #withId(chunk: Part, step: string | undefined): Part {
    if (!isDataPart(chunk) || chunk.id !== undefined) return chunk
    const count = (this.#dataCounts.get(step) ?? 0) + 1
    this.#dataCounts.set(step, count)
    return { ...chunk, id: `${step ?? ''}#${count}` }
  }

  #send(chunk: Part, section: Section): void {
    if (chunk.type === 'start-step') this.#startedCalls += 1
    if (chunk.type === 'start-step' || isDataPart(chunk)) this.#shown.push(section)
    const chunks = this.#convert(chunk, section)
    // An approval belongs to the page's last model call, so the tool results of that call may be new.
    const isKnown =
      this.#startedCalls < this.#knownCalls + (section.isModelCall || chunk.type === 'tool-input-available' ? 1 : 0)
    if (!isKnown) this.#output.push(...chunks)
  }

  #convert(chunk: Part, section: Section): readonly Part[] {
    const { type, toolCallId } = chunk
    if (type === 'finish-step') {
      this.finishReason = chunk.finishReason
      return [{ type }]
    }
    if (type === 'start-step' && this.#hasSpareStart) {
      this.#hasSpareStart = false
      return []
    }
    if (toolCallId === undefined) return [chunk]
    section.toolCallIds.add(toolCallId)
    return this.toolCalls.convert(chunk, () => this.#queue.flatMap(({ unsent }) => unsent))
  }

  /** A withdrawn tool result needs no removal, because the next result replaces it. */
  #withdraw(steps: ReadonlySet<string | undefined>): void {
    this.#queue = this.#queue.filter(({ step }) => !steps.has(step))
    for (const step of steps) {
      this.#openCalls.delete(step)
      this.#dataCounts.delete(step)
    }
    const last = this.#shown.at(-1)
    if (last?.isModelCall && steps.has(last.step) && !this.#hasSpareStart) {
      this.#shown.pop()
      for (const id of last.toolCallIds) this.toolCalls.forget(id)
      this.#output.push({ type: 'reset-step' })
      this.#hasSpareStart = true
    }
    this.isStale ||= this.#shown.some(({ step }) => steps.has(step))
  }
}

const isDataPart = ({ type, transient }: Part): boolean => type.startsWith('data-') && transient !== true
