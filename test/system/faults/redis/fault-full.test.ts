/**
 * Tests a server that is out of memory or disk space. Running jobs can finish, no write is partial, and recovery is
 * automatic.
 */
import { defineJob, handle } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { FullDisk } from '../../../support/disk/full-disk.ts'
import { eventsOf, gate, rejection, retryUntil } from '../../../support/event.ts'
import { healthNaming } from '../../../support/health.ts'
import { miscounts, QUICK, RedisStage } from '../../../support/redis/stage.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'

// Guarantees: D5.

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<unknown>('task', { maxCrashes: 100 })
const PAYLOAD = 'x'.repeat(50_000)

async function limitMemory(server: RedisServer, roomBytes: number): Promise<void> {
  const used = /used_memory:(\d+)/.exec(String(await server.command('INFO', 'memory')))?.[1]
  await server.command('CONFIG', 'SET', 'maxmemory', Number(used) + roomBytes)
}

/** Enqueues until the store is full. Returns the accepted ids and the error. */
async function fill(
  hf: Awaited<ReturnType<RedisStage['client']>>,
): Promise<{ readonly ids: string[]; readonly error: unknown }> {
  const ids: string[] = []
  for (;;) {
    try {
      ids.push((await hf.enqueue(task, PAYLOAD)).id)
    } catch (error) {
      return { ids, error }
    }
  }
}

describe('at maxmemory', () => {
  it('rejects enqueues with STORE_FULL but allows renewals, acks, cancels and claims, which free memory', async () => {
    const server = await stage.server({ policy: 'noeviction' })
    const hf = await stage.client(server.url, { keepCompleted: 0, keepCancelled: 0 })
    const release = gate()
    let running = 0
    const handler = handle(task, async () => {
      running += 1
      await release.passed
    })
    const held = await hf.enqueue(task, 'small')
    const worker = await hf.worker({ handlers: [handler], ...QUICK, concurrency: 1, prefetch: 0 })
    const [lost, completed] = [eventsOf(worker, 'lost'), eventsOf(worker, 'completed')]
    await retryUntil(() => running === 1, 'one job runs')
    await limitMemory(server, 2_000_000)
    const { ids, error } = await fill(hf)
    expect(error).toMatchObject({ code: 'STORE_FULL', retryable: true, details: { outcome: 'notDone' } })
    expect(ids.length).toBeGreaterThan(5)
    expect((await hf.stats()).total).toBe(ids.length + 1)
    const expiresAt = (await hf.get(held.id))?.leaseExpiresAt ?? 0
    await retryUntil(
      async (see) => see((await hf.get(held.id))?.leaseExpiresAt ?? 0) > expiresAt + QUICK.lease / 2,
      'the lease is renewed twice',
    )
    // Check the batch before cancelling a job, because the memory freed by one cancellation lets small jobs fit again.
    expect(
      await rejection(
        hf.enqueueMany([
          { job: task, input: PAYLOAD },
          { job: task, input: PAYLOAD },
        ]),
      ),
    ).toMatchObject({
      code: 'STORE_FULL',
    })
    expect((await hf.stats()).total).toBe(ids.length + 1)
    expect(await miscounts(server, stage.namespace)).toEqual([])
    expect(await hf.cancel(ids.at(-1) ?? '')).toBe('cancelled')
    release.open()
    await retryUntil(async (see) => see((await hf.stats()).total) === 0, 'all is worked off')
    // The worker emits `completed` when its ack is answered, which can be after the store shows the result.
    await retryUntil((see) => see(completed.length) >= ids.length, 'the last ack is answered')
    expect(running).toBe(ids.length)
    expect(lost).toEqual([])
    expect(completed.length).toBe(ids.length)
    expect(await miscounts(server, stage.namespace)).toEqual([])
    const late = await hf.enqueue(task, PAYLOAD)
    await retryUntil(async () => (await hf.get(late.id)) === null, 'a new one runs')
  })
})

