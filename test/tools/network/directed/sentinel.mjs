// Clients follow the Sentinels. The window of a random run is too wide to show how soon they do.
import { setTimeout as sleep } from 'node:timers/promises'
import { repeats } from '../../stress/checker.mjs'
import { now } from '../../stress/journal.mjs'
import { partition } from '../hosts/packets.mjs'
import { prepared, seconds } from '../wait.mjs'
import { acceptedBy, enqueue, expect, expectWithin, findLost, hasCompleted, produce, startApp } from './scene.mjs'

/** A client asks once a second. Without that, it would stay on the old primary for 10 s or more. */
const FOLLOW_MS = 2_500
/** How long a split brain lasts after the Sentinels have switched. */
const SPLIT_MS = 12_000

async function expectFollowed(scene, producer, switchedAt) {
  producer.send('stop')
  const [accepted, lost] = [acceptedBy(producer), await findLost(scene, producer)]
  const lateMs = (lost.at(-1)?.at ?? switchedAt) - switchedAt
  const note = `lost ${lost.length} of ${accepted.length} jobs, the last ${seconds(lateMs)} after the switch`
  expect(lateMs < FOLLOW_MS, note)
  const later = accepted.filter(({ at }) => at > switchedAt + FOLLOW_MS)
  expect(later.length > 0, 'no enqueue succeeded after the switch')
  return note
}

export async function plannedFailover(scene) {
  const producer = await startApp(scene, 'producer')
  await produce(producer)
  await scene.store.startSwitchOver()
  const switchedAt = now()
  await scene.store.retirePrimary()
  return expectFollowed(scene, producer, switchedAt)
}

/** The clients reach every server. The first `behind` Sentinels are cut off with the old primary, and still name it. */
const splitBrainWith = (behind) => async (scene) => {
  const { primary, replicas, sentinels, replacePrimary, retirePrimary } = scene.store
  const app = await startApp(scene, 'early', { worker: { types: ['tick'] } })
  app.send('schedule')
  await produce(app)
  const informed = sentinels.slice(behind)
  const heal = await partition([primary, ...sentinels.slice(0, behind)], [...replicas, ...informed])
  await replacePrimary(informed)
  const [switchedAt, switchedOn] = [now(), Date.now()]
  const late = await startApp(scene, 'late', { worker: { types: ['tick'] } })
  await sleep(SPLIT_MS)
  await heal()
  await Promise.all([replacePrimary(), retirePrimary()])
  const ticks = [app, late].flatMap((each) => each.events('started')).map(({ scheduledFor: number }) => ({ number }))
  const repeated = [...repeats(ticks)].filter((tick) => tick > switchedOn + FOLLOW_MS)
  expect(repeated.length === 0, `${repeated.length} ticks ran twice after the switch`)
  return expectFollowed(scene, app, switchedAt)
}

export const splitBrain = splitBrainWith(0)
export const staleSentinel = splitBrainWith(1)

export async function silentSentinels(scene) {
  const producer = await startApp(scene, 'producer')
  await produce(producer)
  await partition(producer.host, scene.store.sentinels)
  const cutAt = now()
  await sleep(SPLIT_MS)
  const failed = producer.events('answer').find(({ error }) => error !== undefined)
  expect(failed === undefined, `an enqueue failed with ${failed?.error}`)
  expect(acceptedBy(producer).at(-1).at > cutAt + SPLIT_MS - FOLLOW_MS, 'the enqueues have stopped')
}

/** Renewals that went to the old primary would let the lease expire on the new one, and the job would run again. */
export async function blockedDuringFailover(scene) {
  const { primary, replicas, sentinels, replacePrimary } = scene.store
  const blockMs = 45_000
  const blocked = await startApp(scene, 'blocked', { worker: { lease: '18s' }, blockMs })
  const other = await startApp(scene, 'other')
  const { id } = await enqueue(other)
  await prepared('the job has started', () => blocked.events('started').length > 0)
  await primary.call('WAIT', 1, 0)
  await partition(primary, [...replicas, ...sentinels])
  await replacePrimary()
  const rival = await startApp(scene, 'rival', { worker: {} })
  const hasRival = () => rival.events('started').length > 0
  await expectWithin(blockMs + 15_000, 'the job completes', () => hasRival() || hasCompleted(blocked, id))
  expect(!hasRival(), 'the blocked worker lost its lease, and the job ran again')
}
