/** Tests `handleChat`, `chatRoute` and `connectChat` together, with both versions of the AI SDK. */
import { chatRoute, durableModel, durableTools, durableWriter } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, support, transcriptOf } from '../../support/ai/chat-pages.ts'
import { PROVIDERS, type ProviderRequest, type Reply, startProviderServer } from '../../support/ai/provider-server.ts'
import { finish, openStore, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

const inputSchema = z.object({})
const never = () => new Promise(() => {})
const newPay = () => ({ inputSchema, needsApproval: true, execute: vi.fn((_: unknown) => 'paid') })
const json = (value: unknown) => JSON.parse(JSON.stringify(value))
const PHOTO = { type: 'file', mediaType: 'image/png', url: 'data:image/png;base64,iVBORw0KGgo=' } as const
const PAID = 'Hi / One moment. output-available All done.'

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, version, mockModel } = sdk
  const { settingsOf, serve, start } = chatApp(sdk)

  test.each([
    ...PROVIDERS.map((provider) => [provider, 'tool', true] as const),
    ['anthropic', 'tool', false],
    ['openai', 'mcpApproval', true],
    ['openai', 'mcpApproval', false],
  ] as const)('sends %s the same requests as the plain SDK (%s, approved: %s)', async (provider, kind, approved) => {
    const call = kind === 'tool' ? { tool: 'pay' } : { mcpApproval: 'pay' }
    const script = (_: ProviderRequest, count: number): Reply =>
      count % 3 === 1 ? [{ reasoning: 'Let me think.' }, call] : [{ text: 'All done.' }]
    const server = await startProviderServer(script)
    const model = server.model(provider, version)
    const hosted = { serverLabel: 'hosted', serverUrl: 'http://localhost/mcp', requireApproval: 'always' } as const
    const tools = (kind === 'tool' ? { pay: newPay() } : { mcp: server.openai(version).tools.mcp(hosted) }) as never
    const plain = sdk.openChat(async (request) => {
      const { messages } = Object(await request.json())
      return ai.streamText({ ...(await settingsOf(messages)), model, tools }).toUIMessageStreamResponse()
    })
    const { page, reload, methods } = await serve(async ({ messages }, ctx) => {
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, tools) }
      return ai.streamText({ ...(await settingsOf(messages)), ...durable }).toUIMessageStream()
    })
    for (const chat of [plain, page]) {
      await chat.sendMessage({ text: 'Hi', files: [PHOTO] })
      await chat.addToolApprovalResponse({ id: approvalOf(chat), approved })
      await eventually(() => chat.status === 'ready' && transcriptOf(chat).endsWith('All done.'), 'the answer')
      await chat.sendMessage({ text: 'Thanks' })
    }
    // The provider's package gives a hosted call a random id.
    const bodies = server.requests.map(({ text }) => JSON.parse(text.replace(/"call_id":"\w{16}"/g, '"call_id":""')))
    expect(bodies.slice(3)).toEqual(bodies.slice(0, 3))
    if (kind === 'mcpApproval') expect(server.requests[4]?.text).toContain(`"approve":${approved}`)
    expect([transcriptOf(page), methods()]).toEqual([transcriptOf(plain), 'POST,POST,POST'])
    expect((await reload()).messages).toEqual(json(page.messages))
  })

  test("keeps the tools' context across the approvals of one answer", async () => {
    const names = ['add', 'pay', 'add', 'pay', null, 'pay', null]
    const model = mockModel((_, count) => {
      const name = names[count - 1]
      return name ? [{ ...toolCall(name), toolCallId: `call-${count}` }, finish('tool-calls')] : ['Done.', finish()]
    })
    const orders: string[] = []
    const { page } = await serve(async ({ messages }, ctx) => {
      const cart: string[] = []
      const tools = {
        add: { inputSchema, execute: () => cart.push(`item ${cart.length}`) },
        pay: { inputSchema, needsApproval: true, execute: () => orders.push(cart.join()) },
      }
      const contexts: object = { experimental_context: { cart }, toolsContext: { add: { cart }, pay: { cart } } }
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, tools) }
      return ai.streamText({ ...(await settingsOf(messages)), ...contexts, ...durable }).toUIMessageStream()
    })
    for (const [index, text] of ['Buy', null, 'Buy again'].entries()) {
      if (text !== null) await page.sendMessage({ text })
      await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
      await eventually(() => orders.length > index && page.status === 'ready', 'the order')
    }
    expect(orders).toEqual(['item 0', 'item 0,item 1', ''])
  })

  test("applies the options of the SDK's stream, and stores nothing else for the page", async () => {
    const model = mockModel(
      usingTools(
        ...['start', 'delta', 'end'].map((end) => ({
          type: `reasoning-${end}`,
          id: 'r',
          ...(end === 'delta' && { delta: 'secret' }),
        })),
        { type: 'source', sourceType: 'url', id: 's', url: 'https://example.com/' },
        toolCall('query'),
      ),
    )
    const query = { inputSchema, execute: (): Promise<string> => Promise.reject(new Error('secret')) }
    const onFinish = vi.fn()
    let jobId = ''
    const { hf, page, reload } = await serve(async ({ messages, body, user }, ctx) => {
      jobId = ctx.jobId
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, { query }) }
      return ai.streamText({ ...(await settingsOf(messages)), ...durable }).toUIMessageStream({
        ...{ sendReasoning: false, sendSources: true, onError: () => 'Oops', onFinish },
        ...{ generateMessageId: () => 'mine', messageMetadata: () => ({ ...body, user }) },
      })
    })
    await page.sendMessage({ text: 'Hi' }, { body: { tone: 'dry' } })
    await expectTranscript(page, 'Hi / One moment. source-url output-error All done.')
    expect(page.lastMessage).toMatchObject({ id: 'mine', metadata: { tone: 'dry', user: 'ada' } })
    expect(page.lastMessage?.parts[3]).toMatchObject({ errorText: 'Oops' })
    expect(json(onFinish.mock.calls.map(([event]) => event.responseMessage))).toEqual([(await reload()).lastMessage])
    expect(JSON.stringify([page.messages, await hf.liveOutput(jobId)])).not.toContain('secret')
  })

  test("replaces the text of an interrupted call, and keeps the writer's parts once", async () => {
    const cut = gate()
    const script = usingTools(toolCall('draw'))
    const model = mockModel((options, call) => (call === 2 ? ['Wrong', () => cut.passed] : script(options, call)))
    const drawn = vi.fn()
    const { open, reload } = await serve(({ messages }, ctx) =>
      ai.createUIMessageStream({
        async execute({ writer }) {
          writer.write({ type: 'data-title', data: 'A' })
          const { write } = durableWriter(ctx, writer)
          const tools = durableTools(ctx, { draw: { inputSchema, execute: () => drawn(write(PHOTO)) } })
          const result = ai.streamText({ ...(await settingsOf(messages)), model: durableModel(ctx, model), tools })
          writer.merge(result.toUIMessageStream())
        },
      }),
    )
    const [onFinish, onError] = [vi.fn(), vi.fn()]
    const page = open({ onFinish, onError })
    const sent = page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / data-title One moment. output-available file Wrong', 'streaming')
    cut.open()
    await sent
    expect(transcriptOf(page)).toBe('Hi / data-title One moment. output-available file All done.')
    expect((await reload()).messages).toEqual(json(page.messages))
    expect([drawn, onFinish, onError].map(({ mock }) => mock.calls.length)).toEqual([1, 1, 0])
  })

  test('repeats a cut-off answer of a provider, but not a request that it has refused for good', async () => {
    const blocks = [{ reasoning: 'Let me think.' }, { text: 'A rather long answer.' }]
    const replies: Reply[] = [{ blocks, at: 0.8, interrupt: () => 'reset' }, blocks]
    const refusal = { status: 400, error: { type: 'invalid_request_error', message: 'secret' } }
    const server = await startProviderServer(() => replies.shift() ?? refusal)
    const { page, reload } = await serve(async ({ messages }, ctx) => {
      const model = durableModel(ctx, server.model('openai', version))
      return ai.streamText({ ...(await settingsOf(messages)), model }).toUIMessageStream({ onError: () => 'Oops' })
    })
    await page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / Let me think. A rather long answer.')
    expect((await reload()).messages).toEqual(json(page.messages))
    await page.sendMessage({ text: 'More' })
    expect([page.error?.message, server.requests.length]).toEqual(['Oops', 3])
  })

  test('shows the preliminary output of a tool', async () => {
    const shown = gate()
    async function* execute() {
      yield 'half'
      await shown.passed
      yield 'all'
    }
    const { page } = await start(usingTools(toolCall('count')), { count: { inputSchema, execute } })
    void page.sendMessage({ text: 'Hi' })
    await expectEventually(() => page.lastMessage?.parts[2]).toMatchObject({ output: 'half', preliminary: true })
    shown.open()
    await expectTranscript(page, PAID)
  })

  if (version === 7)
    test("supports the SDK's toolApproval", async () => {
      const pay = { ...newPay(), needsApproval: false }
      const { page } = await start(usingTools(toolCall('pay')), { pay }, {}, { toolApproval: { pay: 'user-approval' } })
      await page.sendMessage({ text: 'Hi' })
      expect(pay.execute).not.toHaveBeenCalled()
      await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
      await expectTranscript(page, PAID)
    })

  test('runs a call once with its stored input if two tabs approve it after a deployment', async () => {
    const pay = { ...newPay(), inputSchema: z.object({ cents: z.number() }) }
    const { page, reload } = await start(usingTools(toolCall('pay', { cents: 5 })), { pay })
    await page.sendMessage({ text: 'Hi' })
    pay.needsApproval = false
    const tabs = [page, await reload()]
    for (const tab of tabs) {
      Object(tab.lastMessage?.parts[2]).input.cents = 500
      void tab.addToolApprovalResponse({ id: approvalOf(tab), approved: true })
    }
    for (const tab of tabs) await expectTranscript(tab, PAID)
    expect(pay.execute.mock.calls.map(([input]) => input)).toEqual([{ cents: 5 }])
  })

  test('denies an approval that a new question has overtaken', async () => {
    const pay = newPay()
    const { page, reload } = await start((_, call) => [call === 1 ? toolCall('pay') : 'OK', finish()], { pay })
    await page.sendMessage({ text: 'Pay' })
    const oldTab = await reload()
    await page.sendMessage({ text: 'Forget it' })
    await oldTab.addToolApprovalResponse({ id: approvalOf(oldTab), approved: true })
    for (const tab of [page, oldTab]) await expectTranscript(tab, 'Pay / output-denied / Forget it / OK')
    await ai.validateUIMessages({ messages: page.messages })
    expect(pay.execute).not.toHaveBeenCalled()
  })

  test('denies a late approval', async () => {
    const { page, lastPrompt } = await start(
      usingTools(toolCall('pay')),
      { pay: newPay() },
      { pay: { approvalTimeout: 0 } },
    )
    await page.sendMessage({ text: 'Hi' })
    const askedAt = Date.now()
    await eventually(() => Date.now() > askedAt + 1, 'the timeout')
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, 'Hi / One moment. output-denied All done.')
    expect(lastPrompt()).toContain('timed out')
  })

  test('lets a reloaded page run its own tool', async () => {
    const { page, open, lastPrompt } = await start(usingTools(toolCall('locate')), { locate: { inputSchema } })
    await page.sendMessage({ text: 'Hi' })
    const tab: typeof page = open({
      sendAutomaticallyWhen: ai.lastAssistantMessageIsCompleteWithToolCalls,
      onToolCall: ({ toolCall: { toolName: tool, toolCallId } }) =>
        void tab.addToolOutput({ tool, toolCallId, output: 'Oslo' }),
    })
    await tab.resumeStream()
    await expectTranscript(tab, PAID)
    expect(lastPrompt()).toContain('Oslo')
  })

  test.each(['stop', 'question'])('a %s ends the open answer in every tab, and keeps its text', async (action) => {
    const { page, open, model, onFinish, lastPrompt } = await start((_, call) =>
      call === 1 ? ['So far', never, '.'] : ['OK', finish()],
    )
    void page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / So far', 'streaming')
    const tab = open()
    const resumed = tab.resumeStream()
    await expectTranscript(tab, 'Hi / So far', 'streaming')
    if (action === 'stop') await Promise.all([page.stop(), expectTranscript(tab, 'Hi / So far')])
    await Promise.all([page.sendMessage({ text: 'Next' }), resumed])
    await expectTranscript(page, 'Hi / So far / Next / OK')
    expect(model.doStreamCalls[0]?.abortSignal?.aborted).toBe(true)
    expect(lastPrompt()).toContain('So far')
    expect(onFinish.mock.calls.map(([{ isAborted }]) => isAborted)).toEqual([true, false])
  })

  test('does not run an approved call again after a stop', async () => {
    const pay = newPay()
    const rounds = [
      [toolCall('pay'), finish()],
      ['So far', never],
      ['OK', finish()],
    ]
    const { page } = await start((_, call) => rounds[call - 1] ?? [], { pay })
    await page.sendMessage({ text: 'Hi' })
    void page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await expectTranscript(page, 'Hi / output-available So far', 'streaming')
    await page.stop()
    await page.sendMessage()
    await expectTranscript(page, 'Hi / output-available So far OK')
    expect(pay.execute).toHaveBeenCalledOnce()
  })

  test('regenerates an answer, edits a question, and keeps the messages of another tab', async () => {
    const { page, open } = await start((_, call) => [`${call}`, finish()])
    await page.sendMessage({ text: 'A' })
    await page.regenerate()
    const tab = open()
    await tab.sendMessage({ text: 'B' })
    await expectTranscript(tab, 'A / 2 / B / 3')
    await tab.sendMessage({ text: 'C', messageId: String(tab.messages[0]?.id) })
    await page.resumeStream()
    await expectTranscript(page, 'C / 4')
  })

  test.each(['regenerate', 'replay'])('reports a dead letter without its reason, and can %s it', async (action) => {
    const { hf, page, reload } = await start((_, call) =>
      call <= 2 ? [{ type: 'error', error: new Error('secret') }] : ['OK', finish()],
    )
    await page.sendMessage({ text: 'Hi' })
    for (const tab of [page, await reload()]) expect(tab.error?.message).toBe('An error occurred.')
    const [dead] = (await hf.list({ state: 'dlq' })).jobs
    expect(dead?.lastFailure?.message).toContain('secret')
    if (action === 'replay') await hf.replay(String(dead?.id))
    await (action === 'replay' ? page.resumeStream() : page.regenerate())
    await expectTranscript(page, 'Hi / OK')
  })

  test('keeps the result of a tool if the last attempt fails before it has replayed the call', async () => {
    const call = { toolCallId: 'a', toolName: 'pay', input: {}, output: 'paid' }
    const finished = ['input', 'output'].map((side) => ({ type: `tool-${side}-available`, ...call }))
    const { page } = await serve((_, { attempt }) =>
      ReadableStream.from([...(attempt === 1 ? finished : []), { type: 'error', errorText: 'Oops' }]),
    )
    await page.sendMessage({ text: 'Hi' })
    expect([transcriptOf(page), page.error?.message]).toEqual(['Hi / output-available', 'Oops'])
  })

  test('resends a question after an outage and a lost response, and reports a refusal', async () => {
    const { page, route, model } = await start(() => ['OK', finish()])
    const real = route.getMockImplementation()
    route.mockResolvedValueOnce(new Response('', { status: 503 })).mockImplementationOnce(async (request) => {
      await (await real?.(request))?.text()
      throw new TypeError('fetch failed')
    })
    await page.sendMessage({ text: 'Hi' })
    expect([transcriptOf(page), model.doStreamCalls.length]).toEqual(['Hi / OK', 1])
    route.mockResolvedValue(new Response('Log in', { status: 401 }))
    await page.resumeStream()
    expect(page.error).toMatchObject({ message: 'Log in', statusCode: 401 })
  })

  test('delivers an answer whose stream exceeds the limit of live output, and refuses a full chat', async () => {
    const data = 'x'.repeat(500_000)
    const chunks = [...Array(40).fill({ type: 'data-frame', data, transient: true }), { type: 'data-last', data }]
    const { page, reload } = await serve(() => ReadableStream.from(chunks), { payloadBytesMax: 1_000_000 })
    await page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / data-last')
    await page.sendMessage({ text: data })
    expect(page.error).toMatchObject({ statusCode: 413, message: expect.stringContaining('750000 bytes') })
    await expectTranscript(await reload(), 'Hi / data-last')
  })
})

