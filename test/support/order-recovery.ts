/** Orders that fail in every way that a redrive treats differently, and the steps of an operator who recovers them. */
import { defineJob, type Holdfast, handle, type JobContext, PermanentError, retry } from 'holdfast'
import { expect } from 'vitest'
import { eventually } from './event.ts'

const refund = defineJob<string>('refund')
const undo = defineJob<{ readonly input: string }>('undo')
const SETTINGS = { retry: retry.none() }
const flow = defineJob<string>('flow', { ...SETTINGS, workflow: true })
const hooked = defineJob<string>('hooked', { ...SETTINGS, workflow: true, onDead: undo })
const plain = defineJob<string>('plain', SETTINGS)

const JOBS = {
  'carrier down': flow,
  'reply lost': flow,
  fallback: flow,
  hook: hooked,
  'own error': flow,
  'no option': plain,
  'ctx.enqueue': flow,
  collected: flow,
}
export type OrderKind = keyof typeof JOBS

export const drain = (hf: Holdfast, options: Parameters<Holdfast['runUntilEmpty']>[0]) =>
  eventually(async (see) => {
    await hf.runUntilEmpty(options)
    const { jobs } = await hf.list({ state: ['queued', 'scheduled', 'waiting', 'dlq'] })
    const hooks = await Promise.all(jobs.map(async ({ id }) => (await hf.explain(id))?.hookJob?.state ?? 'completed'))
    return see(jobs).every(({ state }, index) => state === 'dlq' && hooks[index] === 'completed')
  }, 'all jobs and hooks finish')

export class FailedOrders {
  readonly effects: Record<string, string[]> = {}
  readonly ids: Record<string, string> = {}
  readonly #keys = new Set<string>()
  #isDown = true

  /** Like a payment service, this performs each key once. */
  #perform(kind: string, effect: string, key = String(this.#keys.size)): void {
    if (!this.#keys.has(key)) this.effects[kind] = [...(this.effects[kind] ?? []), effect]
    this.#keys.add(key)
  }

  #failIfDown(): void {
    if (this.#isDown) throw new PermanentError('down')
  }

  readonly #fulfil = async (kind: string, ctx: JobContext): Promise<void> => {
    const step = (name: string, isAffected = false) =>
      ctx.step(name, ({ key }) => {
        if (isAffected) this.#failIfDown()
        this.#perform(kind, name, key)
        if (kind === 'reply lost') this.#failIfDown()
      })
    if (kind === 'collected') {
      let failures = 0
      for (const name of ['mail 1', 'mail 2']) await step(name, true).catch(() => failures++)
      if (failures > 0) throw new PermanentError(`${failures} mails were not sent`)
      return
    }
    await step('charge', kind === 'fallback').catch((error) =>
      kind === 'fallback' ? step('invoice') : Promise.reject(error),
    )
    try {
      if (kind === 'own error') this.#failIfDown()
      await step('ship', true)
    } catch (error) {
      if (kind === 'ctx.enqueue') await ctx.enqueue(refund, kind)
      if (kind === 'own error' || kind === 'no option') await step('refund')
      throw error
    }
  }

  run(hf: Holdfast): Promise<unknown> {
    const handlers = [
      ...[flow, hooked, plain].map((job) => handle(job, this.#fulfil)),
      handle(refund, (kind) => this.#perform(kind, 'refund')),
      handle(undo, ({ input }) => this.#perform(input, 'refund')),
    ]
    return drain(hf, { handlers })
  }

  /** Dead-letters one order of each kind, and then ends the outage. */
  async fail(hf: Holdfast, kinds = Object.keys(JOBS) as readonly OrderKind[]): Promise<this> {
    for (const kind of kinds) this.ids[kind] = (await hf.enqueue(JOBS[kind], kind)).id
    await this.run(hf)
    this.#isDown = false
    return this
  }

  /** Expects that no default repeats a charge or ships a refunded order, and that the advised choices finish all. */
  async recover(hf: Holdfast): Promise<void> {
    const { ids, effects } = this
    await expect(hf.replay(ids['carrier down'] ?? '')).rejects.toMatchObject({ details: { field: 'resume' } })
    await hf.redrive({})
    await this.run(hf)
    const refunded = ['charge', 'refund']
    const recovered = {
      'carrier down': ['charge', 'ship'],
      'reply lost': ['charge', 'ship'],
      fallback: ['invoice', 'ship'],
    }
    const compensated = ['hook', 'own error', 'no option', 'ctx.enqueue']
    expect(effects).toEqual({ ...recovered, ...Object.fromEntries(compensated.map((kind) => [kind, refunded])) })
    const { errors, ...counts } = await hf.redrive({})
    expect(counts).toMatchObject({ done: 0, failed: 5 })
    for (const { message } of errors) expect(message).toContain('Set afterHook')
    expect(await hf.redrive({}, { afterHook: 'restart' })).toMatchObject({ done: 4, errors: [{ id: ids.collected }] })
    expect(await hf.redrive({}, { afterHook: 'retry' })).toMatchObject({ done: 1, failed: 0 })
    await this.run(hf)
    expect(effects).toEqual({
      ...recovered,
      ...Object.fromEntries(compensated.map((kind) => [kind, [...refunded, 'charge', 'ship']])),
      collected: ['mail 1', 'mail 2'],
    })
  }
}
