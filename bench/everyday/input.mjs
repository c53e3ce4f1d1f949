// The input of an everyday job: an order whose random ids keep a store from compressing it much.
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { machineTime } from '../machine-time.mjs'

const ITEM_BYTES = 100
const ID_LENGTH = 48
const BATCH = 500
export const WARM_UP_JOBS = 300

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

export async function enqueueInBatches(queue, inputs) {
  for (let from = 0; from < inputs.length; from += BATCH) await queue.addMany(inputs.slice(from, from + BATCH))
}

/** Does not wait for one enqueue before the next, so a slow store cannot lower the rate. */
export async function enqueueAtRate(queue, inputs, rate) {
  const startedAt = performance.now()
  const calls = []
  for (const [index, { items }] of inputs.entries()) {
    const wait = startedAt + (index * 1_000) / rate - performance.now()
    if (wait > 0) await sleep(wait)
    calls.push(queue.add({ items, sentAt: machineTime() }))
  }
  await Promise.all(calls)
}
