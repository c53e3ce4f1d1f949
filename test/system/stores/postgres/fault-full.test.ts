/**
 * Tests a server with a full disk. No write is partial, no accepted job is lost, and work resumes once space is freed.
 */
import { randomBytes } from 'node:crypto'
import { defineJob, handle } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { FullDisk } from '../../../support/disk/full-disk.ts'
import { eventsOf, gate, rejection, retryUntil } from '../../../support/event.ts'
import { healthNaming } from '../../../support/health.ts'
import { miscounts } from '../../../support/postgres/dump.ts'
import { PostgresStage } from '../../../support/postgres/stage.ts'
import { makeTables } from '../../../support/postgres/support.ts'

const stage = new PostgresStage()
afterEach(() => stage.clear())

const task = defineJob<unknown>('task', { maxCrashes: 100 })
/** Random data, so that the server cannot compress it. */
const payload = (): string => randomBytes(20_000).toString('hex')
const QUICK = { lease: 2_000, reap: 200, poll: 100 } as const

async function onFullDisk() {
  const disk = await FullDisk.make()
  stage.defer(() => disk.remove())
  const server = await stage.server({ env: disk.env, settings: { autovacuum: 'off' } })
  // The short call deadline would also limit the migration.
  await makeTables(server)
  const hf = await stage.client(server.url, { callDeadline: 1_000 })
  return { disk, server, hf }
}

// Guarantees: P11.
it('when tables cannot grow, enqueues fail as notDone, acks are retried, and work resumes afterwards', async () => {
  const { disk, server, hf } = await onFullDisk()
  const release = gate()
  const ran: string[] = []
  const handler = handle(task, async (_, { jobId }) => {
    ran.push(jobId)
    await release.passed
    return payload()
  })
  const held = await Promise.all(Array.from({ length: 4 }, () => hf.enqueue(task, 'small')))
  const worker = await hf.worker({ handlers: [handler], ...QUICK, concurrency: 4, prefetch: 0 })
  const lost = eventsOf(worker, 'lost')
  await retryUntil((see) => see(ran.length) === 4, 'all run')
  await disk.fill()
  const accepted: string[] = []
  const refused = await retryUntil(
    async () => {
      try {
        accepted.push((await hf.enqueue(task, payload())).id)
        return undefined
      } catch (error) {
        return error as Error
      }
    },
    'an enqueue is refused',
    { progress: () => accepted.length },
  )
  expect(refused).toMatchObject({
    code: 'STORE_FULL',
    retryable: true,
    details: { outcome: 'notDone', sqlState: '53100' },
  })
  await healthNaming(hf, /^store_full: .*no disk space left/)
  const failed = eventsOf(worker, 'error')
  release.open()
  await retryUntil(() => failed.length > 0, 'an ack is rejected')
  expect((await hf.stats()).counts.completed).toBeLessThan(4)
  await disk.free()
  await retryUntil(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts.completed) === total
  }, 'all jobs are completed')
  expect((await hf.stats()).total).toBe(held.length + accepted.length)
  expect(new Set(ran).size).toBe(ran.length)
  expect(lost).toEqual([])
  expect(await miscounts(server)).toEqual([])
  const late = await hf.enqueue(task, payload())
  await retryUntil(async (see) => see((await hf.get(late.id))?.state) === 'completed', 'a new one runs')
})

it('when the WAL cannot grow, the server stops, and every accepted job completes after its restart', async () => {
  const { disk, server, hf } = await onFullDisk()
  await hf.pause('default')
  const accepted: string[] = []
  for (let n = 0; n < 20; n += 1) accepted.push((await hf.enqueue(task, n)).id)
  const ran: string[] = []
  const handler = handle(task, (_, { jobId }) => {
    ran.push(jobId)
  })
  await hf.worker({ handlers: [handler], ...QUICK })
  await disk.fill()
  const refused = await retryUntil(
    async () => {
      await server.query('SELECT pg_switch_wal()').catch(() => {})
      return hf.enqueue(task, 'too late').then(
        ({ id }) => {
          accepted.push(id)
          return undefined
        },
        (error: unknown) => error as Error,
      )
    },
    'an enqueue is refused',
    { progress: () => accepted.length },
  )
  expect(refused).toMatchObject({ retryable: true })
  await retryUntil(async () => ((await hf.health()).ok ? undefined : true), 'health() reports the failure')
  await retryUntil(() => server.pid === null, 'the server has ended')
  expect(await rejection(hf.stats())).toMatchObject({ code: 'STORE_UNAVAILABLE', retryable: true })
  await disk.free()
  await server.restart()
  await retryUntil(() => hf.resume('default').then(() => true as const), 'the queue is resumed')
  for (const id of accepted)
    await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'it is done')
  expect(new Set(ran).size).toBe(ran.length)
  expect(await miscounts(server)).toEqual([])
})

it('when a stream cannot grow, a rejected event uses no offset, and stored events stay readable', async () => {
  const { disk, hf } = await onFullDisk()
  const stream = hf.stream('orders')
  const offsets: number[] = []
  const publish = async () => void offsets.push((await stream.publish('noted', payload())).offset)
  await publish()
  await disk.fill()
  const refused = await retryUntil(() => publish().catch((error: unknown) => error), 'an event is refused', {
    progress: () => offsets.length,
  })
  expect(refused).toMatchObject({ code: 'STORE_FULL', details: { outcome: 'notDone' } })
  expect(await stream.read({ limit: 1 })).toHaveLength(1)
  await disk.free()
  await publish()
  expect(offsets).toEqual(offsets.map((_, index) => index + 1))
  expect((await stream.read({ limit: 1_000 })).map(({ offset }) => offset)).toEqual(offsets)
})
