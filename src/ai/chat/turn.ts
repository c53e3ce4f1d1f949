/** One run of the application's agent in a chat's job. */
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import { requireNoFailure } from '../../core/steps/failure-monitor.ts'
import { asPermanent, draftOf, type EntityContext } from '../../entities/context.ts'
import { stepKey } from '../../steps/key.ts'
import type { ChatRun } from '../agent-run.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { AnswerRecorder, type ToolListener } from './answer-recorder.ts'
import { promptForResult } from './call-prompt.ts'
import { toolNameOf } from './close-answer.ts'
import type { ChatMessages } from './definition.ts'
import { waitingFollowUps, withFollowUps } from './follow-up.ts'
import { endTurn, withAnswer, withDeferredResults } from './history.ts'
import { type ChatApprovalRequest, toPrompt } from './server-approval.ts'
import { type Asker, awaitedCalls, type ChatState, type Continuation, lastAnswerOf, versionOf } from './state.ts'
import { type StoredContexts, ToolContexts } from './tool-contexts.ts'

export type TurnContext = EntityContext<ChatState, ChatMessages, unknown>
export type Agent = (turn: Asker & { readonly messages: readonly UiMessage[] }) => unknown

interface Start extends Asker, Continuation, Pick<ChatRun, 'decidedCall' | 'skipsModel'> {
  readonly messages: readonly UiMessage[]
  /** The message that receives the new parts. */
  readonly continued: UiMessage | undefined
  /** The version of the history that a page needs to follow this answer. */
  readonly from?: string
  /** The id under which the new parts are stored, if it is not that of the answer. */
  readonly messageId?: string
  readonly onToolChange?: ToolListener
}

/** Sets the state, and cancels the jobs of the server approvals that it no longer has. */
export function setState(ctx: TurnContext, state: ChatState): void {
  for (const { id } of ctx.state.approvals ?? [])
    if (!state.approvals?.some((kept) => kept.id === id)) draftOf(ctx).cancelTask(id)
  ctx.state = state
}

export async function answerTurn(
  ctx: TurnContext,
  agent: Agent,
  { turn, body, user }: ChatMessages['answer'],
): Promise<void> {
  const from = versionOf(ctx.state)
  setState(ctx, withDeferredResults(ctx.state))
  const followUp = ctx.state.open?.followUps?.find((each) => each.turn === turn)
  const prompt = followUp && promptForResult(ctx.state, followUp)
  const { recorder, message, continuation } = await runAgent(ctx, agent, {
    ...ctx.state,
    ...(prompt && { messages: [...prompt.earlier, prompt.continued], contexts: followUp.contexts }),
    continued: lastAnswerOf(ctx.state),
    from,
    body,
    user,
  })
  const answered = { ...withAnswer(ctx.state, message), ...continuation }
  const next = withFollowUps(endTurn(answered), waitingFollowUps(answered), ctx.sentAt)
  // No page has the empty version, so each page reloads and finds the next turn.
  await recorder.end({ from: next.open ? '' : from, version: versionOf(answered), awaited: awaitedCalls(answered) })
  setState(ctx, next)
}

/** The other calls of an answer continue with the changes that this job has made to the tools' contexts. */
function withContexts(state: ChatState, contexts: ToolContexts, messageId: string): ChatState {
  const { approvals = [], open } = state
  const followUps = open?.followUps ?? []
  if (![...approvals, ...followUps].some((call) => call.messageId === messageId)) return state
  const changed = { contexts: contexts.storeFor(messageId) }
  const update = <Call extends { readonly messageId: string }>(call: Call): Call =>
    call.messageId === messageId ? { ...call, ...changed } : call
  return {
    ...state,
    approvals: approvals.map(update),
    open: open && { ...open, followUps: followUps.map(update) },
    ...(state.contexts?.messageId === messageId && changed),
  }
}

export async function runAgent(
  ctx: TurnContext,
  agent: Agent,
  start: Start,
): Promise<{ recorder: AnswerRecorder; message: UiMessage | undefined; continuation: Continuation }> {
  const { continued, body, user, decidedCall, skipsModel } = start
  const recorder = new AnswerRecorder(ctx, continued)
  const { run } = recorder
  const deadlines = new Map(continued && start.deadlines)
  // A follow-up can write a new message, but has the contexts of the message with its call.
  const origin = continued && start.messages.at(-1)
  const toolContexts = new ToolContexts(run.toolState.owner, start.contexts, origin)
  const onToolStart = recorder.onToolStart.bind(recorder)
  run.chat = { onToolStart, contexts: toolContexts, deadlines, decidedCall, skipsModel, serverTimeouts: new Map() }
  const stream = await agent({ messages: structuredClone(toPrompt(ctx.state, start.messages)), body, user })
  const message = await recorder.record(requireStream(stream), start.from, start.onToolChange)
  requireNoFailure(run)
  const stored = message && { ...message, id: start.messageId ?? message.id }
  const contexts = toolContexts.toStored(stored)
  if (origin !== undefined) ctx.state = withContexts(ctx.state, toolContexts, origin.id)
  if (stored !== undefined) requestApprovals(ctx, recorder, stored, { body, user, contexts })
  const serverTools = [...run.tools].flatMap(([name, { execute }]) => (execute === undefined ? [] : name))
  return { recorder, message, continuation: { deadlines: [...deadlines], contexts, serverTools } }
}

function requestApprovals(
  ctx: TurnContext,
  { serverRequests }: AnswerRecorder,
  answer: UiMessage,
  origin: Asker & { readonly contexts: StoredContexts },
): void {
  for (const { toolCallId, request, timeoutMs } of serverRequests) {
    const id = stepKey(ctx.jobId, toolCallId)
    const call = answer.parts.findLast((part) => part.toolCallId === toolCallId) as Part
    const task = { id, toolName: toolNameOf(call), toolCallId, input: call.input, user: origin.user, timeoutMs }
    // The label omits the arguments, because a label is not encrypted.
    const label = `Approval request for ${task.toolName}`
    draftOf(ctx).startTask({ name: id, stopsClock: false, label }, 'approval', task satisfies ChatApprovalRequest)
    const approval = { ...origin, id, messageId: answer.id, toolCallId, request }
    ctx.state = { ...ctx.state, approvals: [...(ctx.state.approvals ?? []), approval] }
  }
}

function requireStream(value: unknown): ReadableStream<unknown> {
  if (typeof Object(value).getReader === 'function') return value as ReadableStream<unknown>
  const problem = `expected the handler to return a stream, such as result.toUIMessageStream(); got ${show(value)}`
  throw asPermanent(invalidArgument('answer', problem))
}
