/**
 * The previous release and the current build must read each other's state of a limited or fair queue on every store,
 * and take the same lock. The tests send claims directly, because either of two workers could get every job.
 */
import { join } from 'node:path'
import type * as holdfast from 'holdfast'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Claim, ClaimedJob } from '#dist/src/backends/protocol/index.js'
import type * as internals from '#dist/src/client/client-internals.js'
import { expectEventually } from '../../support/expect-eventually.ts'
import { claim, complete, sendAck } from '../../support/protocol.ts'
import { silent } from '../../support/silent.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST, useRelease } from '../stores/released/use-release.ts'

/** No token is refilled during a test. */
const per = '30d'

async function open(dist: string, url: string) {
  const build: typeof holdfast = await import(join(dist, 'src/index.js'))
  const { clientInternals }: typeof internals = await import(join(dist, 'src/client/client-internals.js'))
  const hf = await build.connect(url, { logger: silent })
  const { backend } = clientInternals(hf).engine.backend
  return {
    build,
    hf,
    claim: (queue: string, options?: Partial<Claim>) =>
      claim(backend, { queues: [queue], leaseMs: 600_000, ...options }),
    complete: (jobs: readonly ClaimedJob[]) => Promise.all(jobs.map((job) => sendAck(backend, complete(job)))),
  }
}

type Release = Awaited<ReturnType<typeof open>>

const numbered = (key: string, length: number): string[] => Array.from({ length }, (_, index) => `${key}${index}`)
const inputsOf = (jobs: readonly ClaimedJob[]): string[] => jobs.map(({ payload }) => JSON.parse(payload))

export function describeQueueLimits(version: string): void {
  const previousDist = useRelease(version)
  for (const [name, openStore] of Object.entries(CHAOS_STORES))
    describe(`queue limits on ${name}`, () => declareTests(previousDist, openStore))
}

function declareTests(previousDist: () => string, openStore: (typeof CHAOS_STORES)[string]): void {
  let store: Awaited<ReturnType<typeof openStore>>
  let current: Release
  let previous: Release

  beforeAll(async () => {
    store = await openStore()
    // The current build creates the store, so the release finds only the functions that this build installs.
    current = await open(CURRENT_DIST, store.url)
    previous = await open(previousDist(), store.url)
  }, 120_000)

  afterAll(async () => {
    await Promise.all([current?.hf.close({ deadline: 0 }), previous?.hf.close({ deadline: 0 })])
    await store?.stop()
  })

  /** The release enqueues the inputs a0 to a9 with the key `a`. The current build then does the same for `b`. */
  async function enqueueBacklog(queue: string): Promise<void> {
    for (const [key, { build, hf }] of Object.entries({ a: previous, b: current })) {
      const job = build.defineJob<string>('task', { queue, concurrencyKey: () => key })
      await hf.enqueueMany(numbered(key, 10).map((input) => ({ job, input })))
    }
  }

  test.each([
    ['maxInFlight', 4, 'a0 a1 a2 a3', 'a4 a5 a6 a7'],
    ['maxPerKey', 3, 'a0 a1 a2 b0 b1 b2', 'a3 a4 a5 b3 b4 b5'],
    ['rate', { limit: 4, per }, 'a0 a1 a2 a3', ''],
    ['ratePerKey', { limit: 3, per }, 'a0 a1 a2 b0 b1 b2', ''],
  ])('%s counts the claims of both releases', async (setting, value, ...rounds) => {
    for (const [name, first, second] of [
      ['upgrade', previous, current],
      ['rollback', current, previous],
    ] as const) {
      const queue = `${setting}-${name}`
      await first.hf.setPolicy(queue, { [setting]: value })
      await enqueueBacklog(queue)
      for (const expected of rounds) {
        const jobs = [...(await first.claim(queue)), ...(await second.claim(queue))]
        const racing = [first, second, first, second].map((release) => release.claim(queue, { limit: 2 }))
        jobs.push(...(await Promise.all(racing)).flat())
        // A racing claim may give up on the lock, so each release also asks for the rest alone.
        for (const release of [first, second]) jobs.push(...(await release.claim(queue, { limit: 20 })))
        expect(inputsOf(jobs).sort().join(' '), queue).toBe(expected)
        await second.complete(jobs)
      }
    }
  })

  test('each release reads the pause of a key that has used its rate limit', async () => {
    await current.hf.setPolicy('paused', { ratePerKey: { limit: 3, per } })
    await enqueueBacklog('paused')
    await current.claim('paused', { limit: 20 })
    await current.hf.pause('paused', { key: 'a', by: 'Ada', reason: 'audit' })
    await previous.hf.pause('paused', { key: 'b', by: 'Ada', reason: 'audit' })
    const pause = { by: 'Ada', reason: 'audit', since: expect.any(Number) }
    for (const { hf } of [previous, current])
      expect((await hf.keys('paused')).keys.map((key) => key.pause)).toEqual([pause, pause])
    await previous.hf.resume('paused', { key: 'a' })
    await current.hf.resume('paused', { key: 'b' })
    for (const release of [previous, current]) expect(await release.claim('paused')).toEqual([])
  })

  test('each release continues a blocked key in order', async () => {
    await current.hf.setPolicy('ordered', { maxPerKey: 1 })
    await enqueueBacklog('ordered')
    for (const [index, release] of [current, previous, current, previous].entries()) {
      const jobs = await release.claim('ordered', { limit: 20 })
      expect(inputsOf(jobs).sort()).toEqual([`a${index}`, `b${index}`])
      await release.complete(jobs)
    }
  })

  test('each release continues the weighted round of the other', async () => {
    await previous.hf.setPolicy('fair', { fair: true })
    await current.hf.setKeyPolicy('fair', 'b', { weight: 2 })
    await enqueueBacklog('fair')
    const started: string[] = []
    // A round has three jobs, so each release gets every position in it.
    for (let round = 1; round <= 4; round += 1) {
      for (let turn = 0; turn < 3; turn += 1)
        started.push(...inputsOf(await (started.length % 2 === 0 ? previous : current).claim('fair')))
      expect(started.filter((input) => input.startsWith('a'))).toEqual(numbered('a', round))
      expect(started.filter((input) => input.startsWith('b'))).toEqual(numbered('b', 2 * round))
    }
  })

  test('workers of the release with different handlers share a queue, also with a current worker', async () => {
    const queue = 'shared'
    const services = Object.entries({ mail: previous, report: current, invoice: previous })
    // Each worker finds its jobs behind those of the services that have not started yet.
    for (const [type, { build, hf }] of services.toReversed())
      await hf.enqueueMany(numbered(type, 3).map((input) => ({ job: build.defineJob<string>(type, { queue }), input })))
    for (const [type, { build, hf }] of services) {
      const started: string[] = []
      const handler = build.handle(build.defineJob<string>(type, { queue }), (input) => started.push(input))
      await hf.worker({ handlers: [handler], concurrency: 1 })
      await expectEventually(async () => started).toEqual(numbered(type, 3))
    }
    await expectEventually(() => current.hf.stats(queue)).toMatchObject({ counts: { completed: 9 } })
  })
}
