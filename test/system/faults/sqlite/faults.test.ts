/** Tests SQLite under faults: a lock held by another connection, a full disk, and a reader that never finishes. */

import { execFileSync } from 'node:child_process'
import { createReadStream, statSync } from 'node:fs'
import { finished } from 'node:stream/promises'
import { setImmediate as turn } from 'node:timers/promises'
import Database from 'better-sqlite3'
import { type ConnectOptions, connect, defineJob, type Holdfast, handle } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { Child } from '../../../support/child.ts'
import { FullDisk } from '../../../support/disk/full-disk.ts'
import { eventsOf, gate, rejection, retryUntil } from '../../../support/event.ts'
import { miscounts } from '../../../support/sqlite/dump.ts'
import { freshPath, job, quiet } from '../../../support/sqlite/support.ts'
import { parseLedger, violations } from '../../chaos/ledgers/ledger.ts'

process.env.HOLDFAST_LOG ??= 'silent'

const closers: (() => Promise<unknown> | unknown)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

const task = defineJob<unknown>('task', { maxCrashes: 100 })
/** Makes the calls of a child process time out after one second. */
const HASTY = { HOLDFAST_CHILD_OPTIONS: JSON.stringify({ callDeadline: 1_000 }) }
const QUICK = { lease: 1_000, reap: 200, poll: 100 } as const

async function client(path: string, options: ConnectOptions = {}): Promise<Holdfast> {
  const hf = await connect(`sqlite:${path}`, { namespace: 'test', ...options })
  closers.push(() => hf.close())
  return hf
}

function open(path: string): Database.Database {
  const database = new Database(path)
  closers.push(() => database.close())
  return database
}

const allDone = (hf: Holdfast): Promise<true> =>
  retryUntil(async (see) => {
    const { counts, total } = await hf.stats()
    return see(counts.completed) === total && total > 0
  }, 'all jobs are done')

// Guarantees: S3.
describe('when another connection holds the lock', () => {
  it("times out calls without blocking the event loop, and stores the job's result afterwards", async () => {
    const path = freshPath()
    // Enqueues that must succeed use the default deadline.
    const producer = await client(path)
    const hf = await client(path, { callDeadline: 500 })
    const release = gate()
    const ran: string[] = []
    const handler = handle(task, async (_, { jobId }) => {
      ran.push(jobId)
      await release.passed
    })
    const { id } = await producer.enqueue(task, 1)
    const worker = await hf.worker({ handlers: [handler], ...QUICK, lease: 5_000, prefetch: 0 })
    const lost = eventsOf(worker, 'lost')
    await retryUntil(() => ran.length === 1, 'the job runs')
    const rival = open(path)
    rival.exec('BEGIN EXCLUSIVE')
    let turns = 0
    const again = (from: Holdfast) => from.enqueue(task, 2, { idempotencyKey: 'once' })
    const refused = rejection(again(hf)).finally(() => {
      turns = Number.NEGATIVE_INFINITY
    })
    let seen = 0
    while (turns >= 0) {
      await turn()
      turns += 1
      seen = Math.max(seen, turns)
    }
    // The main thread keeps running while the store waits for the lock.
    expect(seen).toBeGreaterThan(100)
    expect(await refused).toMatchObject({ code: 'STORE_TIMEOUT', retryable: true, details: { outcome: 'unknown' } })
    release.open()
    rival.exec('ROLLBACK')
    await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'its outcome is stored')
    // The timed-out enqueue may have succeeded. The idempotency key prevents a duplicate.
    const second = await again(producer)
    await allDone(hf)
    expect(ran).toEqual([id, second.id])
    expect(lost).toEqual([])
  })

  it('succeeds if the lock is released quickly', async () => {
    const path = freshPath()
    const hf = await client(path)
    const rival = open(path)
    rival.exec('BEGIN EXCLUSIVE')
    const enqueued = hf.enqueue(task, 1)
    await turn()
    rival.exec('ROLLBACK')
    expect((await enqueued).deduplicated).toBe(false)
  })
})

