/** `redrive`, with orders that are charged and then fail to ship. */
// Guarantees: F22
import { defineJob, type Holdfast, handle, type JobContext, PermanentError, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { failureOf } from '../../support/failure-of.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const alert = defineJob('alert')
const order = defineJob<string>('order')
const hooked = defineJob<string>('hooked', { onDead: alert })
const basket = defineJob<string>('basket')

const drain = (hf: Holdfast, options: Parameters<Holdfast['runUntilEmpty']>[0]) =>
  eventually(async (see) => {
    await hf.runUntilEmpty(options)
    return see((await hf.list({ state: ['queued', 'scheduled', 'waiting'] })).jobs.length) === 0
  }, 'all jobs finish')

function shop(hf: Holdfast) {
  const down = new Set<string>()
  const keys = new Set<string>()
  let effects: string[] = []
  const fulfil = async (name: string, ctx: JobContext) => {
    await ctx.step('charge', () => void effects.push(`charge ${name}`))
    await ctx.step('ship', ({ key }) => {
      keys.add(`${name} ${key}`)
      if (down.has(name)) throw new PermanentError('the carrier is down')
      effects.push(`ship ${name}`)
    })
  }
  const handlers = [
    handle(order, fulfil),
    handle(hooked, fulfil),
    handle(alert, () => {}),
    handle(basket, (name, ctx) => ctx.invoke('order', order, name)),
  ]
  /** Runs all jobs while the named ones cannot ship, and returns the effects of this run. */
  const run = async (...failing: string[]) => {
    effects = []
    down.clear()
    for (const name of failing) down.add(name)
    await drain(hf, { handlers, queues: ['default', 'later'], concurrency: 1 })
    return effects
  }
  const fail = async (job: typeof order, name: string, options = {}) => {
    const { id } = await hf.enqueue(job, name, options)
    await run(name)
    return id
  }
  const failGraph = async (child = order) => {
    const { id } = await hf.enqueue(order, 'parent')
    await hf.enqueue(child, 'child', { after: [id], queue: 'later' })
    await run('parent')
    return id
  }
  return { run, fail, failGraph, keys }
}

export function redriveSuite({ harness }: SuiteContext): void {
  const open = async (options = {}) => {
    const hf = await harness().connect(options)
    return { hf, ...shop(hf) }
  }

  describe('redrive', () => {
    it('skips finished steps, and keeps the key of the step that failed', async () => {
      const { hf, run, fail, keys } = await open()
      const id = await fail(order, 'A')
      expect(await hf.redrive(id)).toEqual({ total: 1, done: 1, skipped: 0, failed: 0, errors: [] })
      expect(await run()).toEqual(['ship A'])
      expect(keys.size).toBe(1)
    })

    it('creates one job for calls that overlap', async () => {
      const { hf, run, fail, failGraph } = await open()
      const ids = [await fail(order, 'A'), await failGraph()]
      const other = await harness().connect()
      await Promise.all([hf.redrive(ids), other.redrive(new Set(ids)), other.redrive({ type: 'order' })])
      expect((await run()).sort()).toEqual(['charge child', 'ship A', 'ship child', 'ship parent'])
    })

    it.each(['has been deleted', 'has failed'])('does nothing the second time, if a descendant %s', async (fate) => {
      const { hf, run, failGraph } = await open({ keepCompleted: 0 })
      const id = await failGraph()
      await hf.redrive(id)
      expect(await run(fate === 'has failed' ? 'child' : '')).toContain('charge child')
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 1 })
      expect(await run()).toEqual([])
    })

    it('continues a redrive that has failed too, with the same key', async () => {
      const { hf, run, fail, keys } = await open()
      await fail(order, 'A')
      await hf.redrive({})
      await run('A')
      expect(await hf.redrive({})).toMatchObject({ done: 1, skipped: 1 })
      expect(await run()).toEqual(['ship A'])
      expect(keys.size).toBe(1)
    })

    it('continues a sub-job only through its caller', async () => {
      const { hf, run, fail } = await open()
      const id = await fail(basket, 'A')
      expect(await hf.redrive({ type: 'order' })).toMatchObject({ done: 0, skipped: 1 })
      expect(await hf.redrive(id)).toMatchObject({ done: 1 })
      expect(await run()).toEqual(['ship A'])
    })

    it('keeps the order of a sequence, whatever the order of the ids', async () => {
      const { hf, run, fail } = await open()
      const ids: string[] = []
      for (const name of ['A', 'B', 'C']) ids.unshift(await fail(order, name, { sequence: 'customer' }))
      // A job with a descendant is stored in another way than its neighbours.
      await hf.enqueue(alert, null, { after: [ids[1] as string] })
      await run()
      await hf.redrive(ids)
      expect(await run()).toEqual(['ship A', 'ship B', 'ship C'])
    })

    it.each([
      ['resume', ['ship A']],
      ['restart', ['charge A', 'ship A']],
    ] as const)("leaves a job with a failure hook alone until it gets afterHook: '%s'", async (afterHook, effects) => {
      const { hf, run, fail } = await open()
      const id = await fail(hooked, 'A')
      await eventually(async () => (await run()) && (await hf.explain(id))?.hookJob?.state === 'completed', 'the hook')
      expect(await hf.redrive(id)).toMatchObject({ done: 0, failed: 1, errors: [{ id, code: 'INVALID_STATE' }] })
      expect(await hf.redrive(id, { afterHook })).toMatchObject({ done: 1, failed: 0 })
      expect(await run()).toEqual(effects)
    })

    it.each(['a job', 'a graph'])('counts %s as failed while another job holds its unique key', async (kind) => {
      const { hf, run, fail } = await open()
      const id = await fail(order, 'old', { unique: { key: 'k' } })
      if (kind === 'a graph') await hf.enqueue(alert, null, { after: [id] })
      await hf.enqueue(order, 'new', { unique: { key: 'k' } })
      expect(await hf.redrive(id)).toMatchObject({ done: 0, skipped: 0, failed: 1, errors: [{ id }] })
      expect(await run()).toEqual(['charge new', 'ship new'])
    })

    it('counts other ids as failed, and redrives the rest', async () => {
      const { hf, run, fail } = await open()
      const [dead, completed] = [await fail(order, 'A'), (await hf.enqueue(order, 'B')).id]
      await run()
      expect(await hf.redrive([completed, 'typo', dead, dead])).toMatchObject({
        ...{ total: 3, done: 1, skipped: 0, failed: 2 },
        errors: [
          { id: completed, code: 'INVALID_STATE' },
          { id: 'typo', code: 'JOB_NOT_FOUND' },
        ],
      })
      expect(await run()).toEqual(['ship A'])
    })

    it('selects nothing for an empty list, a dry run or a mistaken argument', async () => {
      const { hf, run, fail } = await open()
      const id = await fail(order, 'A')
      expect(await hf.redrive([])).toMatchObject({ total: 0 })
      expect(await hf.redrive(id, { dryRun: true })).toMatchObject({ done: 1, repeatedSteps: 0 })
      const job = await hf.get(id)
      for (const jobs of [
        undefined,
        null,
        7,
        [job],
        job,
        hf.get(id),
        new Map(),
        { state: 'cancelled' },
        { type: undefined },
      ])
        expect(await failureOf(hf.redrive(jobs as never))).toMatchObject({ code: 'INVALID_ARGUMENT' })
      expect(await failureOf(hf.redrive(id, { resume: false } as never))).toMatchObject({ code: 'INVALID_ARGUMENT' })
      expect(await run()).toEqual([])
    })

    it('accepts the filter that lists dead letters', async () => {
      const { hf, run, fail } = await open()
      await fail(order, 'A')
      expect(await hf.redrive({ state: 'dlq' })).toMatchObject({ total: 1, done: 1 })
      expect(await run()).toEqual(['ship A'])
    })
  })

  describe('a redrive after a failure that was handled', () => {
    const pay = defineJob('pay')
    const attempts = {
      step: (ctx: JobContext, charge: () => void) => ctx.step('first', charge, { retry: retry.none() }),
      'sub-job': (ctx: JobContext) => ctx.invoke('first', pay, null),
    }

    /** The first provider is down, so the order pays through the second. */
    async function payByFallback(kind: keyof typeof attempts, isCarrierDown: boolean) {
      const hf = await harness().connect()
      const effects: string[] = []
      let isDown = true
      const act = (name: string, fails: boolean) => () => {
        if (isDown && fails) throw new PermanentError('down')
        effects.push(name)
      }
      const handlers = [
        handle(pay, act('first', true)),
        handle(order, async (_, ctx) => {
          await attempts[kind](ctx, act('first', true)).catch(() => ctx.step('second', act('second', false)))
          await ctx.step('ship', act('ship', isCarrierDown))
        }),
      ]
      const run = () => drain(hf, { handlers }).then(() => effects)
      const { id } = await hf.enqueue(order, 'A')
      await run()
      isDown = false
      return { hf, id, run }
    }

    it.each(['step', 'sub-job'] as const)('does not try the %s again whose fallback has finished', async (kind) => {
      const { hf, id, run } = await payByFallback(kind, true)
      expect((await hf.explain(id))?.suggestedAction).toContain("The step 'first' stays failed")
      expect(await hf.redrive({})).toMatchObject({ done: 1, failed: kind === 'step' ? 0 : 1 })
      expect(await run()).toEqual(['second', 'ship'])
    })

    it.each(['stored', 'deleted'])('refuses the sub-job of a completed caller that is %s', async (fate) => {
      const { hf, id, run } = await payByFallback('sub-job', false)
      if (fate === 'deleted') await hf.remove(id)
      const { errors, ...counts } = await hf.redrive({})
      expect(counts).toMatchObject({ done: 0, failed: 1 })
      expect((await hf.explain(errors[0]?.id ?? ''))?.suggestedAction).toContain('Do not redrive')
      expect(await run()).toEqual(['second', 'ship'])
    })

    it('tries every step again that failed beside the one that ended the job', async () => {
      const hf = await harness().connect()
      const done: string[] = []
      let isDown = true
      const handlers = [
        handle(order, (_, ctx) => {
          const act = (name: string) => () => {
            if (isDown && name !== 'C') throw new PermanentError('down')
            done.push(name)
          }
          return Promise.all(['A', 'B', 'C'].map((name) => ctx.step(name, act(name), { retry: retry.none() })))
        }),
      ]
      await hf.enqueue(order, 'A')
      await drain(hf, { handlers })
      isDown = false
      await hf.redrive({})
      await drain(hf, { handlers })
      expect(done.sort()).toEqual(['A', 'B', 'C'])
    })

    it.each([
      ['restart', ['reserve', 'release', 'reserve', 'charge', 'ship']],
      ['resume', ['reserve', 'release', 'charge', 'ship']],
    ] as const)("asks about a step in a catch that rethrows, and then follows '%s'", async (afterHook, expected) => {
      const hf = await harness().connect()
      const effects: string[] = []
      let isDown = true
      const handlers = [
        handle(order, async (_, ctx) => {
          const step = (name: string) =>
            ctx.step(
              name,
              () => {
                if (isDown && name === 'charge') throw new PermanentError('down')
                effects.push(name)
              },
              { retry: retry.none() },
            )
          await step('reserve')
          try {
            await step('charge')
          } catch (error) {
            await step('release')
            throw error
          }
          await step('ship')
        }),
      ]
      const { id } = await hf.enqueue(order, 'A')
      await drain(hf, { handlers })
      isDown = false
      expect((await hf.explain(id))?.suggestedAction).toMatch(/step 'release' undoes.*--after-hook restart/)
      expect(await hf.redrive(id)).toMatchObject({
        failed: 1,
        errors: [{ message: expect.stringContaining("'release'") }],
      })
      expect(await hf.redrive(id, { afterHook })).toMatchObject({ done: 1 })
      await drain(hf, { handlers })
      expect(effects).toEqual(expected)
    })

    type Step = (name: string, before?: Promise<unknown>) => Promise<unknown>
    it.each<[string, (step: Step, ctx: JobContext) => Promise<unknown>, string[]]>([
      [
        'keeps a failure whose fallback was a wait',
        async (step, ctx) => {
          await step('down 1').catch(() => ctx.waitFor('paid', { timeout: '1h' }))
          await step('down 2')
        },
        ['down 2'],
      ],
      [
        'tries a step again whose sibling has finished later, if the handler has thrown its own error',
        async (step) => {
          const first = step('down 1')
          const [{ status }] = await Promise.allSettled([
            first,
            step(
              'up',
              first.catch(() => null),
            ),
          ])
          if (status === 'rejected') throw new PermanentError('some failed')
        },
        ['up', 'down 1'],
      ],
      [
        'asks about a step in a catch that wraps the error',
        (step) =>
          step('down 1').catch(async (cause) => {
            await step('undo')
            throw new PermanentError('the order failed', { cause })
          }),
        ['undo'],
      ],
    ])('%s', async (_, flow, expected) => {
      const hf = await harness().connect()
      const effects: string[] = []
      let isDown = true
      const workflow = defineJob('flow', { workflow: true })
      const act = async (name: string, before?: Promise<unknown>) => {
        await before
        if (isDown && name.startsWith('down')) throw new PermanentError('down')
        effects.push(name)
      }
      const handlers = [
        handle(workflow, (_, ctx) => flow((name, before) => ctx.step(name, () => act(name, before)), ctx)),
      ]
      const { id } = await hf.enqueue(workflow, null)
      await hf.signal(id, 'paid')
      await drain(hf, { handlers })
      isDown = false
      await hf.redrive(id)
      await drain(hf, { handlers })
      expect(effects).toEqual(expected)
    })

    it('continues a detached sub-job that its caller did not wait for', async () => {
      const hf = await harness().connect()
      await hf.enqueue(order, 'A')
      const detach = handle(order, (_, ctx) => void ctx.invoke('pay', pay, null, { detached: true }))
      await drain(hf, { handlers: [detach, handle(pay, () => Promise.reject(new PermanentError('down')))] })
      expect(await hf.redrive({})).toMatchObject({ done: 1, failed: 0 })
    })

    it('asks about the hook of a descendant that has never started', async () => {
      const { hf, run, failGraph } = await open()
      const id = await failGraph(defineJob<string>('order', { onCancelled: alert }))
      expect(await hf.redrive(id)).toMatchObject({
        failed: 1,
        errors: [{ message: expect.stringContaining('onCancelled') }],
      })
      expect(await run()).toEqual([])
      expect(await hf.redrive(id, { afterHook: 'resume' })).toMatchObject({ done: 1 })
      expect(await run()).toEqual(['ship parent', 'charge child', 'ship child'])
    })

    it('asks about the hook of a job that has missed its deadline', async () => {
      const { hf, run } = await open()
      const { id } = await hf.enqueue(hooked, 'A', { deadline: harness().now() + 60_000 })
      await harness().advance(61_000)
      await hf.maintain()
      await run()
      expect(await hf.redrive(id)).toMatchObject({
        failed: 1,
        errors: [{ message: expect.stringContaining('onDead') }],
      })
    })
  })

  describe('a second replayMany with children', () => {
    it.each([
      ['selects the descendant', {}, { done: 1, skipped: 1 }],
      ['selects only its parent', { queue: 'default' }, { done: 1, skipped: 0 }],
    ])('counts a failed descendant that it runs again, if it %s', async (_, filter, counts) => {
      const { hf, run, failGraph, keys } = await open()
      await failGraph()
      await hf.replayMany(filter, { children: true })
      await run('child')
      expect(await hf.replayMany(filter, { children: true })).toMatchObject(counts)
      expect(await run()).toEqual(['ship child'])
      expect(keys.size).toBe(2)
      expect(await hf.replayMany(filter, { children: true })).toMatchObject({ done: 0 })
    })

    it('does not resume a descendant after its failure hook', async () => {
      const { hf, run, failGraph } = await open()
      await failGraph(hooked)
      await hf.replayMany({}, { children: true })
      await run('child')
      expect(await hf.replayMany({}, { children: true })).toMatchObject({ done: 0, failed: 2 })
      expect(await run()).toEqual([])
    })
  })
}
