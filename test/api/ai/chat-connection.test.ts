/** What a page keeps when its connection fails, or when its calls overlap. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp, textMessage } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, type Route, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, type Script, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'

const inputSchema = z.object({})
const pay = { inputSchema, needsApproval: true, execute: () => 'paid' }
const sayOk: Script = () => ['OK', finish()]
const first =
  (...items: ReturnType<Script>): Script =>
  (_, call) => [...(call === 1 ? items : ['OK']), finish()]
const ADDED = { tool: 'add', toolCallId: 'add-1', output: 'in the basket' }
const BOTH_DONE = 'Hi / One moment. output-available output-available All done.'

/** `cut` breaks the open responses. New requests wait for `restored`. */
function networkTo(route: Route) {
  let connection = new AbortController()
  let online: unknown
  const fetch = async (url: string, init: RequestInit) => {
    await online
    const response = await route(new Request(url, init))
    return new Response(response.body?.pipeThrough(new TransformStream(), { signal: connection.signal }), response)
  }
  const cut = (restored?: Promise<unknown>) => {
    online = restored
    connection.abort()
    connection = new AbortController()
  }
  return { fetch, cut }
}

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, version } = sdk
  const { serve, start } = chatApp(sdk)
  const sendAutomaticallyWhen: typeof ai.lastAssistantMessageIsCompleteWithToolCalls = (chat) =>
    ai.lastAssistantMessageIsCompleteWithToolCalls(chat) || ai.lastAssistantMessageIsCompleteWithApprovalResponses(chat)

  /** `interrupt` cuts the page's connection, and lets it reconnect before or after the answer is stored. */
  async function startSlowly(script: Script, reconnects: string, options: object) {
    const slow = gate()
    const app = await start(script, { pay, add: { inputSchema }, slow: { inputSchema, execute: () => slow.passed } })
    const { fetch, cut } = networkTo(app.route)
    const page = app.open({ fetch, ...options })
    void page.sendMessage({ text: 'Hi' })
    await eventually((see) => see(page.lastMessage?.parts.at(-1)?.type) === 'tool-slow', 'the calls')
    const interrupt = async () => {
      if (reconnects === 'after')
        cut(eventually(async () => (await app.history.read()).messages.length > 1, 'the answer'))
      else {
        cut()
        await eventually((see) => see(app.route.mock.settledResults[1]?.type) === 'fulfilled', 'the reconnection')
      }
      slow.open()
    }
    return { page, interrupt }
  }

  describe.each(['during', 'after'])('a page that reconnects %s the answer', (reconnects) => {
    test.each(['pay', 'add'])('sends its earlier response to %s', async (name) => {
      const script = usingTools(toolCall(name), toolCall('slow'))
      const { page, interrupt } = await startSlowly(script, reconnects, { sendAutomaticallyWhen })
      if (name === 'add') await page.addToolOutput(ADDED)
      else {
        await eventually(() => transcriptOf(page).includes('approval-requested'), 'the request')
        await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
      }
      await interrupt()
      await expectTranscript(page, BOTH_DONE)
    })

    if (version === 7)
      test('sends its queued question', async () => {
        const { page, interrupt } = await startSlowly(first(toolCall('slow')), reconnects, { experimental_queue: true })
        await page.sendMessage({ text: 'Next' })
        await interrupt()
        await expectTranscript(page, 'Hi / output-available OK / Next / OK')
      })
  })

  test('keeps an approval that waits for a page tool across resumeStream', async () => {
    const { open } = await start(usingTools(toolCall('pay'), toolCall('add')), { pay, add: { inputSchema } })
    const page = open({ sendAutomaticallyWhen })
    await page.sendMessage({ text: 'Hi' })
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await page.resumeStream()
    await page.addToolOutput(ADDED)
    await expectTranscript(page, BOTH_DONE)
  })

  test('continues an interrupted answer in its own message, after an approval in an earlier one', async () => {
    const slow = gate()
    const answers = [[toolCall('pay'), toolCall('add')], ['Paid'], [toolCall('slow')], ['OK']]
    const tools = { pay, add: { inputSchema }, slow: { inputSchema, execute: () => slow.passed } }
    const { open, route } = await start((_, call) => [...(answers[call - 1] ?? []), finish()], tools)
    const { fetch, cut } = networkTo(route)
    const page = open({ fetch, sendAutomaticallyWhen })
    await page.sendMessage({ text: 'Hi' })
    // The tool's result sends the approval, so the SDK still counts that approval as pending.
    await page.addToolApprovalResponse({ id: approvalOf(page), approved: true })
    await page.addToolOutput(ADDED)
    const earlier = 'Hi / output-available output-available Paid'
    await expectTranscript(page, earlier)
    void page.sendMessage({ text: 'Next' })
    await expectTranscript(page, `${earlier} / Next / input-available`, 'streaming')
    const requests = route.mock.calls.length
    cut()
    await eventually((see) => see(route.mock.settledResults[requests]?.type) === 'fulfilled', 'the reconnection')
    slow.open()
    await expectTranscript(page, `${earlier} / Next / output-available OK`)
  })

  test('asks again if a retry has changed the input of an approved call', async () => {
    const approved = gate()
    async function* answer(attempt: number) {
      yield { type: 'tool-input-available', toolCallId: 'a', toolName: 'pay', input: { cents: attempt } }
      yield { type: 'tool-approval-request', toolCallId: 'a', approvalId: 'b' }
      await approved.passed
      if (attempt === 1) throw new Error('crash')
    }
    const { page } = await serve((_, { attempt }) => ReadableStream.from(answer(attempt)))
    const sent = page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / approval-requested', 'streaming')
    await page.addToolApprovalResponse({ id: 'b', approved: true })
    approved.open()
    await sent
    expect(page.lastMessage?.parts).toMatchObject([{ state: 'approval-requested', input: { cents: 2 } }])
  })

  test.each([
    ['the page', {}, 'output-available'],
    ['the server', { execute: () => 'added' }, 'input-available'],
  ])("takes only a page tool's unsent result along with a question (tool of %s)", async (owner, fields, state) => {
    const options = owner === 'the server' ? { add: { approver: 'server' } } : {}
    const { page, lastPrompt } = await start(first(toolCall('add')), { add: { inputSchema, ...fields } }, options)
    await page.sendMessage({ text: 'Hi' })
    await page.addToolOutput(ADDED)
    await page.sendMessage({ text: 'Next' })
    await page.resumeStream()
    await expectTranscript(page, `Hi / ${state} / Next / OK`)
    expect(lastPrompt().includes(ADDED.output)).toBe(owner === 'the page')
  })

  test('answers a question after a result was refused as too large', async () => {
    const { page, route } = await start(first(toolCall('add')), { add: { inputSchema } })
    await page.sendMessage({ text: 'Hi' })
    await page.addToolOutput(ADDED)
    route.mockResolvedValueOnce(new Response('Too large', { status: 413 }))
    await page.sendMessage()
    await page.sendMessage({ text: 'Next' })
    await expectTranscript(page, 'Hi / output-error / Next / OK')
  })

  test.each([
    ['resumeStream', ['A']],
    ['sendMessage', ['A', 'B']],
    ['stop', []],
  ] as const)('after a question and %s during an outage, stores %j', async (method, questions) => {
    const { page, route, history } = await start(sayOk)
    const failed = gate()
    route.mockImplementationOnce(() => failed.passed.then(() => new Response('', { status: 503 })))
    const sent = page.sendMessage({ text: 'A' })
    await eventually(() => route.mock.calls.length > 0, 'the request')
    const next = method === 'sendMessage' ? page.sendMessage({ text: 'B' }) : page[method]()
    failed.open()
    await Promise.all([sent, next])
    const stored = transcriptOf(await history.read())
    expect(stored.match(/[AB]/g) ?? []).toEqual(questions)
    await expectTranscript(page, stored)
  })

  test('loads the answers that a page without a version has missed', async () => {
    const { page, history } = await start(sayOk)
    const questions = ['A', 'B'].map((text) => textMessage('user', text))
    await history.write({ append: questions.toSpliced(1, 0, textMessage('assistant', 'Missed')) })
    page.messages = questions
    await page.sendMessage({ text: 'C' })
    await expectTranscript(page, 'A / Missed / B / C / OK')
  })

  test.each(['Hi', 'Edited'])('replaces an answer whose stop is not awaited (question: %s)', async (text) => {
    const { page } = await start(first('So far', () => gate().passed))
    void page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / So far', 'streaming')
    void page.stop()
    await (text === 'Hi' ? page.regenerate() : page.sendMessage({ text, messageId: String(page.messages[0]?.id) }))
    await expectTranscript(page, `${text} / OK`)
  })
})

