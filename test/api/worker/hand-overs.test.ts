/** Checks that hand-overs between peers stay cheap. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { seeds } from '../../support/seeds.ts'
import { virtualFleet } from '../../support/virtual-fleet.ts'

const task = defineJob('task')

describe.each(seeds(1))('one-slot workers under a rate limit on PostgreSQL, seed %i', (seed) => {
  // Without a small burst, 20 jobs become ready at once, and each claim that takes one wakes further peers.
  it.each([
    { burst: 2, callsMax: 10 },
    { burst: 20, callsMax: 14 },
  ])('use every token with few calls, although they never poll (burst: $burst)', async ({ burst, callsMax }) => {
    const { connect, done, pass, counts } = virtualFleet('PostgreSQL', seed)
    let runs = 0
    for (let index = 0; index < 30; index += 1) {
      const { client, sleep } = connect(`w${index}`)
      const handlers = [handle(task, () => sleep(500).then(() => (runs += 1)))]
      await done(client.worker({ handlers, concurrency: 1, poll: '1h' }))
    }
    const { client } = connect('web')
    await pass(6_000)
    await done(client.setPolicy('default', { rate: { limit: 20, per: '1s', burst } }))
    await done(client.enqueueMany(Array.from({ length: 250 }, () => ({ job: task, input: null }))))
    await pass(4_000)
    const before = { runs, calls: counts.calls }
    await pass(5_000)
    expect(runs - before.runs).toBeGreaterThan(90)
    expect((counts.calls - before.calls) / (runs - before.runs)).toBeLessThan(callsMax)
  })
})
