/**
 * Tests schedules under faults. A tick is atomic wherever the connection breaks, and concurrent ticks do not deadlock.
 */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { preparedName } from '#dist/src/backends/postgres/connection/exchange.js'
import { NOTIFY } from '#dist/src/backends/postgres/notify/notifier.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { failureOf } from '../../../support/failure-of.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'
import { isAnswered, isQuery, isQueryOf } from '../../../support/servers/postgres-traffic.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { addDue, changeSchedules, fireAll, jobOf } from '../../../support/ticks.ts'
import { type Place, severAt } from '../scenario/sever.ts'

let server: PostgresServer
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { fsync: 'off' } })
})
afterAll(() => server.stop())

const nameOf = (): string => `schedule-${randomBytes(6).toString('hex')}`

/** Whether a request belongs to the tick. A late NOTIFY from the previous tick and DISCARD PLANS do not. */
const isOfTick = (piece: Buffer): boolean =>
  isQuery(piece) && !piece.includes(preparedName(NOTIFY)) && !piece.includes('DISCARD PLANS')

/** The five requests of a tick. The last one is the COMMIT. */
const PLACES: readonly Place[] = [
  ...[1, 2, 3, 4].map((nth) => ({ nth, counts: isOfTick })),
  { nth: 1, counts: isQueryOf('COMMIT\0') },
]

it('a tick is atomic if its connection breaks at any request, and fires once when resent', async () => {
  const proxy = await FaultProxy.start({ upstream: server.port })
  const namespace = nameOf()
  const raw = await openBackend(server.url, namespace)
  const cut = await openBackend(`${server.urlOf({ port: proxy.port })}?connections=1&listen=off`, namespace)
  const seen: string[] = []
  for (const lost of ['request', 'reply'] as const) {
    for (const [index, place] of PLACES.entries()) {
      const id = `${lost}-${index}`
      await changeSchedules(raw, { id, from: null, to: { revision: 'r1', checkAt: 1, body: '' } })
      const jobs = [jobOf(id, 1), jobOf(id, 2, { queue: 'mail', idempotencyKey: id })]
      const ids = jobs.map((job) => job.id)
      const tick = { id, from: 'r1', to: { revision: 'r2', checkAt: null, body: '' }, jobs }
      // Reconnect first, because a new connection sends extra requests.
      await cut.call('store.health', {})
      severAt(proxy, place, lost, isAnswered)
      const { outcome } = await failureOf(changeSchedules(cut, tick))
      proxy.set('pass')
      const { schedules } = await raw.call('schedule.list', { ids: [id], due: false, after: null, limit: 1 })
      const isFired = schedules[0]?.revision === 'r2'
      expect((await raw.call('job.states', { ids })).states).toEqual(isFired ? ['queued', 'queued'] : [null, null])
      seen.push(`${outcome}, ${isFired}`)
      expect(await changeSchedules(cut, tick)).toEqual(['applied'])
      expect((await raw.call('job.states', { ids })).states).toEqual(['queued', 'queued'])
    }
  }
  const before = Array.from({ length: PLACES.length - 1 }, () => 'notDone, false')
  expect(seen).toEqual([...before, 'unknown, false', ...before, 'unknown, true'])
  await Promise.all([raw.close(), cut.close(), proxy.close()])
})

it('three clients firing the same ticks in different orders, with keys and rate limits, never deadlock', async () => {
  const namespace = nameOf()
  const raws = await Promise.all([0, 1, 2].map(() => openBackend(server.url, namespace)))
  const [raw] = raws as [(typeof raws)[0]]
  const enqueueRate = { limit: 1, perMs: 1, burst: 1e6 }
  await raw.call('queue.policy', { changes: ['mail', 'news'].map((queue) => ({ queue, enqueueRate })) })
  const queues = ['default', 'mail', 'news']
  const job = (schedule: string, tick: number): JobDefinition =>
    jobOf(schedule, tick, { queue: queues[tick % 3] ?? '', idempotencyKey: `${schedule} ${tick}` })
  const ids = Array.from({ length: 10 }, (_, index) => `s${index}`)
  await addDue(raw, ids, 15)
  const fired = await Promise.all(raws.map((each, who) => fireAll(each, job, who === 1)))
  expect(fired.reduce((sum, count) => sum + count, 0)).toBe(150)
  const [deadlocks] = await server.query('SELECT sum(deadlocks)::int AS n FROM pg_stat_database')
  expect(deadlocks?.n).toBe(0)
  await Promise.all(raws.map((each) => each.close()))
})
