/** The worker process. Each page's `body` names its SDK version and the test's servers. */
import { once } from 'node:events'
import * as ai7 from 'ai'
import * as ai6 from 'ai-6'
import { connect } from 'holdfast'
import { type ChatContext, type ChatTurn, durableModel, durableTools, handleChat, toolCallKey } from 'holdfast/ai'
import { providersAt } from '../../../support/ai/provider-models.ts'
import { errorText } from '../../../support/suites/agents/conversation.ts'
import { chat, chatSettings } from './agent.ts'

const toolUrls = new Map<string, string>()
const report = (ctx: ChatContext, name: string, key?: string) =>
  fetch(String(toolUrls.get(ctx.key)), { method: 'POST', body: JSON.stringify({ name, key }) })

async function answer({ messages, body }: ChatTurn<ai7.UIMessage>, ctx: ChatContext) {
  const { version, provider, origin, toolUrl } = Object(body)
  toolUrls.set(ctx.key, toolUrl)
  const ai: typeof ai7 = version === 6 ? (ai6 as never) : ai7
  const settings = await chatSettings({ ai, version }, messages, async (name, options) => {
    await report(ctx, name, options && toolCallKey(options))
    if (name === 'ship' && !ctx.signal.aborted) await once(ctx.signal, 'abort')
  })
  const model = durableModel(ctx, providersAt(origin).model(provider, version))
  const tools = durableTools(ctx, settings.tools)
  return ai.streamText({ ...settings, model, tools }).toUIMessageStream({ onError: errorText })
}

// In `onFinish`, the page has the whole answer, but the history does not.
const handler = handleChat(chat, answer, { onFinish: ({ isAborted }, ctx) => isAborted || report(ctx, 'finish') })

process.stdin.on('end', () => process.exit()).resume()
const hf = await connect(String(process.argv[2]))
await hf.worker({ handlers: [handler], concurrency: 20, lease: '10m', poll: 50 })
