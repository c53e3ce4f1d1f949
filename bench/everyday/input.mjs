// The input of an everyday job: an order whose random ids keep a store from compressing it much.
import { randomBytes } from 'node:crypto'

const ITEM_BYTES = 100
const ID_LENGTH = 48
const BATCH = 500

/** An order with about `bytes` of JSON. */
export function orderOf(bytes) {
  const length = Math.ceil(bytes / ITEM_BYTES)
  const ids = randomBytes((length * ID_LENGTH) / 2).toString('hex')
  const itemOf = (_, index) => ({
    id: ids.slice(index * ID_LENGTH, (index + 1) * ID_LENGTH),
    name: `Product model ${index}`,
    price: (index * 5) / 2,
  })
  return { items: Array.from({ length }, itemOf) }
}

export const orders = (length, bytes) => Array.from({ length }, () => orderOf(bytes))

export async function fill(queue, { jobs, payloadBytes }) {
  for (let left = jobs; left > 0; left -= BATCH) await queue.addMany(orders(Math.min(BATCH, left), payloadBytes))
}
