// PostgreSQL's sessions, locks and pools after a host or a connection has vanished.
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../../stress/journal.mjs'
import { forgetFlows, vanish } from '../hosts/packets.mjs'
import { prepared, seconds } from '../wait.mjs'
import { acceptedBy, enqueue, expect, expectWithin, hasCompleted, produce, startApp } from './scene.mjs'

/** Without keep-alives, these recoveries take two hours. A sender gives up after a quarter of an hour. */
const RECOVERY_MS = 75_000
const BOOKER = { types: ['booking'], lease: '10s' }

const countSessions = async (store, condition) =>
  (await store.query(`SELECT FROM pg_stat_activity WHERE ${condition}`)).length

/** Starts a worker, and returns when its booking has locked the account. */
async function startBooking(scene, settings) {
  const { store } = scene
  await store.query('CREATE TABLE account AS SELECT 0 AS bookings')
  const app = await startApp(scene, 'booker', { worker: BOOKER, ...settings })
  const { id } = await enqueue(app, 'booking')
  const isInside = () => (settings.queryMs ? countSessions(store, "wait_event = 'PgSleep'") : app.events('started')[0])
  await prepared('the transaction has started', isInside)
  return { app, id }
}

async function expectBookedOnce({ store }, app, id) {
  const from = now()
  await expectWithin(RECOVERY_MS, 'the booking completes', () => hasCompleted(app, id))
  const [{ bookings }] = await store.query('SELECT bookings FROM account')
  expect(bookings === 1, `the account has ${bookings} bookings`)
  return `completed after ${seconds(now() - from)}`
}

export async function vanishedTransaction(scene) {
  const { app, id } = await startBooking(scene, { workMs: 600_000 })
  // The server must have the acknowledgement of its last reply, which the client's kernel delays.
  await sleep(1_000)
  await vanish(app.host)
  return expectBookedOnce(scene, await startApp(scene, 'heir', { worker: BOOKER }), id)
}

/** The server sends no keep-alives while a reply is unacknowledged, so only the reaper can end this session in time. */
export async function vanishedDuringStatement(scene) {
  const { app, id } = await startBooking(scene, { queryMs: 3_000 })
  await vanish(app.host)
  return expectBookedOnce(scene, await startApp(scene, 'heir', { worker: BOOKER }), id)
}

export async function vanishedSessions(scene) {
  const worker = await startApp(scene, 'worker', { worker: {}, workMs: 600_000 })
  await enqueue(worker)
  const count = (more = '') => countSessions(scene.store, `client_addr = '${worker.host.address}' ${more}`)
  await prepared('the lease thread has connected', () => count("AND application_name LIKE '% leases'"))
  const [sessions, from] = [await count(), now()]
  await vanish(worker.host)
  await expectWithin(2 * RECOVERY_MS, `the server ends all ${sessions} sessions`, async () => (await count()) === 0)
  return `${sessions} sessions ended after ${seconds(now() - from)}`
}

export async function poolFailover(scene) {
  const producer = await startApp(scene, 'producer', { connectsByPool: true, worker: {} })
  await produce(producer)
  await vanish(scene.store.primary)
  // A managed failover takes a while, and the pool fills with requests meanwhile.
  await sleep(20_000)
  await scene.store.replacePrimary()
  const from = now()
  const first = await expectWithin(20_000, 'an enqueue succeeds', () =>
    acceptedBy(producer).find(({ at }) => at > from),
  )
  return `enqueued after ${seconds(first.at - from)}`
}

const transactionFailover = (settings) => async (scene) => {
  const { app, id } = await startBooking(scene, settings)
  await sleep(1_000)
  await vanish(scene.store.primary)
  await scene.store.replacePrimary()
  return expectBookedOnce(scene, app, id)
}

export const failoverDuringStatement = transactionFailover({ queryMs: 4_000 })
/** The client sends no keep-alives while it waits for the acknowledgement of its next statement. */
export const failoverBetweenStatements = transactionFailover({ workMs: 4_000 })

export async function forgottenPool(scene) {
  const producer = await startApp(scene, 'producer')
  await enqueue(producer)
  producer.send('openConnections')
  await prepared('the pool is full', () => producer.events('opened').length > 0)
  const flows = await forgetFlows(producer.host)
  if (flows < 3) throw new Error(`The pool has opened only ${flows} connections.`)
  const { error } = await enqueue(producer)
  expect(error === undefined, `with ${flows} dead connections, the first enqueue failed with ${error}`)
}

/** The old primary keeps its sessions and rejects writes. The worker never polls, so it needs its notifications. */
export async function listenMoves(scene) {
  const { store } = scene
  const worker = await startApp(scene, 'worker', { worker: { poll: '1h' } })
  const first = await enqueue(worker)
  await prepared('the worker runs', () => hasCompleted(worker, first.id))
  await store.query('ALTER SYSTEM SET default_transaction_read_only = on')
  await store.query('SELECT pg_reload_conf()')
  await store.replacePrimary()
  const isListening = `client_addr = '${worker.host.address}' AND query ILIKE '%listen%'`
  await expectWithin(30_000, 'the worker listens on the new primary', () => countSessions(store, isListening))
  const { id } = await enqueue(await startApp(scene, 'producer'))
  await expectWithin(20_000, 'the worker is notified of a job', () => hasCompleted(worker, id))
}
