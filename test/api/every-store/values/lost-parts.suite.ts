/** Tests that every reader of an output gets its intact parts, and an error for a part that could not be stored. */
import { defineEntity, defineJob, handle, handleEntity, inThread, retry } from 'holdfast'
import { defineMachine, durableActor, fromJob, handleMachine } from 'holdfast/xstate'
import { expect, it } from 'vitest'
import { assign, createMachine } from 'xstate'
import lostParts, { attempt, readPrices } from '../../../support/handlers/lost-parts.mjs'
import { BlobFolder, large } from '../../../support/suites/blobs/blob-folder.ts'
import { keyed } from '../../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: O3.

const MODULE = new URL('../../../support/handlers/lost-parts.mjs', import.meta.url)
const prices = defineJob<'make' | 'invoke' | 'invokeMany' | 'parent' | 'forward' | 'step'>('prices', {
  workflow: true,
  retry: retry.none(),
})
const LOST = 'RESULT_NOT_KEPT output.prices[1]'

export function lostPartsSuite({ harness }: SuiteContext): void {
  it.each(['inline', 'thread'] as const)('throws for a caller, a child and hf.get(): %s', async (where) => {
    const hf = await harness().connect()
    const handler = where === 'inline' ? handle(prices, lostParts) : inThread(prices, MODULE)
    await harness().worker(hf, { handlers: [handler], concurrency: 1 })
    const made = await hf.enqueue(prices, 'make')
    const child = await hf.enqueue(prices, 'parent', { after: [made.id] })
    const run = async (role: 'invoke' | 'invokeMany' | 'forward' | 'step') => (await hf.enqueue(prices, role)).result()
    const [own, ofChild, invoked, many, forwarded, fromStep] = await Promise.all([
      ...[made.result(), child.result()],
      ...[run('invoke'), run('invokeMany'), run('forward'), run('step')],
    ])
    const stored = (await hf.get(made.id))?.output
    expect([readPrices(own), readPrices(stored), ofChild, invoked]).toEqual(Array(4).fill([5, 2, LOST]))
    expect(many).toEqual([5, 2, 'RESULT_NOT_KEPT output[0].prices[1]'])
    expect(readPrices(forwarded)).toEqual([6, 2, LOST])
    expect(fromStep).toEqual([5, 2, 'RESULT_NOT_KEPT output.whole.prices[1]', 'RESULT_NOT_KEPT output.prices[0]'])
    expect(() => JSON.stringify(own)).toThrow(`output.prices[0] of the job ${made.id} was not stored: a promise`)
  })

  it('throws for a binary output behind a codec and in a blob store', async () => {
    const hf = await harness().connect({ ...keyed(1), blobs: new BlobFolder().blobs })
    const report = defineJob<null, { text: string; at: Date; expires: Date }>('report')
    const output = { text: large('text'), at: new Date(7), expires: new Date('31.12.2030') }
    const job = await hf.enqueue(report, null)
    await hf.runUntilEmpty({ handlers: [handle(report, () => output)] })
    const result = await job.result()
    expect([result.text === output.text, result.at]).toEqual([true, output.at])
    expect(attempt(() => result.expires)).toBe('RESULT_NOT_KEPT output.expires')
  })

  it('keeps a part lost if an entity with classes returns it again', async () => {
    const hf = await harness().connect()
    const till = defineEntity('till', { initial: () => null, classes: [class Total {}] })
    const job = await hf.enqueue(prices, 'make')
    await hf.runUntilEmpty({ handlers: [handle(prices, lostParts)] })
    const output = await job.result()
    const ref = hf.entity(till, 'k')
    const [whole, wrapped] = [await ref.send('whole', null), await ref.send('wrapped', null)]
    await hf.runUntilEmpty({ handlers: [handleEntity(till, { whole: () => output, wrapped: () => ({ output }) })] })
    expect(readPrices(await whole.result())).toEqual([5, 2, LOST])
    expect(readPrices(Object(await wrapped.result()).output)).toEqual([5, 2, 'RESULT_NOT_KEPT output.output.prices[1]'])
  })

  it('throws for the reply of an entity with classes, and for the output of fromJob', async () => {
    class Total {
      cents = 5
    }
    const hf = await harness().connect()
    const till = defineEntity('till', { initial: () => null, classes: [Total] })
    const read = assign(({ event }) => ({ total: event.output.total, lost: attempt(() => event.output.prices[1].x) }))
    const invoke = { src: fromJob(prices), input: 'make', onDone: { actions: read } }
    const shop = defineMachine('shop', createMachine({ invoke }))
    const count = () => ({ total: new Total(), prices: [2, Promise.resolve(3)] })
    await harness().worker(hf, {
      handlers: [handleEntity(till, { count }), handleMachine(shop), handle(prices, lostParts)],
    })
    const actor = durableActor(hf, shop, 'k')
    await actor.start()
    const reply = await (await hf.entity(till, 'k').send('count', null)).result()
    expect(readPrices(reply)).toStrictEqual([new Total(), 2, LOST])
    const { context } = await actor.waitFor((snapshot) => snapshot.context.total === 5)
    expect(context.lost).toContain('RESULT_NOT_KEPT')
  })
}
