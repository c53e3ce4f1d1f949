// Reads what a run has left in the store and in the journals.
import { readRecords } from '../../stress/journal.mjs'
import { defineFeatures, STEPS } from './features.mjs'
import { readEffects } from './orders.mjs'
import { PRODUCERS } from './plan.mjs'
import { openLedger } from './shop.mjs'

const HAS_OUTPUT = ['workflow', 'caller', 'order']

export async function listJobs(hf, filter) {
  const jobs = []
  let cursor = null
  do {
    const page = await hf.list({ ...filter, limit: 500, cursor })
    jobs.push(...page.jobs)
    cursor = page.cursor
  } while (cursor !== null)
  return jobs
}

export async function readRun(holdfast, hf, { store, fleet, folder }) {
  const listed = await listJobs(hf)
  const jobs = await Promise.all(listed.map((job) => (HAS_OUTPUT.includes(job.type) ? hf.get(job.id) : job)))
  const { cart, audit } = defineFeatures(holdfast)
  const stateOf = async (entity, key) => (await hf.entity(entity, key).state()) ?? []
  const entities = []
  for (const key of PRODUCERS) entities.push({ key, cart: await stateOf(cart, key), audit: await stateOf(audit, key) })
  const journals = ['runs', 'acks', 'takes', 'ticks', ...STEPS].map((name) => [name, readRecords(folder, name)])
  return {
    accepted: fleet.producers.flatMap((producer, index) =>
      producer.events('accepted').map((job) => ({ ...job, producer: PRODUCERS[index], pid: producer.pid })),
    ),
    jobs,
    entities,
    effects: readEffects(folder),
    sold: fleet.producers.flatMap((producer) => producer.events('sold')),
    shopCalls: openLedger(folder).readAll(),
    ledger: (await store.query?.('SELECT number FROM ledger')) ?? [],
    accounts: (await store.query?.('SELECT id, bookings FROM account')) ?? [],
    ...Object.fromEntries(journals),
  }
}