// Guarantees: S4.
describe('when the disk is full', () => {
  it('does not use up an offset for a rejected publish', async () => {
    const disk = await FullDisk.make()
    closers.push(() => disk.remove())
    const path = freshPath()
    const hf = await client(path)
    const filler = new Child('streams/stream-filler.mjs', [`sqlite:${path}`], disk.env)
    closers.push(() => filler.kill())
    await filler.line('ready')
    await disk.fill()
    filler.send('go')
    await filler.line('STORE_FULL')
    await filler.line('health: store_full')
    await disk.free()
    filler.send('go')
    await filler.line('done')
    const events = await hf.stream<{ noted: { number: number } }>('orders').read({ limit: 1_000 })
    expect(events.length).toBeGreaterThan(1)
    expect(events.map(({ offset, value }) => [offset, value.number])).toEqual(events.map((_, at) => [at + 1, at + 1]))
  })

  it('completes every accepted job once space is freed', async () => {
    const disk = await FullDisk.make()
    closers.push(() => disk.remove())
    const path = freshPath()
    const hf = await client(path)
    // The ledger is a pipe, so that the child processes can write to it while the disk is full.
    const ledger = `${path}.ledger`
    execFileSync('mkfifo', [ledger])
    let noted = ''
    const pipe = createReadStream(ledger, 'utf8').on('data', (text) => {
      noted += text
    })
    const url = `sqlite:${path}`
    const worker = { ...QUICK, concurrency: 4, workMs: 5 }
    const crew = new Child('crew.mjs', [url, 'test', ledger, JSON.stringify(worker)], { ...disk.env, ...HASTY })
    closers.push(() => crew.kill())
    const production = JSON.stringify({ from: 0, to: 100_000, batch: 5, everyMs: 10 })
    const producer = new Child('producer.mjs', [url, 'test', ledger, 'p', production], { ...disk.env, ...HASTY })
    closers.push(() => producer.kill())
    await Promise.all([crew.line('ready'), producer.line('ready')])
    const ended = async (): Promise<number> => (await hf.stats()).counts.completed
    await retryUntil(async (see) => see(await ended()) > 50, 'some are done')
    await disk.fill()
    await retryUntil(() => parseLedger(noted).refused.size > 0, 'an enqueue is refused')
    await disk.free()
    const before = await ended()
    await retryUntil(async (see) => see(await ended()) > before + 50, 'more are done')
    producer.send('stop')
    await producer.line('done')
    await allDone(hf)
    // The last lines can still be in the pipe. It ends only after both writers have exited and every line has been read.
    await Promise.all([crew.kill(), producer.kill(), finished(pipe)])
    const found = parseLedger(noted)
    expect([...found.refused.keys()]).toEqual(['STORE_FULL notDone'])
    expect(await violations(hf, found, QUICK.lease)).toEqual([])
    expect(miscounts(path)).toEqual([])
  })
})

// Guarantees: S5.
describe('when a reader never finishes', () => {
  it('warns once about the growing WAL, truncates it after the reader finishes, and empties it on close', async () => {
    const path = freshPath()
    const warnings: unknown[] = []
    const store = await SqliteBackend.open({ ...quiet, path, warn: ({ code, bytes }) => warnings.push([code, bytes]) })
    closers.push(() => store.close())
    const reader = open(path)
    reader.exec('BEGIN; SELECT count(*) FROM holdfast_job')
    const payload = 'x'.repeat(1_000_000)
    for (let n = 0; n < 52; n += 1) await store.call('job.enqueue', { jobs: [job(String(n), { payload })] })
    const log = (): number => statSync(`${path}-wal`).size
    const maintain = () => store.call('store.maintain', { limit: 100, deadRetentionMs: null })
    await maintain()
    await maintain()
    expect((await store.call('store.health', {})).details.logBytes).toBe(log())
    expect(warnings).toEqual([['LOG_PINNED', log()]])
    expect(log()).toBeGreaterThan(50_000_000)
    reader.exec('COMMIT')
    await maintain()
    await retryUntil((see) => see(log()) < 50_000_000, 'the WAL is truncated')
    await store.close()
    expect(log()).toBe(0)
    expect(warnings.length).toBe(1)
  })
})

// Guarantees: S6.
it('wakes a worker for a job that another process enqueued, and reports sameHost notifications', async () => {
  const path = freshPath()
  const hf = await client(path)
  expect(hf.capabilities).toMatchObject({
    notifications: 'sameHost',
    sameHostProcesses: true,
    distributedWorkers: false,
  })
  const ran = gate<string>()
  const handler = handle(defineJob('task'), (_, { jobId }) => ran.open(jobId))
  // The poll interval is long, so only a hint can start the job in time.
  const worker = await hf.worker({ handlers: [handler], poll: '10s' })
  const other = new Child('enqueue.mjs', [`sqlite:${path}`, 'test', 'k'])
  closers.push(() => other.kill())
  const [, , id] = (await other.line('created')).split(' ')
  expect(await ran.passed).toBe(id)
  await worker.stop({ deadline: 0 })
})
