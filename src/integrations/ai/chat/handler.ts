/** `handleChat`, the worker's side of a chat. */
import { refuseUnknown } from '../../../core/options/config.ts'
import type { Unset } from '../../../core/options/unset.ts'
import type { AppContext } from '../../../definitions/app-context.ts'
import { parseFunction } from '../../../definitions/entity.ts'
import type { InlineHandler } from '../../../definitions/handler.ts'
import type { EntityContext } from '../../../rules/entities/context.ts'
import type { RunMessage } from '../../../rules/entities/exchange.ts'
import { handleEntity } from '../../../rules/entities/handler.ts'
import { toDecision } from '../approval.ts'
import { applyDecision, followUpAfterFailure } from './decision.ts'
import { type ChatDefinition, type ChatMessages, requireChat } from './definition.ts'
import { applyWriteJob, followUpOf } from './follow-up.ts'
import { applyAsk, applyStop, endTurn } from './history.ts'
import { type ChatApprovalRequest, waitForDecision } from './server-approval.ts'
import { type Agent, answerTurn, setState, type TurnContext } from './turn.ts'

const OPTIONS = new Set(['onFinish'])

/** The context of a chat's handler. `key` is the id of the chat. */
export type ChatContext<Context = AppContext> = Omit<
  EntityContext<unknown, unknown, Context>,
  'state' | 'deleteState' | 'setTimer' | 'clearTimer'
>

/** The input of a chat's handler. */
export interface ChatTurn<Message = unknown> {
  /** The whole history. It ends with a question, or with an answer that has new approvals or tool results. */
  readonly messages: Message[]
  /** The `body` option of the page. The browser controls it, so validate it. */
  readonly body: Readonly<Record<string, unknown>>
  /** The `user` that `authorize` has returned, if any. */
  readonly user: unknown
}

/** The argument of `onFinish`. */
export interface FinishedChatTurn<Message = unknown> {
  /** The whole history, with the answer if it has any parts. */
  readonly messages: Message[]
  /** True if the answer was stopped, or had failed when the chat continued. */
  readonly isAborted: boolean
}

/** Options of `handleChat()`. */
export interface ChatHandlerOptions<Message = unknown, Context = AppContext> {
  /** Called in the worker at the end of each turn, even a stopped one. An error fails the attempt. Put effects in steps. */
  readonly onFinish?: ((turn: FinishedChatTurn<Message>, ctx: ChatContext<Context>) => unknown) | Unset
}

/**
 * Creates the handler of a chat. `answer` returns the stream of `toUIMessageStream()` or `createUIMessageStream()`. The
 * page receives that stream, and its message is added to the history exactly once.
 *
 * If you pass `ctx.signal` to SDK 7 as `abortSignal`, a stop does not wait for running tools, and their outcome is
 * unknown. If the handler no longer has a tool that the server has approved, or rejects its input, a second job
 * answers, and the handler's steps run again.
 */
export function handleChat<Message, Context = AppContext>(
  chat: ChatDefinition<Message>,
  answer: (
    turn: ChatTurn<Message>,
    ctx: ChatContext<Context>,
  ) => ReadableStream<unknown> | PromiseLike<ReadableStream<unknown>>,
  options: ChatHandlerOptions<Message, Context> = {},
): InlineHandler<Context> {
  parseFunction(answer, 'answer', '({ messages }, ctx) => stream')
  refuseUnknown(options, OPTIONS, 'options')
  const { onFinish } = options
  if (onFinish !== undefined) parseFunction(onFinish, 'onFinish', '({ messages }, ctx) => save(ctx.key, messages)')
  const agentOf =
    (ctx: TurnContext): Agent =>
    (turn) =>
      answer(turn as ChatTurn<Message>, ctx as ChatContext<Context>)
  const finish = async (ctx: TurnContext, isAborted: boolean): Promise<void> => {
    if (onFinish === undefined) return
    const messages = structuredClone(endTurn(ctx.state).messages) as Message[]
    await onFinish({ messages, isAborted }, ctx as ChatContext<Context>)
  }
  const respond = async (request: ChatMessages['answer'], ctx: TurnContext): Promise<void> => {
    if (ctx.state.open?.turn === request.turn) await answerTurn(ctx, agentOf(ctx), request)
    else if (!(await followUpAfterFailure(ctx, agentOf(ctx), request))) return
    await finish(ctx, false)
  }
  const handler = handleEntity(requireChat(chat), {
    ask: (ask, ctx: TurnContext) => setState(ctx, applyAsk(ctx.state, ask)),
    write: (write, ctx: TurnContext) => setState(ctx, applyWriteJob(ctx.state, write)),
    answer: respond,
    async stop(stop, ctx: TurnContext) {
      const endsTurn = ctx.state.open?.turn === stop.turn
      setState(ctx, applyStop(ctx.state, stop))
      if (endsTurn && !stop.isBackup) await finish(ctx, true)
    },
    async approval(result, ctx: TurnContext) {
      const decision = 'value' in result ? toDecision(result.value) : undefined
      const replayed = decision && followUpOf(ctx.state, result.task)
      if (replayed?.approval) return await respond({ ...replayed.approval, turn: replayed.turn }, ctx)
      if (await applyDecision(ctx, agentOf(ctx), result.task, decision)) await finish(ctx, decision === undefined)
    },
  })
  const run: RunMessage = (input, ctx, exchange) =>
    exchange.delivery.task === undefined
      ? (handler.run as RunMessage)(input, ctx, exchange)
      : waitForDecision(input as ChatApprovalRequest, ctx)
  return { ...handler, run } as InlineHandler<Context>
}
