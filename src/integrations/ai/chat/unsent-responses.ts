/**
 * The approvals and tool results that the route has not received. The SDK keeps them only in its messages, which a
 * reconnection replaces. This file runs in the browser.
 */
import type { Part, UiMessage } from '../sdk.ts'
import { keyOf } from './page-tools.ts'
import { hasResult, isAwaited, type PageResult, type Revision } from './protocol.ts'

/** The SDK's `addToolOutput` or `addToolApprovalResponse`. */
type Respond = (response: { readonly id?: string; readonly toolCallId?: string }) => unknown

/** After a crash, the model can give the same id to a call that the user has not seen. */
const identify = (answer: UiMessage, call: Part): string =>
  JSON.stringify([keyOf(answer, call), call.type, call.toolName, call.input])

export class UnsentResponses {
  /** Each function repeats a response if its call is open again. */
  readonly #repeats = new Map<string, (call: Part) => unknown>()
  readonly #results = new Set<string>()

  constructor(private readonly lastMessage: () => UiMessage | undefined) {}

  get isEmpty(): boolean {
    return this.#repeats.size === 0
  }

  /** Wraps the method that answers the calls in this state. */
  record(openState: 'input-available' | 'approval-requested', respond: Respond): Respond {
    return (response) => {
      const answer = this.lastMessage()
      const isResult = openState === 'input-available'
      const call = answer?.parts.findLast(({ toolCallId, approval }) =>
        isResult ? toolCallId === response.toolCallId : Object(approval).id === response.id,
      )
      if (answer !== undefined && call?.state === openState) {
        const key = identify(answer, call)
        if (isResult) this.#results.add(key)
        this.#repeats.set(
          key,
          ({ state, approval }) => state === openState && respond({ ...response, id: Object(approval).id }),
        )
      }
      return respond(response)
    }
  }

  /** Keeps the results that `repeat` will not restore, because their tools do not run again. */
  withResults(stored: UiMessage, shown: UiMessage | undefined, { awaited }: Revision): UiMessage {
    if (shown?.id !== stored.id) return stored
    const results = new Map(shown.parts.filter(hasResult).map((part) => [keyOf(shown, part), part]))
    const isOpen = (part: Part): boolean =>
      part.state === 'input-available' &&
      !isAwaited(awaited, stored, part) &&
      !this.#repeats.has(identify(stored, part))
    return { ...stored, parts: stored.parts.map((part) => (isOpen(part) && results.get(keyOf(stored, part))) || part) }
  }

  /** Uses the SDK's methods, so that `sendAutomaticallyWhen` applies. */
  async repeat(): Promise<void> {
    const answer = this.lastMessage()
    if (answer === undefined || this.isEmpty) return
    await Promise.all(answer.parts.map((part) => this.#repeats.get(identify(answer, part))?.(part)))
  }

  /** Repeating a response that the route has refused would send requests in a loop. */
  stopRepeating(): void {
    this.#repeats.clear()
  }

  /** A question takes these results along, because it closes the open calls of the last answer. */
  resultsIn(messages: readonly UiMessage[]): readonly PageResult[] {
    const answer = messages.findLast(({ role }) => role === 'assistant')
    if (answer === undefined || answer === messages.at(-1)) return []
    return answer.parts
      .filter((part) => hasResult(part) && this.#results.has(identify(answer, part)))
      .map(({ type, toolCallId, state, output, errorText }) => ({
        messageId: answer.id,
        type,
        toolCallId: String(toolCallId),
        state,
        output,
        errorText,
      }))
  }

  forgetResults(): void {
    this.#results.clear()
  }
}
