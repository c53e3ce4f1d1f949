/** The reference: a chat on the plain SDK. Comments mark the three places where it adopts a rule of Holdfast. */
import type { UIMessage } from 'ai'
import { type Provider, startProviderServer } from '../../../support/ai/provider-server.ts'
import type { SDKS } from '../../../support/ai/sdks.ts'
import { contentOf, errorText, newContext } from '../../../support/suites/agents/conversation.ts'
import { chatSettings } from './agent.ts'
import { blocksOf, stall, stopsText, type Turn } from './plan.ts'
import { lastStepOf, User } from './user.ts'

export interface Outcome {
  readonly messages: unknown
  readonly requests: readonly unknown[]
  readonly actions: readonly string[]
  /** The name that each tool call has passed to `onTool`, and `finish` for each response that was not stopped. */
  readonly tools: readonly string[]
}

/** Rule: a stopped text is finished, and loses its references to a response that the provider has not stored. */
function closeLastStep(messages: UIMessage[]): UIMessage[] {
  const answer = messages.at(-1) as UIMessage
  const step = lastStepOf(messages)
  const closed = step.flatMap(({ type, text }) => (text ? { type, text, state: 'done' as const } : []))
  return messages.with(-1, { ...answer, parts: [...answer.parts.slice(0, -step.length), ...closed] })
}

export async function plainChat(sdk: (typeof SDKS)[number], provider: Provider) {
  const { ai, version, Chat } = sdk
  let turn: Turn
  let context = newContext()
  const tools: string[] = []
  const server = await startProviderServer((request, call) => {
    const blocks = blocksOf(turn, call - 1)
    return stopsText(turn) && call > turn.toolSteps ? stall(request, blocks) : blocks
  })
  const fetch = async (_: unknown, init?: RequestInit) => {
    tools.push('finish')
    const settings = await chatSettings(sdk, JSON.parse(`${init?.body}`).messages, (name) => tools.push(name), context)
    // Rule: a tool that runs during a stop keeps its result, as if the agent had ended after it.
    const stopWhen = ai.hasToolCall('ship')
    const result = ai.streamText({ ...settings, stopWhen, model: server.model(provider, version) })
    return result.toUIMessageStreamResponse({ onError: errorText })
  }
  const user = new User((init) => new Chat({ ...init, transport: new ai.DefaultChatTransport({ fetch }) }))
  const { page } = user

  return async (next: Turn): Promise<Outcome> => {
    turn = next
    // Rule: the tools' context lasts for one answer, and not only for one request.
    context = newContext()
    await user.play(turn, () => tools.includes('ship') && page.status === 'ready')
    if (turn.course.startsWith('stop')) {
      await user.stop(turn)
      tools.splice(tools.lastIndexOf('finish'), 1)
    }
    if (stopsText(turn)) page.messages = closeLastStep(page.messages)
    const requests = server.requests.splice(0).map(({ body }) => body)
    return { messages: contentOf(page.messages), requests, actions: user.actions.toSorted(), tools: tools.splice(0) }
  }
}
