/** Imports, writes, removals and regenerations. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { UIMessage } from 'ai'
import { connect } from 'holdfast'
import { chatHistory, defineChat } from 'holdfast/ai'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { chatApp, textMessage } from '../../support/ai/chat-app.ts'
import { expectTranscript, support, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, type Script, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { gate } from '../../support/event.ts'

const OLD = [textMessage('user', 'Vegan'), textMessage('assistant', 'Noted')]
const REPLY = textMessage('assistant', 'Operator')
const FAILURE = { type: 'error', error: new Error('down') }
const counting: Script = (_, call) => [`${call}`, finish()]

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { start } = chatApp(sdk)
  const startWith = (load: () => UIMessage[]) =>
    chatApp(sdk, { chat: defineChat<UIMessage>('support', { load }) }).start(counting)

  test('imports a chat with its first question, and not again', async () => {
    const load = vi.fn(() => OLD)
    const { hf, reload, lastPrompt, onFinish } = await startWith(load)
    const page = await reload()
    expect([page.messages, (await hf.list()).jobs]).toEqual([OLD, []])
    await page.sendMessage({ text: 'A' })
    load.mockClear()
    expect(lastPrompt()).toContain('Vegan')
    for (const copy of [page, await reload(), onFinish.mock.lastCall?.[0]])
      expect(transcriptOf(copy)).toBe('Vegan / Noted / A / 1')
    expect(load).not.toHaveBeenCalled()
  })

  test('imports before a write, stores nothing if that fails, and closes imported calls', async () => {
    const call = { type: 'tool-pay', toolCallId: 'a', input: {}, state: 'approval-requested', approval: { id: 'a' } }
    const load = vi.fn(() => [...OLD, { ...REPLY, parts: [call] } as UIMessage])
    const { history } = await startWith(load)
    load.mockRejectedValueOnce(new Error('database down'))
    await expect(history.write({ append: [REPLY] })).rejects.toThrow('database down')
    await history.write({ remove: ['Noted'] })
    expect(transcriptOf(await history.read())).toBe('Vegan / output-denied')
  })

  test('imports messages that were saved without ids of their own', async () => {
    const { reload, methods } = await startWith(() => [...OLD, ...OLD, { ...REPLY, id: '' }])
    const page = await reload()
    await page.sendMessage({ text: 'A' })
    await expectTranscript(page, 'Vegan / Noted / Vegan / Noted / Operator / A / 1')
    expect([new Set(page.messages.map(({ id }) => id)).size, methods()]).toEqual([7, 'GET,POST'])
  })

  test("replaces the page's own conversation if load says that the chat is new", async () => {
    const { open } = await startWith(() => [])
    const [resumed, asking] = [open(), open()]
    for (const page of [resumed, asking]) page.messages = [...OLD]
    await resumed.resumeStream()
    await expectTranscript(resumed, '')
    await asking.sendMessage({ text: 'A' })
    await expectTranscript(asking, 'A / 1')
  })

  test('refuses a conversation that only the page has, but not a greeting', async () => {
    const { hf, page } = await start(counting)
    page.messages = [...OLD]
    await page.resumeStream()
    expect([page.messages, page.error?.message]).toEqual([OLD, expect.stringContaining('load option')])
    await page.sendMessage({ text: 'A' })
    expect([Object(page.error).statusCode, (await hf.list()).jobs]).toEqual([422, []])
    page.messages = [REPLY]
    await page.sendMessage({ text: 'A' })
    await expectTranscript(page, 'A / 1')
  })

  test('applies the removals and edits of a page after a reload, except to what only the server may write', async () => {
    const { history, reload, lastPrompt } = await start(counting, {}, {}, { allowSystemInMessages: true })
    await history.write({ append: [textMessage('system', 'Rules'), ...OLD] })
    const page = await reload()
    await page.sendMessage({ text: 'Secret' })
    await history.write({ append: [REPLY] })
    page.messages = OLD.map((message) => ({ ...message, parts: [{ type: 'text', text: 'Changed' }] }))
    await page.stop()
    await page.sendMessage({ text: 'B' })
    await expectTranscript(await reload(), 'Rules / Changed / Noted / Operator / B / 2')
    expect(lastPrompt()).not.toContain('Secret')
  })

  test('keeps a removed message from the model, without a reload', async () => {
    const { page, methods, lastPrompt, reload } = await start(counting)
    for (const text of ['Secret', 'A']) await page.sendMessage({ text })
    page.messages = page.messages.slice(2)
    await page.regenerate()
    expect([methods(), lastPrompt().includes('Secret')]).toEqual(['POST,POST,POST', false])
    await expectTranscript(await reload(), 'A / 3')
  })

  test('reloads a stale tab instead of erasing what it has not seen', async () => {
    const { page, reload } = await start(counting)
    await page.sendMessage({ text: 'A' })
    const [regenerating, editing] = [await reload(), await reload()]
    await page.sendMessage()
    await regenerating.regenerate()
    await expectTranscript(regenerating, 'A / 1 2')
    await page.sendMessage({ text: 'B' })
    await editing.sendMessage({ text: 'C', messageId: String(editing.messages[0]?.id) })
    await expectTranscript(editing, 'A / 1 2 / B / 3', 'error')
    await editing.regenerate()
    await expectTranscript(editing, 'A / 1 2 / B / 4')
  })

  test.each([false, true])('keeps the old answer if a regeneration fails (after a tool: %s)', async (pays) => {
    const rounds = [['Old', finish()], ...(pays ? [[toolCall('pay'), finish()]] : []), ['x', FAILURE], ['x', FAILURE]]
    const pay = { inputSchema: z.object({}), execute: () => 'paid' }
    const { page, route } = await start(() => rounds.shift() ?? ['OK', finish()], { pay })
    await page.sendMessage({ text: 'A' })
    await page.regenerate()
    const kept = pays ? 'A / Old / output-available x' : 'A / Old'
    await expectTranscript(page, kept, 'error')
    route.mockResolvedValueOnce(new Response('Slow down', { status: 429 }))
    await page.regenerate()
    await page.sendMessage({ text: 'B' })
    await expectTranscript(page, `${kept} / B / OK`)
  })

  test('regenerates during a regeneration', async () => {
    const { page } = await start((_, call) => [`${call}`, call === 2 ? () => gate().passed : finish()])
    await page.sendMessage({ text: 'A' })
    void page.regenerate()
    await expectTranscript(page, 'A / 2', 'streaming')
    await page.regenerate()
    await expectTranscript(page, 'A / 3')
  })

  test('appends after the running answer, and shows every change on a live page', async () => {
    const written = gate()
    const { hf, history, page, reload } = await start(() => ['OK', () => written.passed, finish()])
    const tab = await reload({ live: true })
    void page.sendMessage({ text: 'A' })
    await expectTranscript(tab, 'A / OK', 'streaming')
    const { version } = await history.read()
    await expect(history.write({ version, messages: [] })).rejects.toMatchObject({ code: 'INVALID_STATE' })
    for (const _ of ['first', 'retry']) await history.write({ append: [REPLY] })
    written.open()
    await expectTranscript(tab, 'A / OK / Operator')
    await history.write({ version: (await history.read()).version, messages: OLD })
    await expectTranscript(tab, 'Vegan / Noted')
    await hf.entity(support, 'one').delete()
    await expectTranscript(tab, '')
  })

  test.each([undefined, () => []])('shows a deletion that a live page missed while it connected (%#)', async (load) => {
    const app = chatApp(sdk, { chat: defineChat<UIMessage>('support', load ? { load } : {}) })
    const { hf, route, page, reload } = await app.start(counting)
    await page.sendMessage({ text: 'A' })
    const [serve, deleted] = [route.getMockImplementation(), gate()]
    route.mockImplementation(async (request) => {
      if (request.url.includes('known-version')) await deleted.passed
      return serve?.(request) as Promise<Response>
    })
    const tab = await reload({ live: true })
    await expectTranscript(tab, 'A / 1')
    await hf.entity(support, 'one').delete()
    deleted.open()
    await expectTranscript(tab, '')
  })
})

test('shortens a loaded chat that exceeds the payload limit', async () => {
  const hf = await connect('memory:', { payloadBytesMax: 100_000 })
  onTestFinished(() => hf.close())
  const chat = defineChat('long', { load: () => [{ ...REPLY, metadata: 'x'.repeat(200_000) }, ...OLD] })
  const [sliced, removed] = [chatHistory(hf, chat, 'sliced'), chatHistory(hf, chat, 'removed')]
  const { version, messages } = await sliced.read()
  await sliced.write({ version, messages: messages.slice(1) })
  await removed.write({ remove: [REPLY.id] })
  for (const history of [sliced, removed]) expect((await history.read()).messages).toEqual(OLD)
})

test('stores no invalid or oversized write', async () => {
  const hf = await connect('memory:', { payloadBytesMax: 100_000 })
  onTestFinished(() => hf.close())
  for (const [change, error] of [
    [{ messages: OLD }, 'version: is required'],
    [{ append: REPLY }, 'append: expected an array'],
    [{ append: [{ id: 'a', role: 'user', content: 'Hi' }] }, 'append[0]:'],
    [{ append: [{ ...REPLY, parts: [{ type: 'tool-invocation' }] }] }, 'append[0].parts[0]:'],
    [{ append: [REPLY, REPLY] }, 'two messages'],
    [{ remove: [REPLY] }, 'remove[0]:'],
    [{ add: OLD }, 'add'],
    [{ append: [{ ...REPLY, metadata: 'x'.repeat(80_000) }] }, '75000 bytes'],
  ] as const)
    await expect(chatHistory(hf, support, 'one').write(change as never)).rejects.toThrow(error)
  expect((await hf.list()).jobs).toEqual([])
})

test('reads back more waiting writes than one page of jobs, and reads each of them once', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  const ask = vi.spyOn(clientInternals(hf).engine.backend, 'ask')
  const messages = Array.from({ length: 600 }, (_, index) => textMessage('user', `${index}`))
  for (const message of messages) await chatHistory(hf, support, 'one').write({ append: [message] })
  expect((await chatHistory(hf, support, 'one').read()).messages).toEqual(messages)
  const readIds = ask.mock.calls.flatMap(([name, request]) => (name === 'job.get' ? Object(request).ids : []))
  expect(readIds).toHaveLength(messages.length)
})

test('remembers the waiting writes of large chats only up to a total size', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  const ask = vi.spyOn(clientInternals(hf).engine.backend, 'ask')
  for (const id of ['old', 'new']) {
    await chatHistory(hf, support, id).write({ append: [{ ...REPLY, metadata: 'x'.repeat(9_000_000) }] })
    await chatHistory(hf, support, id).read()
  }
  const readsJobs = async (id: string) => {
    ask.mockClear()
    await chatHistory(hf, support, id).read()
    return ask.mock.calls.some(([name]) => name === 'job.get')
  }
  expect([await readsJobs('new'), await readsJobs('old')]).toEqual([false, true])
})

test('shows the writes of another client, and a deletion between waiting writes', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'chat-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const url = `sqlite:${join(folder, 'chat.db')}`
  const [hf, other] = [await connect(url), await connect(url)]
  for (const client of [hf, other]) onTestFinished(() => client.close())
  const history = chatHistory(hf, support, 'one')
  await history.write({ append: OLD })
  const { version } = await history.read()
  await chatHistory(other, support, 'one').write({ append: [REPLY] })
  expect(transcriptOf(await history.read())).toBe('Vegan / Noted / Operator')
  await expect(history.write({ version, messages: [] })).rejects.toMatchObject({ code: 'INVALID_STATE' })
  await other.entity(support, 'one').delete()
  await history.write({ append: [REPLY] })
  expect(transcriptOf(await history.read())).toBe('Operator')
})

test('shows neither a cancelled write nor the changes that a reader makes to its result', async () => {
  const hf = await connect('memory:')
  onTestFinished(() => hf.close())
  const history = chatHistory(hf, support, 'one')
  for (const message of [...OLD, REPLY]) await history.write({ append: [message] })
  for (const { parts } of (await history.read()).messages) parts.pop()
  expect(transcriptOf(await history.read())).toBe('Vegan / Noted / Operator')
  await hf.cancel(String((await hf.list()).jobs[1]?.id))
  expect(transcriptOf(await history.read())).toBe('Vegan / Operator')
})

test.each([
  ['text', 'x'.repeat(60_000)],
  ['bytes', Buffer.alloc(60_000)],
])('refuses oversized messages with %s before it has copied them all', async (_, metadata) => {
  const hf = await connect('memory:', { payloadBytesMax: 100_000 })
  onTestFinished(() => hf.close())
  const toJSON = vi.fn()
  const append = [...OLD.map((message) => ({ ...message, metadata })), { ...REPLY, metadata: { toJSON } }]
  await expect(chatHistory(hf, support, 'one').write({ append })).rejects.toMatchObject({ code: 'PAYLOAD_TOO_LARGE' })
  expect(toJSON).not.toHaveBeenCalled()
})
