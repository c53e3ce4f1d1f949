/** Tests `chatResponse` with the chat client of both versions of the AI SDK. */
import type { UIMessage } from 'ai'
import type { JobContext } from 'holdfast'
import { answerApproval, chatResponse, durableModel, durableTools } from 'holdfast/ai'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { finish, type Script, SDKS, startAgent, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'

interface Page {
  readonly status: string
  readonly lastMessage: UIMessage | undefined
}

const inputSchema = z.object({})
const look = { inputSchema, execute: () => 'seen' }
const never = () => new Promise(() => {})
const partsOf = ({ lastMessage }: Page) => (lastMessage?.parts ?? []).map(Object)
const textOf = (page: Page) =>
  partsOf(page)
    .map(({ type, text, state }) => text ?? state ?? type.replace('step-start', '|'))
    .join(' ')
const expectPage = (page: Page, status: string, text: string) =>
  expectEventually(() => [page.status, textOf(page)]).toEqual([status, text])
const approvalIds = (page: Page): string[] =>
  partsOf(page).flatMap(({ state, approval }) => (state === 'approval-requested' ? approval.id : []))

describe.each(SDKS)('AI SDK $version', ({ version, ai, mockModel, openChat, defaults }) => {
  async function serve(run: (ctx: JobContext) => unknown) {
    const agent = await startAgent(run)
    const route = (request: Request) => chatResponse(agent.hf, agent.job.id, request, { sendReasoning: true })
    const chat = openChat(route)
    const reload = async () => {
      const page = openChat(route)
      await page.resumeStream()
      return page
    }
    const stop = () => route(new Request('http://localhost/chat', { method: 'DELETE' }))
    return { ...agent, chat, reload, stop, sent: chat.sendMessage({ text: 'Hi' }) }
  }

  async function start(script: Script, tools = {}, options = {}) {
    const model = mockModel(script)
    const run = (ctx: JobContext) =>
      ai.streamText({ ...defaults, model: durableModel(ctx, model), tools: durableTools(ctx, tools, options) }).text
    return { ...(await serve(run)), model, lastPrompt: () => JSON.stringify(model.doStreamCalls.at(-1)?.prompt) }
  }

  test('gives the invalid calls of the last answer a result, but not the call of a page tool', async () => {
    const calls = ['unknown', 'strict', 'locate'].map((name) => toolCall(name))
    const { chat } = await start(usingTools(...calls), {
      strict: { ...look, inputSchema: z.object({ n: z.number() }) },
      locate: { inputSchema },
    })
    await expectPage(chat, 'ready', '| One moment. output-error output-error input-available')
  })

  test("builds the same message as the SDK's own response", async () => {
    const bytes = new Uint8Array([1, 2])
    const script = usingTools(
      { type: 'reasoning-start', id: 'r' },
      { type: 'reasoning-delta', id: 'r', delta: 'Hm', providerMetadata: { mock: { signature: 's' } } },
      { type: 'reasoning-end', id: 'r' },
      { type: 'source', sourceType: 'url', id: 's', url: 'https://example.com/' },
      { type: 'file', mediaType: 'image/png', data: version === 6 ? bytes : { type: 'data', data: bytes } },
      { type: 'tool-input-start', id: 'look-1', toolName: 'look' },
      { type: 'tool-input-delta', id: 'look-1', delta: '{}' },
      toolCall('look'),
      toolCall('count'),
      { ...toolCall('search'), providerExecuted: true, dynamic: true },
      { type: 'tool-result', toolCallId: 'search-1', toolName: 'search', result: 'found', dynamic: true },
    )
    const tools = { look, count: ai.dynamicTool({ inputSchema, execute: () => ReadableStream.from([1, 2]) }) }
    const plain = openChat(async () =>
      ai.streamText({ ...defaults, model: mockModel(script), tools }).toUIMessageStreamResponse({ sendSources: true }),
    )
    const { chat, sent, reload } = await start(script, tools)
    await Promise.all([sent, plain.sendMessage({ text: 'Hi' })])
    expect(partsOf(plain)).toHaveLength(10)
    expect(partsOf(chat)).toEqual(partsOf(plain))
    expect((await reload()).lastMessage).toEqual(chat.lastMessage)
  })

  test('replaces only the text of an interrupted model call', async () => {
    const cut = gate()
    const script = usingTools(toolCall('look'))
    const { chat, sent, reload } = await start(
      (options, call) => (call === 2 ? ['Wrong', () => cut.passed] : script(options, call)),
      { look },
    )
    await expectPage(chat, 'streaming', '| One moment. output-available | Wrong')
    cut.open()
    await sent
    expect(chat.status).toBe(version === 6 ? 'error' : 'ready')
    if (version === 6) await chat.resumeStream()
    for (const page of [chat, await reload()])
      await expectPage(page, 'ready', '| One moment. output-available | All done.')
    expect(chat.messages).toHaveLength(2)
  })

  test('separates concurrent calls, hides a call on request, and shows a data part once', async () => {
    const second = gate()
    const { chat, reload } = await serve(async (ctx) => {
      const ask = (prompt: string, script: Script, emit = true) =>
        ai.streamText({ prompt, model: durableModel(ctx, mockModel(script), { emit }) }).text
      await ctx.emit({ type: 'data-status', data: 1 })
      await ctx.emit({ type: 'unrelated' })
      await Promise.all([
        ask('a', () => ['a1', () => second.passed, 'a2', finish()]),
        ask('b', () => ['b1', 'b2', () => second.open(), finish()]),
        ask('c', () => ['hidden', finish()], false),
      ])
      if (ctx.attempt === 1) throw new Error('run again')
    })
    for (const page of [chat, await reload()]) await expectPage(page, 'ready', 'data-status | a1a2 | b1b2')
  })

  test.each([true, false])(
    'suspends the job for an approval, and continues the message (approved: %s)',
    async (approved) => {
      const pay = { inputSchema, needsApproval: true, execute: vi.fn(() => 'paid') }
      const { hf, job, chat, sent, reload, model, lastPrompt } = await start(usingTools(toolCall('pay')), { pay })
      await sent
      await eventually(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the suspension')
      await expectPage(await reload(), 'ready', '| One moment. approval-requested')
      expect(pay.execute).not.toHaveBeenCalled()
      await chat.addToolApprovalResponse({ id: approvalIds(chat).join(), approved, reason: 'My\nreason' })
      await expectPage(chat, 'ready', `| One moment. output-${approved ? 'available' : 'denied'} | All done.`)
      expect(lastPrompt()).toContain(approved ? 'paid' : 'denied. My\\nreason')
      expect([chat.messages.length, model.doStreamCalls.length, pay.execute.mock.calls.length]).toEqual([
        2,
        2,
        Number(approved),
      ])
      const reloaded = await reload()
      await ai.validateUIMessages({ messages: reloaded.messages })
      if (version === 7) expect(reloaded.lastMessage).toEqual(chat.lastMessage)
      else expect(textOf(reloaded)).toBe(textOf(chat).replace('denied', 'error'))
    },
  )

  test('asks for two approvals next to a slow tool and an invalid call, and then for another', async () => {
    const slow = gate<string>()
    const tools = { a: look, b: look, c: look, slow: { inputSchema, execute: () => slow.passed } }
    const rounds = [['a', 'b', 'slow', 'unknown'], ['c'], []]
    const options = {
      a: { needsApproval: true },
      b: { needsApproval: () => true },
      c: { needsApproval: true },
      slow: { needsApproval: () => false },
    }
    const { chat } = await start(
      (_, call) => [`${call}`, ...(rounds[call - 1] ?? []).map((name) => toolCall(name)), finish()],
      tools,
      options,
    )
    const approveAll = () =>
      Promise.all(approvalIds(chat).map((id) => chat.addToolApprovalResponse({ id, approved: true })))
    await expectPage(chat, 'streaming', '| 1 approval-requested approval-requested input-available output-error')
    await approveAll()
    slow.open('ok')
    const first = '| 1 output-available output-available output-available output-error'
    await expectPage(chat, 'ready', `${first} | 2 approval-requested`)
    await approveAll()
    await expectPage(chat, 'ready', `${first} | 2 output-available | 3`)
    expect(partsOf(chat)[5].errorText).toContain('unavailable tool')
  })

  test('continues a message in a second job after the page has run a tool', async () => {
    const first = await start(usingTools(toolCall('locate')), { locate: { inputSchema } })
    const second = await start(usingTools(toolCall('look')), { look }, { look: { needsApproval: true } })
    let current = first
    const chat = openChat((request) => chatResponse(current.hf, current.job.id, request))
    await chat.sendMessage({ text: 'Hi' })
    await chat.addToolOutput({ tool: 'locate', toolCallId: 'locate-1', output: 'here' })
    current = second
    await chat.sendMessage()
    await chat.addToolApprovalResponse({ id: approvalIds(chat).join(), approved: true })
    await expectPage(chat, 'ready', '| One moment. output-available | One moment. output-available | All done.')
    expect(chat.messages).toHaveLength(2)
  })

  // Guarantees: I3.
  test.each(['pending', 'denied', 'finished'])('ignores a change of needsApproval for a %s call', async (state) => {
    const pay = { inputSchema, needsApproval: state !== 'finished', execute: vi.fn(() => 'paid') }
    const model = mockModel(usingTools(toolCall('pay')))
    let answers = 0
    const { hf, job, chat, sent } = await serve(async (ctx) => {
      await ai.streamText({ ...defaults, model: durableModel(ctx, model), tools: durableTools(ctx, { pay }) }).text
      pay.needsApproval = state === 'finished'
      if (++answers === 1) throw new Error('run again')
    })
    await sent
    expect(approvalIds(chat)).toHaveLength(state === 'finished' ? 0 : 1)
    for (const id of approvalIds(chat)) {
      await eventually(async (see) => see((await hf.get(job.id))?.state) === 'scheduled', 'the suspension')
      if (state === 'pending') pay.needsApproval = false
      await answerApproval(hf, job.id, { id, approved: false })
    }
    await job.result()
    expect(pay.execute).toHaveBeenCalledTimes(state === 'finished' ? 1 : 0)
  })

  test.each([true, false])('shows only the approvals of a hidden model (approved: %s)', async (approved) => {
    const pay = { inputSchema: z.object({ cents: z.number() }), needsApproval: true, execute: vi.fn(() => 'secret') }
    const rounds = [[toolCall('look'), toolCall('pay', { cents: 5 })], [toolCall('tip', { cents: 1 })]]
    const model = mockModel((_, call) => ['secret', ...(rounds[call - 1] ?? []), finish()])
    const { chat, reload } = await serve((ctx) => {
      const tools = durableTools(ctx, { look, pay, tip: pay })
      return ai.streamText({ ...defaults, model: durableModel(ctx, model, { emit: false }), tools }).text
    })
    await expectPage(chat, 'ready', 'approval-requested')
    expect(partsOf(await reload())).toMatchObject([{ type: 'tool-pay', input: { cents: 5 } }])
    const outcome = approved ? 'output-available' : 'output-denied'
    for (const next of ['approval-requested', outcome]) {
      await chat.addToolApprovalResponse({ id: approvalIds(chat).join(), approved })
      await expectPage(chat, 'ready', `${outcome} ${next}`)
    }
    expect(pay.execute).toHaveBeenCalledTimes(approved ? 2 : 0)
    expect(JSON.stringify([chat.messages, (await reload()).messages])).not.toContain('secret')
  })

  test('keeps reasoning from the page by default, and sources and the text of tool errors on request', async () => {
    const script = usingTools(
      { type: 'reasoning-start', id: 'secret' },
      { type: 'reasoning-end', id: 'secret' },
      { type: 'source', sourceType: 'url', id: 's', url: 'https://example.com/secret' },
      toolCall('look'),
    )
    const { hf, job } = await start(script, {
      look: { inputSchema, execute: () => Promise.reject(new Error('secret')) },
    })
    const options = { sendSources: false, onError: () => 'Oops' }
    const text = await (await chatResponse(hf, job.id, new Request('http://localhost/'), options)).text()
    expect([text.includes('secret'), text.includes('Oops')]).toEqual([false, true])
  })

  test("refuses the answer to a provider's approval, so that the page does not resend it", async () => {
    const { chat, sent } = await start(() => [
      { ...toolCall('mcp'), providerExecuted: true, dynamic: true },
      { type: 'tool-approval-request', approvalId: 'a', toolCallId: 'mcp-1' },
      finish(),
    ])
    await sent
    await chat.addToolApprovalResponse({ id: 'a', approved: true })
    await expectEventually(() => chat.error?.message).toContain('Use chatRoute')
  })

  test('denies a call whose approval times out', async () => {
    const { job, lastPrompt } = await start(
      usingTools(toolCall('look')),
      { look },
      { look: { needsApproval: true, approvalTimeout: 1 } },
    )
    await job.result()
    expect(lastPrompt()).toContain('The approval timed out.')
  })

  test('gives the same tool call of two jobs different approval ids', async () => {
    const ask = async () => {
      const { chat, sent } = await start(usingTools(toolCall('look')), { look }, { look: { needsApproval: true } })
      await sent
      return approvalIds(chat)
    }
    expect(await ask()).not.toEqual(await ask())
  })

  // Guarantees: I3.
  test('counts only the first answer to an approval', async () => {
    const { hf, job, chat, sent, lastPrompt } = await start(
      usingTools(toolCall('look')),
      { look },
      { look: { needsApproval: true } },
    )
    await sent
    const id = approvalIds(chat).join()
    await expect(answerApproval(hf, job.id, { id, approved: 'no' as never })).rejects.toThrow('approved:')
    await answerApproval(hf, job.id, { id, approved: false })
    await chat.addToolApprovalResponse({ id, approved: true })
    await expectPage(chat, 'ready', `| One moment. output-${version === 6 ? 'error' : 'denied'} | All done.`)
    expect(lastPrompt()).not.toContain('seen')
  })

  test('keeps the job running after a disconnect, and cancels it on DELETE', async () => {
    const { chat, model, stop, failure } = await start(() => ['So far', never])
    await expectPage(chat, 'streaming', '| So far')
    await chat.stop()
    void chat.resumeStream()
    await expectPage(chat, 'streaming', '| So far')
    expect(model.doStreamCalls[0]?.abortSignal?.aborted).toBe(false)
    expect((await stop()).status).toBe(204)
    await expectPage(chat, 'ready', '| So far')
    expect(model.doStreamCalls[0]?.abortSignal?.aborted).toBe(true)
    expect(await failure()).toMatch(/^cancelled/)
  })

  test('ends an approved call of a cancelled job, so that the page does not resend it', async () => {
    const { chat, sent, stop, failure } = await start(
      usingTools(toolCall('look')),
      { look },
      { look: { needsApproval: true } },
    )
    await sent.then(stop).then(failure)
    await chat.addToolApprovalResponse({ id: approvalIds(chat).join(), approved: true })
    await expectPage(chat, 'ready', '| One moment. output-error')
  })

  test('reports a dead letter without its reason, and a closed client as an interruption', async () => {
    const dead = await serve(() => Promise.reject(new Error('secret')))
    await dead.sent
    expect(dead.chat.error?.message).toBe('The answer failed.')
    const { hf, chat, sent } = await serve((ctx) =>
      ctx.emit({ type: 'data-a', data: 1 }).then(() => ctx.sleep('wait', '1d')),
    )
    await expectPage(chat, 'streaming', 'data-a')
    await Promise.all([hf.close(), sent])
    expect(chat.error?.message).toContain('resumeStream')
  })
})

test('answers invalid requests with a status', async () => {
  const { hf, job } = await startAgent(() => null)
  const request = (method: string, body: string | null = null) => new Request('http://localhost/', { method, body })
  const status = async (id: string | undefined, method: string, body?: string) =>
    (await chatResponse(hf, id, request(method, body))).status
  for (const id of [undefined, 'unknown'])
    for (const method of ['GET', 'DELETE']) expect(await status(id, method)).toBe(204)
  expect(await status('unknown', 'POST', '{"message":{"parts":[null]}}')).toBe(404)
  for (const body of ['{', 'null', '{"messages":[]}']) expect(await status(job.id, 'POST', body)).toBe(400)
  expect(await status(job.id, 'PUT')).toBe(405)
  const used = request('POST', '{}')
  await used.json()
  await expect(chatResponse(hf, job.id, used)).rejects.toThrow('Pass { messages }')
})
