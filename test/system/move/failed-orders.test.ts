/** What a redrive knows about a dead letter must survive `holdfast move`. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { FailedOrders } from '../../support/order-recovery.ts'
import { withClient } from './clients.ts'

const folder = temporaryFolder()

test('failed orders are recovered in the new store', async () => {
  const [from = '', to = ''] = ['from', 'to'].map((name) => `sqlite:${join(folder, name)}.db`)
  const orders = await withClient(from, (hf) => new FailedOrders().fail(hf))
  expect(await runInProcess(['move', '--url', from, '--to', to])).toMatchObject({ code: 0 })
  await withClient(to, (hf) => orders.recover(hf))
})
