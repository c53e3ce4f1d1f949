/**
 * Tests failover to a replica that lacks the latest writes. Lost writes must be entirely absent, never partly applied
 * or duplicated.
 */
import { defineJob, type Holdfast, handle } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { loadCatalog } from '#dist/src/lua/catalog.js'
import { codeOf, eventsOf, gate, retryUntil, within } from '../../../support/event.ts'
import { miscounts, RedisStage } from '../../../support/redis/stage.ts'
import type { FaultProxy } from '../../../support/servers/proxy.ts'
import type { RedisServer } from '../../../support/servers/redis-server.ts'
import { everyJob } from '../../chaos/ledgers/ledger.ts'

// Guarantees: D4.

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob<string>('task', { maxCrashes: 100 })
const late = defineJob<string>('task', { queue: 'late', maxCrashes: 100 })

interface Pair {
  readonly primary: RedisServer
  readonly replica: RedisServer
  /**
   * A proxy between primary and replica. Freezing the replica would not lose writes, because they would wait in its
   * socket.
   */
  readonly link: FaultProxy
}

async function pair(): Promise<Pair> {
  const primary = await stage.server()
  const link = await stage.proxy(primary)
  const replica = await stage.server({ replicaOf: link })
  await retryUntil(async () => {
    const [role, , , state] = (await replica.command('ROLE')) as readonly unknown[]
    return role === 'slave' && state === 'connected' ? true : undefined
  }, 'the replica has its data')
  return { primary, replica, link }
}

const caughtUp = (primary: RedisServer, replica: RedisServer): Promise<true> =>
  retryUntil(async () => {
    const offsetOf = async (server: RedisServer, name: string): Promise<string | undefined> =>
      new RegExp(`${name}:(\\d+)`).exec(String(await server.command('INFO', 'replication')))?.[1]
    const [sent, had] = [await offsetOf(primary, 'master_repl_offset'), await offsetOf(replica, 'slave_repl_offset')]
    return sent !== undefined && sent === had ? true : undefined
  }, 'the replica has all')

/** Starts a worker that holds each job until `release` is called, and records the epoch of each claim. */
async function holdingWorker(hf: Holdfast, queues: readonly string[]) {
  const released = gate()
  const claimResults: { readonly id: string; readonly epoch: number }[] = []
  const handler = handle(task, async (_, { jobId, leaseEpoch, signal }) => {
    claimResults.push({ id: jobId, epoch: leaseEpoch })
    await Promise.race([
      released.passed,
      new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    ])
    return leaseEpoch
  })
  const worker = await hf.worker({ handlers: [handler], queues, concurrency: 4, lease: 3_000, reap: 200, poll: 200 })
  return { worker, claimResults, release: () => released.open() }
}

it('renews leases first, rejects stale tokens and has no trace of lost jobs after a lossy failover', async () => {
  const { primary, replica, link } = await pair()
  const proxy = await stage.proxy(primary)
  const hf = await stage.client(proxy.url)
  const safe = await holdingWorker(hf, ['default'])
  const [held, delayed] = [await hf.enqueue(task, 'held'), await hf.enqueue(task, 'delayed', { delay: '1h' })]
  const claimedTooLate = await hf.enqueue(late, 'its claim is lost')
  await retryUntil(() => safe.claimResults.length === 1, 'one job runs')
  await caughtUp(primary, replica)

  link.set('blackhole')
  const lost = await hf.enqueueMany([
    { job: task, input: 'lost', options: { delay: '1h', idempotencyKey: 'lost' } },
    { job: late, input: 'lost too', options: { delay: '1h', idempotencyKey: 'lost too' } },
  ])
  const unsafe = await holdingWorker(hf, ['late'])
  const lostEvents = eventsOf(unsafe.worker, 'lost')
  await retryUntil(() => unsafe.claimResults.length === 1, 'its job runs')

  const sent: string[] = []
  const { lease_renew, job_ack_and_claim, job_claim } = loadCatalog()
  proxy.set({
    mode: 'dropRequests',
    when: (request) => {
      if (request.includes(lease_renew.sha1)) sent.push('renewal')
      if ([job_ack_and_claim, job_claim].some(({ sha1 }) => request.includes(sha1))) sent.push('turn')
      return false
    },
  })
  await primary.kill()
  await replica.command('REPLICAOF', 'NO', 'ONE')
  proxy.retarget(replica)
  proxy.reset()
  sent.length = 0

  await retryUntil((see) => see(unsafe.claimResults.length) === 2, 'the job whose claim was lost is granted again')
  expect(sent[0]).toBe('renewal')
  expect(lostEvents.map(({ jobId }) => jobId)).toEqual([claimedTooLate.id])
  const [before, after] = unsafe.claimResults
  expect(after?.id).toBe(claimedTooLate.id)
  expect(after?.epoch).toBeGreaterThan(before?.epoch ?? 0)
  safe.release()
  unsafe.release()
  await retryUntil(async (see) => see((await hf.stats()).counts.completed) === 2, 'both are done')

  expect(safe.claimResults.length).toBe(1)
  expect((await hf.get(held.id))?.output).toBe(safe.claimResults[0]?.epoch)
  expect((await hf.get(claimedTooLate.id))?.output).toBe(after?.epoch)
  expect((await hf.get(delayed.id))?.state).toBe('scheduled')
  for (const { id } of lost) {
    expect(await hf.get(id)).toBeNull()
    expect(await codeOf(hf.retryNow(id))).toBe('JOB_NOT_FOUND')
  }
  // The idempotency keys of the lost jobs are free again, and no counter includes them.
  expect((await everyJob(hf)).map(({ id }) => id).sort()).toEqual([held.id, delayed.id, claimedTooLate.id].sort())
  expect((await hf.stats()).total).toBe(3)
  expect(await miscounts(replica, stage.namespace)).toEqual([])
  const again = await hf.enqueue(task, 'lost', { idempotencyKey: 'lost', delay: '1h' })
  expect(again).toMatchObject({ deduplicated: false })
  expect(again.id).not.toBe(lost[0]?.id)
})