test('stores nothing for an unauthorized or invalid request', async () => {
  const hf = await openStore()
  const status = async (access: unknown, init: RequestInit, query = '?id=a') => {
    const request = new Request(`http://localhost/${query}`, {
      headers: { 'content-type': 'application/json' },
      ...init,
    })
    return (await chatRoute(hf, support, { authorize: () => access as never })(request)).status
  }
  const post = (fields = {}, changes: unknown = { remove: [], edited: [] }) => ({
    method: 'POST',
    body: JSON.stringify({ turn: 't', message: { id: 'm', role: 'user', parts: [PHOTO], ...fields }, changes }),
  })
  for (const access of [false, undefined, [], 'no', { user: null }])
    for (const init of [{}, post(), { method: 'DELETE' }]) expect(await status(access, init)).toBe(403)
  expect(await status(new Response(null, { status: 429 }), post())).toBe(429)
  for (const fields of [
    { role: 'system' },
    { id: 1 },
    { parts: [] },
    { parts: [null] },
    { parts: [{ ...PHOTO, url: 'x' }] },
  ])
    expect(await status(true, post(fields))).toBe(400)
  expect(await status(true, { method: 'POST', body: '{' })).toBe(400)
  expect(await status(true, post(), '')).toBe(400)
  expect(await status(true, post({}, null))).toBe(400)
  expect(await status(true, { ...post(), headers: {} })).toBe(415)
  expect(await status(true, { method: 'PUT' })).toBe(405)
  expect(await status(true, post({ role: 'assistant' }))).toBe(204)
  expect((await hf.list()).jobs).toEqual([])
  expect(() => chatRoute(hf, support, {} as never)).toThrow('authorize:')
})
