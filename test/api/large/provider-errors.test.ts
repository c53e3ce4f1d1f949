/** Tests agents against the errors, malformed answers and long answers of the real providers. */
import { connect, defineLimit, handle, inThread, type JobContext } from 'holdfast'
import { chatResponse, durableModel, durableTools } from 'holdfast/ai'
import { describe, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { PROVIDERS, REFUSALS, type Reply, startProviderServer } from '../../support/ai/provider-server.ts'
import { agentJob, openStore, SDKS, startAgent } from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

const CASES = SDKS.flatMap((sdk) => PROVIDERS.map((provider) => ({ ...sdk, provider })))
const FINAL = ['tooLarge', 'noCredit', 'contextLength', 'wrongKey'] as const
const blocks = [{ text: 'An answer that has quite a few tokens.' }]
const [malformed, valid] = [[{ text: '{"total":"unknown"}' }], [{ text: '{"total":12}' }]]

describe.each(CASES)('AI SDK $version with $provider', ({ ai, version, provider, defaults }) => {
  const refusals = REFUSALS[provider]
  const output = ai.Output.object({ schema: z.object({ total: z.number() }) })
  /** The server repeats the last reply. */
  async function serve(...replies: Reply[]) {
    const server = await startProviderServer((_, call) => replies[Math.min(call, replies.length) - 1] ?? [])
    const settings = (ctx: JobContext) => ({ ...defaults, model: durableModel(ctx, server.model(provider, version)) })
    return { requests: server.requests, settings }
  }

  describe.each(['streamText', 'generateText'] as const)('%s', (method) => {
    async function start(replies: Reply[], options = {}) {
      const { requests, settings } = await serve(...replies)
      return {
        requests,
        ...(await startAgent(async (ctx) => (await ai[method]({ ...settings(ctx), ...options })).text)),
      }
    }

    test.each(FINAL)('ends the job after one request with %s, even with Retry-After', async (name) => {
      const { hf, job, failure, requests } = await start([{ ...refusals[name], headers: { 'retry-after': '60' } }])
      expect(await failure()).toMatch(/^dlq/)
      expect((await hf.explain(job.id))?.lastError?.message).toBe(refusals[name].error.message)
      expect(requests).toHaveLength(1)
    })

    test("ends the job if a final error follows the SDK's retry", async () => {
      const { failure, requests } = await start([
        { ...refusals.overloaded, headers: { 'retry-after-ms': '1' } },
        refusals.noCredit,
      ])
      expect(await failure()).toContain(refusals.noCredit.error.message)
      expect(requests).toHaveLength(2)
    })

    test.each([{}, { 'retry-after': 'soon' }])('uses an attempt for a 429 with the headers %o', async (headers) => {
      const { failure, requests } = await start([{ ...refusals.rateLimit, headers }], { maxRetries: 0 })
      expect(await failure()).toBe(`dlq HANDLER_ERROR: ${refusals.rateLimit.error.message}`)
      expect(requests).toHaveLength(2)
    })

    test('settles a named limit from the reported usage, and pauses it after a 429', async () => {
      const limit = defineLimit('tokens', [{ limit: 5_000, per: '1h' }])
      const requests = defineLimit('requests', [{ limit: 5, per: '1h' }])
      const refusal = { ...refusals.rateLimit, headers: { 'retry-after': '600' } }
      const server = await startProviderServer((_, call) => (call === 1 ? blocks : refusal))
      const { hf, job } = await startAgent(async (ctx) => {
        const model = durableModel(ctx, server.model(provider, version), { limit, otherLimits: [{ limit: requests }] })
        return (await (await ai[method]({ ...defaults, model })).usage).totalTokens
      })
      const used = await job.result()
      expect(await hf.limitUsage(limit)).toMatchObject({ windows: [{ used }], pausedUntil: null })
      expect(await hf.limitUsage(requests)).toMatchObject({ windows: [{ used: 1 }] })
      const input = (await hf.get(job.id))?.input
      const refused = await hf.enqueue(agentJob, input)
      await expectEventually(() => hf.get(refused.id)).toMatchObject({ state: 'scheduled', attempts: 0 })
      const held = await hf.enqueue(agentJob, input)
      await expectEventually(async () => (await hf.explain(held.id))?.summary).toContain("'tokens' (paused")
      expect(server.requests).toHaveLength(2)
    })

    test("explains a pause with the provider's message", async () => {
      const { hf, job } = await start([{ ...refusals.rateLimit, headers: { 'retry-after': '600' } }])
      await expectEventually(async () => JSON.stringify(await hf.explain(job.id))).toContain(
        refusals.rateLimit.error.message,
      )
    })

    // Guarantees: I2.
    test.each(['close', 'reset', 'overloaded', 'rateLimit'] as const)(
      'retries an answer that ends with %s',
      async (name) => {
        const interrupt = () => (name === 'close' || name === 'reset' ? name : refusals[name])
        const { job } = await start([{ blocks, at: 0.6, interrupt }, blocks], { maxRetries: 0 })
        expect(await job.result()).toBe(blocks[0]?.text)
      },
    )

    test('ends the job at a final error in the middle of an answer', async () => {
      const { failure, requests } = await start([{ blocks, at: 0.6, interrupt: () => refusals.noCredit }])
      expect(await failure()).toContain(refusals.noCredit.error.message)
      expect(requests).toHaveLength(1)
    })

    test.each([[malformed], [[{ text: '{"tot' }]], [[]]])(
      'asks again only for the malformed answer %j',
      async (wrong) => {
        const { requests, settings } = await serve([{ tool: 'read' }], wrong, valid)
        let reads = 0
        const tools = { read: { inputSchema: z.object({}), execute: () => ++reads } }
        const { job } = await startAgent(
          async (ctx) => (await ai[method]({ ...settings(ctx), tools: durableTools(ctx, tools), output })).output,
        )
        expect([await job.result(), requests.length, reads]).toEqual([{ total: 12 }, 3, 1])
      },
    )
  })

  test('stops at the attempt limit if every answer is malformed, and asks again in a resumed replay', async () => {
    const { requests, settings } = await serve(malformed, malformed, valid)
    const { hf, job, failure } = await startAgent(
      async (ctx) => (await ai.generateText({ ...settings(ctx), output })).output,
    )
    expect(await failure()).toMatch(/^dlq .*did not match schema/)
    expect(requests).toHaveLength(2)
    expect(await hf.result((await hf.replay(job.id, { resume: true })).id)).toEqual({ total: 12 })
  })

  test("keeps the provider's message out of a pause if errors are encoded", async () => {
    const { settings } = await serve({ ...refusals.rateLimit, headers: { 'retry-after': '600' } })
    const invert = (bytes: Uint8Array) => bytes.map((byte) => ~byte)
    const hf = await connect('memory:', { logger: silent, codec: { encode: invert, decode: invert } })
    onTestFinished(() => hf.close({ deadline: 0 }))
    await hf.worker({ handlers: [handle(agentJob, (_, ctx) => ai.streamText(settings(ctx)).text)] })
    const { id } = await hf.enqueue(agentJob, null)
    const findPause = async () => (await hf.explain(id))?.blockers.find(({ kind }) => kind === 'paused')
    expect(await eventually(findPause, 'the pause')).toMatchObject({ reason: 'a handler threw RateLimited' })
  })

  test('keeps the valid answers of concurrent calls', async () => {
    const { requests, settings } = await serve(valid, malformed, valid)
    const { job } = await startAgent((ctx) =>
      Promise.all(
        ['A', 'B', 'C'].map(
          async (prompt) => (await ai.generateText({ ...settings(ctx), prompt, output })).output.total,
        ),
      ),
    )
    expect([await job.result(), requests.length]).toEqual([[12, 12, 12], 4])
  })

  // Guarantees: I4.
  test('keeps a malformed answer after which the handler has run a step', async () => {
    const { requests, settings } = await serve(malformed, valid)
    const { failure } = await startAgent((ctx) =>
      ai.generateText({ ...settings(ctx), output }).finally(() => ctx.step('undo', () => null)),
    )
    expect(await failure()).toMatch(/^dlq BAD_STEP.*fromStep/)
    expect(requests).toHaveLength(1)
  })

  // The SDK takes a second for this many tokens, and only OpenAI repeats its metadata in each of them.
  if (provider === 'openai')
    test('stores about as many bytes as long reasoning has', async () => {
      const reasoning = 'Think it. '.repeat(3_000)
      const { settings } = await serve([{ reasoning }, ...blocks])
      const { hf, job } = await startAgent((ctx) => ai.streamText(settings(ctx)).text)
      await job.result()
      const chunks = (await hf.liveOutput(job.id, { limit: 10_000 })).entries.map(({ value }) => Object(value))
      expect(chunks.map(({ type, delta }) => (type === 'reasoning-delta' ? delta : '')).join('')).toBe(reasoning)
      expect(JSON.stringify(await hf.steps(job.id)).length).toBeLessThan(1.1 * reasoning.length)
      expect(JSON.stringify(chunks).length).toBeLessThan(2.5 * reasoning.length)
    })

  test('shows all received text while the provider stalls', async () => {
    const { settings } = await serve({
      blocks: [{ text: `${'word'.repeat(1_000)}end` }],
      at: 0.9985,
      interrupt: () => new Promise(() => {}),
    })
    const { hf, job } = await startAgent((ctx) => ai.streamText(settings(ctx)).text)
    const shown = async () =>
      (await hf.liveOutput(job.id, { limit: 10_000 })).entries.map(({ value }) => Object(value).delta).join('')
    await eventually(async () => (await shown()).endsWith('end'), 'the last token')
    expect(await shown()).toHaveLength(4_003)
  })
})

// The SDK counts Anthropic's first event as output. The cases run together, because each retry waits two seconds.
test("AI SDK 7 retries an error that OpenAI's stream reports before any output, unless it is final", async () => {
  const [{ ai, version, defaults, openChat }] = SDKS
  async function answerAfter(name: keyof typeof REFUSALS.openai) {
    // An error that arrives before the provider has returned its stream would count as a refused request.
    const opened = gate()
    const failing = { blocks, at: 0.15, interrupt: () => opened.passed.then(() => REFUSALS.openai[name]) }
    const server = await startProviderServer((_, call) => (call === 1 ? failing : blocks))
    const model = ai.wrapLanguageModel({
      model: server.model('openai', version),
      middleware: { wrapStream: ({ doStream }) => Promise.resolve(doStream()).finally(opened.open) },
    })
    const { hf, job } = await startAgent((ctx) => ai.streamText({ ...defaults, model: durableModel(ctx, model) }).text)
    const page = openChat(async (request) => chatResponse(hf, job.id, request))
    await page.sendMessage({ text: 'Hi' })
    const { state, attempts, output } = (await hf.get(job.id)) ?? {}
    return { state, attempts, output, shown: page.lastMessage?.parts, requests: server.requests.length }
  }
  const text = blocks[0]?.text
  const retried = {
    state: 'completed',
    attempts: 1,
    output: text,
    shown: [{ type: 'step-start' }, { text }],
    requests: 2,
  }
  const answers = await Promise.all((['overloaded', 'rateLimit', 'noCredit'] as const).map(answerAfter))
  expect(answers).toMatchObject([retried, retried, { state: 'dlq', attempts: 1, requests: 1 }])
})

test.each(['thread', 'process', 'middleware'] as const)(
  'restores the context and asks again after a malformed answer (%s)',
  async (where) => {
    const [hf, url] = [await openStore(), new URL('../../support/ai/structured-agent.mjs', import.meta.url)]
    if (where === 'middleware')
      await hf.worker({
        handlers: [handle(agentJob, (await import(url.href)).default)],
        middleware: [{ run: (_, next) => next() }],
      })
    else await hf.worker({ handlers: [inThread(agentJob, url, { isolation: where })], concurrency: 1 })
    expect(await (await hf.enqueue(agentJob, null)).result()).toEqual({
      output: { attempt: 2 },
      cart: ['a in 1', 'b in 1'],
    })
  },
)
