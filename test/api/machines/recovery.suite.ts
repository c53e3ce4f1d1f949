/** An instance continues after a failed action, after a failed promise, and from a snapshot of plain XState. */
import { inThread, retry } from 'holdfast'
import { defineMachine, durableActor, handleMachine, resumeAll } from 'holdfast/xstate'
import { expect, it, vi } from 'vitest'
import { type AnyStateMachine, assign, createActor, createMachine, fromPromise, toPromise } from 'xstate'
import { HOUR, MINUTE } from '../../support/deduplication.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

const MAIL_MODULE = new URL('../../support/handlers/machines/flaky-mail.mjs', import.meta.url)

/** A child machine calls `charge`, and the order expires an hour after its start. */
function orderOf(charge: (total: unknown) => Promise<unknown>): AnyStateMachine {
  const invoke = { src: fromPromise(({ input }) => charge(input)), input: 30, onDone: '.paid' }
  const payment = createMachine({ invoke, initial: 'paying', states: { paying: {}, paid: { type: 'final' } } })
  return createMachine({
    invoke: { src: payment, onDone: '.paid' },
    after: { [HOUR]: '.expired' },
    initial: 'open',
    states: { open: {}, paid: {}, expired: {} },
  })
}

export function recoverySuite({ harness }: SuiteContext): void {
  async function deploy(machine: AnyStateMachine) {
    const { logger, withCode } = captureWarnings()
    const hf = await harness().connect({ logger })
    const order = defineMachine('order', machine, { retry: retry.fixed(3, 0) })
    const actor = durableActor(hf, order, 'one')
    const run = async (minutes = 0) => {
      if (minutes > 0) await harness().advance(minutes * MINUTE)
      await hf.runUntilEmpty({ handlers: [handleMachine(order)] })
      return actor.getSnapshot()
    }
    return { hf, order, actor, run, withCode }
  }

  it('lists the failed instances, and resumes each of them once', async () => {
    const charge = vi.fn().mockRejectedValue(new Error('the bank is down'))
    const { hf, order, run } = await deploy(orderOf(charge))
    const failed = async () => (await hf.entities(order, { status: 'error' })).keys
    for (const key of ['a1', 'a2', 'b']) await durableActor(hf, order, key).start()
    await run()
    expect(await failed()).toEqual(['a1', 'a2', 'b'])
    charge.mockReset().mockResolvedValue('paid')
    for (const _ of ['first', 'repeated']) expect(await resumeAll(hf, order, { prefix: 'a' })).toEqual({ sent: 2 })
    await run()
    expect([await failed(), charge.mock.calls.length]).toEqual([['b'], 2])
    expect(await resumeAll(hf, order, { state: 'expired' })).toEqual({ sent: 0 })
    expect(await resumeAll(hf, order, { state: 'open' })).toEqual({ sent: 1 })
    await expect(hf.entities(order, { status: 'failed' as never })).rejects.toThrow('status: expected one of')
  })

  it.each([
    [{}, 1],
    [{ resume: true }, 1],
    [{ resume: false }, 2],
  ])("skips a timer's finished action in retries, and follows the replay options %j", async (options, count) => {
    const texts: string[] = []
    const mail = vi.fn().mockRejectedValue(new Error('mail is down'))
    const actions = [assign({ at: () => texts.length }), ({ context }) => texts.push(context.phone), () => mail()]
    const states = { open: { after: { [MINUTE]: { target: 'reminded', actions } } }, reminded: {} }
    const { hf, actor, run, withCode } = await deploy(
      createMachine({ context: { phone: '555' }, initial: 'open', states }),
    )
    await actor.start()
    await run()
    await run(2)
    expect(mail.mock.calls.length).toBeGreaterThan(2)
    expect(texts).toEqual(['555'])
    mail.mockResolvedValue(undefined)
    for (const { id } of (await hf.list({ state: 'dlq' })).jobs) await hf.replay(id, options)
    expect([(await run()).value, texts.length]).toEqual(['reminded', count])
    expect(['RESUMED_STALE_RESULTS', 'STEPS_UNMATCHED'].flatMap((code) => withCode(code))).toEqual([])
  })

  it('repeats the finished actions whose event or data the failed attempt has lost', async () => {
    const codes: number[] = []
    const entry = [
      assign({ code: () => codes.length }),
      ({ context }) => codes.push(context.code),
      ({ context }) => context.items.push('changed in place'),
      ({ self }) => self.send({ type: 'COUNT' }),
      async ({ self }) => self.send(await Promise.resolve({ type: 'COUNT' })),
      vi.fn().mockRejectedValueOnce(new Error('mail is down')),
    ]
    const on = { COUNT: { actions: assign({ count: ({ context }) => context.count + 1 }) } }
    const { actor, run } = await deploy(createMachine({ context: () => ({ count: 0, items: [] }), entry, on }))
    await actor.start()
    expect([(await run()).context, codes]).toEqual([{ code: 1, count: 2, items: ['changed in place'] }, [0, 1]])
  })

  it('tells finished actions with the same code apart, in a thread', async () => {
    const { flakyMail } = await import(MAIL_MODULE.href)
    const hf = await harness().connect({ logger: captureWarnings().logger })
    const { id } = await durableActor(hf, flakyMail, 'one').start()
    await hf.runUntilEmpty({ handlers: [inThread(flakyMail, MAIL_MODULE)] })
    expect((await hf.logs(id)).map(({ msg }) => msg).join(' ')).toBe('text mail push mail push mail')
  })

  it('resumes a failed instance with the input of its promise and the rest of its timer', async () => {
    const charge = vi.fn().mockRejectedValue(new Error('the bank is down'))
    const { actor, run } = await deploy(orderOf(charge))
    await actor.start()
    expect((await run()).status).toBe('error')
    await actor.resume()
    expect((await run()).status).toBe('error')
    await actor.send({ type: 'IGNORED' })
    await run(120)
    charge.mockResolvedValue('receipt')
    const jobs = [await actor.resume(), await actor.resume()]
    await Promise.all([actor.waitFor((snapshot) => snapshot.matches('paid')), run()])
    expect(await Promise.all(jobs.map((job) => job.result()))).toMatchObject([
      { isHandled: true },
      { isHandled: false },
    ])
    expect(charge.mock.calls).toEqual([[30], [30], [30]])
    expect([(await run(59)).value, (await run(2)).value]).toEqual(['paid', 'expired'])
  })

  it('starts once from a persisted snapshot with a child, a running promise and a timer', async () => {
    const plain = createActor(orderOf(() => new Promise(() => undefined))).start()
    const snapshot = JSON.parse(JSON.stringify(plain.getPersistedSnapshot()))
    plain.stop()
    const charge = vi.fn().mockResolvedValue('receipt')
    const { actor, run } = await deploy(orderOf(charge))
    await expect(actor.start(undefined, { snapshot: { ...snapshot, value: 'gone' } })).rejects.toThrow(
      "no state 'gone'",
    )
    await actor.start(undefined, { snapshot })
    await actor.start(undefined, { snapshot })
    expect([(await run()).value, (await run(59)).value, (await run(2)).value]).toEqual(['paid', 'paid', 'expired'])
    expect(charge.mock.calls).toEqual([[30]])
  })

  it('rejects a promise that waits for a running child', async () => {
    const invoke = [
      { src: createMachine({}), id: 'child', systemId: 'child' },
      { src: fromPromise(({ system }) => toPromise(system.get('child'))) },
    ]
    const { actor, run } = await deploy(createMachine({ invoke }))
    await actor.start()
    expect((await run()).error).toMatchObject({ code: 'UNSUPPORTED', message: expect.stringContaining("'child'") })
  })
}
