// One producer process of a run. It sends each kind of job in order, and repeats an enqueue until the store accepts it.
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../../stress/journal.mjs'
import { BURST, CONNECT_OPTIONS, defineJobs, KINDS, numberOf } from '../../stress/workload.mjs'
import { readSettings, report, serve } from '../hosts/program.mjs'
import { retrying } from '../retrying.mjs'
import { defineFeatures } from './features.mjs'
import { decide, defineOrders } from './orders.mjs'
import { PRODUCERS } from './plan.mjs'
import { runShop } from './shop.mjs'

/** The jobs of the stress workload that share a key. They are sent together, so that they compete. */
const GROUP = 5
const INTERVAL_MS = { plain: 400, group: 8_000, feature: 2_000 }
/** Some decisions arrive before the order waits for them, and some after it was suspended. */
const DECISION_MS = [500, 4_000]

const { entry, url, poolUrl, folder, name } = readSettings()
const holdfast = await import(entry)
const hf = await holdfast.connect(url, CONNECT_OPTIONS)
const [jobs, features] = [defineJobs(holdfast), { ...defineFeatures(holdfast), ...defineOrders(holdfast) }]
const position = PRODUCERS.indexOf(name)
let isStopping = false

/** No two producers share a number. They share no round either, and therefore no key. */
const ownNumber = (index) => index * PRODUCERS.length + position
const backlogNumber = (kind, index) => numberOf(kind, ownNumber(Math.floor(index / BURST)), index % BURST)
const keyed = (kind, number) => ({ idempotencyKey: `${kind}-${number}` })

/** `numbersAt` returns the numbers of the nth call, and `send` returns their jobs. */
async function produce(kind, intervalMs, numbersAt, send) {
  for (let call = 0; !isStopping; call += 1) {
    const numbers = numbersAt(call)
    let from
    const accepted = await retrying(() => {
      from = now()
      return send(numbers)
    })
    for (const [index, { id }] of accepted.entries())
      report('accepted', { kind, number: numbers[index], id, from, to: now() })
    await sleep(intervalMs)
  }
}

const enqueuing = (kind, job) => (numbers) =>
  hf.enqueueMany(numbers.map((input) => ({ job, input, options: keyed(kind, input) })))

async function produceGroups(kind, index) {
  await sleep((INTERVAL_MS.group * index) / KINDS.length)
  const numbersAt = (call) => Array.from({ length: GROUP }, (_, offset) => backlogNumber(kind, call * GROUP + offset))
  await produce(kind, INTERVAL_MS.group, numbersAt, enqueuing(kind, jobs[kind]))
}

async function produceOrders() {
  const decisions = []
  async function decideLater(order) {
    await sleep(DECISION_MS[decisions.length % DECISION_MS.length])
    let from
    await retrying(() => {
      from = now()
      return decide(hf, order)
    })
    report('decided', { ...order, from, to: now() })
  }
  async function send([number]) {
    const accepted = await hf.enqueue(features.order, number, keyed('order', number))
    decisions.push(decideLater({ id: accepted.id, number }))
    return [accepted]
  }
  await produce('order', INTERVAL_MS.feature, (call) => [ownNumber(call)], send)
  await Promise.all(decisions)
}

async function produceAll() {
  const produceFeature = (kind, send = enqueuing(kind, features[kind])) =>
    produce(kind, INTERVAL_MS.feature, (call) => [ownNumber(call)], send)
  const cart = hf.entity(features.cart, name)
  await Promise.all([
    produce('plain', INTERVAL_MS.plain, (call) => [backlogNumber('plain', call)], enqueuing('plain', jobs.plain)),
    ...KINDS.map(produceGroups),
    produceOrders(),
    runShop(holdfast, hf, { folder, numberAt: ownNumber, isStopping: () => isStopping }),
    ...['workflow', 'caller', ...(poolUrl ? ['booking'] : [])].map((kind) => produceFeature(kind)),
    produceFeature('cart', async ([number]) => [await cart.send('add', number, keyed('cart', number))]),
  ])
  report('finished')
}

serve({
  start: produceAll,
  stop() {
    isStopping = true
  },
})
