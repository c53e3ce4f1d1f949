/** What the defaults of a redrive, a resume and a plain replay do with half-finished work. */
// Guarantees: F22
import { defineJob, type Holdfast, handle, inThread, PermanentError, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { drain, FailedOrders } from '../../../support/order-recovery.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const REFUNDING = new URL('../../../support/handlers/refunding-order.mjs', import.meta.url)
const order = defineJob<boolean>('order', { workflow: true })

async function post(hf: Holdfast, id: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
  const request = { method: 'POST', headers, body: JSON.stringify({ requestId: crypto.randomUUID(), ...body }) }
  const dashboard = hf.dashboard({ authorize: () => ({ can: 'all', inputs: true }) })
  const response = await dashboard(new Request(`http://localhost/api/jobs/${id}/replay`, request))
  if (!response.ok) throw ((await response.json()) as { error: unknown }).error
}

const ROUTES = { 'the client': (hf: Holdfast, id: string, options: object) => hf.replay(id, options), HTTP: post }
const needs = (field: string) => ({ code: 'INVALID_STATE', details: { field } })

export function safeResumeSuite({ harness }: SuiteContext): void {
  it('recovers every kind of failed order, and ships none after its refund', async () => {
    const hf = await harness().connect()
    await (await new FailedOrders().fail(hf)).recover(hf)
  })

  describe.each(Object.entries(ROUTES))('a replay through %s', (_, replay) => {
    it('repeats finished steps only on request', async () => {
      const hf = await harness().connect()
      const orders = await new FailedOrders().fail(hf, ['carrier down'])
      const id = orders.ids['carrier down'] ?? ''
      for (const options of [{}, { input: 'corrected' }, { once: true }])
        await expect(replay(hf, id, options)).rejects.toMatchObject(needs('resume'))
      await replay(hf, id, { resume: false })
      await orders.run(hf)
      expect(orders.effects).toEqual({ 'carrier down': ['charge', 'charge', 'ship'] })
    })

    it('resumes with the defaults of a redrive', async () => {
      const hf = await harness().connect()
      const orders = await new FailedOrders().fail(hf, ['reply lost', 'fallback', 'hook'])
      const { hook = '', ...others } = orders.ids
      for (const id of Object.values(others)) await replay(hf, id, { resume: true })
      await expect(replay(hf, hook, { resume: true })).rejects.toMatchObject(needs('afterHook'))
      await expect(replay(hf, hook, { fromStep: 'ship' })).rejects.toMatchObject(needs('afterHook'))
      await replay(hf, hook, { resume: true, afterHook: 'restart' })
      await orders.run(hf)
      expect(orders.effects).toEqual({
        'reply lost': ['charge', 'ship'],
        fallback: ['invoice', 'ship'],
        hook: ['charge', 'refund', 'charge', 'ship'],
      })
    })
  })

  it('gives a resume with a new input new keys', async () => {
    const hf = await harness().connect()
    const orders = await new FailedOrders().fail(hf, ['reply lost'])
    await hf.replay(orders.ids['reply lost'] ?? '', { resume: true, input: 'corrected' })
    await orders.run(hf)
    expect(orders.effects).toEqual({ 'reply lost': ['charge'], corrected: ['charge', 'ship'] })
  })

  it('keeps the failure that a cancelled job had got past', async () => {
    const hf = await harness().connect()
    const effects: string[] = []
    const charge = () => (effects.length === 0 ? Promise.reject(new PermanentError('down')) : effects.push('charge'))
    const handlers = [
      handle(order, async (_, ctx) => {
        await ctx.step('charge', charge).catch(() => ctx.step('invoice', () => effects.push('invoice')))
        await ctx.waitFor('packed', { timeout: '1h' })
      }),
    ]
    const { id } = await hf.enqueue(order, true)
    await hf.runUntilEmpty({ handlers })
    await hf.cancel(id)
    await expect(hf.replay(id)).rejects.toMatchObject(needs('resume'))
    await (await hf.replay(id, { resume: true })).signal('packed')
    await drain(hf, { handlers })
    expect([effects, (await hf.stats()).counts.completed]).toEqual([['invoice'], 1])
  })

  it('stops a job in a thread before its missed refund, without running its catch', async () => {
    const hf = await harness().connect()
    const handlers = [inThread(order, REFUNDING)]
    const { id } = await hf.enqueue(order, true)
    await drain(hf, { handlers })
    const stopped = await hf.replay(id, { resume: true, input: false })
    await drain(hf, { handlers })
    expect(await hf.get(stopped.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'BAD_STEP', step: 'refund' } })
    expect(await hf.logs(stopped.id)).toEqual([])
    expect((await hf.explain(stopped.id))?.suggestedAction).toMatch(/'refund' undoes.*--after-hook restart/)
  })

  it('names the refund in a catch when it asks about a harmless hook', async () => {
    const hf = await harness().connect()
    const alert = defineJob('alert')
    const alerted = defineJob('alerted', { workflow: true, onDead: alert })
    const handlers = [
      handle(alert, () => null),
      handle(alerted, async (_, ctx) => {
        for (const name of ['charge', 'refund', 'apology']) await ctx.step(name, () => null)
        throw new PermanentError('out of stock')
      }),
    ]
    const { id } = await hf.enqueue(alerted, null)
    await drain(hf, { handlers })
    for (const message of [(await hf.explain(id))?.suggestedAction, (await hf.redrive(id)).errors[0]?.message])
      for (const name of ["hook 'alert'", "'charge', 'refund', 'apology'"]) expect(message).toContain(name)
  })

  it.each([1, 2])('does not retry a step whose refund was interrupted in each of %i attempts', async (attempts) => {
    const hf = await harness().connect()
    const hasty = defineJob('hasty', { retry: retry.immediate(attempts) })
    const effects = new Set<string>()
    let isDown = true
    const perform = (name: string) => () => {
      if (name !== 'ship' || !isDown) effects.add(name)
      if (isDown) throw new Error('no reply')
    }
    const handlers = [
      handle(hasty, (_, ctx) =>
        ctx.step('ship', perform('ship'), { retry: retry.none() }).catch(async (error) => {
          await ctx.step('refund', perform('refund'))
          throw error
        }),
      ),
    ]
    const { id } = await hf.enqueue(hasty, null)
    await drain(hf, { handlers })
    isDown = false
    expect(await hf.redrive(id)).toMatchObject({ done: 1 })
    await drain(hf, { handlers })
    expect([...effects]).toEqual(['refund'])
    expect((await hf.redrive(id)).errors[0]?.message).toContain("ran 'refund' after its failure")
  })

  it.each([{}, { retry: retry.none() }])('records a refund before it starts, after a step with %j', async (options) => {
    const hf = await harness().connect()
    const single = defineJob('single', { retry: retry.none() })
    const calls: string[] = []
    let isDown = true
    const handlers = [
      handle(single, async (_, ctx) => {
        const ship = () => (isDown ? Promise.reject(new Error('down')) : calls.push('ship'))
        await ctx.step('ship', ship, options).catch(async (error) => {
          await ctx.step('refund', async () => {
            calls.push('refund')
            // Nothing that the worker writes from here on is stored, as after a crash.
            if (isDown) await hf.cancel(ctx.recordId, { force: true })
          })
          throw error
        })
      }),
    ]
    const { id } = await hf.enqueue(single, null)
    await drain(hf, { handlers })
    isDown = false
    await hf.replay(id, { resume: true })
    await drain(hf, { handlers })
    expect(calls).toEqual(['refund', 'refund'])
  })

  it('fails a job that returns without its last step, until it gets afterHook', async () => {
    const hf = await harness().connect()
    let steps = ['charge', 'removed']
    const handlers = [
      handle(order, async (_, ctx) => {
        for (const name of steps) await ctx.step(name, () => null)
        if (steps.length > 1) throw new PermanentError('a bug')
      }),
    ]
    await hf.enqueue(order, true)
    await drain(hf, { handlers })
    steps = ['charge']
    const completed: number[] = []
    for (const options of [{}, { afterHook: 'resume' }] as const) {
      expect(await hf.redrive({}, options)).toMatchObject({ done: 1, failed: 0 })
      await drain(hf, { handlers })
      completed.push((await hf.stats()).counts.completed)
    }
    expect(completed).toEqual([0, 1])
  })

  it('lets a parallel branch reach the last step after a read outside of its steps', async () => {
    const hf = await harness().connect()
    let isDown = true
    const handlers = [
      handle(order, async (_, ctx) => {
        const label = async () => ctx.step('label', await hf.stats().then(() => () => null))
        const ship = ctx.step('ship', () =>
          isDown ? labelled.then(() => Promise.reject(new PermanentError('down'))) : 1,
        )
        const labelled: Promise<unknown> = label()
        await Promise.all([ship, labelled])
      }),
    ]
    await hf.enqueue(order, true)
    await drain(hf, { handlers })
    isDown = false
    expect(await hf.redrive({})).toMatchObject({ done: 1 })
    await drain(hf, { handlers })
    expect((await hf.stats()).counts).toMatchObject({ completed: 1, dlq: 1 })
  })

  it('does not take the fatal step from the text of an error', async () => {
    const hf = await harness().connect()
    const handlers = [
      handle(order, async (_, ctx) => {
        const decline = () => Promise.reject(new PermanentError('declined'))
        const { message } = await ctx.step('card', decline).catch((error: Error) => error)
        await ctx.step('invoice', () => null)
        throw new PermanentError(message)
      }),
    ]
    const { id } = await hf.enqueue(order, true)
    await drain(hf, { handlers })
    const { steps, suggestedAction } = (await hf.explain(id)) ?? {}
    expect(steps).toMatchObject({ fatal: null, passedFailures: ['card'] })
    expect(suggestedAction).toContain('--after-hook retry')
    expect(await hf.redrive(id, { afterHook: 'restart' })).toMatchObject({ failed: 1 })
  })
}
