// Delivery is at least once: a handler can run again after a crash before its ack, or after a replay.
// To apply an effect only once, write it together with an idempotency key in one transaction of your own database.
// Run: node examples/idempotent-effects.mjs
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect, defineJob, handle, retry } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const folder = mkdtempSync(join(tmpdir(), 'holdfast-'))
const shop = new Database(join(folder, 'shop.db'))
shop.exec(`
  CREATE TABLE effect (key TEXT PRIMARY KEY) WITHOUT ROWID;
  CREATE TABLE payment (order_id TEXT NOT NULL, cents INTEGER NOT NULL);
`)
const remember = shop.prepare('INSERT INTO effect (key) VALUES (?) ON CONFLICT DO NOTHING')
const pay = shop.prepare('INSERT INTO payment (order_id, cents) VALUES (?, ?)')

/** Returns true if this call made the payment, and false if an earlier run already made it. */
const payOnce = shop.transaction(({ key, orderId, cents }) => {
  if (remember.run(key).changes === 0) return false
  pay.run(orderId, cents)
  return true
})

const charge = defineJob('charge', { retry: retry.immediate(5) })
const hf = await connect(`sqlite:${join(folder, 'jobs.db')}`)
let runs = 0

const worker = await hf.worker({
  handlers: [
    handle(charge, ({ orderId, cents }, ctx) => {
      runs += 1
      // Derive the key from the input, not the job id, because a replay is a new job with a new id.
      const didPay = payOnce({ key: `charge:${orderId}`, orderId, cents })
      // Fail at the worst moment: the payment is committed, but the job is not yet acknowledged.
      if (ctx.attempt < 4 && ctx.metadata?.calm !== true) throw new Error('died after the payment')
      return didPay ? 'paid' : 'was paid already'
    }),
  ],
})

const order = { orderId: 'A-17', cents: 4_200 }
const job = await hf.enqueue(charge, order, { idempotencyKey: 'charge:A-17' })
console.log(`attempt 4 returned: ${await job.result()}`)

// Enqueue the same order again without an idempotency key. There is still only one payment.
const twin = await hf.enqueue(charge, order, { metadata: { calm: true } })
console.log(`a second job returned: ${await twin.result()}`)

const { payments } = shop.prepare('SELECT count(*) AS payments FROM payment').get()
console.log(`${runs} runs, ${payments} payment`)

await worker.stop()
await hf.close()
shop.close()
rmSync(folder, { recursive: true })
process.exitCode = payments === 1 ? 0 : 1
