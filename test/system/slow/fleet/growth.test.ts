/**
 * Checks that a job and an idle worker cost the store about the same in a fleet three times as large. The fleet benchmark
 * counts the calls and bytes. Both sizes run at once, so that they see the same load.
 */
import { beforeAll, describe, expect, test } from 'vitest'
import { defaults, run } from '../../../../bench/scenario/fleet.mjs'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { startVirtualPostgres } from './virtual-postgres.ts'

const [SMALL, LARGE] = [10, 30]
const GROWTH_MAX = 1.5
/** The cost of a job is what remains after subtracting the idle traffic, which varies by this share between windows. */
const IDLE_NOISE = 0.25
/** A round of maintenance may fall into the window of only one fleet. In 5 s, its calls would add over one per job. */
const SECONDS = 15
const MEASURE_MS = 600_000

const inRealTime = (server: RedisServer | RedisCluster) => ({
  server,
  waitsAfterBlock: true,
  stop: () => server.stop(),
})

const STORES = {
  redis: async () => inRealTime(await RedisServer.start()),
  'redis-cluster': async () => inRealTime(await RedisCluster.start({ replicas: 0, nodeTimeoutMs: 15_000 })),
  // More workers step in if a claim takes over 50 ms, so real time would measure the speed of the machine.
  postgres: () => startVirtualPostgres({ max_connections: 12 * (LARGE + 2), fsync: 'off' }),
}
/** The workloads of one group run in turn. */
const GROUPS = [
  ['plain', 'delayed', 'sequences', 'limited', 'scheduled'],
  ['topics', 'streams'],
]

const figures = new Map<string, number>()

async function measure(store: keyof typeof STORES, workers: number, workloads: readonly string[]): Promise<void> {
  const { stop, ...setup } = await STORES[store]()
  const load = { workers, seconds: SECONDS, rate: 4, payloadBytes: 100, workloads: ['idle', ...workloads] }
  const options = { ...defaults, ...setup, ...load }
  const { extra } = await run(options).finally(stop)
  for (const [name, value] of Object.entries<number>(extra)) figures.set(`${store} ${workers} ${name}`, value)
}

async function measureAtOnce(stores: readonly (keyof typeof STORES)[]): Promise<void> {
  const runs = stores.flatMap((store) =>
    GROUPS.flatMap((workloads) => [SMALL, LARGE].map((workers) => measure(store, workers, workloads))),
  )
  // Every run stops its server before a failure is reported.
  await Promise.allSettled(runs)
  await Promise.all(runs)
}

function checkGrowthOn(store: keyof typeof STORES): void {
  const read = (workers: number, name: string): number => figures.get(`${store} ${workers} ${name}`) ?? Number.NaN

  describe.each(['Calls', 'Bytes'])('%s grow by at most half', (unit) => {
    test.each(['limited', 'topics', 'streams'])('per idle worker: %s', (workload) => {
      const name = `${workload}.idle${unit}`
      expect(read(LARGE, name)).toBeLessThanOrEqual(GROWTH_MAX * read(SMALL, name))
    })

    test.each(GROUPS.flat())('per job: %s', (workload) => {
      const name = `${workload}.added${unit}`
      const idlePerJob = (LARGE * read(LARGE, `${workload}.idle${unit}`)) / read(LARGE, `${workload}.throughput`)
      expect(read(LARGE, name)).toBeLessThanOrEqual(GROWTH_MAX * read(SMALL, name) + IDLE_NOISE * idlePerJob)
    })
  })
}

describe.each([
  ['real', ['redis', 'redis-cluster']],
  ['virtual', ['postgres']],
] as const)('in %s time', (_time, stores) => {
  beforeAll(() => measureAtOnce(stores), MEASURE_MS)
  describe.each(stores)(`from ${SMALL} to ${LARGE} workers on %s`, checkGrowthOn)
})
