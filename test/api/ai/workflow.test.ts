/** Tests agents and chats whose own steps retry durably. The calls of models and tools keep their usual rules. */
import { defineJob, defineLimit, handle, inThread, type JobContext, retry } from 'holdfast'
import { answerApproval, chatResponse, durableModel, durableTools } from 'holdfast/ai'
import { rehearse } from 'holdfast/testing'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { chatApp } from '../../support/ai/chat-app.ts'
import { expectTranscript, transcriptOf } from '../../support/ai/chat-pages.ts'
import { finish, openStore, SDKS, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { HOURLY, outage, succeedsIn } from '../../support/backoffs.ts'
import { eventually } from '../../support/event.ts'

const agent = defineJob<unknown>('agent', { ...HOURLY, retry: retry.immediate(2) })
const inputSchema = z.object({})

async function start(run: (ctx: JobContext) => unknown) {
  const hf = await openStore()
  const handlers = [handle(agent, (_, ctx) => run(ctx))]
  const job = await hf.enqueue(agent, null)
  const work = () => hf.runUntilEmpty({ handlers })
  await work()
  return { hf, job, work, state: async () => (await hf.get(job.id))?.state }
}

describe.each(SDKS)('AI SDK $version', (sdk) => {
  const { ai, mockModel, defaults, openChat } = sdk
  type Model = ReturnType<typeof mockModel>
  const look = { inputSchema, execute: () => 'seen' }

  describe.each(['streamText', 'generateText'] as const)('%s', (method) => {
    const ask = async (ctx: JobContext, model: Model, tools = {}) =>
      (await ai[method]({ ...defaults, model: durableModel(ctx, model), tools: durableTools(ctx, tools) } as never))
        .text

    test('retries the job, and not the step, after the error of a model', async () => {
      const script = usingTools(toolCall('look'))
      const model = mockModel((options, call) => (call === 2 ? outage() : script(options, call)))
      const { hf, job, state } = await start((ctx) => ask(ctx, model, { look }))
      expect([await state(), (await hf.attempts(job.id)).length]).toEqual(['completed', 2])
    })

    test.each(['model', 'tool'])('frees the slot while a %s waits for a limit', async (taker) => {
      const limit = defineLimit('tokens', [{ limit: 5_000, per: '1h' }])
      const hf = await openStore()
      await hf.pauseLimit(limit, { for: '4m' })
      const run = async (_: unknown, ctx: JobContext) => {
        const model = durableModel(ctx, mockModel(usingTools(toolCall('look'))), taker === 'model' ? { limit } : {})
        const tools = durableTools(ctx, { look: { inputSchema, execute: () => ctx.take(limit).then(() => 'seen') } })
        return (await ai[method]({ ...defaults, model, tools } as never)).text
      }
      const { id } = await hf.enqueue(agent, null)
      await hf.runUntilEmpty({ handlers: [handle(agent, run)] })
      expect(await hf.explain(id)).toMatchObject({ state: 'scheduled', limit: { name: 'tokens' } })
    })

    test('gives the model the error of a tool at once', async () => {
      const execute = vi.fn(outage)
      const model = mockModel(usingTools(toolCall('look')))
      const { state } = await start((ctx) => ask(ctx, model, { look: { inputSchema, execute } }))
      expect([await state(), execute.mock.calls.length]).toEqual(['completed', 1])
    })

    test('repeats no call of a model or a tool after the backoff of a later step', async () => {
      const [script, execute] = [vi.fn(usingTools(toolCall('look'))), vi.fn(look.execute)]
      const model = mockModel(script)
      const { hf, job, work } = await start(async (ctx) => [
        await ask(ctx, model, { look: { inputSchema, execute } }),
        await ctx.step('save', succeedsIn(2)),
      ])
      const { entries } = await hf.liveOutput(job.id)
      await hf.retryNow(job.id)
      await work()
      expect([await job.result(), script.mock.calls.length, execute.mock.calls.length]).toEqual([
        ['All done.', 2],
        2,
        1,
      ])
      expect((await hf.liveOutput(job.id)).entries).toEqual(entries)
    })

    test('retries an approval policy that throws, and then waits for the approval', async () => {
      const needsApproval = vi.fn(() => true).mockImplementationOnce(outage)
      const model = mockModel(usingTools(toolCall('look')))
      const { hf, job, work } = await start((ctx) => ask(ctx, model, { look: { ...look, needsApproval } }))
      await hf.retryNow(job.id)
      await work()
      const values = (await hf.liveOutput(job.id)).entries.map(({ value }) => Object(value))
      const requests = values.filter(({ type }) => type === 'tool-approval-request')
      expect(requests).toHaveLength(1)
      await answerApproval(hf, job.id, { id: requests[0].approvalId, approved: true })
      await work()
      expect(await job.result()).toBe('All done.')
    })

    test('passes a rehearsal with a crash after each checkpoint', async () => {
      const model = mockModel(usingTools(toolCall('look')))
      const handler = handle(agent, (_, ctx) =>
        Promise.all([ask(ctx, model, { look }), ctx.step('log', succeedsIn(3))]),
      )
      expect((await rehearse(handler, null, { crash: 'everywhere' })).output).toEqual(['All done.', 3])
    })
  })

  test('falls back to another model at once, and keeps that choice after a backoff', async () => {
    const [first, second] = [mockModel(outage, 'first'), mockModel(() => ['Hello', finish()], 'second')]
    const { hf, job, work } = await start(async (ctx) => {
      const ask = (model: Model) => ai.generateText({ prompt: 'Hi', model: durableModel(ctx, model), maxRetries: 0 })
      const { text } = await ask(first).catch(() => ask(second))
      return [text, await ctx.step('save', succeedsIn(2))]
    })
    await hf.retryNow(job.id)
    await work()
    expect([await job.result(), first.doGenerateCalls.length, second.doGenerateCalls.length]).toEqual([
      ['Hello', 2],
      1,
      1,
    ])
  })

  test('finishes a slowly read answer although another step is in its backoff', async () => {
    const model = mockModel(usingTools(toolCall('look')))
    const { hf, job, work } = await start((ctx) => {
      const durable = { model: durableModel(ctx, model), tools: durableTools(ctx, { look }) }
      const transform = ai.smoothStream({ delayInMs: 150 })
      const { text } = ai.streamText({ ...defaults, ...durable, experimental_transform: transform })
      return Promise.all([text, ctx.step('log', succeedsIn(2))])
    })
    await hf.retryNow(job.id)
    await work()
    expect([await job.result(), model.doStreamCalls.length]).toEqual([['All done.', 2], 2])
  })

  test('a page shows the answer once across the backoff of a step', async () => {
    const model = mockModel(() => ['Hello', finish()])
    const { hf, job, work } = await start(async (ctx) => {
      await ai.streamText({ ...defaults, model: durableModel(ctx, model) }).text
      await ctx.step('save', succeedsIn(2))
    })
    const page = openChat((request) => chatResponse(hf, job.id, request))
    const sent = page.sendMessage({ text: 'Hi' })
    await hf.retryNow(job.id)
    await Promise.all([work(), sent])
    expect([page.status, transcriptOf(page)]).toEqual(['ready', 'Hi / Hello'])
  })

  test('a chat answers after the long backoff of its own step', async () => {
    const { serve, settingsOf } = chatApp(sdk)
    const model = mockModel(() => ['Hello', finish()])
    let jobId = ''
    const { hf, page } = await serve(async ({ messages }, ctx) => {
      jobId = ctx.jobId
      await ctx.step('search', succeedsIn(2), { retry: HOURLY.workflow.stepRetry })
      return ai.streamText({ ...(await settingsOf(messages)), model: durableModel(ctx, model) }).toUIMessageStream()
    })
    void page.sendMessage({ text: 'Hi' })
    await eventually(async () => jobId !== '' && (await hf.get(jobId))?.state === 'scheduled', 'the backoff')
    await hf.retryNow(jobId)
    await expectTranscript(page, 'Hi / Hello')
  })
})

test('the model of an agent in a thread is exempt too', async () => {
  const hf = await openStore()
  const job = await hf.enqueue(agent, null)
  await hf.runUntilEmpty({
    handlers: [inThread(agent, new URL('fallback-agent.mjs', import.meta.url))],
    concurrency: 1,
  })
  expect(await hf.get(job.id)).toMatchObject({ state: 'completed', output: 'Hello' })
})
