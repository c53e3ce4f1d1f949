// Commits an order and its event in one PostgreSQL transaction, while billing consumes the events. The shop is killed
// repeatedly. In the end each order has one event and one invoice, and a declined order has neither.
// Run, with pg installed: DATABASE_URL=postgres://localhost/shop node examples/outbox-to-stream.mjs
// It creates a temporary schema and drops it afterwards.
import { fork } from 'node:child_process'
import { randomBytes, randomInt } from 'node:crypto'
import { on, once } from 'node:events'
import { setTimeout } from 'node:timers/promises'
import { connect } from 'holdfast'
import pg from 'pg'

const ORDERS = 200
const KILLS = 3

const connectionString = process.env.DATABASE_URL
if (!connectionString) {
  console.error('DATABASE_URL: expected a PostgreSQL URL, such as postgres://localhost/shop')
  process.exit(2)
}
const schema = process.env.SHOP_SCHEMA ?? `shop_${randomBytes(4).toString('hex')}`
const url = new URL(connectionString)
url.searchParams.set('schema', schema)
const hf = await connect(url.href)
const pool = new pg.Pool({
  connectionString,
  connectionTimeoutMillis: 5000,
  keepAlive: true,
  keepAliveInitialDelayMillis: 10_000,
})
// Without these two listeners, a lost connection ends the process.
pool.on('error', (error) => console.error(`an idle connection was lost: ${error.message}`))
pool.on('connect', (client) => client.on('error', () => {})) // its queries reject with the error
const orders = hf.stream('orders', { partitions: 4 })

async function place(client, id) {
  const customer = `customer-${id % 7}`
  await client.query('BEGIN')
  const added = await client.query(`INSERT INTO ${schema}.orders VALUES ($1, $2) ON CONFLICT DO NOTHING`, [
    id,
    customer,
  ])
  if (added.rowCount === 1) await hf.publishTx(client, 'orders', 'order_created', { id }, { key: customer })
  // Every tenth payment is declined, which rolls back both the order and its event.
  await client.query(id % 10 === 0 ? 'ROLLBACK' : 'COMMIT')
}

/** Events can be redelivered after a crash. Their partition and offset identify the ones already billed. */
async function bill(events) {
  for (const { partition, offset, value } of events)
    await pool.query(`INSERT INTO ${schema}.invoices VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, [
      partition,
      offset,
      value.id,
    ])
}

async function shop() {
  await orders.consume('billing', bill, { id: 'shop', lease: '2s', poll: '100ms' })
  const client = await pool.connect()
  const { rows } = await client.query(`SELECT coalesce(max(id), 0) AS last FROM ${schema}.orders`)
  for (let id = rows[0].last + 1; id <= ORDERS; id += 1) {
    await place(client, id)
    process.send(id)
  }
  client.release()
  while ((await orders.lag('billing')) > 0) await setTimeout(50)
}

async function killAndCount() {
  await pool.query(`
    CREATE TABLE ${schema}.orders (id integer PRIMARY KEY, customer text NOT NULL);
    CREATE TABLE ${schema}.invoices (partition integer, "offset" bigint, order_id integer NOT NULL, PRIMARY KEY (partition, "offset"))`)
  const start = () => fork(import.meta.filename, { env: { ...process.env, SHOP_SCHEMA: schema } })
  for (let kill = 1; kill <= KILLS; kill += 1) {
    const child = start()
    const exited = once(child, 'exit')
    const at = kill * 40 + randomInt(20)
    for await (const [id] of on(child, 'message', { close: ['exit'] })) if (id >= at) break
    child.kill('SIGKILL')
    await exited
    console.log(`the shop was killed after order ${at}`)
  }
  await once(start(), 'exit')
  const count = async (from) => (await pool.query(`SELECT count(*) FROM ${schema}.${from}`)).rows[0].count
  const [{ partitions }] = await hf.streams()
  const events = partitions.reduce((sum, { end }) => sum + end, 0)
  console.log(`${await count('orders')} orders, ${events} events, ${await count('invoices')} invoices`)
  console.log(
    `orders without an invoice: ${await count(`orders WHERE id NOT IN (SELECT order_id FROM ${schema}.invoices)`)}`,
  )
}

const isShop = process.env.SHOP_SCHEMA !== undefined
await (isShop ? shop() : killAndCount())
await hf.close()
if (!isShop) await pool.query(`DROP SCHEMA ${schema} CASCADE`)
await pool.end()