it('reruns a topic job whose ack was lost before its followers, and fences off the follower that had started', async () => {
  const { primary, replica, link } = await pair()
  const proxy = await stage.proxy(primary)
  const hf = await stage.client(proxy.url, { topics: { orders: { partitions: 1 } } })
  const order = defineJob<number, number>('order', { topic: 'orders', key: () => 'one', maxCrashes: 100 })
  const started: number[] = []
  const epochs: number[] = []
  const [first, second] = [gate(), gate()]
  const handler = handle(order, async (n, { leaseEpoch }) => {
    started.push(n)
    epochs.push(leaseEpoch)
    // Only the first two runs block. The second one ignores its abort signal.
    if (started.length <= 2) await (n === 1 ? first : second).passed
    return leaseEpoch
  })
  const worker = await hf.worker({ handlers: [handler], lease: 3_000, reap: 200, poll: 200, killGrace: '1m' })
  const lost = eventsOf(worker, 'lost')
  const jobs = await hf.enqueueMany([1, 2, 3].map((input) => ({ job: order, input })))
  await retryUntil(() => started.length === 1, 'the head runs')
  await caughtUp(primary, replica)

  link.set('blackhole')
  first.open()
  await retryUntil((see) => see(started.length) === 2, 'the next one runs')
  await primary.kill()
  await replica.command('REPLICAOF', 'NO', 'ONE')
  proxy.retarget(replica)

  await Promise.all(jobs.map((job) => within(job.result(), 'the result')))
  second.open()
  await retryUntil(() => lost.length > 0, 'it hears of its loss')
  expect(lost.map(({ jobId }) => jobId)).toEqual([jobs[1]?.id])
  const outputs = await Promise.all(jobs.map(async ({ id }) => (await hf.get(id))?.output))
  expect(started).toEqual([1, 2, 1, 2, 3])
  expect(epochs).toEqual(epochs.toSorted((a, b) => a - b))
  expect(outputs).toEqual(epochs.slice(2))
  expect(await miscounts(replica, stage.namespace)).toEqual([])
})

it('resumes without losing jobs or results after the server was briefly a read-only replica', async () => {
  const server = await stage.server()
  const hf = await stage.client(server.url)
  const { claimResults, release } = await holdingWorker(hf, ['default'])
  const { id } = await hf.enqueue(task, 'under way')
  await retryUntil(() => claimResults.length === 1, 'it runs')
  await server.command('REPLICAOF', '127.0.0.1', '1')
  const enqueued = hf.enqueue(task, 'meanwhile')
  release()
  await retryUntil(async () => ((await hf.health()).ok ? undefined : true), 'health() reports the failure')
  await server.command('REPLICAOF', 'NO', 'ONE')
  const since = performance.now()
  const other = await enqueued
  await retryUntil(async (see) => see((await hf.stats()).counts.completed) === 2, 'both are done')
  expect(performance.now() - since).toBeLessThan(5_000)
  // On a busy machine the lease may expire meanwhile. The job then runs again, and its history shows why.
  const expired = (await hf.attempts(id)).filter(({ failure }) => failure?.code === 'LEASE_EXPIRED')
  const runsOf = (job: string): number => claimResults.filter((grant) => grant.id === job).length
  expect([runsOf(id), runsOf(other.id), claimResults.length]).toEqual([1 + expired.length, 1, 2 + expired.length])
})

it('waits again for the sub-jobs whose completions a failover has lost', async () => {
  const { primary, replica, link } = await pair()
  const proxy = await stage.proxy(primary)
  const hf = await stage.client(proxy.url)
  const [whole, part] = [defineJob<null, number[]>('whole'), defineJob<number, number>('part', { queue: 'parts' })]
  const [beforeFailover, afterFailover] = [gate(), gate()]
  const handlers = [
    handle(whole, (_, ctx) => ctx.invokeMany('parts', part, [0, 1, 2], { concurrency: 2 })),
    handle(part, (index) => (index === 1 ? afterFailover : beforeFailover).passed.then(() => index)),
  ]
  await hf.worker({ handlers, lease: 3_000, reap: 200, poll: 200 })
  const caller = await hf.enqueue(whole, null)
  await retryUntil(async () => {
    const { running, scheduled } = (await hf.stats()).counts
    return running === 2 && scheduled === 1
  }, 'the caller is suspended, and two sub-jobs run')
  await caughtUp(primary, replica)

  link.set('blackhole')
  beforeFailover.open()
  await retryUntil(async () => (await hf.stats()).counts.completed === 2, 'two sub-jobs complete on the old primary')
  await primary.kill()
  await replica.command('REPLICAOF', 'NO', 'ONE')
  proxy.retarget(replica)
  proxy.reset()
  afterFailover.open()

  expect(await within(caller.result(), 'the caller')).toEqual([0, 1, 2])
})
