/**
 * Approvals that only the server's side can answer. A task of the chat waits for the decision, so the chat continues
 * meanwhile. The result of that task is a message, whose job runs the tool and stores its result.
 */
import { approvalSignal } from '../../../core/approvals.ts'
import type { JobContext } from '../../../definitions/job-context.ts'
import { type Decision, toDecision } from '../approval.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { toolStepName } from '../step-names.ts'
import type { CallPrompt } from './call-prompt.ts'
import { UNKNOWN_OUTCOME, withoutLoneReasoning } from './close-answer.ts'
import { isAwaited } from './protocol.ts'
import type { ChatState, ServerApproval } from './state.ts'

const UNAVAILABLE = 'The call was approved, but its tool is no longer available.'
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

/** Gives the call the state in which the SDK runs or denies it. */
export function withDecision(prompt: CallPrompt, { request }: ServerApproval, decision: Decision): CallPrompt {
  const { continued, position } = prompt
  const call = {
    ...(continued.parts[position] as Part),
    state: 'approval-responded',
    approval: { ...request, ...decision },
  }
  return { ...prompt, continued: { ...continued, parts: continued.parts.with(position, call) } }
}

/** Returns the call with a result. The SDK denies or ignores an approved call whose tool a deployment has removed. */
export function toFinishedCall(call: Part, mayHaveRun: boolean): Part {
  if (call.state === 'output-available' || call.state === 'output-error') return call
  if (Object(call.approval).approved === false) return { ...call, state: 'output-denied' }
  return { ...call, state: 'output-error', errorText: mayHaveRun ? UNKNOWN_OUTCOME : UNAVAILABLE }
}
