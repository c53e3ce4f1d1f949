/** Tests what a tool leaves behind besides its result: its context, its error and its preliminary outputs. */
import { EventEmitter, once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { handle, type JobContext, RetryAfter } from 'holdfast'
import { durableModel, durableTools } from 'holdfast/ai'
import { rehearse } from 'holdfast/testing'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { agentJob, SDKS, startAgent, toolCall, usingTools } from '../../support/ai/sdks.ts'
import { gate } from '../../support/event.ts'

class Cart {
  items = [
    { name: 'pen', count: 1 },
    { name: 'ink', count: 2 },
  ]
}

const createContext = () => ({
  apiKey: 'secret-key',
  db: Object.assign(new EventEmitter(), { queries: 0 }),
  cart: new Cart(),
  list: [] as unknown[],
  map: new Map<unknown, unknown>([['old', 1]]),
  set: new Set([1, 2]),
  date: new Date(0),
  notes: { old: true } as Record<string, unknown>,
})
type Context = ReturnType<typeof createContext>
type Execute = (context: Context, signal: AbortSignal) => unknown

async function untilAborted(signal: AbortSignal): Promise<never> {
  if (!signal.aborted) await once(signal, 'abort')
  throw new Error('aborted')
}

describe.each(SDKS)('AI SDK $version', ({ ai, version, mockModel, defaults }) => {
  /** The model calls all tools at once. */
  function settings(ctx: JobContext, executes: Record<string, Execute>, context = createContext()) {
    const each = <T>(convert: (execute: Execute) => T) =>
      Object.fromEntries(Object.entries(executes).map(([name, execute]) => [name, convert(execute)]))
    const tools = each((execute) => ({
      inputSchema: z.object({}),
      execute: (_: unknown, options: object) =>
        execute(Object(options).context ?? Object(options).experimental_context, Object(options).abortSignal),
    }))
    const model = mockModel(usingTools(...Object.keys(executes).map((name) => toolCall(name))))
    const contexts: object =
      version === 6 ? { experimental_context: context } : { toolsContext: each(() => ({ ...context })) }
    return { ...defaults, ...contexts, model: durableModel(ctx, model), tools: durableTools(ctx, tools) }
  }

  /** Returns the contexts of the run that executes the tools, and of the run that replays them. */
  async function runTwice(executes: Record<string, Execute>, create = createContext) {
    const contexts = [create(), create()] as const
    const agent = await startAgent(async (ctx) => {
      await ai.streamText(settings(ctx, executes, contexts[ctx.attempt - 1])).text
      if (ctx.attempt === 1) throw new Error('run again')
    })
    return { ...agent, contexts, ending: await agent.failure() }
  }

  test('restores changed data with its identities, and stores nothing else', async () => {
    const { hf, job, contexts } = await runTwice({
      change({ cart, list, map, set, date, notes }) {
        const added = { name: 'book', count: 3 }
        cart.items.reverse().push(added)
        list.push(cart.items[0], added, list, 1n, undefined, Uint8Array.of(1), new URL('file:///a'), new Error('no'))
        map.set('new', new Set([new Date(5)])).delete('old')
        set.add(3).delete(1)
        date.setTime(7)
        delete notes.old
        notes.parsed = JSON.parse('{"__proto__":{"isAdmin":true}}')
        throw new Error('after the changes')
      },
    })
    const [live, replayed] = contexts
    expect(live.list).toHaveLength(8)
    expect(replayed).toEqual(live)
    expect(replayed.list[0]).toBe(replayed.cart.items[0])
    expect(replayed.list[1]).toBe(replayed.cart.items[2])
    expect(Object(replayed.notes.parsed).isAdmin).toBeUndefined()
    expect(JSON.stringify(await hf.steps(job.id), (_, value) => (typeof value === 'bigint' ? 0 : value))).not.toMatch(
      /secret-key|"ink"/,
    )
  })

  test('leaves clients, and objects that outlive a run, to the process', async () => {
    const list: unknown[] = []
    const use: Execute = ({ db, notes }) => {
      db.queries += 1
      notes.browser ??= new EventEmitter()
      list.push('tool')
    }
    const { contexts, ending } = await runTwice({ use }, () => ({ ...createContext(), list }))
    expect(ending).toMatch(/^completed/)
    expect(contexts[1]).toEqual({ ...createContext(), list: ['tool'] })
  })

  test('fails a run whose context cannot be restored', async () => {
    const { ending } = await runTwice({ add: ({ list }) => list.push(new Cart()) })
    expect(ending).toMatch(/^dlq BAD_STEP.*context\.list\.0/)
  })

  test('applies the changes of parallel tools once, wherever the job crashes', async () => {
    const handler = handle(agentJob, async (_, ctx) => {
      const [context, bothStarted] = [createContext(), gate()]
      const add: Execute = async ({ list }) => {
        if (list.push('start') === 2) bothStarted.open()
        await bothStarted.passed
        list.push('end')
      }
      await ai.generateText(settings(ctx, { first: add, second: add }, context))
      return context.list
    })
    expect((await rehearse(handler, null, { crash: 'everywhere' })).output).toEqual(['start', 'start', 'end', 'end'])
  })

  test('does not store the changes of a parallel tool that will run again', async () => {
    const [changed, finished] = [gate(), gate()]
    let tries = 0
    const { contexts } = await runTwice({
      async quick({ list }) {
        await changed.passed
        list.push('quick')
        finished.open()
      },
      async flaky({ list }) {
        list.push('flaky')
        changed.open()
        await finished.passed.then(() => setImmediate())
        if (++tries === 1) throw new RetryAfter(1)
      },
    })
    expect(contexts[1].list.sort()).toEqual(['flaky', 'quick'])
  })

  test.each([
    { code: 'NO_STOCK', message: 'sold out', alternatives: [{ id: 7 }] },
    'sold out',
    Object.assign(new Error('sold out'), { name: 'StockError', response: { status: 409 } }),
  ])('hands the thrown value %o to the SDK in every run', async (thrown) => {
    const errors: unknown[] = []
    const { job } = await startAgent(async (ctx) => {
      const { steps } = await ai.generateText(settings(ctx, { buy: () => Promise.reject(thrown) }))
      if (errors.push(Object(steps[0]?.content.at(-1)).error) === 1) throw new Error('run again')
    })
    await job.result()
    expect(errors).toEqual([thrown, thrown])
  })

  describe.each(['streamText', 'generateText'] as const)('a timeout of %s during a tool', (method) => {
    function setUp() {
      let controller: AbortController
      const slow = vi
        .fn<Execute>(() => 'finished')
        .mockImplementationOnce((_, signal) => {
          void setImmediate().then(() => controller.abort(new DOMException('timed out', 'TimeoutError')))
          return untilAborted(signal)
        })
      const ask = async (ctx: JobContext) => {
        controller = new AbortController()
        const result = await ai[method]({ ...settings(ctx, { slow }), abortSignal: controller.signal })
        return (await result.steps)[0]?.toolResults[0]?.output
      }
      return { slow, ask }
    }

    test('runs the tool again in the retry', async () => {
      expect(await (await startAgent(setUp().ask)).job.result()).toBe('finished')
    })

    test('does not run the tool again after the handler has fallen back', async () => {
      const { slow, ask } = setUp()
      const { job } = await startAgent(async (ctx) => {
        const text = (await ask(ctx).catch(() => null)) ?? (await ctx.step('fallback', () => 'sorry'))
        if (ctx.attempt === 1) throw new Error('run again')
        return text
      })
      expect(await job.result()).toBe('sorry')
      expect(slow).toHaveBeenCalledOnce()
    })
  })

  if (version === 7)
    test('gives the model the timeout of a single tool, as the SDK does', async () => {
      const { job } = await startAgent(
        (ctx) =>
          ai.streamText({ ...settings(ctx, { slow: (_, signal) => untilAborted(signal) }), timeout: { toolMs: 1 } })
            .text,
      )
      expect(await job.result()).toBe('All done.')
    })

  test('stores a linear number of bytes for a growing preliminary output', async () => {
    async function* grow() {
      yield { notJson: 1n }
      for (let length = 50; length <= 50_000; length += 50) yield 'x'.repeat(length)
    }
    const { hf, job } = await startAgent((ctx) => ai.streamText(settings(ctx, { grow })).text)
    await job.result()
    const outputs = (await hf.liveOutput(job.id, { limit: 10_000 })).entries.flatMap(
      ({ value }) => Object(value).output ?? [],
    )
    expect([outputs[0].length, outputs.at(-1).length]).toEqual([50, 50_000])
    expect(outputs.join('').length).toBeLessThan(4 * 50_000)
  })
})
