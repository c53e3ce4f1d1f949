/** A chat has the same history during a backlog, without retention, and after a suspension. */
import { defineJob, handle, inThread } from 'holdfast'
import { answerApproval, chatHistory, chatRoute, durableModel, durableTools, handleChat } from 'holdfast/ai'
import { encryption } from 'holdfast/encryption'
import { expect, it, vi } from 'vitest'
import { z } from 'zod'
import { textMessage } from '../../support/ai/chat-app.ts'
import { approvalOf, expectTranscript, openPage, support } from '../../support/ai/chat-pages.ts'
import { finish, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { eventually } from '../../support/event.ts'
import type { HarnessConnectOptions, SuiteContext } from '../../support/suites/harness.ts'

const [sdk] = SDKS
const { ai, mockModel } = sdk
const render = defineJob('render', { queue: 'renders' })
const NO_RETENTION = { keepCompleted: 0, keepCancelled: 0, keepDead: 0 }

const handlerOf = (model: ReturnType<typeof mockModel>, needsApproval = false, approver: 'user' | 'server' = 'user') =>
  handleChat(support, async ({ messages }, ctx) => {
    const tools = durableTools(
      ctx,
      { render: { inputSchema: z.object({}) } },
      { render: { job: render, needsApproval, approver } },
    )
    const settings = {
      messages: await ai.convertToModelMessages(messages),
      stopWhen: ai.stepCountIs(3),
      onError: () => {},
    }
    return ai.streamText({ ...settings, model: durableModel(ctx, model), tools }).toUIMessageStream()
  })

export function chatSuite({ harness }: SuiteContext): void {
  async function serve(options = {}) {
    const hf = await harness().connect(options)
    const route = vi.fn(chatRoute(hf, support, { authorize: () => true }))
    const suspended = async () => (await hf.list({ type: 'support', state: 'scheduled' })).jobs[0]?.id
    return { hf, route, suspended, page: openPage(sdk, route) }
  }

  it('keeps questions that no worker has seen, and stopped answers, with encryption and no retention', async () => {
    const codec = encryption({ current: 'a', keys: { a: Buffer.alloc(32, 'chat key') } })
    const { hf, route, page } = await serve({ ...NO_RETENTION, codec })
    for (const [index, text] of ['A', 'B'].entries()) {
      void page.sendMessage({ text })
      await eventually((see) => see(route.mock.settledResults[index]?.type) === 'fulfilled', 'the response')
    }
    const tab = openPage(sdk, route)
    void tab.resumeStream()
    await expectTranscript(tab, 'A / B', 'submitted')
    const model = mockModel((_, call) => (call === 1 ? ['So far', () => new Promise(() => {})] : ['OK', finish()]))
    await harness().worker(hf, { handlers: [handlerOf(model)] })
    await expectTranscript(tab, 'A / B / So far', 'streaming')
    await tab.stop()
    await tab.sendMessage({ text: 'C' })
    await page.resumeStream()
    await expectTranscript(page, 'A / B / So far / C / OK')
  })

  it.each([false, true])(
    'continues on another worker after a sub-job, in one response (approval: %s)',
    async (asks) => {
      const { hf, route, page, suspended } = await serve()
      const model = mockModel(usingTools(toolCall('render')))
      const first = await harness().worker(hf, { handlers: [handlerOf(model, asks)] })
      const sent = page.sendMessage({ text: 'Hi' })
      if (asks) void sent.then(() => page.addToolApprovalResponse({ id: approvalOf(page), approved: true }))
      await eventually(
        async () => (await hf.list({ type: 'render' })).jobs.length > 0 && !!(await suspended()),
        'the suspension',
      )
      await first.stop()
      await harness().worker(hf, { handlers: [handlerOf(model, asks), handle(render, () => 'rendered')] })
      await expectTranscript(page, 'Hi / One moment. output-available All done.')
      expect([model.doStreamCalls.length, route.mock.calls.length]).toEqual([2, asks ? 2 : 1])
    },
  )

  it('accepts one of several writes with the same version, without a worker or retention', async () => {
    const { hf } = await serve(NO_RETENTION)
    const history = chatHistory(hf, support, 'one')
    const { version } = await history.read()
    const write = (text: string) => history.write({ version, append: [textMessage('user', text)] }).then(() => text)
    const results = await Promise.allSettled(['A', 'B', 'C'].map(write))
    const accepted = results.flatMap((each) => (each.status === 'fulfilled' ? textMessage('user', each.value) : []))
    expect(accepted).toHaveLength(1)
    await harness().worker(hf, { handlers: [handlerOf(mockModel(() => []))] })
    await eventually(async (see) => see((await hf.list({ type: 'support' })).jobs.length) === 0, 'the writes')
    expect((await hf.entity(support, 'one').state())?.messages).toEqual(accepted)
  })

  it('runs a sub-job on another worker after a server approval, without retention', async () => {
    const { hf, page } = await serve(NO_RETENTION)
    const handler = handlerOf(mockModel(usingTools(toolCall('render'))), true, 'server')
    const first = await harness().worker(hf, { handlers: [handler] })
    await page.sendMessage({ text: 'Hi' })
    await first.stop()
    for (const { jobId, id } of (await chatHistory(hf, support, 'one').read()).approvals)
      await answerApproval(hf, jobId, { id, approved: true })
    await harness().worker(hf, { handlers: [handler, handle(render, () => 'rendered')] })
    await expectTranscript(page, 'Hi / One moment. output-available All done.')
  })

  it('reads no job of another chat during a backlog', async () => {
    const replies: unknown[] = []
    const wrap: HarnessConnectOptions['wrap'] = (backend) => {
      const call = backend.call.bind(backend)
      backend.call = async (...request) => {
        const reply = await call(...request)
        replies.push(reply)
        return reply
      }
      return backend
    }
    const other = await serve()
    void openPage(sdk, other.route, { id: 'other-chat' }).sendMessage({ text: 'Hi' })
    await eventually((see) => see(other.route.mock.settledResults[0]?.type) === 'fulfilled', 'the backlog')
    const { hf, route, page } = await serve({ wrap })
    void page.sendMessage({ text: 'A' })
    await eventually((see) => see(route.mock.settledResults[0]?.type) === 'fulfilled', 'the response')
    const answerId = String((await other.hf.entity(support, 'one').messages()).jobs[0]?.id)
    await hf.cancel(answerId)
    await expectTranscript(page, 'A')
    await page.stop()
    expect(JSON.stringify(replies)).toContain(answerId)
    expect(JSON.stringify(replies)).not.toContain('other-chat')
  })

  it('runs in a thread', async () => {
    const { hf, page, suspended } = await serve()
    const handlers = [inThread(support, new URL('../ai/thread-chat.mjs', import.meta.url))]
    await harness().worker(hf, { handlers, concurrency: 1 })
    void page.sendMessage({ text: 'Hi' })
    await expectTranscript(page, 'Hi / data-before', 'streaming')
    await eventually(async () => !!(await suspended()), 'the suspension')
    await hf.signal(String(await suspended()), 'go', null)
    await expectTranscript(page, 'Hi / data-before data-after')
  })
}