describe('the requests of a page', () => {
  const { start } = chatApp(SDKS[0])

  test('a connection is replaced once it misses its keep-alives', async () => {
    const { open } = await start(sayOk)
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const connections: ReadableStreamDefaultController[] = []
    const cancel = vi.fn()
    const headers = { 'content-type': 'text/event-stream' }
    const fetch = async () =>
      new Response(new ReadableStream({ start: (each) => void connections.push(each), cancel }), { headers })
    void open({ fetch }).sendMessage({ text: 'Hi' })
    for (let count = 0; count < 5; count++) {
      await vi.advanceTimersByTimeAsync(15_000)
      connections[0]?.enqueue(Buffer.from(':\n\n'))
    }
    expect(connections).toHaveLength(1)
    await vi.advanceTimersByTimeAsync(45_000)
    expect([connections.length, cancel.mock.calls.length]).toEqual([2, 1])
  })

  test('a headers function is retried only after a network error', async () => {
    const headers = vi.fn(async () => ({})).mockRejectedValueOnce(new TypeError('Load failed'))
    const page = (await start(sayOk)).open({ headers })
    await page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / OK')
    headers.mockRejectedValue(new Error('Log in'))
    await page.resumeStream()
    expect(page.error?.message).toBe('Log in')
  })

  test('a live page follows the chat after a refusal, until it is disposed', async () => {
    const { reload, route, history } = await start(sayOk)
    await history.write({ append: [textMessage('user', 'Hi')] })
    const signals: RequestInit['signal'][] = []
    const fetch = async (url: string, init: RequestInit) =>
      signals.push(init.signal) === 2 ? new Response('', { status: 429 }) : await route(new Request(url, init))
    const page = await reload({ live: true, fetch })
    await history.write({ append: [textMessage('assistant', 'Hello')] })
    await expectTranscript(page, 'Hi / Hello')
    await page.dispose()
    expect(signals.filter((signal) => signal?.aborted === false)).toEqual([])
  })
})
