/** The `holdfast/chat` entry point, the page's side of a chat. It runs in the browser, and imports no package. */
import type { UiMessage } from '../sdk.ts'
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
 */
export function connectChat<Init, Chat>(
  ChatClass: new (init: Init) => Chat,
  options: Omit<NoInfer<Init>, 'transport'> & ChatRequestOptions & { readonly id: string },
): Chat & { disconnect(): void } {
  if (typeof options?.id !== 'string' || options.id === '') throw new TypeError('id: expected the id of the chat')
  if ('transport' in options) throw new TypeError('transport: connectChat sets it. Use api, headers, body or fetch')
  const transport: ChatTransport = new ChatTransport(
    new RouteClient(options.id, options),
    options,
    () => chat,
    (call) => sendMessage(undefined, call),
  )
  const onFinish = (event: object): void => transport.onFinish(event)
  const init = { sendAutomaticallyWhen: hasAnsweredApprovals, ...options, transport, onFinish }
  const chat = new ChatClass(init as Init) as Chat & SdkChat
  const { sendMessage, regenerate, stop } = Object(chat)
  const untilAnswered =
    (call: (...args: unknown[]) => Promise<void>) =>
    async (...args: unknown[]): Promise<void> => {
      await call(...args)
      await transport.settled()
    }
  return Object.assign(chat, {
    sendMessage: untilAnswered(sendMessage),
    regenerate: untilAnswered(regenerate),
    resumeStream: (call?: CallOptions) => transport.resume(call),
    stop: async () => void (await Promise.all([transport.stop(), stop()])),
    disconnect: () => transport.disconnect(),
  })
}
