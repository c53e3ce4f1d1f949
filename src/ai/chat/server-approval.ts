/**
 * Approvals that only the server's side can answer. A task of the chat waits for the decision, so the chat continues
 * meanwhile. The result of that task is a message, whose job runs the tool and lets the model report on it.
 */
import { approvalSignal } from '../../core/approvals.ts'
import type { JobContext } from '../../definitions/job-context.ts'
import { type Decision, toDecision } from '../approval.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { digestOf, toolStepName } from '../step-names.ts'
import { closeAnswer, hasContent, isStepStart, stepsOf, UNKNOWN_OUTCOME, withoutLoneReasoning } from './close-answer.ts'
import { closeAll, endTurn } from './history.ts'
import { isAwaited } from './protocol.ts'
import { type ChatState, lastAnswerOf, type ServerApproval, type Write } from './state.ts'

const WAITING = 'This call was passed to the staff for approval, and has no result yet. Do not call it again.'

/** The input of the job that waits for a server approval. */
export interface ChatApprovalRequest {
  /** Pass it to `answerApproval`. */
  readonly id: string
  /** The name of the tool. */
  readonly toolName: string
  /** The id of the call in the chat's history. */
  readonly toolCallId: string
  /** The arguments of the call. */
  readonly input: unknown
  /** The `user` that `authorize` has returned for the question. */
  readonly user: unknown
  /** The `approvalTimeout` of the tool, in milliseconds. */
  readonly timeoutMs: number
}

/** Has the same step and signal as an approval outside a chat, by which the dashboard recognizes it. */
export async function waitForDecision(request: ChatApprovalRequest, ctx: JobContext<unknown>): Promise<Decision> {
  const { id, toolName, toolCallId, timeoutMs: timeout } = request
  const step = `${toolStepName(toolName, toolCallId)}:approval`
  return toDecision(await ctx.waitFor(step, { signal: approvalSignal(id), timeout }))
}

/** Gives each waiting call a provisional result, because providers reject a call that has none. */
export const toPrompt = ({ approvals }: ChatState, messages: readonly UiMessage[]): readonly UiMessage[] =>
  messages.map((message) => ({
    ...message,
    parts: withoutLoneReasoning(message).parts.map((part) =>
      isAwaited(approvals, message, part) ? { ...part, state: 'output-error', errorText: WAITING } : part,
    ),
  }))

function waitsForPage(state: ChatState): boolean {
  const answer = lastAnswerOf(state)
  if (answer === undefined || state.open !== null) return false
  return answer.parts.some(
    (part) =>
      part.state === 'approval-requested' ||
      (part.state === 'input-available' && !part.providerExecuted && !isAwaited(state.approvals, answer, part)),
  )
}

export class DecidedCall {
  /** The answer that the SDK continues. */
  readonly continued: UiMessage
  /** The messages before it in the prompt. */
  readonly earlier: readonly UiMessage[]
  /** True if the last answer waits for the page. A report of the model would close its calls, so only the tool runs. */
  readonly skipsModel: boolean
  readonly #position: number
  readonly #isLatest: boolean

  /** Returns undefined if the call has been removed. `decision` is undefined if its job was cancelled. */
  static find(state: ChatState, id: string, decision: Decision | undefined): DecidedCall | undefined {
    const settled = endTurn(state)
    const approval = settled.approvals?.find((each) => each.id === id)
    return approval && new DecidedCall(approval, closeAll(settled, settled.messages), state, decision)
  }

  /**
   * The SDK runs only an approved call at the end of the prompt, and providers expect a question before it. If the
   * chat has moved on, the prompt therefore repeats the question, and then has the model call that asked.
   */
  private constructor(
    readonly approval: ServerApproval,
    messages: readonly UiMessage[],
    state: ChatState,
    decision: Decision | undefined,
  ) {
    const index = messages.findLastIndex((each) => each.parts.some((part) => isAwaited([approval], each, part)))
    const message = messages[index] as UiMessage
    const isCall = (part: Part): boolean => isAwaited([approval], message, part)
    const steps = stepsOf(message)
    const step = steps.findLast((parts) => parts.some(isCall)) ?? []
    this.skipsModel = waitsForPage(state)
    this.#isLatest = state.open === null && !this.skipsModel && message === messages.at(-1) && step === steps.at(-1)
    const parts = this.#isLatest ? message.parts : step
    this.#position = parts.findLastIndex(isCall)
    const response = decision && { state: 'approval-responded', approval: { ...approval.request, ...decision } }
    const call = { ...(parts[this.#position] as Part), ...response }
    this.continued = { ...message, parts: parts.with(this.#position, call) }
    const question = messages.slice(0, index).findLast(({ role }) => role === 'user')
    const rest = { ...message, parts: steps.filter((each) => each !== step).flat() }
    this.earlier = this.#isLatest
      ? messages.slice(0, -1)
      : [...messages.with(index, rest).filter(hasContent), ...(question ? [{ ...question, id: approval.id }] : [])]
  }

  /** The id of the message that receives the model's new parts. */
  followUpId(turn: string): string {
    return this.#isLatest ? this.continued.id : turn
  }

  /** The result replaces the waiting call in place, and the model's new parts go to the end of the chat. */
  toWrite(turn: string, answer: UiMessage = this.continued): Write {
    const part = answer.parts[this.#position] as Part
    const unfinished =
      Object(part.approval).approved === false
        ? { state: 'output-denied' }
        : { state: 'output-error', errorText: UNKNOWN_OUTCOME }
    const call = String(part.state).startsWith('output-') ? part : { ...part, ...unfinished }
    if (this.#isLatest) return { turn, append: [{ ...answer, parts: answer.parts.with(this.#position, call) }] }
    return { turn, ...this.#split(turn, answer, call) }
  }

  /** Stores an unfinished answer if its job never completes. Returns undefined while the call has no result. */
  toBackup(jobId: string, answer: UiMessage = this.continued): Write | undefined {
    const call = answer.parts[this.#position] as Part
    if (!String(call.state).startsWith('output-')) return undefined
    const { append = [], ...change } = this.#split(jobId, answer, call)
    const turn = `${jobId} ${digestOf(answer.parts.map(({ state }) => state))}`
    return {
      turn,
      backupOf: jobId,
      ...change,
      append: append.map((message) => closeAnswer(message, () => false)).filter(hasContent),
    }
  }

  #split(id: string, answer: UiMessage, call: Part): Pick<Write, 'decided' | 'append'> {
    const decided = { messageId: this.continued.id, call }
    const parts = answer.parts.slice(this.continued.parts.length)
    if (this.skipsModel) return { decided: { ...decided, added: parts.filter((part) => !isStepStart(part)) } }
    return { decided, append: [{ ...answer, id, parts }].filter(hasContent) }
  }
}
