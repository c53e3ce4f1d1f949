/** One chat whose route and worker change between two builds. */
import { join } from 'node:path'
import type { UIMessage } from 'ai'
import { expect, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { importFrom } from '../../released/import-from.mjs'
import { textMessage } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, openPage } from '../../support/ai/chat-pages.ts'
import { finish, hasToolResult, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { gate } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const [sdk] = SDKS
const { ai } = sdk
const inputSchema = z.object({})

/** The model calls the tool that the question names. */
const model = sdk.mockModel((options) => {
  const { text } = Object(options.prompt.at(-1)?.content[0])
  if (text === 'stall') return ['So far', () => gate().passed]
  return [hasToolResult(options) ? 'Done' : toolCall(text), finish()]
})

async function openBuild(dist: string, url: string, pay: () => string) {
  const { connect }: typeof import('holdfast') = await import(join(dist, 'src/index.js'))
  const build: typeof import('holdfast/ai') = await importFrom(dist, 'ai/ai.js')
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const chat = build.defineChat<UIMessage>('support')
  const tools = { pay: { inputSchema, needsApproval: true, execute: pay }, locate: { inputSchema } }
  const handler = build.handleChat(chat, async (turn, ctx) => {
    const durable = { model: build.durableModel(ctx, model), tools: build.durableTools(ctx, tools) }
    const messages = await ai.convertToModelMessages(turn.messages)
    return ai.streamText({ ...durable, messages, onError() {} }).toUIMessageStream()
  })
  return {
    hf,
    route: build.chatRoute(hf, chat, { authorize: () => true }),
    work: () => hf.worker({ handlers: [handler], poll: 20 }),
    history: () => build.chatHistory(hf, chat, 'one'),
  }
}

export async function mixedChat(previousDist: string, currentDist: string, url: string): Promise<void> {
  const pay = vi.fn(() => 'paid')
  const [previous, current] = [await openBuild(previousDist, url, pay), await openBuild(currentDist, url, pay)]
  let { route } = previous
  let worker = await previous.work()
  const calls: string[] = []
  const page = openPage(sdk, (request) => route(request), {
    onToolCall: ({ toolCall }) => void calls.push(toolCall.toolName),
  })
  const turns: string[] = []
  const expectTurn = (turn: string, status?: string) => expectTranscript(page, [...turns, turn].join(' / '), status)
  const endTurn = (turn: string) => expectTurn(turn).then(() => turns.push(turn))
  for (const [web, workers] of [
    [previous, current],
    [current, previous],
  ] as const) {
    await page.sendMessage({ text: 'pay' })
    await worker.stop()
    route = web.route
    worker = await workers.work()
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await endTurn('pay / output-available Done')
    void page.sendMessage({ text: 'stall' })
    await expectTurn('stall / So far', 'streaming')
    await page.stop()
    await endTurn('stall / So far')
    await page.sendMessage({ text: 'locate' })
    await page.regenerate()
    await page.sendMessage({ text: 'locate', messageId: String(page.messages.at(-2)?.id) })
    await expectTurn('locate / input-available')
    turns.push('locate / output-error')
  }
  expect([pay.mock.calls.length, calls.filter((name) => name === 'locate').length]).toEqual([2, 6])

  await current.history().write({ append: [textMessage('assistant', 'Operator')] })
  const write = (await current.hf.list()).jobs.find(({ entity }) => entity?.message === 'write')
  await current.hf.result(String(write?.id))
  route = previous.route
  await page.resumeStream()
  await expectTurn('Operator')
}
