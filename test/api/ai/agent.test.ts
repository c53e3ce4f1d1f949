/** Tests `durableModel` and `durableTools` with both versions of the AI SDK. */
import { readFileSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { defineJob, handle, inThread, type JobContext, PermanentError, RateLimited, RetryAfter } from 'holdfast'
import { durableModel, durableTools, toolCallKey } from 'holdfast/ai'
import { rehearse } from 'holdfast/testing'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import {
  agentJob,
  finish,
  hasToolResult,
  openStore,
  SDKS,
  startAgent,
  toolCall,
  usingTools,
} from '../../support/ai/sdks.ts'
import { eventually, gate } from '../../support/event.ts'
import { answer as durableAnswer } from './durable-agent.mjs'
import { answer as plainAnswer } from './plain-agent.mjs'

const inputSchema = z.object({})
const raise = (error: unknown): never => {
  throw error
}
const failOnce = <T>(ctx: JobContext, value: T): T => (ctx.attempt === 1 ? raise(new Error('run again')) : value)
const look = () => ({ inputSchema, execute: vi.fn(() => 'seen') })

describe.each(SDKS)('AI SDK $version', ({ ai, mockModel, defaults }) => {
  type Model = ReturnType<typeof mockModel>
  const settings = (ctx: JobContext, model: Model, tools = {}, options = {}) => ({
    ...defaults,
    model: durableModel(ctx, model),
    tools: durableTools(ctx, tools, options),
  })
  const httpError = (statusCode: number, responseHeaders: Record<string, string>) =>
    new ai.APICallError({
      message: `status ${statusCode}`,
      url: '',
      requestBodyValues: {},
      statusCode,
      responseHeaders,
    })
  const promptsOf = (model: Model) =>
    [...model.doStreamCalls, ...model.doGenerateCalls].map(({ prompt }) => JSON.stringify(prompt))

  describe.each(['streamText', 'generateText'] as const)('%s', (method) => {
    const ask = async (options: object) => (await ai[method](options as never)).text

    // Guarantees: I1.
    test('repeats no finished call, even with new instructions, and stores joined text', async () => {
      const [model, tools] = [mockModel(usingTools(toolCall('look'))), { look: look() }]
      const { hf, job } = await startAgent(async (ctx) =>
        failOnce(ctx, await ask({ ...settings(ctx, model, tools), system: `Version ${ctx.attempt}` })),
      )
      expect(await job.result()).toBe('All done.')
      expect([promptsOf(model).length, tools.look.execute.mock.calls.length]).toEqual([2, 1])
      const stored = JSON.stringify(await hf.steps(job.id))
      expect(stored).toContain('One moment.')
      expect(stored).not.toMatch(/HTTP body|Version/)
    })

    test('replays the error of a tool exactly as the model first saw it', async () => {
      const script = usingTools(toolCall('look'))
      const model = mockModel((options, call) => (call === 2 ? raise(new Error('down')) : script(options, call)))
      const execute = vi.fn(() => raise(new RangeError('no such city')))
      const { job } = await startAgent((ctx) => ask(settings(ctx, model, { look: { inputSchema, execute } })))
      expect(await job.result()).toBe('All done.')
      const [, first, second] = promptsOf(model)
      expect(first).toContain('no such city')
      expect(second).toBe(first)
      expect(execute).toHaveBeenCalledOnce()
    })

    test.each([
      ['BAD_STEP', (ctx: JobContext) => ctx.sleep('nested', '1d')],
      ['BAD_EMIT', () => 'x'.repeat(2 ** 25)],
    ])('fails the job with %s instead of telling the model', async (code, run) => {
      const model = mockModel(usingTools(toolCall('look')))
      const { failure } = await startAgent((ctx) =>
        ask(settings(ctx, model, { look: { inputSchema, execute: () => run(ctx) } })).catch(() => 'ignored'),
      )
      expect(await failure()).toContain(`dlq ${code}`)
      expect(promptsOf(model)).toHaveLength(1)
    })

    // Guarantees: I1.
    test('runs a tool again with the same key after RetryAfter', async () => {
      const keys: string[] = []
      const execute = (_: unknown, options: never) =>
        keys.push(toolCallKey(options)) === 1 ? raise(new RetryAfter(1)) : 'ok'
      const model = mockModel(usingTools(toolCall('pay')))
      const { job } = await startAgent((ctx) => ask(settings(ctx, model, { pay: { inputSchema, execute } })))
      expect(await job.result()).toBe('All done.')
      expect(keys).toEqual([expect.stringMatching(/^.{43}$/), keys[0]])
      expect(promptsOf(model)).toHaveLength(2)
    })

    test("uses one step for the SDK's own retries", async () => {
      const model = mockModel((_, call) =>
        call < 3 ? raise(httpError(503, { 'retry-after-ms': '1' })) : ['ok', finish()],
      )
      const { job } = await startAgent(async (ctx) => failOnce(ctx, await ask(settings(ctx, model))))
      expect(await job.result()).toBe('ok')
      expect(promptsOf(model)).toHaveLength(3)
    })

    test('turns a 429 into RateLimited, also after a retry and for middleware', async () => {
      const model = mockModel((_, call) =>
        raise(call === 1 ? httpError(503, { 'retry-after-ms': '1' }) : httpError(429, { 'Retry-After': '120' })),
      )
      const hf = await openStore()
      const errors: unknown[] = []
      await hf.worker({
        handlers: [handle(agentJob, (_, ctx) => ask(settings(ctx, model)))],
        middleware: [{ run: (_, next) => next().catch((error) => void errors.push(error)) }],
      })
      await hf.enqueue(agentJob, null)
      await eventually(() => errors.length > 0, 'the error')
      expect(errors).toMatchObject([{ name: 'RateLimited', delay: 120_000 }])
    })

    test('replays structured output', async () => {
      const model = mockModel(() => ['{"n"', ':7}', finish()])
      const output = ai.Output.object({ schema: z.object({ n: z.number() }) })
      const { job } = await startAgent(async (ctx) =>
        failOnce(ctx, await (await ai[method]({ ...settings(ctx, model), output })).output),
      )
      expect(await job.result()).toEqual({ n: 7 })
      expect(promptsOf(model)).toHaveLength(1)
    })

    test('matches concurrent calls that start in another order, or fails if it cannot', async () => {
      const model = mockModel(({ prompt }) => [JSON.stringify(prompt).includes('left') ? 'L' : 'R', finish()])
      const vary = (field: string) =>
        startAgent(async (ctx) => {
          const texts = ctx.attempt === 1 ? ['left', 'right'] : ['right', 'left']
          return failOnce(ctx, await Promise.all(texts.map((text) => ask({ ...settings(ctx, model), [field]: text }))))
        })
      expect(await (await vary('prompt')).job.result()).toEqual(['R', 'L'])
      expect(promptsOf(model)).toHaveLength(2)
      expect(await (await vary('system')).failure()).toMatch(/^dlq BAD_STEP.*another order/)
    })

    test('replays the answer of a fallback model', async () => {
      const [primary, fallback] = [
        mockModel(() => raise(new Error('down'))),
        mockModel(() => ['ok', finish()], 'other'),
      ]
      const { job } = await startAgent(async (ctx) => {
        const askWith = (model: Model) => ask({ ...defaults, model: durableModel(ctx, model, { name: 'plan' }) })
        return failOnce(ctx, await askWith(primary).catch(() => askWith(fallback)))
      })
      expect(await job.result()).toBe('ok')
      expect([promptsOf(primary).length, promptsOf(fallback).length]).toEqual([1, 1])
    })

    // A stream that fails with 400 ends the job, which provider-errors.test.ts checks.
    const statuses = method === 'streamText' ? [429, 503] : [400, 429, 503]
    // Guarantees: I4.
    test.each(statuses)('refunds once if a fallback agent follows the status %i', async (status) => {
      const tools = { look: look(), refund: look() }
      const refunding = (toolCallId: string) => ({ ...toolCall('refund'), toolCallId })
      const caught: unknown[] = []
      let runs = 0
      const primary = mockModel(({ prompt }) => {
        if (prompt.length === 1) return [toolCall('look'), finish('tool-calls')]
        if (runs === 1) throw httpError(status, { 'retry-after-ms': '1' })
        return prompt.length === 3 ? [refunding('a'), finish('tool-calls')] : ['Primary', finish()]
      })
      const fallback = mockModel(usingTools(refunding('b')), 'other')
      const handler = handle(agentJob, async (_, ctx) => {
        runs += 1
        const first = await ask(settings(ctx, primary, tools)).catch((error) => {
          caught.push([
            String(error),
            error.statusCode,
            ai.APICallError.isInstance(error),
            error instanceof RateLimited,
          ])
        })
        const text = first || (await ask(settings(ctx, fallback, tools)))
        await ctx.waitFor('go', { timeout: '1d' })
        return text
      })
      const hf = await openStore()
      await hf.worker({ handlers: [handler], poll: 20 })
      const job = await hf.enqueue(agentJob, null)
      const isWaiting = async () => (await hf.steps(job.id)).some(({ name }) => name === 'go')
      await eventually(async () => (await isWaiting()) && (await hf.get(job.id))?.state === 'scheduled', 'the wait')
      await hf.signal(job.id, 'go', null)
      expect(await job.result()).toBe(method === 'streamText' ? 'Primary' : 'All done.')
      expect(tools.refund.execute).toHaveBeenCalledOnce()
      if (method === 'generateText') expect(caught).toEqual([caught[0], caught[0]])
    })

    test("replays the SDK's retry after a concurrent call has started during its backoff", async () => {
      const failed = gate()
      const model = mockModel((_, call) => {
        failed.open()
        return call === 1 ? raise(httpError(503, { 'retry-after-ms': '50' })) : ['ok', finish()]
      })
      const { job } = await startAgent(async (ctx) => {
        const other = failed.passed.then(() => setImmediate()).then(() => ask({ ...settings(ctx, model), prompt: 'B' }))
        return failOnce(ctx, await Promise.all([ask(settings(ctx, model)), other]))
      })
      expect(await job.result()).toEqual(['ok', 'ok'])
      expect(promptsOf(model)).toHaveLength(3)
    })

    test('runs tools as sub-jobs, and gives the model their outputs and failures', async () => {
      const model = mockModel(usingTools(toolCall('good', { n: 21 }), toolCall('bad', { n: 0 })))
      const double = defineJob<{ n: number }>('double', { queue: 'tools' })
      const tool = { inputSchema: z.object({ n: z.number() }) }
      const { hf, job } = await startAgent((ctx) =>
        ask(settings(ctx, model, { good: tool, bad: tool }, { good: { job: double }, bad: { job: double } })),
      )
      await hf.worker({ handlers: [handle(double, ({ n }) => 2 * n || raise(new PermanentError('zero')))] })
      expect(await job.result()).toBe('All done.')
      expect(promptsOf(model)).toEqual([expect.any(String), expect.stringMatching(/"value":42.*zero/)])
    })
  })

  // Guarantees: I2.
  test.each([
    ['an error part', [{ type: 'error', error: { message: 'overloaded' } }, finish()], 'overloaded'],
    ['a broken connection', [() => raise(new Error('reset'))], 'reset'],
    ['no finish part', [], 'truncated'],
    ['no finish reason', [{ type: 'finish', finishReason: { unified: 'other' }, usage: {} }], 'truncated'],
    ['the finish reason error', [finish('error')], 'with an error'],
  ])('stores nothing and runs no tool after a stream with %s', async (_, ending, message) => {
    const [model, tools] = [mockModel(() => ['partial', toolCall('look'), ...ending]), { look: look() }]
    const { hf, job, failure } = await startAgent(async (ctx) => {
      const text = await ai.streamText(settings(ctx, model, tools)).text
      return ctx.attempt === 1 ? text : ctx.step('save', () => text)
    })
    expect(await failure()).toMatch(new RegExp(`^dlq .*${message}`))
    expect(await hf.steps(job.id)).toEqual([])
    expect(tools.look.execute).not.toHaveBeenCalled()
  })

  test("runs a model inside a tool of an agent, and retries the tool if that model's stream fails", async () => {
    const outer = mockModel(usingTools(toolCall('research')))
    const inner = mockModel((_, call) => (call === 1 ? ['partial'] : ['whole', finish()]))
    const { hf, job } = await startAgent(async (ctx) => {
      const research = { inputSchema, execute: () => ai.streamText(settings(ctx, inner)).text }
      const { prompt, ...options } = settings(ctx, outer, { research })
      return (await new ai.ToolLoopAgent(options).stream({ prompt })).text
    })
    expect(await job.result()).toBe('All done.')
    expect(promptsOf(outer)).toEqual([expect.any(String), expect.stringContaining('whole')])
    expect(await hf.steps(job.id)).toHaveLength(4)
  })

  test.each([400, 429])('dead-letters a job that rethrows the status %i after a step', async (status) => {
    const model = mockModel(() => raise(httpError(status, { 'retry-after-ms': '1' })))
    const { failure } = await startAgent((ctx) =>
      ai.generateText(settings(ctx, model)).finally(() => ctx.step('undo', () => null)),
    )
    expect(await failure()).toMatch(status === 400 ? /^dlq PERMANENT_ERROR: status 400/ : /^dlq BAD_STEP.*fromStep/)
    expect(promptsOf(model)).toHaveLength(1)
  })

  test("replays an abort during the SDK's backoff", async () => {
    const controller = new AbortController()
    const model = mockModel(() => {
      void setImmediate().then(() => controller.abort())
      throw httpError(503, {})
    })
    const { job } = await startAgent(async (ctx) => {
      const options = { ...settings(ctx, model), ...(ctx.attempt === 1 && { abortSignal: controller.signal }) }
      return failOnce(ctx, await ai.generateText(options).catch(() => ctx.step('fallback', () => 'ok')))
    })
    expect(await job.result()).toBe('ok')
    expect(promptsOf(model)).toHaveLength(1)
  })

  test('rejects durable tools with a model that is not durable', async () => {
    const model = mockModel(usingTools(toolCall('look')))
    const { failure } = await startAgent(
      (ctx) => ai.streamText({ ...defaults, model, tools: durableTools(ctx, { look: look() }) }).text,
    )
    expect(await failure()).toMatch(/^dlq BAD_STEP.*durableModel/)
  })

  test('warns of a handler that returns before the model is called', async () => {
    const { hf, job } = await startAgent(
      (ctx) =>
        void ai.streamText(
          settings(
            ctx,
            mockModel(() => [finish()]),
          ),
        ),
    )
    await job.result()
    expect(await hf.logs(job.id)).toMatchObject([{ fields: { code: 'MODEL_NOT_CALLED' } }])
  })

  test('fails a handler that returns in the middle of a stream', async () => {
    const returned = gate()
    const model = mockModel(() => ['first', () => returned.passed, finish()])
    const { failure } = await startAgent((ctx) =>
      ai
        .streamText(settings(ctx, model))
        .textStream.getReader()
        .read()
        .then(() => returned.open()),
    )
    expect(await failure()).toMatch(/^dlq BAD_STEP.*Await the result/)
  })
})

const [{ ai, mockModel, defaults }] = SDKS

test('an existing agent becomes durable with four changed lines and one that registers it', async () => {
  const linesOf = (name: string) => readFileSync(new URL(`./${name}-agent.mjs`, import.meta.url), 'utf8').split('\n')
  expect(linesOf('durable').filter((line) => !linesOf('plain').includes(line))).toHaveLength(4)
  const setUp = () => ({ model: mockModel(usingTools(toolCall('look'))), tools: { look: look() }, prompt: 'Hi' })
  const [plain, durable] = [setUp(), setUp()]
  const { job } = await startAgent(async (ctx) => failOnce(ctx, await durableAnswer(durable, ctx)))
  expect(await job.result()).toBe(await plainAnswer(plain))
  expect(durable.model.doStreamCalls.map(({ prompt }) => prompt)).toEqual(
    plain.model.doStreamCalls.map(({ prompt }) => prompt),
  )
  expect(durable.tools.look.execute).toHaveBeenCalledOnce()
})

// Guarantees: I4.
test.each([1, 2])('stores %i caught errors before the next step starts', async (count) => {
  const hf = await openStore()
  const model = mockModel(() => raise(new Error('down')))
  const handler = handle(agentJob, async (_, ctx) => {
    const ask = (prompt: string) => ai.generateText({ prompt, model: durableModel(ctx, model) })
    await Promise.allSettled(['A', 'B'].slice(0, count).map(ask))
    return ctx.step('fallback', async () => (await hf.steps(ctx.jobId)).length)
  })
  await hf.worker({ handlers: [handler] })
  expect(await (await hf.enqueue(agentJob, null)).result()).toBe(count)
})

test('rehearse runs an agent, and reports its failed stream', async () => {
  const run = (model: ReturnType<typeof mockModel>) =>
    rehearse(
      handle(
        agentJob,
        (_, ctx) =>
          ai.streamText({ ...defaults, model: durableModel(ctx, model), tools: durableTools(ctx, { look: look() }) })
            .text,
      ),
      null,
      { crash: 'everywhere' },
    )
  expect((await run(mockModel(usingTools(toolCall('look'))))).output).toBe('All done.')
  await expect(run(mockModel(() => ['partial']))).rejects.toThrow('truncated')
})

test.each(['thread', 'process'] as const)('an agent in a %s is retried after a truncated stream', async (isolation) => {
  const hf = await openStore()
  await hf.worker({
    handlers: [inThread(agentJob, new URL('./thread-agent.mjs', import.meta.url), { isolation })],
    concurrency: 1,
  })
  expect(await (await hf.enqueue(agentJob, null)).result()).toBe('tool of attempt 1, answer of attempt 2')
})

describe('a user message that differs between runs', () => {
  const ask = async (ctx: JobContext, model: ReturnType<typeof mockModel>, prompt: string, options = {}) =>
    (await ai.generateText({ prompt, model: durableModel(ctx, model, options) })).text

  test('fails the job before a finished call or tool is repeated', async () => {
    const [model, tools] = [mockModel(usingTools(toolCall('look'))), { look: look() }]
    const { failure } = await startAgent(async (ctx) =>
      failOnce(ctx, await durableAnswer({ model, tools, prompt: `Run ${ctx.attempt}` }, ctx)),
    )
    expect(await failure()).toMatch(/^dlq BAD_STEP.*user message has changed/)
    expect([model.doStreamCalls.length, tools.look.execute.mock.calls.length]).toEqual([2, 1])
  })

  test('is reported by rehearse', async () => {
    const model = mockModel(() => ['ok', finish()])
    let runs = 0
    const handler = handle(agentJob, async (_, ctx) => {
      await ask(ctx, model, `Run ${++runs}`)
      await ctx.sleep('pause', '1d')
    })
    await expect(rehearse(handler, null)).rejects.toThrow('user message has changed')
  })

  test('is accepted if the call has a name, or had not finished', async () => {
    const model = mockModel((_, call) => (call === 2 ? raise(new Error('down')) : [`${call}`, finish()]))
    const { job } = await startAgent(async (ctx) => [
      await ask(ctx, model, `Plan ${ctx.attempt}`, { name: 'plan' }),
      await ask(ctx, model, `Write ${ctx.attempt}`),
    ])
    expect(await job.result()).toEqual(['1', '3'])
  })

  test('is not confused with a call whose error was caught', async () => {
    const model = mockModel((_, call) => (call === 1 ? raise(new Error('down')) : [`${call}`, finish()]))
    const { job } = await startAgent(async (ctx) =>
      failOnce(ctx, [await ask(ctx, model, 'Title').catch(() => ''), await ask(ctx, model, 'Body')]),
    )
    expect(await job.result()).toEqual(['', '2'])
  })

  test('is not confused with a new call that overtakes a concurrent branch', async () => {
    const model = mockModel((_, call) => [`${call}`, finish()])
    const { job } = await startAgent(async (ctx) => {
      if (ctx.attempt === 1) return failOnce(ctx, await ask(ctx, model, 'Slow'))
      return Promise.all([ask(ctx, model, 'New'), ctx.sleep('lag', 50).then(() => ask(ctx, model, 'Slow'))])
    })
    expect(await job.result()).toEqual(['2', '1'])
  })
})

test.each([true, false])("rejects the SDK's toolApproval setting by name (emit: %s)", async (emit) => {
  const model = mockModel((options) => (hasToolResult(options) ? [finish()] : [toolCall('look'), finish()]))
  const { failure } = await startAgent((ctx) => {
    const tools = durableTools(ctx, { look: look() })
    return ai.streamText({
      ...defaults,
      model: durableModel(ctx, model, { emit }),
      tools,
      toolApproval: { look: 'user-approval' },
    }).text
  })
  expect(await failure()).toMatch(/^dlq BAD_STEP.*toolApproval/)
})

test.each<[string, (ctx: JobContext) => unknown]>([
  ['ctx', () => durableModel({} as never, 'x')],
  ['model', (ctx) => durableModel(ctx, 'openai/gpt-5')],
  ['name', (ctx) => durableModel(ctx, mockModel(usingTools()), { name: 'x'.repeat(151) })],
  ['tools', (ctx) => durableTools(ctx, [] as never)],
  ['options.lok', (ctx) => durableTools(ctx, { look: look() }, { lok: { needsApproval: true } } as never)],
  [
    'options.look.needsApproval',
    (ctx) => durableTools(ctx, { look: { inputSchema } }, { look: { needsApproval: true } }),
  ],
])('rejects an invalid %s', async (field, run) => {
  expect(await (await startAgent(run)).failure()).toContain(`dlq INVALID_ARGUMENT: ${field}:`)
})
