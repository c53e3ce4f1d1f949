/**
 * The job of a decision stores the result of its call without asking the model, and leaves the answer to a follow-up.
 * It is no turn of a page, so neither a stop nor a new question cancels an approved call.
 */
import { AgentRun } from '../agent-run.ts'
import type { Decision } from '../approval.ts'
import type { Part, UiMessage } from '../sdk.ts'
import { type CallPrompt, promptForResult, promptForWaitingCall } from './call-prompt.ts'
import { hasContent, isStepStart } from './close-answer.ts'
import type { ChatMessages } from './definition.ts'
import { waitingFollowUps, waitsForPage, withFollowUps } from './follow-up.ts'
import { applyWrite } from './history.ts'
import { hasResult } from './protocol.ts'
import { outcomeToRepeat, startOfFollowUp } from './repeated-call.ts'
import { toFinishedCall, withDecision } from './server-approval.ts'
import type { Asker, Write } from './state.ts'
import {
  type Agent,
  enqueue,
  runAgent,
  type Start,
  sendBackup,
  setState,
  type TurnContext,
  withoutRepeat,
} from './turn.ts'

type CallRun = Asker & Partial<Start>

/** `decision` is undefined if its job was cancelled. Returns true if the history has changed, and no answer follows. */
export async function applyDecision(
  ctx: TurnContext,
  agent: Agent,
  id: string,
  decision: Decision | undefined,
): Promise<boolean> {
  const findApproval = () => ctx.state.approvals?.find((each) => each.id === id)
  const approval = findApproval()
  const waiting = approval && promptForWaitingCall(ctx.state, approval)
  if (approval === undefined || waiting === undefined) return false
  const { messageId, toolCallId, body, user } = approval
  const turn = ctx.jobId
  const prompt = decision ? withDecision(waiting, approval, decision) : waiting
  // A job that release 0.9.0 has started may have run further tools, which a follow-up would repeat.
  const hasStartedAnswer = decision !== undefined && !(await ctx.patched('holdfast-follow-up'))
  const needsAnswer = decision !== undefined && !waitsForPage(ctx.state)
  const followsUp = needsAnswer && !hasStartedAnswer
  // This job is enqueued first, so that it precedes a question that arrives while the tool is running.
  if (followsUp) await enqueue(ctx, 'answer', { turn, body, user })
  const runsAgent = decision?.approved || hasStartedAnswer
  const write = runsAgent
    ? await runOutsideTurn(ctx, agent, prompt, {
        ...approval,
        skipsModel: followsUp || !needsAnswer,
        hasFollowUp: followsUp,
      })
    : { turn, ...toChange(turn, prompt, prompt.continued, { skipsModel: true, mayHaveRun: true }) }
  const { contexts } = findApproval() ?? approval
  const state = applyWrite(ctx.state, write)
  if (!followsUp || (runsAgent && !hasSkippedModel(ctx))) {
    setState(ctx, state)
    return true
  }
  const outcome = runsAgent ? outcomeToRepeat(AgentRun.of(ctx), write.decided?.call as Part, contexts) : undefined
  setState(ctx, withFollowUps(state, [{ turn, messageId, toolCallId, contexts, outcome }], ctx.sentAt))
  return false
}

/**
 * A failed turn stays open, because only the route can read what remains of its answer. A follow-up behind it therefore
 * stores its answer as a deferred write. Returns false if it has stored no answer.
 */
export async function followUpAfterFailure(
  ctx: TurnContext,
  agent: Agent,
  { turn, body, user }: ChatMessages['answer'],
): Promise<boolean> {
  const { open } = ctx.state
  const followUp = waitingFollowUps(ctx.state).find((each) => each.turn === turn)
  if (open?.followUps === undefined || followUp === undefined) return false
  ctx.state = { ...ctx.state, open: { ...open, followUps: open.followUps.filter((each) => each !== followUp) } }
  const prompt = promptForResult(ctx.state, followUp)
  if (prompt === undefined) return false
  const write = await runOutsideTurn(ctx, agent, prompt, { body, user, ...startOfFollowUp(prompt, followUp) })
  const substitute = hasSkippedModel(ctx) && (await withoutRepeat(ctx, followUp, { body, user }))
  setState(ctx, substitute ? withFollowUps(ctx.state, [substitute], ctx.sentAt) : applyWrite(ctx.state, write))
  return !substitute
}

const hasSkippedModel = (ctx: TurnContext): boolean => AgentRun.of(ctx).chat?.skipsModel === true

async function runOutsideTurn(ctx: TurnContext, agent: Agent, prompt: CallPrompt, run: CallRun): Promise<Write> {
  const { earlier, continued, position } = prompt
  const { jobId } = ctx
  const toolCallId = String(continued.parts[position]?.toolCallId)
  const changeOf = (answer: UiMessage, mayHaveRun: boolean) =>
    toChange(jobId, prompt, answer, { skipsModel: hasSkippedModel(ctx), mayHaveRun })
  const { recorder, message, continuation } = await runAgent(ctx, agent, {
    messages: [...earlier, continued],
    ...run,
    continued,
    deadlines: [[toolCallId, 0]],
    decidedCall: toolCallId,
    messageId: jobId,
    async onToolChange(answer = continued) {
      if (hasResult(answer.parts[position] as Part))
        await sendBackup(ctx, answer, { backupOf: jobId, ...changeOf(answer, false) })
    },
  })
  const change = changeOf(message ?? continued, recorder.hasUnfinishedCalls)
  return { turn: jobId, ...change, ...(change.append?.length && { continuation }) }
}

/** The result replaces the waiting call in place. The model's parts go to the end of the chat, under this id. */
function toChange(
  id: string,
  { continued, position }: CallPrompt,
  answer: UiMessage,
  { skipsModel, mayHaveRun }: { readonly skipsModel: boolean; readonly mayHaveRun: boolean },
): Pick<Write, 'decided' | 'append'> {
  const decided = { messageId: continued.id, call: toFinishedCall(answer.parts[position] as Part, mayHaveRun) }
  const parts = answer.parts.slice(continued.parts.length)
  if (skipsModel) return { decided: { ...decided, added: parts.filter((part) => !isStepStart(part)) } }
  return { decided, append: [{ ...answer, id, parts }].filter(hasContent) }
}
