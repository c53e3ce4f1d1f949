/** A chat's worker, route and pages on the memory store. */
import type { UIMessage } from 'ai'
import { type ConnectOptions, connect } from 'holdfast'
import { chatHistory, chatRoute, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { onTestFinished, vi } from 'vitest'
import { silent } from '../silent.ts'
import { openPage, type PageOptions, support } from './chat-pages.ts'
import type { Script, SDKS } from './sdks.ts'

type Answer = Parameters<typeof handleChat<UIMessage>>[1]

export const textMessage = (role: UIMessage['role'], text: string): UIMessage => ({
  id: text,
  role,
  parts: [{ type: 'text', text }],
})

export function chatApp(sdk: (typeof SDKS)[number], { chat = support, killGrace = 10_000 } = {}) {
  const { ai, mockModel } = sdk
  const settingsOf = async (messages: UIMessage[]) => ({
    messages: await ai.convertToModelMessages(messages),
    stopWhen: ai.stepCountIs(5),
    onError: () => {},
  })

  async function serve(answer: Answer, options: ConnectOptions = {}) {
    const hf = await connect('memory:', { logger: silent, ...options })
    onTestFinished(() => hf.close({ deadline: 0 }))
    const onFinish = vi.fn()
    await hf.worker({ handlers: [handleChat(chat, answer, { onFinish })], poll: 20, killGrace })
    const route = vi.fn(chatRoute(hf, chat, { authorize: () => ({ user: 'ada' }) }))
    const open = (init?: PageOptions) => openPage(sdk, route, init)
    const reload = async (init?: PageOptions) => {
      const page = open(init)
      await page.resumeStream()
      return page
    }
    const methods = () => route.mock.calls.map(([{ method }]) => method).join()
    return { hf, route, open, reload, onFinish, methods, history: chatHistory(hf, chat, 'one'), page: open() }
  }

  async function start(script: Script, tools = {}, options = {}, more = {}) {
    const model = mockModel(script)
    const served = await serve(async ({ messages }, ctx) => {
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, tools, options) }
      return ai.streamText({ ...(await settingsOf(messages)), ...durable, ...more }).toUIMessageStream()
    })
    return { ...served, model, lastPrompt: () => JSON.stringify(model.doStreamCalls.at(-1)?.prompt) }
  }

  return { settingsOf, serve, start }
}
