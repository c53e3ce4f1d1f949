// One worker process of a run. Apart from its leases, it uses the default settings.
import { setTimeout as sleep } from 'node:timers/promises'
import { shopHandlers } from '../../../support/shop/orders.mjs'
import { recordingHandlers } from '../../stress/handlers.mjs'
import { CONNECT_OPTIONS } from '../../stress/workload.mjs'
import { blockEventLoop, readSettings, report, serve } from '../hosts/program.mjs'
import { openManualTransactions } from '../manual-pool.mjs'
import { retrying } from '../retrying.mjs'
import { defineProbe, featureHandlers } from './features.mjs'
import { orderHandlers } from './orders.mjs'
import { openLedger } from './shop.mjs'

const { entry, url, poolUrl, folder, name } = readSettings()
const holdfast = await import(entry)
serve({ block: blockEventLoop })

const hf = await retrying(() => holdfast.connect(url, CONNECT_OPTIONS))
const [backlog, features] = [recordingHandlers(holdfast, { folder, jobs: 0 }), featureHandlers(holdfast, folder)]
features.handlers.push(
  holdfast.handle(defineProbe(holdfast, name), () => {}),
  ...orderHandlers(holdfast, folder),
  ...shopHandlers(holdfast, openLedger(folder), () => sleep(100)),
)
const transactions = poolUrl ? { transaction: openManualTransactions(poolUrl) } : {}
for (const { handlers, onCompleted } of [backlog, features]) {
  const worker = await retrying(() => hf.worker({ handlers, concurrency: 8, lease: '10s', ...transactions }))
  worker.on('completed', onCompleted)
}
report('working')
