/** Checks that hand-overs between peers stay cheap, and that a locked queue or a stopping worker loses none. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { ClaimTimer } from '#dist/src/actors/dispatch/claim-timer.js'
import { markOf } from '#dist/src/backends/postgres/notify/channel.js'
import { Responder } from '#dist/src/backends/postgres/notify/responder.js'
import { seeds } from '../../support/seeds.ts'
import { World } from '../../support/simulation/virtual-time.ts'
import { settledAt } from '../../support/virtual-client.ts'
import { virtualFleet } from '../../support/virtual-fleet.ts'

const task = defineJob('task')

describe.each(seeds(1))('one-slot workers under a rate limit on PostgreSQL, seed %i', (seed) => {
  it('use every token with few calls, although they never poll', async () => {
    const { connect, done, pass, counts } = virtualFleet('PostgreSQL', seed)
    let runs = 0
    for (let index = 0; index < 30; index += 1) {
      const { client, sleep } = connect(`w${index}`)
      const handlers = [handle(task, () => sleep(500).then(() => (runs += 1)))]
      await done(client.worker({ handlers, concurrency: 1, poll: '1h' }))
    }
    const { client } = connect('web')
    await pass(6_000)
    await done(client.setPolicy('default', { rate: { limit: 20, per: '1s' } }))
    await done(client.enqueueMany(Array.from({ length: 250 }, () => ({ job: task, input: null }))))
    await pass(4_000)
    const before = { runs, calls: counts.calls }
    await pass(5_000)
    expect(runs - before.runs).toBeGreaterThan(90)
    expect((counts.calls - before.calls) / (runs - before.runs)).toBeLessThan(10)
  })
})

function virtualProcess() {
  const world = new World()
  const process = world.process('worker')
  const pass = (ms: number) => settledAt(world, new Promise<void>((resolve) => process.set(resolve, ms)))
  return {
    env: {
      clock: process,
      timers: process,
      random: { next: () => 0, bytes: (count: number) => new Uint8Array(count) },
    },
    pass,
  }
}

it('a worker keeps watching due times after it has found the queue locked', async () => {
  const { env, pass } = virtualProcess()
  const wakeUps = { groupSize: 8, isReliable: true, setEnabled: () => {} }
  let claims = 0
  const timer = new ClaimTimer({ env, wakeUps, pollMs: 3_600_000, isPoller: () => false } as never, {
    canStandIn: () => true,
    onTimer: () => (claims += 1),
  })
  const reachDueTime = () => {
    const now = env.clock.monotonic()
    timer.onCallSent(false)
    timer.wait({ dueAt: now + 100, checkAt: Infinity, scannedAt: now }, true)
    return pass(1_000)
  }
  await reachDueTime()
  timer.onClaimed({ jobs: [], deadlined: [], more: false, dueInMs: null, unavailable: ['default'] }, false, Infinity)
  await reachDueTime()
  expect(claims).toBe(2)
})

it.each([true, false])('a stopping worker wakes a peer unless its receipt has arrived (%s)', async (hasArrived) => {
  const { env, pass } = virtualProcess()
  const sent: (readonly string[])[] = []
  const responder = new Responder({
    ...env,
    group: { name: 'group', size: () => 8, canStandIn: () => true, othersIn: () => [], knownOthersIn: () => [] },
    notify: (names) => sent.push(names),
    deliver: () => {},
    isIdle: () => true,
    hasMissedHint: () => false,
  })
  responder.received([], ['default'])
  await pass(100)
  if (hasArrived) responder.received(sent.flat().map(markOf), [])
  responder.stop()
  expect(sent.slice(1)).toEqual(hasArrived ? [] : [['group\nwake']])
})
