/** `replay({ children: true })` runs a join once, however its parents failed and in whatever order they are replayed. */
import { type ConnectOptions, defineJob, type Holdfast, handle, type JobId, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { over } from '../../support/faulty-backend.ts'
import type { HarnessConnectOptions, SuiteContext } from '../../support/suites/harness.ts'

const part = defineJob<string, string>('part', { retry: retry.none() })

/** The names of the parents of each job. */
type Shape = Readonly<Record<string, readonly string[]>>

const JOIN: Shape = { a: [], b: [], join: ['a', 'b'] }
const DEEP: Shape = { a: [], b: [], c: [], x: ['a'], y: ['b', 'c'], join: ['x', 'y', 'a'], end: ['join', 'y'] }
const DEEP_RUNS = ['a()', 'b()', 'c()', 'end(join(x(a()) y(b() c()) a()) y(b() c()))']
  .concat(['join(x(a()) y(b() c()) a())', 'x(a())', 'y(b() c())'])
  .toSorted()
const JOIN_RUNS = ['a()', 'b()', 'join(a() b())']

/** A graph whose jobs fail while their names are in `down`. Each output lists the outputs of the job's parents. */
class Graph {
  readonly down: Set<string>
  readonly #ids = new Map<string, JobId>()
  readonly #runs: string[] = []
  readonly hf: Holdfast

  constructor(hf: Holdfast, down: readonly string[]) {
    this.hf = hf
    this.down = new Set(down)
  }

  async enqueue(shape: Shape): Promise<void> {
    const names = Object.keys(shape)
    const jobs = await this.hf.enqueueMany(
      names.map((as) => ({ job: part, input: as, as, options: { after: shape[as] ?? [] } })),
    )
    for (const [index, { id }] of jobs.entries()) this.#ids.set(names[index] ?? '', id)
  }

  id(name: string): JobId {
    return this.#ids.get(name) ?? ''
  }

  replay(name: string, client = this.hf): Promise<{ readonly id: JobId }> {
    this.down.delete(name)
    return client.replay(this.id(name), { children: true })
  }

  /** Returns the outputs of all runs that have succeeded so far. */
  async run(): Promise<readonly string[]> {
    const handler = handle(part, async (name, ctx) => {
      if (this.down.has(name)) throw new Error('unavailable')
      const parents = await ctx.parents()
      const output = `${name}(${parents.map((each) => (each.state === 'completed' ? each.output : each.state)).join(' ')})`
      this.#runs.push(output)
      return output
    })
    await this.hf.runUntilEmpty({ handlers: [handler] })
    return this.#runs.toSorted()
  }
}

export function replayJoinSuite({ harness }: SuiteContext): void {
  async function failed(shape: Shape, down: readonly string[], options: ConnectOptions = {}): Promise<Graph> {
    const graph = new Graph(await harness().connect(options), down)
    await graph.enqueue(shape)
    await graph.run()
    return graph
  }

  /** Calls `hook` before the client's first enqueue. */
  function beforeEnqueue(hook: () => Promise<unknown>): HarnessConnectOptions {
    let pending: typeof hook | null = hook
    const wrap = (backend: Backend): Backend =>
      over(backend, {
        call: async (type, request) => {
          const now = type === 'job.enqueue' ? pending : null
          if (now !== null) pending = null
          await now?.()
          return backend.call(type, request)
        },
      })
    return { wrap }
  }

  describe('replay of a join', () => {
    for (const keepCompleted of ['1h', 0] as const)
      it(`runs each job once when parents are replayed one by one, with keepCompleted: ${keepCompleted}`, async () => {
        const graph = await failed(DEEP, ['a', 'b', 'c'], { keepCompleted })
        for (const name of ['c', 'a', 'b']) {
          await graph.replay(name)
          await graph.run()
          await harness().advance(60_000)
          await graph.hf.maintain()
        }
        expect(await graph.run()).toEqual(DEEP_RUNS)
      })

    for (const from of ['one client', 'several clients'])
      it(`runs each job once when parents are replayed concurrently from ${from}`, async () => {
        const graph = await failed(DEEP, ['a', 'b', 'c'])
        const names = ['a', 'b', 'c']
        const clients = await Promise.all(names.map(() => (from === 'one client' ? graph.hf : harness().connect())))
        await Promise.all(names.map((name, index) => graph.replay(name, clients[index])))
        expect(await graph.run()).toEqual(DEEP_RUNS)
      })

    it('runs once when the two branches of a diamond fail in turn', async () => {
      const graph = await failed({ top: [], a: ['top'], b: ['top'], join: ['a', 'b'] }, ['top', 'a', 'b'])
      await graph.replay('top')
      await graph.run()
      graph.down.clear()
      for (const { id } of (await graph.hf.list({ state: 'dlq' })).jobs)
        if (id !== graph.id('top')) await graph.hf.replay(id, { children: true })
      expect(await graph.run()).toEqual(['a(top())', 'b(top())', 'join(a(top()) b(top()))', 'top()'])
    })

    for (const again of ['the failed replay', 'the original'])
      it(`runs once when a replay fails and ${again} is replayed`, async () => {
        const graph = await failed(JOIN, ['a', 'b'])
        const first = await graph.hf.replay(graph.id('a'), { children: true })
        await graph.replay('b')
        expect(await graph.run()).toEqual(['b()'])
        graph.down.clear()
        await graph.hf.replay(again === 'the original' ? graph.id('a') : first.id, { children: true })
        expect(await graph.run()).toEqual(JOIN_RUNS)
      })

    for (const when of ['before', 'after'])
      it(`runs once when the other parent is replayed without children ${when} it`, async () => {
        const graph = await failed(JOIN, ['a', 'b'], { keepCompleted: when === 'after' ? 0 : '1h' })
        if (when === 'after') await graph.replay('a')
        graph.down.clear()
        await graph.hf.replay(graph.id('b'), { once: true })
        await graph.run()
        if (when === 'before') await graph.replay('a')
        expect(await graph.run()).toEqual(JOIN_RUNS)
      })

    it('retains the replay of a cancelled parent whose own retention has run out', async () => {
      const graph = await failed({ a: [], b: [], x: ['a'], join: ['a', 'x', 'b'] }, ['a', 'b'], { keepCompleted: 0 })
      // Maintenance drops the dependencies of an expired parent one round before it removes the record.
      await (await harness().raw()).call('dependency.due', { notified: [], forget: [graph.id('x')], limit: 0 })
      await graph.replay('a')
      await graph.run()
      await graph.replay('b')
      expect(await graph.run()).toEqual(['a()', 'b()', 'join(a() x(a()) b())', 'x(a())'])
    })

    it('does not run again when a parent is replayed a second time', async () => {
      const graph = await failed(JOIN, ['a'])
      for (const _ of [1, 2]) {
        await graph.replay('a')
        await graph.run()
      }
      expect(await graph.run()).toEqual(['a()', ...JOIN_RUNS])
    })

    it('finds descendants whose cancellation has not been delivered yet', async () => {
      const graph = new Graph(await harness().connect(), [])
      await graph.enqueue(DEEP)
      const raw = await harness().raw()
      await raw.call('job.cancel', { ids: ['a', 'b'].map((name) => graph.id(name)), force: false, retentionMs: null })
      await Promise.all([graph.replay('a'), graph.replay('b')])
      expect(await graph.run()).toEqual(DEEP_RUNS)
    })

    it('runs once when a parent fails and is replayed during the replay of another', async () => {
      const graph = new Graph(await harness().connect(), [])
      await graph.enqueue(JOIN)
      await graph.hf.cancel(graph.id('a'))
      // Both replays plan the join. The plan of `a`, which still assumes that `b` is healthy, is stored first.
      let storeA = (): void => {}
      const planOfB = new Promise<void>((resolve) => {
        storeA = resolve
      })
      let replayOfB: Promise<unknown> | undefined
      const forB = await harness().connect(
        beforeEnqueue(() => {
          storeA()
          return replayOfA
        }),
      )
      const forA = await harness().connect(
        beforeEnqueue(async () => {
          await graph.hf.cancel(graph.id('b'))
          replayOfB = graph.replay('b', forB)
          await planOfB
        }),
      )
      const replayOfA: Promise<unknown> = graph.replay('a', forA)
      await replayOfA
      await replayOfB
      expect(await graph.run()).toEqual(JOIN_RUNS)
    })

    it('rejects a replay into another queue, which the join would never notice', async () => {
      const graph = await failed(JOIN, ['a', 'b'])
      const moved = () => graph.hf.replay(graph.id('b'), { children: true, queue: 'other' })
      const error = { code: 'INVALID_ARGUMENT', details: { field: 'queue' } }
      await expect(moved()).rejects.toMatchObject(error)
      await graph.replay('a')
      await expect(moved()).rejects.toMatchObject(error)
      await graph.replay('b')
      expect(await graph.run()).toEqual(JOIN_RUNS)
    })

    it('once with children adds the missing descendants to an earlier replay', async () => {
      const graph = await failed(JOIN, ['a', 'b'])
      graph.down.clear()
      const { id } = await graph.hf.replay(graph.id('a'), { once: true })
      await graph.hf.replay(graph.id('b'), { once: true })
      await graph.run()
      const again = await graph.hf.replay(graph.id('a'), { once: true, children: true })
      expect(again).toMatchObject({ id, deduplicated: true })
      expect(await graph.run()).toEqual(JOIN_RUNS)
    })
  })
}
