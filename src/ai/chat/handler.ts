/** `handleChat`, the worker's side of a chat. */
import { invalidArgument } from '../../core/errors.ts'
import { refuseUnknown, show } from '../../core/options/config.ts'
import { requireNoFailure } from '../../core/steps/failure-monitor.ts'
import type { AppContext } from '../../definitions/app-context.ts'
import { parseFunction } from '../../definitions/entity.ts'
import type { InlineHandler } from '../../definitions/handler.ts'
import { asPermanent, type EntityContext } from '../../entities/context.ts'
import { handleEntity } from '../../entities/handler.ts'
import { AnswerRecorder } from './answer-recorder.ts'
import { type ChatDefinition, requireChat } from './definition.ts'
import { applyAnswer, applyAsk, applyStop, type ChatState, lastAnswerOf } from './history.ts'
import { ToolContexts } from './tool-contexts.ts'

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
  readonly onFinish?: (turn: FinishedChatTurn<Message>, ctx: ChatContext<Context>) => unknown
}

/**
 * Creates the handler of a chat. `answer` returns the stream of `toUIMessageStream()` or `createUIMessageStream()`.
 * The page receives that stream, and its message is added to the history exactly once.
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
  type TurnContext = ChatContext<Context> & { state: ChatState }
  const copyMessages = ({ state }: TurnContext): Message[] => structuredClone(state.messages) as Message[]
  return handleEntity(requireChat(chat), {
    ask(ask, ctx: TurnContext) {
      ctx.state = applyAsk(ctx.state, ask)
    },
    async answer({ turn, body, user }, ctx: TurnContext) {
      if (ctx.state.open?.turn !== turn) return
      const continued = lastAnswerOf(ctx.state)
      const recorder = new AnswerRecorder(ctx, continued)
      const deadlines = new Map(continued && ctx.state.deadlines)
      const contexts = new ToolContexts(recorder.run.toolState.owner, ctx.state.contexts, continued)
      recorder.run.chat = { contexts, deadlines }
      const stream = await answer({ messages: copyMessages(ctx), body, user }, ctx)
      const message = await recorder.record(requireStream(stream))
      requireNoFailure(recorder.run)
      ctx.state = {
        ...applyAnswer(ctx.state, message),
        deadlines: [...deadlines],
        contexts: contexts.toStored(message),
      }
      await onFinish?.({ messages: copyMessages(ctx), isAborted: false }, ctx)
    },
    async stop(stop, ctx: TurnContext) {
      if (ctx.state.open?.turn !== stop.turn) return
      ctx.state = applyStop(ctx.state, stop)
      await onFinish?.({ messages: copyMessages(ctx), isAborted: true }, ctx)
    },
  }) as InlineHandler<Context>
}

function requireStream(value: unknown): ReadableStream<unknown> {
  if (typeof Object(value).getReader === 'function') return value as ReadableStream<unknown>
  const problem = `expected the handler to return a stream, such as result.toUIMessageStream(); got ${show(value)}`
  throw asPermanent(invalidArgument('answer', problem))
}
