/** `holdfast move` copies what links a redrive to its first id, and what spares a needed job. */
import { connect } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { moveStore } from '#dist/src/cli/move/move.js'
import { KEY, openShop } from '../../support/outage-shop.ts'
import { followOrders } from '../../support/redriven-orders.ts'
import { silent } from '../../support/silent.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'

async function open(name: string) {
  const store = await CHAOS_STORES[name]()
  onTestFinished(() => store.stop())
  return store.url
}

async function client(url: string) {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  return hf
}

test('the first id reaches a redrive although its jobs move to another store after each stage', async () => {
  const targets = ['sqlite', 'redis', 'postgres', 'sqlite']
  let from = await open('sqlite')
  await followOrders(await client(from), async (hf) => {
    const target = targets.shift()
    if (target === undefined) return hf
    const to = await open(target)
    await hf.close()
    await moveStore({ from, to })
    from = to
    return client(to)
  })
})

test('a cancellation, a needed key, a needed parent and a replaced input hold in every store', async () => {
  let from = await open('sqlite')
  let hf = await client(from)
  const shop = openShop()
  const [cancelled, redriven] = [await hf.enqueue(shop.order, 'A'), await hf.enqueue(shop.order, 'B', KEY)]
  const debounce = { key: 'c', wait: 0 }
  const replaced = await hf.enqueue(shop.order, 'old C', { debounce })
  await shop.fail(hf)
  await hf.redrive(redriven.id)
  await hf.cancel(cancelled.id)
  const parent = await hf.enqueue(shop.order, 'C', { debounce })
  await hf.enqueue(shop.order, 'D', { after: parent, delay: '1d' })
  await shop.run(hf)
  await hf.purge('default', { state: 'cancelled' })
  const ledger = [...shop.ledger]
  for (const target of ['redis', 'postgres', 'sqlite']) {
    const to = await open(target)
    await hf.close()
    await moveStore({ from, to })
    from = to
    hf = await client(to)
    expect(await hf.redrive([cancelled.id, replaced.id])).toMatchObject({ done: 0, skipped: 2 })
    expect(await hf.get(cancelled.id)).toMatchObject({ cancelled: true })
    await expect(hf.replay(cancelled.id, { resume: true })).rejects.toThrow('onCancelled')
    await expect(hf.remove(redriven.id)).rejects.toThrow('idempotency key')
    await expect(hf.remove(parent.id)).rejects.toThrow('its child')
    await shop.run(hf)
    expect(shop.ledger).toEqual(ledger)
  }
})
