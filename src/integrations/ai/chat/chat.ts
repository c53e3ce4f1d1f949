/** The `holdfast/chat` entry point, the page's side of a chat. It runs in the browser, and imports no package. */
import type { Part, UiMessage } from '../sdk.ts'
import { isAwaited } from './protocol.ts'
import { type ChatRequestOptions, RouteClient } from './route-client.ts'
import { type CallOptions, ChatTransport, type SdkChat } from './transport.ts'

export type { ChatRequestOptions } from './route-client.ts'

/** True once the page has answered an approval of the last model call, and no other call of it is open. */
function hasAnsweredApprovals({ messages }: { readonly messages: readonly UiMessage[] }): boolean {
  const parts = messages.at(-1)?.parts ?? []
  const states = parts
    .slice(parts.findLastIndex(({ type }) => type === 'step-start') + 1)
    .flatMap(({ toolCallId, state }) => (toolCallId === undefined ? [] : String(state)))
  return states.includes('approval-responded') && states.every((state) => /^output-|responded$/.test(state))
}

/**
 * Creates a `Chat` of the AI SDK whose transport talks to a `chatRoute`. It accepts the other options of that class too.
 * The chat reconnects and sends approvals automatically. `resumeStream()` loads the history and follows the open answer.
 * `stop()` cancels that answer for every tab, and `disconnect()` only closes the connection.
 * `awaitsApproval(toolCallId)` is true while that call waits for a server approval.
 */
export function connectChat<Init, Chat>(
  ChatClass: new (init: Init) => Chat,
  options: {
    [Name in keyof NoInfer<Init> as Exclude<Name, 'transport'>]: NoInfer<Init>[Name] | undefined
  } & ChatRequestOptions & { readonly id: string },
): Chat & { disconnect(): void; awaitsApproval(toolCallId: string): boolean } {
  if (typeof options?.id !== 'string' || options.id === '') throw new TypeError('id: expected the id of the chat')
  if ('transport' in options) throw new TypeError('transport: connectChat sets it. Use api, headers, body or fetch')
  const transport: ChatTransport = new ChatTransport(
    new RouteClient(options.id, options),
    options,
    () => chat,
    // Without an id, the SDK streams into the last message that had an approval, which can be an earlier answer.
    (call) => sendMessage(undefined, { ...call, messageId: chat.messages.at(-1)?.id }),
  )
  const onFinish = (event: object): void => transport.onFinish(event)
  const onToolCall = ({ toolCall }: { readonly toolCall: Part }): Promise<void> =>
    transport.tools.announce(toolCall, chat.messages.at(-1))
  const shouldSend: typeof hasAnsweredApprovals = Object(options).sendAutomaticallyWhen ?? hasAnsweredApprovals
  // A call that waits for the server must not hold back the page's own results.
  const withoutAwaited = (message: UiMessage): UiMessage => ({
    ...message,
    parts: message.parts.filter((part) => !isAwaited(transport.history.revision.awaited, message, part)),
  })
  const sendAutomaticallyWhen: typeof hasAnsweredApprovals = ({ messages }) =>
    shouldSend({ messages: messages.map(withoutAwaited) })
  const init = { ...options, sendAutomaticallyWhen, transport, onFinish, onToolCall }
  const chat = new ChatClass(init as Init) as Chat & SdkChat
  transport.history.see(chat.messages)
  const { sendMessage, regenerate, stop, addToolOutput, addToolApprovalResponse } = Object(chat)
  const addResult = transport.unsent.record('input-available', addToolOutput)
  let stopping: Promise<unknown> | null = null
  const stopAnswer = async (): Promise<void> => {
    const stopped: Promise<unknown> = Promise.all([transport.stop(), stop()]).finally(() => {
      if (stopping === stopped) stopping = null
    })
    stopping = stopped
    await stopped
  }
  const untilAnswered =
    (call: (...args: unknown[]) => Promise<void>) =>
    async (...args: unknown[]): Promise<void> => {
      // A stop changes the history's version, so the route would refuse an edit or a regeneration as stale.
      if (stopping !== null && (call === regenerate || Object(args[0]).messageId !== undefined)) await stopping
      await call(...args)
      await transport.settled()
    }
  return Object.assign(chat, {
    sendMessage: untilAnswered(sendMessage),
    regenerate: untilAnswered(regenerate),
    resumeStream: (call?: CallOptions) => transport.resume(call),
    addToolOutput: addResult,
    addToolResult: addResult,
    addToolApprovalResponse: transport.unsent.record('approval-requested', addToolApprovalResponse),
    stop: stopAnswer,
    disconnect: () => transport.close(),
    awaitsApproval: (id: string) =>
      transport.history.revision.awaited?.some(({ toolCallId }) => toolCallId === id) === true,
  })
}
