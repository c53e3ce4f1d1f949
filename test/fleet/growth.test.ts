/**
 * Checks that a job and an idle worker cost the store about the same in a fleet three times as large. The fleet benchmark
 * counts the calls and bytes. Both sizes run at once, so that they see the same load.
 */
import { beforeAll, describe, expect, test } from 'vitest'
import { defaults, run } from '../../bench/scenario/fleet.mjs'
import { PostgresServer } from '../support/servers/postgres-server.ts'
import { RedisCluster } from '../support/servers/redis-cluster.ts'
import { RedisServer } from '../support/servers/redis-server.ts'

const [SMALL, LARGE] = [10, 30]
const GROWTH_MAX = 1.5
/** The cost of a job is what remains after subtracting the idle traffic, which varies by this share between windows. */
const IDLE_NOISE = 0.25
const MEASURE_MS = 600_000

const STORES = {
  redis: () => RedisServer.start(),
  'redis-cluster': () => RedisCluster.start({ replicas: 0, nodeTimeoutMs: 15_000 }),
  postgres: () => PostgresServer.start({ settings: { max_connections: 6 * (LARGE + 2), fsync: 'off' } }),
}
/** The workloads of one group run in turn. */
const GROUPS = [
  ['plain', 'delayed', 'sequences', 'limited', 'scheduled'],
  ['topics', 'streams'],
]

/**
 * On PostgreSQL, more workers step in if a claim takes over 50 ms, so these counts depend on the machine's speed. The
 * tests of peers and of partition hints check them without a real clock or without load.
 */
const DEPEND_ON_SPEED = ['plain', 'delayed', 'sequences', 'scheduled', 'topics']
const measuredOn = (store: string, workloads: readonly string[]) =>
  workloads.filter((name) => store !== 'postgres' || !DEPEND_ON_SPEED.includes(name))

const figures = new Map<string, number>()

async function measure(store: keyof typeof STORES, workers: number, workloads: readonly string[]): Promise<void> {
  const server = await STORES[store]()
  const options = { ...defaults, server, workers, rate: 4, payloadBytes: 100, workloads: ['idle', ...workloads] }
  const { extra } = await run({ ...options, waitsAfterBlock: true }).finally(() => server.stop())
  for (const [name, value] of Object.entries<number>(extra)) figures.set(`${store} ${workers} ${name}`, value)
}

async function measureAtOnce(stores: readonly (keyof typeof STORES)[]): Promise<void> {
  const runs = stores.flatMap((store) =>
    GROUPS.flatMap((workloads) =>
      [SMALL, LARGE].map((workers) => measure(store, workers, measuredOn(store, workloads))),
    ),
  )
  // Every run stops its server before a failure is reported.
  await Promise.allSettled(runs)
  await Promise.all(runs)
}

beforeAll(async () => {
  await measureAtOnce(['redis', 'redis-cluster'])
  // Workers on an overloaded machine stop resting, and PostgreSQL needs the most CPU.
  await measureAtOnce(['postgres'])
}, MEASURE_MS)

describe.each(Object.keys(STORES))(`from ${SMALL} to ${LARGE} workers on %s`, (store) => {
  const read = (workers: number, name: string): number => figures.get(`${store} ${workers} ${name}`) ?? Number.NaN

  describe.each(['Calls', 'Bytes'])('%s grow by at most half', (unit) => {
    test.each(measuredOn(store, ['limited', 'topics', 'streams']))('per idle worker: %s', (workload) => {
      const name = `${workload}.idle${unit}`
      expect(read(LARGE, name)).toBeLessThanOrEqual(GROWTH_MAX * read(SMALL, name))
    })

    test.each(measuredOn(store, GROUPS.flat()))('per job: %s', (workload) => {
      const name = `${workload}.added${unit}`
      const idlePerJob = (LARGE * read(LARGE, `${workload}.idle${unit}`)) / read(LARGE, `${workload}.throughput`)
      expect(read(LARGE, name)).toBeLessThanOrEqual(GROWTH_MAX * read(SMALL, name) + IDLE_NOISE * idlePerJob)
    })
  })
})
