/** The agent of the conformance suite, with an approval, a page tool and a tool that the user stops. */
import type { ModelMessage, UIMessage } from 'ai'
import { retry } from 'holdfast'
import { defineChat, type toolCallKey } from 'holdfast/ai'
import { z } from 'zod'
import { agentSettings, newContext } from '../../../support/suites/agents/conversation.ts'

export const chat = defineChat<UIMessage>('chat', { retry: retry.immediate(3) })

export type ToolOptions = Parameters<typeof toolCallKey>[0]
/** Awaited in each tool of the worker. Only `pay` and `ship` have effects that the test counts. */
export type OnTool = (name: 'pay' | 'ship' | 'other', options?: ToolOptions) => unknown

/** SDK 6 lists the results of approved calls in the order in which they finish, which depends on timing. */
function sortPayments(message: ModelMessage): ModelMessage {
  if (message.role !== 'tool') return message
  const results = message.content.map(Object)
  if (results.some(({ toolName }) => toolName !== 'pay')) return message
  return { ...message, content: results.sort((one, other) => one.toolCallId.localeCompare(other.toolCallId)) }
}

export async function chatSettings(
  sdk: Parameters<typeof agentSettings>[0],
  messages: UIMessage[],
  onTool: OnTool,
  context = newContext(),
) {
  const settings = await agentSettings(sdk, messages, () => onTool('other'), context)
  const inputSchema = z.object({})
  const withEffect = (name: 'pay' | 'ship') => ({
    inputSchema,
    needsApproval: name === 'pay',
    async execute(_: unknown, options: ToolOptions) {
      await onTool(name, options)
      return `Receipt of ${name}`
    },
  })
  const tools = { ...settings.tools, pay: withEffect('pay'), ship: withEffect('ship'), locate: { inputSchema } }
  const prepareStep = (step: { messages: ModelMessage[] }) => ({ messages: step.messages.map(sortPayments) })
  return { ...settings, tools, prepareStep }
}
