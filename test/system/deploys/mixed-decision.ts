/** A server approval whose jobs are divided between the workers of two builds. */
import { join } from 'node:path'
import type { UIMessage } from 'ai'
import { expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { importFrom } from '../../released/import-from.mjs'
import { expectTranscript, openPage } from '../../support/ai/chat-pages.ts'
import { finish, SDKS, toolCall } from '../../support/ai/sdks.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { CURRENT_DIST } from '../stores/released/use-release.ts'

const [sdk] = SDKS
const { ai } = sdk
const inputSchema = z.object({})

/** The model refunds, sends a mail, and then answers. A wait before its answer suspends the job. */
async function openBuild(dist: string, url: string, execute: () => string) {
  const { connect }: typeof import('holdfast') = await import(join(dist, 'src/index.js'))
  const build: typeof import('holdfast/ai') = await importFrom(dist, 'ai/ai.js')
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close({ deadline: 0 }))
  const model = sdk.mockModel(({ prompt }) => {
    const results = prompt.filter(({ role }) => role === 'tool').length
    return [[toolCall('refund'), toolCall('mail')][results] ?? 'Done', finish()]
  })
  const chat = build.defineChat<UIMessage>('support')
  const handler = build.handleChat(chat, async (turn, ctx) => {
    const tools = { refund: { inputSchema, execute }, mail: { inputSchema, execute } }
    const result = ai.streamText({
      model: build.durableModel(ctx, model),
      tools: build.durableTools(ctx, tools, { refund: { approver: 'server' } }),
      messages: await ai.convertToModelMessages(turn.messages),
      stopWhen: ai.stepCountIs(5),
      prepareStep: ({ stepNumber }) => (stepNumber === 1 ? ctx.waitFor('go', { timeout: '1h' }).then(() => ({})) : {}),
      onError() {},
    })
    return result.toUIMessageStream()
  })
  return {
    hf,
    route: build.chatRoute(hf, chat, { authorize: () => true }),
    work: () => hf.worker({ handlers: [handler], poll: 20 }),
    async approve() {
      for (const { jobId, id } of (await build.chatHistory(hf, chat, 'one').read()).approvals)
        await build.answerApproval(hf, jobId, { id, approved: true })
    },
  }
}

export function mixedDecisionSuite(previousDist: () => string, folder: string, answersInDecisionJob: boolean): void {
  const oneMessage = 'Hi / output-available output-available Done'
  test.each([
    ['previous', answersInDecisionJob ? 'Hi / output-available / output-available Done' : oneMessage],
    ['current', oneMessage],
  ])('the other build finishes the answer to a decision that the %s build has started', async (name, transcript) => {
    const execute = vi.fn(() => 'done')
    const url = `sqlite:${join(folder, `decision-${name}.db`)}`
    const previous = await openBuild(previousDist(), url, execute)
    const current = await openBuild(CURRENT_DIST, url, execute)
    const [first, second] = name === 'previous' ? [previous, current] : [current, previous]
    const worker = await first.work()
    const page = openPage(sdk, second.route)
    await page.sendMessage({ text: 'Hi' })
    await first.approve()
    const suspended = async () => (await first.hf.list({ waitingFor: 'signal' })).jobs[0]?.id
    await eventually(async () => execute.mock.calls.length === 2 && !!(await suspended()), 'the suspension')
    await worker.stop()
    await second.hf.signal(String(await suspended()), 'go', null)
    await second.work()
    await expectTranscript(page, transcript)
    expect(execute).toHaveBeenCalledTimes(2)
  })
}
