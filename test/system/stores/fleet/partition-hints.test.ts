/** Tests which clients receive the hint about one partition of a topic or stream. The clients never poll. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, onTestFinished, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { streamHint } from '#dist/src/backends/protocol/index.js'
import { eventually } from '../../../support/event.ts'
import { openBackend as openPostgres } from '../../../support/postgres/support.ts'
import { claimOf, claimOne, complete, heartbeatOf, put } from '../../../support/protocol.ts'
import { openBackend as openRedis } from '../../../support/redis/support.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

const NAME = 'orders'
const PARTITIONS = [0, 1, 2, 3]
const RESTART_MS = 1_000
const STORES = [
  { name: 'redis', open: openRedis, start: () => RedisServer.start() },
  { name: 'redis-cluster', open: openRedis, start: () => RedisCluster.start({ replicas: 0 }) },
  { name: 'postgres', open: openPostgres, start: () => PostgresServer.start() },
]

interface Client {
  readonly backend: Backend
  hints: number
}

describe.each(STORES)('on $name', ({ open, start }) => {
  let server: Awaited<ReturnType<typeof start>>
  beforeAll(async () => {
    server = await start()
  })
  afterAll(() => server.stop())

  /** Returns a producer, and one registered client for each partition. */
  async function openFleet() {
    const namespace = `test-${randomUUID()}`
    const producer = await open(server.url, namespace)
    const clients = await Promise.all(
      PARTITIONS.map(async () => ({ backend: await open(server.url, namespace), hints: 0 })),
    )
    onTestFinished(async () => {
      await Promise.all([producer.close(), ...clients.map(({ backend }) => backend.close())])
    })
    const partitions = PARTITIONS.length
    await producer.call('stream.describe', { changes: [{ stream: NAME, partitions, keep: null }], names: [] })
    await producer.call('topic.describe', { changes: [{ topic: NAME, partitions, kind: 'register' }], backlogs: [] })
    const member = { record: '{}', since: 0, locks: [], unlocks: [], lockMs: 1_000 }
    for (const workers of PARTITIONS.map((index) => [heartbeatOf(`worker-${index}`)]))
      await producer.call('worker.heartbeat', { workers, stoppedWorkerIds: [], forgetAfterMs: 300_000, member })
    return { producer, clients }
  }

  /**
   * Sends until ten hints in a row have each reached all `receivers`, and the `others` have got at most `extraPerHint`
   * for each. The first rounds can fail, because clients get a hint whenever they start to listen.
   */
  async function expectHints(
    send: () => Promise<unknown>,
    receivers: Client[],
    others: Client[] = [],
    extraPerHint = 0,
  ) {
    const rounds = 10
    const hasArrived = () => receivers.every(({ hints }) => hints > 0)
    await eventually(async () => {
      for (const client of others) client.hints = 0
      for (let round = 0; round < rounds; round += 1) {
        for (const client of receivers) client.hints = 0
        await send()
        // A late hint only restarts the rounds.
        const restartAt = performance.now() + RESTART_MS
        await eventually(() => hasArrived() || performance.now() > restartAt, 'the hint arrives')
        if (!hasArrived()) return false
      }
      return others.reduce((sum, { hints }) => sum + hints, 0) <= rounds * extraPerHint
    }, 'the hints reach the expected clients')
  }

  describe('a stream event', () => {
    const listen = (client: Client, partition: number) =>
      client.backend.onJobsFinished(streamHint(NAME), () => client.hints++, partition)
    const publisher = (producer: Backend, partition: number) => () => {
      const events = [{ partition, type: 'placed', key: null, payload: '1' }]
      return producer.call('stream.publish', { stream: NAME, nonce: randomUUID(), resend: false, events })
    }

    test('wakes only the consumer of its partition, also after the partition has moved', async () => {
      const { producer, clients } = await openFleet()
      const [first, second, ...others] = clients
      const [stopFirst] = clients.map(listen)
      listen(first, 3)
      await expectHints(publisher(producer, 0), [first], [second, ...others])
      stopFirst()
      listen(second, 0)
      await expectHints(publisher(producer, 0), [second], [first, ...others])
      await expectHints(publisher(producer, 3), [first, others[1]], [second])
    })
  })

  describe('a topic job', () => {
    function own(client: Client, partition: number) {
      const subscription = client.backend.subscribe([NAME], () => {
        client.hints += 1
        // A worker claims, and is then idle again.
        for (const isIdle of [false, true]) subscription.want(isIdle)
      })
      subscription.watchPartitions?.([{ topic: NAME, partition, isOwner: true }])
      subscription.want(true)
      return subscription
    }

    /** Only the first job of a partition causes a hint, so each job is completed before the next. */
    const enqueuer = (producer: Backend) => async () => {
      await put(producer, { queue: NAME, keyHash: 0 })
      const request = { queues: [NAME], partitions: { [NAME]: PARTITIONS } }
      const acks = [complete(await claimOne(producer, request))]
      await producer.call('job.ackAndClaim', { acks, claims: [claimOf(request)], resend: false })
    }

    test('wakes the owner of its partition, and at most one standby', async () => {
      const { producer, clients } = await openFleet()
      clients.forEach(own)
      await expectHints(enqueuer(producer), clients.slice(0, 1), clients.slice(1), 1)
    })

    test('wakes the other workers if the owner is busy', async () => {
      const { producer, clients } = await openFleet()
      clients.map(own)[0].want(false)
      await expectHints(enqueuer(producer), clients.slice(1))
    })
  })
})
