/** One order passes through four worker processes, of which three are killed with SIGKILL. */
import { connect } from 'holdfast'
import { durableActor, type MachineDefinition } from 'holdfast/xstate'
import { it } from 'vitest'
import { Child } from '../../support/child.ts'
import { within } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { RECOVERY_MS } from '../../support/wait.ts'
import { storesToRun } from './fixed-stores.ts'
import { CHAOS_STORES } from './stores.ts'

const ORDER_MODULE = new URL('../../support/handlers/machines/crashing-order.mjs', import.meta.url)
const order: MachineDefinition = (await import(ORDER_MODULE.href)).order

// Guarantees: Y7
it.concurrent.for(storesToRun(CHAOS_STORES))(
  'an order on %s survives SIGKILL during a promise, during after and inside a child machine',
  async ([, startStore], { expect, onTestFinished }) => {
    const store = await startStore()
    onTestFinished(() => store.stop())
    const hf = await connect(store.url, { namespace: 'shop', logger: silent })
    onTestFinished(() => hf.close())
    const startWorker = (...args: string[]): Child => {
      const child = new Child('order-worker.mjs', [store.url, 'shop', ...args])
      onTestFinished(() => child.kill())
      return child
    }
    const timerJobs = async () =>
      (await hf.list()).jobs
        .filter(({ entity, sequence }) => entity?.timer !== undefined && sequence === undefined)
        .map(({ id, runAt }) => ({ id, runAt }))
        .sort((left, right) => left.runAt - right.runAt)
    const actor = durableActor(hf, order, 'k')
    await actor.start()

    const first = startWorker()
    const charge = await first.line('charge')
    await first.kill()
    const [deadline] = await timerJobs()

    const second = startWorker('holding')
    await within(second.exited, 'the kill during after', { idleMs: RECOVERY_MS })
    expect([second.wasKilled, (await actor.getSnapshot())?.value]).toEqual([true, 'holding'])
    // On Redis, the kill can leave the new timer in the outbox. Maintenance delivers it.
    await hf.maintain()
    const [hold] = await timerJobs()

    const third = startWorker()
    const pack = await third.line('pack')
    await third.kill()

    const fourth = startWorker()
    const { context } = await within(
      actor.waitFor((snapshot) => snapshot.matches('shipped')),
      'the shipment',
      { idleMs: RECOVERY_MS },
    )
    expect(context.outputs).toEqual(['charge', 'parcel'])
    // Each promise ran again as the same job, and no timer was set again.
    expect([await second.line('charge'), await fourth.line('pack')]).toEqual([charge, pack])
    expect(await timerJobs()).toEqual([hold, deadline])
    expect(context.releasedAt).toBeGreaterThanOrEqual(Number(hold?.runAt))
    expect(await store.miscounts('shop')).toEqual([])
  },
)
