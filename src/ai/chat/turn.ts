/** One run of the application's agent in a chat's job. */
import { invalidArgument } from '../../core/errors.ts'
import { show } from '../../core/options/config.ts'
import { requireNoFailure } from '../../core/steps/failure-monitor.ts'
import { messageJob } from '../../definitions/entity.ts'
import { asPermanent, draftOf, type EntityContext } from '../../entities/context.ts'
import { stepKey } from '../../steps/key.ts'
import { AgentRun, type ChatRun } from '../agent-run.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { AnswerRecorder, type ToolListener } from './answer-recorder.ts'
import { toolNameOf } from './close-answer.ts'
import type { ChatMessages } from './definition.ts'
import { applyWrite, endTurn, withAnswer } from './history.ts'
import { type ChatApprovalRequest, type DecidedCall, toPrompt } from './server-approval.ts'
import {
  type Asker,
  awaitedCalls,
  type ChatState,
  type Continuation,
  lastAnswerOf,
  versionOf,
  type Write,
} from './state.ts'
import { type StoredContexts, ToolContexts } from './tool-contexts.ts'

export type TurnContext = EntityContext<ChatState, ChatMessages, unknown>
export type Agent = (turn: Asker & { readonly messages: readonly UiMessage[] }) => unknown

interface Start extends Asker, Continuation, Pick<ChatRun, 'decidedCall' | 'skipsModel'> {
  readonly messages: readonly UiMessage[]
  readonly continued: UiMessage | undefined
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

export async function answerTurn(ctx: TurnContext, agent: Agent, { body, user }: Asker): Promise<void> {
  const continued = lastAnswerOf(ctx.state)
  const { recorder, message, continuation } = await runAgent(ctx, agent, { ...ctx.state, continued, body, user })
  const answered = { ...withAnswer(ctx.state, message), ...continuation }
  await recorder.end({ from: versionOf(ctx.state), version: versionOf(answered), awaited: awaitedCalls(answered) })
  setState(ctx, endTurn(answered))
}

/** This job is no turn of a page, so neither a stop nor a new question cancels an approved call. */
export async function answerDecision(ctx: TurnContext, agent: Agent, call: DecidedCall): Promise<void> {
  const { approval, earlier, continued } = call
  const { message, continuation } = await runAgent(ctx, agent, {
    ...approval,
    messages: [...earlier, continued],
    continued,
    deadlines: [[approval.toolCallId, 0]],
    decidedCall: approval.toolCallId,
    messageId: call.followUpId(ctx.jobId),
    skipsModel: call.skipsModel,
    onToolChange: (answer) => sendBackup(ctx, call.toBackup(ctx.jobId, answer)),
  })
  const write = call.toWrite(ctx.jobId, message)
  const others = ctx.state.approvals?.filter(({ id }) => id !== approval.id) ?? []
  // A deferred write still needs the approval, which keeps its call open.
  const state = ctx.state.open === null ? { ...ctx.state, approvals: others } : ctx.state
  setState(ctx, applyWrite(state, write.append?.length ? { ...write, continuation } : write))
}

/** A dead letter changes no state, so a paid refund would wait forever. Unlike a send, an enqueue is not rolled back. */
async function sendBackup(ctx: TurnContext, write: Write | undefined): Promise<void> {
  if (write === undefined) return
  const job = messageJob(draftOf(ctx).entity, ctx.key, 'write')
  await AgentRun.of(ctx).startOwnCall(() => ctx.enqueue(job, write, { idempotencyKey: `write:${write.turn}` }))
}

/** The other open calls of an answer continue with the changes that this job has made to the tools' contexts. */
function withContexts(state: ChatState, contexts: ToolContexts, messageId: string): ChatState {
  if (!state.approvals?.some((approval) => approval.messageId === messageId)) return state
  const changed = { contexts: contexts.storeFor(messageId) }
  const approvals = state.approvals.map((each) => (each.messageId === messageId ? { ...each, ...changed } : each))
  return { ...state, approvals, ...(state.contexts?.messageId === messageId && changed) }
}

async function runAgent(
  ctx: TurnContext,
  agent: Agent,
  start: Start,
): Promise<{ recorder: AnswerRecorder; message: UiMessage | undefined; continuation: Continuation }> {
  const { continued, body, user, decidedCall, skipsModel } = start
  const recorder = new AnswerRecorder(ctx, continued)
  const { run } = recorder
  const deadlines = new Map(continued && start.deadlines)
  const toolContexts = new ToolContexts(run.toolState.owner, start.contexts, continued)
  const onToolStart = recorder.onToolStart.bind(recorder)
  run.chat = { onToolStart, contexts: toolContexts, deadlines, decidedCall, skipsModel, serverTimeouts: new Map() }
  const stream = await agent({ messages: structuredClone(toPrompt(ctx.state, start.messages)), body, user })
  const message = await recorder.record(requireStream(stream), start.onToolChange)
  requireNoFailure(run)
  const stored = message && { ...message, id: start.messageId ?? message.id }
  const contexts = toolContexts.toStored(stored)
  if (continued !== undefined) ctx.state = withContexts(ctx.state, toolContexts, continued.id)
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
