// Outages between a client and a store with one primary.
import { setTimeout as sleep } from 'node:timers/promises'
import { now } from '../../stress/journal.mjs'
import { dropOneWay, forgetIdleFlows, partition, vanish } from '../hosts/packets.mjs'
import { prepared, seconds } from '../wait.mjs'
import { enqueue, expect, expectWithin, hasCompleted, inspect, startApp } from './scene.mjs'

/** The sum of the manual's phases for the app's deadline of 3 s, rounded up. */
const SHUTDOWN_MS = 12_000
const RECOVERY_MS = 45_000

/** After a normal close, the kernel would keep sending the request until the network is back. */
export async function lateRequest(scene) {
  const producer = await startApp(scene, 'producer')
  await enqueue(producer)
  const heal = await dropOneWay(producer.host, scene.store.servers)
  const { error } = await enqueue(producer)
  expect(error !== undefined, 'an enqueue succeeded without a network')
  // A call can reject before the timeout of its last request.
  await sleep(6_000)
  await heal()
  await prepared(
    'no closed socket has unsent data',
    async () => !(await producer.host.connections('fin-wait-1')).length,
  )
  const { id } = await enqueue(producer)
  expect(id !== undefined, 'the producer has not recovered')
  const { jobs } = await (await inspect(scene)).list()
  expect(jobs.length === 2, 'the enqueue that had timed out arrived later')
}

/** The limit is shorter than the delay of the keep-alives. */
export async function idleLimit(scene) {
  await forgetIdleFlows(4)
  const [worker, producer] = [await startApp(scene, 'worker', { worker: {} }), await startApp(scene, 'producer')]
  for (let round = 0; round < 2; round += 1) {
    await enqueue(producer)
    await sleep(8_000)
    const { id, error } = await enqueue(producer)
    expect(error === undefined, `the first enqueue after a pause failed with ${error}`)
    await expectWithin(RECOVERY_MS, 'the job completes', () => hasCompleted(worker, id))
  }
}

export async function shutdownInPartition(scene) {
  const leaving = await startApp(scene, 'leaving', { worker: { lease: '10s' }, workMs: 600_000 })
  const { id } = await enqueue(leaving)
  await prepared('the job has started', () => leaving.events('started').length > 0)
  const next = await startApp(scene, 'next', { worker: {} })
  await partition(leaving.host, scene.store.servers)
  const from = now()
  leaving.signal('SIGTERM')
  await expectWithin(SHUTDOWN_MS, 'the process exits', () => leaving.exit !== null)
  const note = `exited after ${seconds(now() - from)}`
  expect(leaving.exit === 0, `the process exited with ${leaving.exit}`)
  await expectWithin(RECOVERY_MS, 'another worker completes the job', () => hasCompleted(next, id))
  return note
}

/** The only worker fires the schedules, and runs the first job of a partition. */
export async function vanishedOwner(scene) {
  const worker = { types: ['ordered', 'tick'], concurrency: 100 }
  const owner = await startApp(scene, 'owner', { worker, workMs: 600_000 })
  owner.send('schedule')
  const ids = [(await enqueue(owner, 'ordered')).id, (await enqueue(owner, 'ordered')).id]
  const isBusy = (started) => started.some(({ id }) => id === ids[0]) && started.some((job) => job.scheduledFor)
  await prepared('the first job and a tick have started', () => isBusy(owner.events('started')))
  await vanish(owner.host)
  const [from, vanishedOn] = [now(), Date.now()]
  const heir = await startApp(scene, 'heir', { worker })
  const hasNewTick = () => heir.events('started').some(({ scheduledFor }) => scheduledFor > vanishedOn)
  await expectWithin(RECOVERY_MS, 'the schedule continues', hasNewTick)
  await expectWithin(RECOVERY_MS, 'the partition continues', () => hasCompleted(heir, ids[1]))
  const order = heir.events('started').flatMap(({ id }) => (ids.includes(id) ? [id] : []))
  expect(String(order) === String(ids), `the partition ran in the order ${order}`)
  return `recovered after ${seconds(now() - from)}`
}
