import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { importFrom } from '../../released/import-from.mjs'
import { chatApp, textMessage } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, type PageOptions } from '../../support/ai/chat-pages.ts'
import { finish, type Script, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { gate } from '../../support/event.ts'

const inputSchema = z.object({})
const counting: Script = (_, call) => [`${call}`, finish()]
const stalling: Script = (options, call) => (call === 1 ? ['So far', () => gate().passed] : counting(options, call))

export function previousPageSuite(previousDist: () => string): void {
  describe.each(SDKS)('its page with the current route and AI SDK $version', (sdk) => {
    async function start(script: Script, tools = {}) {
      const previous: typeof import('holdfast/chat') = await importFrom(previousDist(), 'ai/chat/chat.js')
      const app = await chatApp(sdk).start(script, tools)
      const fetch = (url: string, init: RequestInit) => app.route(new Request(url, init))
      const open = (options?: PageOptions) => {
        const page = previous.connectChat(sdk.Chat, { id: 'one', api: 'http://localhost/chat', fetch, ...options })
        onTestFinished(() => page.disconnect())
        return page
      }
      const expectStored = async (page: ReturnType<typeof open>, transcript: string) => {
        await expectTranscript(page, transcript)
        expect(page.messages).toEqual((await app.history.read()).messages)
      }
      return { ...app, open, page: open(), currentPage: app.page, expectStored }
    }

    test('asks, regenerates and edits with one request each', async () => {
      const { page, expectStored, methods, lastPrompt } = await start(counting)
      for (const text of ['A', 'B', 'C']) await page.sendMessage({ text })
      await page.regenerate()
      await expectStored(page, 'A / 1 / B / 2 / C / 4')
      await page.regenerate({ messageId: String(page.messages[3]?.id) })
      await expectStored(page, 'A / 1 / B / 5')
      await page.sendMessage({ text: 'D', messageId: String(page.messages[0]?.id) })
      await expectStored(page, 'D / 6')
      expect(lastPrompt()).not.toMatch(/"[ABC]"/)
      expect(methods()).toBe('POST,POST,POST,POST,POST,POST')
    })

    test('resumes an open answer, and replaces the text of a failed attempt', async () => {
      const cut = gate()
      const { page, open, expectStored } = await start((options, call) =>
        call === 1 ? ['Wrong', () => cut.passed] : counting(options, call),
      )
      void page.sendMessage({ text: 'Hi' })
      await expectTranscript(page, 'Hi / Wrong', 'streaming')
      const tab = open()
      void tab.resumeStream()
      await expectTranscript(tab, 'Hi / Wrong', 'streaming')
      cut.open()
      for (const each of [page, tab]) await expectStored(each, 'Hi / 2')
    })

    test.each([true, false])('answers an approval with %s', async (approved) => {
      const pay = { inputSchema, needsApproval: true, execute: vi.fn(() => 'paid') }
      const { page, expectStored } = await start(usingTools(toolCall('pay')), { pay })
      await page.sendMessage({ text: 'Hi' })
      await page.addToolApprovalResponse({ id: approvalOf(page), approved })
      await expectStored(page, `Hi / One moment. output-${approved ? 'available' : 'denied'} All done.`)
      expect(pay.execute).toHaveBeenCalledTimes(Number(approved))
    })

    test.each(['asking', 'resuming'])("runs a page tool beside a worker's tool after %s", async (action) => {
      const tools = { search: { inputSchema, execute: () => 'found' }, locate: { inputSchema } }
      const app = await start(usingTools(toolCall('search'), toolCall('locate')), tools)
      const locate = vi.fn(() => 'Oslo')
      const tab: typeof app.page = app.open({
        sendAutomaticallyWhen: sdk.ai.lastAssistantMessageIsCompleteWithToolCalls,
        onToolCall({ toolCall: { toolName: tool, toolCallId } }) {
          if (tool === 'locate') void tab.addToolOutput({ tool, toolCallId, output: locate() })
        },
      })
      await (action === 'asking' ? tab : app.page).sendMessage({ text: 'Hi' })
      if (action === 'resuming') await tab.resumeStream()
      await app.expectStored(tab, 'Hi / One moment. output-available output-available All done.')
      expect(app.lastPrompt()).toMatch(/found.*Oslo/)
      expect(locate).toHaveBeenCalledOnce()
    })

    test.each(['asks', 'regenerates'])('stops an answer, and then %s', async (action) => {
      const { page, expectStored, model } = await start(stalling)
      void page.sendMessage({ text: 'Hi' })
      await expectTranscript(page, 'Hi / So far', 'streaming')
      await page.stop()
      await expectStored(page, 'Hi / So far')
      expect(model.doStreamCalls[0]?.abortSignal?.aborted).toBe(true)
      await (action === 'asks' ? page.sendMessage({ text: 'Next' }) : page.regenerate())
      await expectStored(page, action === 'asks' ? 'Hi / So far / Next / 2' : 'Hi / 2')
    })

    test('shares a chat with an operator and a current page', async () => {
      const { page, currentPage, history, expectStored } = await start(counting)
      await page.sendMessage({ text: 'A' })
      await history.write({ append: [textMessage('assistant', 'Operator')] })
      await currentPage.sendMessage({ text: 'B' })
      await page.sendMessage({ text: 'C' })
      await expectStored(page, 'A / 1 / Operator / B / 2 / C / 3')
    })

    test('reports a failed regeneration, and keeps the old answer', async () => {
      const { page } = await start((options, call) =>
        call === 1 ? counting(options, call) : [{ type: 'error', error: new Error('down') }],
      )
      await page.sendMessage({ text: 'Hi' })
      await page.regenerate()
      await expectTranscript(page, 'Hi / 1', 'error')
    })
  })
}
