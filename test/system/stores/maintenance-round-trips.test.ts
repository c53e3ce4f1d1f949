/** Maintenance is one store call with a deadline, so it must not spend a round trip on each of many queues. */
import { connect, type Holdfast } from 'holdfast'
import { Redis } from 'ioredis'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { RedisStage } from '../../support/redis/stage.ts'
import { PostgresServer } from '../../support/servers/postgres-server.ts'
import { silent } from '../../support/silent.ts'

const QUEUES = Array.from({ length: 200 }, (_, n) => `queue${n}`)
/** With the store 50 ms away, these take half of the deadline. */
const ROUND_TRIPS_MAX = 100

afterEach(() => vi.restoreAllMocks())

/** Counts the longest chain of requests in which each was sent after the reply to the one before it. */
class RoundTrips {
  count = 0
  requests = 0
  inFlightMax = 0
  #inFlight = 0

  watch<Name extends string>(prototype: Record<Name, (...args: never[]) => unknown>, name: Name): void {
    const send = prototype[name]
    const track = (reply: unknown): unknown => {
      const position = this.count + 1
      const onReply = (): void => {
        this.#inFlight -= 1
        this.count = Math.max(this.count, position)
      }
      this.requests += 1
      this.#inFlight += 1
      this.inFlightMax = Math.max(this.inFlightMax, this.#inFlight)
      Promise.resolve(reply).then(onReply, onReply)
      return reply
    }
    vi.spyOn(prototype as Record<string, typeof send>, name as string).mockImplementation(function (
      this: unknown,
      ...args: never[]
    ) {
      return track(send.apply(this, args))
    } as never)
  }
}

async function openKeyedQueues(url: string): Promise<Holdfast> {
  const hf = await connect(url, { logger: silent })
  onTestFinished(() => hf.close())
  for (const queue of QUEUES) await hf.setPolicy(queue, { fair: true, maxPerKey: 1 })
  await hf.enqueueMany(QUEUES.map((queue) => ({ job: 'task', input: null, options: { queue, concurrencyKey: 'a' } })))
  // The first run loads scripts and opens connections.
  await hf.maintain()
  return hf
}

it('maintains 200 queues with limits per key in few round trips on Redis', async () => {
  const stage = new RedisStage()
  onTestFinished(() => stage.clear())
  const hf = await openKeyedQueues((await stage.server({ appendFsync: 'no' })).url)
  const trips = new RoundTrips()
  trips.watch(Redis.prototype, 'sendCommand')
  await hf.maintain()
  expect(trips.requests).toBeGreaterThan(QUEUES.length)
  expect(trips.count).toBeLessThanOrEqual(ROUND_TRIPS_MAX)
})

it('maintains 200 queues with limits per key in few round trips on PostgreSQL, on a part of the pool', async () => {
  const server = await PostgresServer.start()
  onTestFinished(() => server.stop())
  const hf = await openKeyedQueues(server.url)
  const trips = new RoundTrips()
  for (const name of ['query', 'readAll', 'transaction'] as const) trips.watch(PostgresDatabase.prototype, name)
  await hf.maintain()
  expect(trips.requests).toBeGreaterThan(QUEUES.length)
  expect(trips.count).toBeLessThanOrEqual(ROUND_TRIPS_MAX)
  expect(trips.inFlightMax).toBeLessThanOrEqual(4)
})
