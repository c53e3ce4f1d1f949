/** Measures how soon another worker takes over the partition of a dead worker, with default settings. */
import { pino } from 'pino'
import { beforeAll, expect, test } from 'vitest'
import { connectWith, type Holdfast } from '#dist/src/client/client.js'
import { handle } from '#dist/src/definitions/handler.js'
import { defineJob } from '#dist/src/definitions/job-definition.js'
import { loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { SeededRandom } from '../../support/simulation/random.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { FaultyBackend, NO_FAULTS, SimulatedStore } from './faulty-backend.ts'

const CUSTOMERS = 8
const order = defineJob<number>('order', { topic: 'orders', key: (customer) => customer })

// Load the module first, or virtual time would advance during the import.
beforeAll(() => loadRendezvous().then(() => undefined))

/** Kills one of two workers `afterMs` after the enqueue. Returns the time until the other has run all jobs. */
async function takeoverMs(afterMs: number, seed: number): Promise<number> {
  const random = new SeededRandom(seed)
  const world = new World({ tieBreak: random.fork() })
  const store = new SimulatedStore(world)
  const changes = [{ topic: 'orders', partitions: 16, kind: 'register' as const }]
  store.execute('topic.describe', { changes, backlogs: [] }, { origin: 'operator', copy: 0 })
  const connect = (name: string) => {
    const [process, thread] = [world.process(name), world.process(`${name}.thread`)]
    const backend = new FaultyBackend(process, store, { faults: NO_FAULTS, random, hasCostlyCalls: false, thread })
    const options = { logger: pino({ level: 'silent' }) }
    const client: Holdfast = connectWith({ backend, clock: process, timers: process, random, options })
    return { process, thread, client }
  }
  const [dying, other] = [connect('dying'), connect('other')]
  const held: number[] = []
  const done: number[] = []
  const hang = handle(order, (customer) => {
    held.push(customer)
    return new Promise<void>(() => {})
  })
  const work = handle(order, (customer) => {
    done.push(customer)
  })
  void dying.client.worker({ id: 'dying', handlers: [hang] })
  void other.client.worker({ id: 'other', handlers: [work] })
  // By then both workers have their partitions, and neither claims from all of them.
  await world.run(11_000)
  void other.client.enqueueMany(Array.from({ length: CUSTOMERS }, (_, input) => ({ job: order, input })))
  await world.run(world.time + afterMs)
  expect(held.length).toBeGreaterThan(0)
  expect(held.length + done.length).toBe(CUSTOMERS)
  for (const each of [dying.process, dying.thread]) each.kill()
  const diedAt = world.time
  await world.run(diedAt + 60_000, () => done.length === CUSTOMERS)
  return world.time - diedAt
}

test('a partition resumes within 15 s after its worker dies', async () => {
  const times: number[] = []
  for (let step = 0; step < 50; step += 1) times.push(await takeoverMs(5_000 + 125 * step, step))
  expect(times.filter((ms) => ms > 15_000)).toEqual([])
})