describe('at maxmemory while jobs run', () => {
  it('stores progress updates and completes the jobs', async () => {
    const server = await stage.server({ policy: 'noeviction' })
    const hf = await stage.client(server.url)
    const full = gate()
    const handler = handle(task, async (_input, ctx) => {
      await full.passed
      await ctx.progress('half')
      ctx.log.info('more than half')
      return 'done'
    })
    const jobs = await Promise.all([1, 2, 3].map((input) => hf.enqueue(task, input, { maxAttempts: 1 })))
    await hf.worker({ handlers: [handler], ...QUICK, lease: '30s' })
    await retryUntil(async (see) => see((await hf.stats()).counts.running) === 3, 'all run')
    // Redis frees about 150 kB of buffers shortly after a worker has started.
    await limitMemory(server, -500_000)
    expect(await rejection(hf.enqueue(task, PAYLOAD))).toMatchObject({ code: 'STORE_FULL' })
    full.open()
    expect(await Promise.all(jobs.map((job) => job.result()))).toEqual(['done', 'done', 'done'])
    for (const { id } of jobs) expect(await hf.get(id)).toMatchObject({ progress: 'half', attempts: 1 })
  })
})

it('lets a deployment change its schedules, topics and policies at maxmemory, and drain the backlog', async () => {
  const server = await stage.server({ policy: 'noeviction' })
  const old = await stage.client(server.url)
  await old.schedule('changed', task, 1, { every: '1h' })
  const { id } = await old.enqueue(task, 1)
  await server.command('CONFIG', 'SET', 'maxmemory', 1)

  const hf = await stage.client(server.url, { topics: { orders: { partitions: 4 } } })
  await hf.schedule('changed', task, 1, { every: '2h' })
  await hf.schedule('added', task, 1, { every: '2h' })
  await hf.setPolicy('default', { maxInFlight: 5 })
  await hf.worker({ handlers: [handle(task, () => 'done')], ...QUICK })
  expect(await hf.result(id)).toBe('done')
  expect(await rejection(hf.enqueue(task, 1))).toMatchObject({ code: 'STORE_FULL' })
})

describe('with a full disk', () => {
  async function onFullDisk(appendFsync: 'always' | 'everysec') {
    const disk = await FullDisk.make()
    stage.defer(() => disk.remove())
    const server = await stage.server({ appendFsync, env: disk.env })
    const hf = await stage.client(server.url, { callDeadline: 1_000 })
    const ran: string[] = []
    const handler = handle(task, (_, { jobId }) => {
      ran.push(jobId)
    })
    const worker = await hf.worker({ handlers: [handler], ...QUICK, lease: '30s' })
    return { disk, server, hf, ran, worker }
  }

  it('rejects writes with appendfsync everysec, and recovers once there is space', async () => {
    const { disk, server, hf, ran } = await onFullDisk('everysec')
    const observer = await stage.client(server.url)
    const first = await hf.enqueue(task, 1)
    await retryUntil(async (see) => see((await hf.get(first.id))?.state) === 'completed', 'it ran')
    await disk.fill()
    const refused = await retryUntil(
      () =>
        hf.enqueue(task, 2).then(
          () => undefined,
          (error: unknown) => error,
        ),
      'an enqueue is refused',
    )
    expect(refused).toMatchObject({ code: 'STORE_UNAVAILABLE', retryable: true, details: { reply: 'MISCONF' } })
    await retryUntil(async () => ((await hf.health()).ok ? undefined : true), 'health() reports the failure')
    await healthNaming(observer, /^writes_refused: .*MISCONF/)
    await disk.free()
    await retryUntil(() => hf.enqueue(task, 3).then(() => true as const), 'an enqueue is taken')
    await retryUntil(async (see) => {
      const { counts, total } = await hf.stats()
      return see(counts.completed) === total
    }, 'all is done')
    expect((await hf.health()).ok).toBe(true)
    expect(new Set(ran).size).toBe(ran.length)
  })

  it('completes every accepted job after the server exits and restarts with appendfsync always', async () => {
    const { disk, server, hf } = await onFullDisk('always')
    await hf.pause('default')
    const accepted: string[] = []
    for (let n = 0; n < 20; n += 1) accepted.push((await hf.enqueue(task, n)).id)
    await disk.fill()
    expect(await rejection(hf.enqueue(task, 'too late'))).toMatchObject({ code: 'STORE_UNAVAILABLE', retryable: true })
    await retryUntil(() => server.pid === null, 'the server has ended')
    await disk.free()
    await server.restart()
    await retryUntil(() => hf.resume('default').then(() => true as const), 'the queue is resumed')
    for (const id of accepted) {
      await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'it is done')
    }
  })
})
