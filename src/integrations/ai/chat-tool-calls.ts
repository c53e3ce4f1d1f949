/** Follows the tool calls of one chat response, and adapts their chunks to what the page already has. */
import { denialText } from './approval.ts'
import type { Part } from './sdk.ts'
import { errorChunk } from './ui-chunks.ts'

export class ChatToolCalls {
  /** `waiting` means that the call needs an answer from the page. */
  readonly #states = new Map<string, 'running' | 'waiting' | 'finished'>()
  readonly #alongside = new Set<string>()
  /** The approvals that the page has, with its answers. */
  readonly #answers = new Map<unknown, unknown>()

  constructor(pageParts: readonly Part[]) {
    for (const { approval } of pageParts)
      if (approval) this.#answers.set(Object(approval).id, Object(approval).approved)
  }

  /** True if nothing more happens until the page answers an approval. */
  get needsAnswer(): boolean {
    return (
      [...this.#states.values()].includes('waiting') &&
      [...this.#alongside].every((id) => this.#states.get(id) !== 'running')
    )
  }

  /** Returns the chunks to send for a chunk that has a `toolCallId`. `upcoming` are the chunks that follow it. */
  convert(chunk: Part, upcoming: () => readonly Part[]): readonly Part[] {
    const { type, toolCallId = '' } = chunk
    if (type.startsWith('tool-input-')) this.#states.set(toolCallId, 'running')
    // The client throws for a call that it has not seen, such as one of a model with `emit: false`.
    if (!this.#states.has(toolCallId) && !chunk.hiddenCall) return []
    if (type === 'tool-approval-request' && 'alongside' in chunk) return this.#request(chunk, upcoming())
    if (type === 'tool-approval-response') return this.#response(chunk)
    if (type.startsWith('tool-output-')) this.#states.set(toolCallId, chunk.preliminary ? 'running' : 'finished')
    return [chunk]
  }

  forget(toolCallId: string): void {
    this.#states.delete(toolCallId)
  }

  /** The SDK rejects a conversation with a call that has no result, and `useChat` would resend its approval forever. */
  failUnfinished(errorText: string): readonly Part[] {
    return [...this.#states].flatMap(([id, state]) => (state === 'finished' ? [] : errorChunk(id, errorText)))
  }

  #request({ alongside, hiddenCall, ...request }: Part, upcoming: readonly Part[]): readonly Part[] {
    const { approvalId, toolCallId = '' } = request
    for (const id of alongside as readonly string[]) this.#alongside.add(id)
    this.#states.set(toolCallId, this.#answers.get(approvalId) === undefined ? 'waiting' : 'running')
    if (this.#answers.has(approvalId)) return []
    const call = hiddenCall ? [{ type: 'tool-input-available', toolCallId, ...hiddenCall }] : []
    // Version 6 has no stream chunk for the answer to a request.
    const isObsolete = upcoming.some((chunk) => chunk.approvalId === approvalId && chunk.sdkVersion === 6)
    return isObsolete ? call : [...call, request]
  }

  #response({ toolCallId = '', sdkVersion, ...response }: Part): readonly Part[] {
    this.#states.set(toolCallId, response.approved ? 'running' : 'finished')
    const denial = response.approved ? [] : [{ type: 'tool-output-denied', toolCallId }]
    if (sdkVersion !== 6) return [response, ...denial]
    const pageAgrees = response.approved || this.#answers.get(response.approvalId) === false
    return pageAgrees ? denial : [errorChunk(toolCallId, denialText(response.reason))]
  }
}
