// A shop publishes order events. Two billing consumers share them. A mail consumer joins later and reads from the
// start.
// Run: node examples/order-events.mjs
// It uses a new SQLite file. Set HOLDFAST_URL for another store, such as redis://127.0.0.1:6379.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, PermanentError } from 'holdfast'

process.env.HOLDFAST_LOG ??= 'silent'

const CUSTOMERS = ['Ada', 'Blaise', 'Carl', 'Dorothy', 'Emmy', 'Fermat', 'Grace', 'Hypatia']
const ORDERS = 10

const folder = mkdtempSync(join(tmpdir(), 'holdfast-'))
const namespace = folder.replace(/^.*holdfast-/, 'events-')
const hf = await connect(process.env.HOLDFAST_URL || `sqlite:${join(folder, 'events.db')}`, { namespace })
const orders = hf.stream('orders', { partitions: 4, keep: '30d' })

// Billing handles each customer's events in order. One customer cannot be billed yet.
const billed = new Map(CUSTOMERS.map((customer) => [customer, []]))
const by = new Set()
let isGraceKnown = false
const bill = (id) => async (events) => {
  for (const { value } of events) {
    if (value.customer === 'Grace' && value.order === 1 && !isGraceKnown) throw new PermanentError('no address')
    billed.get(value.customer).push(value.order)
    by.add(id)
  }
}
const options = { onPoison: 'skip', poll: '100ms' }
const consumers = [
  await orders.consume('billing', bill('one'), { ...options, id: 'one' }),
  await orders.consume('billing', bill('two'), { ...options, id: 'two' }),
]
const skipped = new Promise((resolve) => {
  for (const consumer of consumers) consumer.once('skipped', resolve)
})

// The producer. The key keeps the events of a customer in order.
for (let order = 1; order <= ORDERS; order += 1)
  await orders.publishMany(
    CUSTOMERS.map((customer) => ({ type: 'order_created', value: { customer, order }, key: customer })),
  )

const { jobId } = await skipped
while ((await orders.lag('billing')) > 0) await new Promise((resolve) => setTimeout(resolve, 20))
console.log(
  `${by.size} consumers have billed ${[...billed.values()].flat().length} of ${CUSTOMERS.length * ORDERS} events`,
)

// Events that failed are dead letters. Replaying them delivers them again.
isGraceKnown = true
await (await hf.replay(jobId)).result()
console.log(`after the replay: ${[...billed.values()].flat().length}`)
const isInOrder = (own) => own.every((order, index) => index === 0 || order > own[index - 1])
const inOrder = CUSTOMERS.filter((customer) => customer !== 'Grace' && isInOrder(billed.get(customer)))
console.log(`${inOrder.length} of the ${CUSTOMERS.length - 1} others in order`)

// The mail consumer starts late, reads in a loop, and still gets every event.
let letters = 0
for await (const _event of orders.each('mail')) {
  letters += 1
  if (letters === CUSTOMERS.length * ORDERS) break
}
console.log(`mail has read ${letters} events`)

await hf.close()
rmSync(folder, { recursive: true })
