/** `holdfast move` copies what links a redrive to its first id, and what spares a needed job. */
import { connect } from 'holdfast'
import { onTestFinished, test } from 'vitest'
import { moveStore } from '#dist/src/cli/move/move.js'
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
