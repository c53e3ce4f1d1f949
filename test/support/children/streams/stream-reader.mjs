// Reads ten events of a group, works on seven of them, acknowledges five, and waits to be killed.
import { connect, say } from '../store.mjs'

const orders = (await connect()).stream('orders')
const events = await orders.readNext('billing', 10)
for (const [index, event] of events.slice(0, 7).entries()) {
  say('worked', event.offset)
  if (index < 5) await orders.ack('billing', event)
}
say('waits')
