/** The tools of a chat during stops and deletions, in several tabs, and after an approval. */
import { durableContext, durableModel, durableTools } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp } from '../../support/ai/chat-app.ts'
import {
  approvalOf,
  expectTranscript,
  openPage,
  type Route,
  support,
  transcriptOf,
} from '../../support/ai/chat-pages.ts'
import { startProviderServer } from '../../support/ai/provider-server.ts'
import { finish, type Script, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'

type Options = { abortSignal: AbortSignal }
const inputSchema = z.object({})
const payOnce: Script = (_, call) => [call === 1 ? toolCall('pay') : 'OK', finish()]
const untilAborted = ({ abortSignal }: Options) => eventually(() => abortSignal.aborted, 'the abort')

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, version, mockModel } = sdk
  const { settingsOf, serve, start } = chatApp(sdk)

  test.each([
    ['returns', false, () => 'receipt', 'receipt'],
    ['returns', true, () => 'receipt', 'receipt'],
    ['throws', false, () => Promise.reject(new Error('aborted')), 'outcome is unknown'],
    ['hangs', true, () => gate().passed, 'outcome is unknown'],
  ])('records the truth about a tool that %s after a stop (approved: %s)', async (kind, needsApproval, end, record) => {
    const execute = vi.fn((_: unknown, options: Options) => untilAborted(options).then<unknown>(end))
    const app = chatApp(sdk, kind === 'hangs' ? { killGrace: 20 } : {})
    const { page, lastPrompt } = await app.start(payOnce, { pay: { inputSchema, needsApproval, execute } })
    const sent = page.sendMessage({ text: 'Pay' })
    if (needsApproval) await sent.then(() => page.addToolApprovalResponse({ id: approvalOf(page), approved: true }))
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    await page.sendMessage({ text: 'Thanks' })
    expect(lastPrompt()).toContain(record)
    expect(JSON.stringify(page.messages)).toContain(record)
    expect(execute).toHaveBeenCalledOnce()
  })

  test.each([
    [true, 'receipt'],
    [false, 'outcome is unknown'],
  ])('records a stopped call that lags behind in the stream (catches up: %s)', async (catchesUp, record) => {
    const aborted = gate()
    const execute = vi.fn(async (_: unknown, options: Options) => {
      await untilAborted(options)
      if (catchesUp) aborted.open()
      return 'receipt'
    })
    const model = mockModel(usingTools(toolCall('pay')))
    const { page } = await chatApp(sdk, catchesUp ? {} : { killGrace: 20 }).serve(async ({ messages }, ctx) => {
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, { pay: { inputSchema, execute } }) }
      const result = ai.streamText({ ...(await settingsOf(messages)), ...(durable as { model: typeof model }) })
      void result.consumeStream()
      async function* delayed() {
        for await (const chunk of result.toUIMessageStream())
          yield chunk.type === 'text-end' ? aborted.passed.then(() => chunk) : chunk
      }
      return ReadableStream.from(delayed())
    })
    void page.sendMessage({ text: 'Pay' })
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    await page.stop()
    expect(JSON.stringify(page.messages)).toContain(record)
  })

  test('stops the agent of a chat whose deletion waits behind more than one page of jobs', async () => {
    const execute = vi.fn((_: unknown, options: Options) => untilAborted(options))
    const { hf, page } = await start(() => [toolCall('mail'), finish()], { mail: { inputSchema, execute } })
    void page.sendMessage({ text: 'Hi' })
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    const [answer] = (await hf.list({ state: 'running' })).jobs
    const chat = hf.entity(support, 'one')
    for (let turn = 0; turn < 500; turn++) await chat.send('write' as never, { turn: `${turn}` } as never)
    await chat.delete()
    await eventually(() => execute.mock.lastCall?.[1].abortSignal.aborted === true, 'the abort')
    await eventually(async () => (await hf.get(String(answer?.id)))?.state === 'cancelled', 'the cancellation')
  })

  test.each([false, true])('stops the agent of a deleted chat (erase: %s)', async (erase) => {
    const execute = vi.fn((_: unknown, options: Options) => untilAborted(options))
    const { hf, page, onFinish } = await start(() => [toolCall('mail'), finish()], { mail: { inputSchema, execute } })
    void page.sendMessage({ text: 'Hi' })
    await eventually(() => execute.mock.calls.length > 0, 'the call')
    await (await hf.entity(support, 'one').delete({ erase })).result()
    await expectTranscript(page, '')
    expect([execute, onFinish].map(({ mock }) => mock.calls.length)).toEqual([1, 0])
    expect(await hf.entity(support, 'one').state()).toBeUndefined()
  })

  test.each([
    ['anthropic', { search: 'cats' }, /server_tool_use/],
    ['openai', { image: 'AAAA' }, /item_reference|"(?:ig|rs|msg)_/],
  ] as const)('sends %s no part of its own tool after a stop during that tool', async (provider, call, remains) => {
    const blocks = [{ reasoning: 'Hm.' }, { text: 'Wait' }, call]
    const interrupted = {
      blocks,
      at: provider === 'openai' ? 0.85 : 0.9,
      interrupt: () => new Promise<undefined>(() => {}),
    }
    const server = await startProviderServer((_, count) => (count === 1 ? interrupted : [{ text: 'OK' }]))
    const tools: object =
      provider === 'openai'
        ? { image_generation: server.openai(version).tools.imageGeneration() }
        : { web_search: server.anthropic(version).tools.webSearch_20250305() }
    const { page } = await serve(async ({ messages }, ctx) => {
      const model = durableModel(ctx, server.model(provider, version))
      return ai
        .streamText({ ...(await settingsOf(messages)), model, tools: tools as Record<never, never> })
        .toUIMessageStream()
    })
    void page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / Hm. Wait input-available', 'streaming')
    await page.sendMessage({ text: 'Next' })
    await expectTranscript(page, 'Hi / Hm. Wait / Next / OK')
    expect(server.requests[1]?.text).not.toMatch(remains)
  })

  test('runs a page tool once, despite a reconnection and a second tab', async () => {
    const slow = gate()
    const tools = { add: { inputSchema }, slow: { inputSchema, execute: () => slow.passed } }
    const { open, reload } = await start(usingTools(toolCall('add'), toolCall('slow')), tools)
    const calls: string[] = []
    const page = open({
      sendAutomaticallyWhen: ai.lastAssistantMessageIsCompleteWithToolCalls,
      onToolCall: ({ toolCall }) => void calls.push(toolCall.toolName),
    })
    void page.sendMessage({ text: 'Hi' })
    await eventually(() => calls.includes('slow'), 'the calls')
    const resumed = page.resumeStream()
    slow.open()
    await resumed
    const tab = await reload({ onToolCall: () => void calls.push('second tab') })
    await page.resumeStream()
    await page.addToolOutput({ tool: 'add', toolCallId: 'add-1', output: 'added' })
    for (const each of [page, tab])
      await expectTranscript(each, 'Hi / One moment. output-available output-available All done.')
    expect(calls).toEqual(['slow', 'add'])
  })

  test('runs no page tool if its claim is answered with status 400', async () => {
    const { route } = await start(usingTools(toolCall('add')), { add: { inputSchema } })
    const rejectClaims: Route = async (request) =>
      (await request.clone().text()).includes('"claim"') ? new Response('Bad request', { status: 400 }) : route(request)
    const onToolCall = vi.fn()
    const page = openPage(sdk, rejectClaims, { onToolCall })
    await page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / One moment. input-available', 'error')
    expect(page.error).toMatchObject({ statusCode: 400 })
    expect(onToolCall).not.toHaveBeenCalled()
  })

  test('sends an approval by default if sendAutomaticallyWhen is undefined', async () => {
    const { open } = await start(payOnce, { pay: { inputSchema, needsApproval: true, execute: () => 'paid' } })
    const page = open({ sendAutomaticallyWhen: undefined, body: undefined, headers: undefined, live: undefined })
    await page.sendMessage({ text: 'Pay' })
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, 'Pay / output-available OK')
  })

  test("takes no result of the worker's tool from a page", async () => {
    const { page, history, reload } = await serve((_, ctx) => {
      durableTools(ctx, { pay: { inputSchema, execute: () => 'paid' } })
      return ReadableStream.from([{ type: 'tool-input-available', toolCallId: 'a', toolName: 'pay', input: {} }])
    })
    await page.sendMessage({ text: 'Hi' })
    await page.addToolOutput({ tool: 'pay', toolCallId: 'a', output: 'paid' })
    await page.sendMessage()
    for (const copy of [await history.read(), await reload()]) expect(transcriptOf(copy)).toBe('Hi / input-available')
  })

  test.each([
    [true, true],
    [true, false],
    [false, true],
    [false, false],
  ])('keeps a tool withheld after an approval (durableContext: %s, approved: %s)', async (isWrapped, approved) => {
    const rounds = [toolCall('coupon'), toolCall('pay'), 'Done']
    const model = mockModel(() => [rounds.shift() ?? '', finish()])
    const uses: number[] = []
    const { page } = await serve(async ({ messages }, ctx) => {
      const coupon = { uses: 0 }
      const context = isWrapped ? durableContext(ctx, { coupon, pay: {} }) : { coupon, pay: {} }
      const tools = durableTools(ctx, {
        coupon: { inputSchema, execute: () => ++coupon.uses },
        pay: { inputSchema, needsApproval: true, execute: () => 'paid' },
      })
      const prepareStep = () => {
        uses.push(coupon.uses)
        return coupon.uses > 0 ? { activeTools: ['pay' as const] } : {}
      }
      const contexts: object = { experimental_context: context, toolsContext: context }
      const settings = { ...(await settingsOf(messages)), ...contexts, tools, prepareStep }
      return ai.streamText({ ...settings, model: durableModel(ctx, model) }).toUIMessageStream()
    })
    await page.sendMessage({ text: 'Hi' })
    await page.addToolApprovalResponse({ id: approvalOf(page), approved })
    await eventually(() => transcriptOf(page).endsWith('Done'), 'the answer')
    const offers = model.doStreamCalls.map(({ tools }) => tools?.map(({ name }) => name).join())
    expect(offers).toEqual(['coupon,pay', 'pay', 'pay'])
    if (isWrapped) expect(uses).toEqual([0, 1, 1])
  })
})
