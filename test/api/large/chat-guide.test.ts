/** Runs the route and the page of the guide, and measures what a chat stores. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { build } from 'esbuild'
import { connect } from 'holdfast'
import { chatRoute, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { connectChat } from 'holdfast/chat'
import { expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { approvalOf, expectTranscript, openPage, support, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, openStore, type Script, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { temporaryFolder } from '../../support/cli.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

const guide = readFileSync(new URL('../../../docs/guides/agents.md', import.meta.url), 'utf8')
const blocks = Array.from(guide.matchAll(/^```\w+\n(.*?)\n```/gms), ([, code = '']) => code)
const [ROUTE = '', PAGE = ''] = ['chatRoute(', 'connectChat('].map((call) => blocks.find((code) => code.includes(call)))
const folder = temporaryFolder()

function evaluate(code: string, result: string, scope: object) {
  const body = code.replace(/^import .*|^export \{.*|^export /gm, '')
  return new Function(...Object.keys(scope), `${body}\nreturn ${result}`)(...Object.values(scope))
}

function handlerOf({ ai, mockModel }: (typeof SDKS)[number], script: Script) {
  const model = mockModel(script)
  const pay = { inputSchema: z.object({}), needsApproval: true, execute: () => 'paid' }
  return handleChat(support, async (turn, ctx) => {
    const messages = await ai.convertToModelMessages(turn.messages)
    return ai
      .streamText({ model: durableModel(ctx, model), tools: durableTools(ctx, { pay }), messages, onError() {} })
      .toUIMessageStream()
  })
}

test.each(SDKS)("the guide's route and page authorize, resume, approve, stop and save (SDK $version)", async (sdk) => {
  expect(ROUTE.split('\n').length).toBeLessThanOrEqual(10)
  expect(PAGE.split('\n').length).toBeLessThanOrEqual(5)
  const hf = await openStore()
  const script: Script = (_, call) =>
    call === 1 ? [toolCall('pay'), finish()] : ['So far', () => new Promise(() => {})]
  await hf.worker({ handlers: [handlerOf(sdk, script)] })
  const chats = { isOwner: vi.fn(async () => true) }
  const route = evaluate(ROUTE, 'route', { chatRoute, hf, support, chats })
  vi.stubGlobal('fetch', (path: string, init: RequestInit) => route(new Request(`http://localhost${path}`, init)))
  onTestFinished(() => void vi.unstubAllGlobals())
  const load = (): ReturnType<typeof openPage> => {
    const { chat, resume } = evaluate(PAGE, 'useSupport()', { connectChat, Chat: sdk.Chat, useChat: Object })
    if (resume) void chat.resumeStream()
    onTestFinished(() => chat.disconnect())
    return chat
  }
  const first = load()
  await first.sendMessage({ text: 'Hi' })
  void first.addToolApprovalResponse({ id: approvalOf(first), approved: true })
  const transcript = 'Hi / output-available So far'
  await expectTranscript(first, transcript, 'streaming')
  first.disconnect()
  const second = load()
  await expectTranscript(second, transcript, 'streaming')
  await second.stop()
  await expectEventually(async () => transcriptOf(Object(await hf.entity(support, second.id).state()))).toBe(transcript)
  chats.isOwner.mockResolvedValue(false)
  await expectTranscript(load(), '', 'error')
})

test('holdfast/chat can be bundled for a browser, without the rest of the package', async () => {
  const stdin = { contents: "export * from 'holdfast/chat'", resolveDir: import.meta.dirname }
  const { outputFiles, metafile } = await build({
    stdin,
    metafile: true,
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
  })
  expect(outputFiles[0]?.text.length).toBeLessThan(12_500)
  for (const file of Object.keys(metafile.inputs))
    expect(file).toMatch(/^<stdin>$|\/(?:chat|protocol|rolldown-runtime)\d*(?:\.part)?\.js$/)
})

test('ten times as many questions store at most twelve times as many bytes', async () => {
  const file = join(folder, 'chat.db')
  const hf = await connect(`sqlite:${file}`, { logger: silent, keepCompleted: 'forever' })
  const database = new Database(file)
  onTestFinished(() => hf.close().then(() => void database.close()))
  await hf.worker({ handlers: [handlerOf(SDKS[0], () => ['An answer. '.repeat(100), finish()])] })
  const page = openPage(SDKS[0], chatRoute(hf, support, { authorize: () => true }))
  const bytesAfter = async (questions: number) => {
    while (page.messages.length < 2 * questions) await page.sendMessage({ text: 'A question? '.repeat(20) })
    return Number(database.prepare('SELECT sum(payload) FROM dbstat').pluck().get())
  }
  const [empty, short, long] = [await bytesAfter(0), await bytesAfter(10), await bytesAfter(100)]
  expect((await hf.entity(support, 'one').state())?.messages).toHaveLength(200)
  expect(long - empty).toBeLessThanOrEqual(12 * (short - empty))
})
