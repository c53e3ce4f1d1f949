/**
 * `holdfast import bullmq` on jobs that real BullMQ wrote. HOLDFAST_IMPORT_FULL=1 adds BullMQ 5, and 100,000 jobs from
 * each version with the importer killed twice.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { JobsOptions } from 'bullmq'
import { connect, defineJob, EncryptedValue, type Holdfast, handle, type JobDetail } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { dispatch } from '#dist/src/cli/dispatch.js'
import type { ImportResult } from '#dist/src/cli/importer/import-bullmq.js'
import { SourceQueue } from '#dist/src/cli/importer/source-queue.js'
import { MAIN, runInProcess, startCli, startNode, temporaryFolder } from '../../../support/cli.ts'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { eventually, retryUntil } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { BullmqApp, isFullRun, range, summarize } from './bullmq-app.ts'

const PASSWORD = 's3cret-of-redis'
const HOUR = 3_600_000
/** The importer runs with this heap limit at every size. Its code and one page of jobs take about half of it. */
const SMALL_HEAP = ['--max-old-space-size=48', '--max-semi-space-size=4']
const PRINT_MEMORY = ['--expose-gc', '--import', new URL('./print-memory.mjs', import.meta.url).href]

let server: RedisServer
/** Only the full run controls the server's clock. */
let clock: ServerClock | undefined
beforeAll(async () => {
  if (isFullRun) clock = await ServerClock.make()
  // The full run also imports into this server, so it must be durable.
  server = await RedisServer.start({
    password: PASSWORD,
    appendOnly: isFullRun,
    env: clock?.env ?? {},
    args: ['--enable-debug-command', 'yes'],
  })
})
afterAll(async () => {
  await server.stop()
  await clock?.remove()
})

const VERSIONS = isFullRun ? ([5, 6] as const) : ([6] as const)

describe.each(VERSIONS)('importing from BullMQ %i', (version) => {
  const [folder, appFolder] = [temporaryFolder(), temporaryFolder()]
  let app: BullmqApp
  let hf: Holdfast
  let prefix: string
  let url: string
  let testNumber = 0

  beforeAll(() => {
    app = BullmqApp.create(version, server, appFolder)
  })
  beforeEach(async () => {
    // The digest of the source would time out on the jobs that a full run leaves behind.
    await server.command('FLUSHALL', 'ASYNC')
    testNumber += 1
    prefix = `app:v${version}-${testNumber}`
    url = `sqlite:${join(folder, `${testNumber}.db`)}`
    hf = await connect(url, { retention: { completed: 0 } })
    vi.spyOn(process, 'cwd').mockReturnValue(app.folder)
  })
  afterEach(async () => {
    vi.restoreAllMocks()
    await Promise.all([app.close(), hf.close()])
    clock?.set(0)
  })

  const command = (...flags: string[]): string[] => {
    return ['import', 'bullmq', '--from', server.url, '--url', url, '--prefix', prefix, ...flags]
  }

  async function runImport(...flags: string[]): Promise<ImportResult> {
    const { code, stdout, stderr } = await runInProcess(command('--json', ...flags))
    expect(code, stderr).toBe(0)
    expect(stdout + stderr).not.toContain(PASSWORD)
    return JSON.parse(stdout) as ImportResult
  }

  async function jobsByType(): Promise<Record<string, JobDetail>> {
    const details = await Promise.all((await hf.list({ limit: 100 })).jobs.map(({ id }) => hf.get(id)))
    return Object.fromEntries(details.map((job) => [job?.type, job]))
  }

  /** Runs the due jobs of the type `step` one at a time, and returns their inputs. */
  async function runJobs(): Promise<unknown[]> {
    const inputs: unknown[] = []
    const handlers = [handle(defineJob('step', { queue: 'work' }), (input) => void inputs.push(input))]
    await hf.runUntilEmpty({ handlers, queues: ['work'], concurrency: 1 })
    return inputs
  }

  it('runs jobs in the order of BullMQ, and not again after retention has deleted them', async () => {
    const queue = app.queue(prefix, 'work')
    const options: JobsOptions[] = [
      { priority: 9 },
      {},
      { priority: 1 },
      { lifo: true },
      { priority: 9 },
      {},
      { priority: 5 },
    ]
    const added = await queue.addBulk(options.map((opts, data) => ({ name: 'step', data, opts })))
    await added[6]?.changePriority({ priority: 20 })
    await runImport()
    const worker = app.worker(prefix, 'work')
    const inputs = await runJobs()
    expect((await runImport()).queues).toMatchObject([{ imported: 0, alreadyImported: 7 }])
    expect(await runJobs()).toEqual([])
    const expected: unknown[] = []
    for (const _ of options) expected.push((await worker.getNextJob('token', { block: false }))?.data)
    expect(inputs).toEqual(expected)
  })

  it('translates options, names and failed jobs, reports the rest, and does not change the source', async () => {
    const queue = app.queue(prefix, '{mail} out')
    const worker = app.worker(prefix, '{mail} out')
    await queue.add('retried', {}, { attempts: 5, backoff: { type: 'exponential', delay: HOUR } })
    await queue.add('failed', { to: 'ada' })
    await queue.add('running', {})
    for (const _ of range(2)) await (await worker.getNextJob('t'))?.moveToFailed(new Error('no route'), 't', false)
    await worker.getNextJob('t')
    const delayed = await queue.add('delayed', [1], { delay: HOUR, jobId: 'order-17', priority: 3 })
    await queue.add('jittered', {}, { attempts: 2, backoff: { type: 'fixed', delay: 1_000, jitter: 1 } })
    await queue.add('custom', {}, { attempts: 4, backoff: { type: 'mine' }, deduplication: { id: 'd' } })
    await queue.add('two\nlines', {})
    await queue.add('large', 'x'.repeat(2 ** 24))
    await server.command('HSET', `${queue.qualifiedName}:${(await queue.add('broken', {})).id}`, 'data', '{')
    await app
      .flows(prefix)
      .add({ name: 'parent', queueName: queue.name, children: [{ name: 'child', queueName: queue.name }] })
    await queue.setGlobalConcurrency(3)
    await queue.pause()
    await app.close()

    const digest = await server.command('DEBUG', 'DIGEST')
    const dryRun = await runImport('--failed', '--dry-run', '--move')
    expect(await hf.queues()).toEqual([])
    const result = await runImport('--failed')
    expect(await server.command('DEBUG', 'DIGEST')).toEqual(digest)
    expect(dryRun).toEqual({ ...result, isDryRun: true })
    expect(result.queues).toMatchObject([{ queue: 'mail-out', imported: 5, deadLetters: 1, skipped: 5, removed: 0 }])
    expect(summarize(result.skipped)).toEqual([
      'active running 1',
      'flow child 1',
      'flow parent 1',
      'tooLarge large 1',
      'unreadable broken 1',
    ])
    expect(summarize(result.warnings)).toEqual([
      ...['customBackoff custom 1', 'deduplication custom 1', 'paused null 1', 'queueLimits null 1'],
      ...['renamed null 1', 'renamed two\nlines 1'],
    ])
    expect(await hf.queues()).toMatchObject([{ queue: 'mail-out', paused: true }])
    expect(await jobsByType()).toMatchObject({
      retried: { state: 'scheduled', retry: { kind: 'exponential', attempts: 4, baseMs: 2 * HOUR, jitter: 0 } },
      failed: { state: 'dlq', input: { to: 'ada' }, lastFailure: { message: 'no route' } },
      delayed: {
        runAt: delayed.timestamp + HOUR,
        idempotencyKey: 'order-17',
        priority: -3,
        retry: { kind: 'onCrash' },
        input: [1],
      },
      jittered: { retry: { kind: 'fixed', baseMs: 500, capMs: 1_000, jitter: 1 } },
      custom: { retry: null, maxAttempts: 4 },
    })
    expect((await hf.replay((await jobsByType()).failed?.id ?? '')).state).toBe('queued')

    await hf.resume('mail-out')
    const { stdout } = await runInProcess(command('--failed', '--move', '--ignore-pause'))
    expect(stdout).toMatch(/mail-out +0 +0 +6 +0 +5 +6\n/)
    expect(stdout).toContain('{mail} out, running (id 3): a BullMQ worker is running it')
    expect(await hf.queues()).toMatchObject([{ paused: false }])
    const counts = await app.queue(prefix, queue.name).getJobCounts('waiting', 'delayed', 'failed', 'active')
    expect({ ...counts, waiting: (counts.waiting ?? 0) + (counts.paused ?? 0) }).toMatchObject({
      waiting: 3,
      delayed: 0,
      failed: 0,
      active: 1,
    })
  })

  it('imports job schedulers once, without their pending jobs', async () => {
    const queue = app.queue(prefix, 'work')
    const template = { name: 'report', data: { to: 'sales' }, opts: { attempts: 3, priority: 2 } }
    const startDate = Date.UTC(2090, 0, 1)
    await queue.upsertJobScheduler('nightly', { pattern: '0 3 * * *', tz: 'Asia/Tokyo', limit: 3, startDate }, template)
    await queue.upsertJobScheduler('dialect', { pattern: '0 9 * * 1/2', tz: 'UTC', startDate }, template)
    await queue.upsertJobScheduler('local', { pattern: '7 3 * * *', startDate }, template)
    await queue.upsertJobScheduler('spring', { pattern: '0 0 9 ? * 2', tz: 'UTC', startDate }, template)
    await queue.upsertJobScheduler('due', { every: HOUR }, { name: 'poll' })
    await queue.upsertJobScheduler('fast', { every: 100 }, { name: 'fast' })
    const original = Object.fromEntries((await queue.getJobSchedulers()).map(({ key, next }) => [key, next ?? 0]))

    expect((await runInProcess(command('--dry-run'))).stdout).toContain('work:nightly (would be created)')
    const wrongZone = await runImport('--time-zone', 'Australia/Eucla')
    expect(wrongZone.skipped.flatMap(({ ids }) => ids).sort()).toEqual(['fast', 'local'])
    const moved = await runImport('--move')
    expect(summarize(moved.skipped)).toEqual(['schedule fast 1'])
    expect(summarize(moved.warnings)).toEqual(['timeZone report 1'])
    const { nightly = 0, due = 0, dialect, local, spring } = original
    expect(await hf.schedules()).toMatchObject([
      { id: 'work:dialect', nextAt: dialect },
      { id: 'work:due', type: 'poll', everyMs: HOUR, nextAt: due + HOUR },
      { id: 'work:local', nextAt: local },
      {
        id: 'work:nightly',
        queue: 'work',
        input: template.data,
        cron: '0 3 * * *',
        timeZone: 'Asia/Tokyo',
        nextAt: nightly,
        endAt: nightly + 48 * HOUR,
      },
      { id: 'work:spring', cron: '0 0 9 * * 2', nextAt: spring },
    ])
    expect((await hf.list()).jobs.map(({ type }) => type)).toEqual(['poll'])
    expect((await queue.getJobSchedulers()).map(({ key }) => key)).toEqual(['fast'])
    expect((await queue.getJobs()).map(({ name }) => name)).toEqual(['fast'])
  })

  it('leaves a new job in BullMQ if an earlier job had the same custom id', async () => {
    const queue = app.queue(prefix, 'work')
    await queue.add('step', 1, { jobId: 'sync', timestamp: 1 })
    await runImport('--move')
    await queue.add('step', 2, { jobId: 'sync', timestamp: 2 })
    expect(summarize((await runImport('--move')).skipped)).toEqual(['idTaken step 1'])
    expect(await queue.count()).toBe(1)
  })

  it('skips a job whose id is the idempotency key of another type, and imports the others', async () => {
    const queue = app.queue(prefix, 'work')
    for (const jobId of ['taken', 'free']) await queue.add('step', {}, { jobId })
    await hf.enqueue('other', {}, { queue: 'work', idempotencyKey: 'taken' })
    expect(summarize((await runImport('--move')).skipped)).toEqual(['idTaken step 1'])
    expect((await queue.getJobs()).map(({ id }) => id)).toEqual(['taken'])
  })

  it('dead-letters a failed job that an interrupted import had only stored', async () => {
    const { timestamp } = await app.queue(prefix, 'work').add('step', {}, { jobId: 'a' })
    await (await app.worker(prefix, 'work').getNextJob('t'))?.moveToFailed(new Error('no route'), 't', false)
    const metadata = { bullmq: { queue: 'work', timestamp, failed: true } }
    const { id } = await hf.enqueue('step', {}, { queue: 'work', idempotencyKey: 'a', delay: '1d', metadata })
    await runImport('--failed')
    expect(await hf.get(id)).toMatchObject({ state: 'dlq', dlqCode: 'IMPORTED_FAILURE' })
  })

  it('shows a progress bar on a terminal, and warns of connected workers', async () => {
    const queue = app.queue(prefix, 'work')
    await queue.add('step', {})
    await app.worker(prefix, 'work').waitUntilReady()
    await eventually(async () => (await queue.getWorkers()).length > 0, 'the BullMQ worker')
    let screen = ''
    const terminal = { isTTY: true, write: (text: string) => (screen += text) }
    expect(await dispatch(command(), { env: {}, stdout: terminal, stderr: terminal })).toBe(0)
    expect(screen).toMatch(/█+.* 1 of 1 +work/)
    expect(screen).toContain('work: BullMQ workers are connected')
  })

  it('continues a killed move in order, past the jobs that stay in BullMQ', async () => {
    const queue = app.queue(prefix, 'work')
    const jobs = range(600).map((data) => ({ name: 'step', data, opts: data < 300 ? {} : { priority: 1 } }))
    const added = await queue.addBulk(jobs)
    for (const { id } of added.filter(({ data }) => data % 100 === 0))
      await server.command('HSET', `${queue.qualifiedName}:${id}`, 'data', '{')
    // The rate limit stops the importer in the middle of its second page.
    await hf.setPolicy('work', { enqueueRate: { limit: 270, per: '30d' } })
    const { child, ended } = startCli(command('--move'), { cwd: app.folder })
    await retryUntil(async (see) => see((await hf.stats('work')).counts.queued) === 270, 'the imported jobs')
    child.kill('SIGKILL')
    await ended
    await hf.setPolicy('work', { enqueueRate: null })
    const inputs = await runJobs()
    expect((await runImport('--move')).queues).toMatchObject([{ imported: 324, alreadyImported: 23, skipped: 6 }])
    expect([...inputs, ...(await runJobs())]).toEqual(range(600).filter((data) => data % 100 !== 0))
    expect(await queue.count()).toBe(6)
  })

  it('misses no job when a BullMQ worker takes jobs between two pages', async () => {
    await app.queue(prefix, 'work').addBulk(range(300).map((data) => ({ name: 'step', data })))
    const worker = app.worker(prefix, 'work')
    const { jobs } = SourceQueue.prototype
    vi.spyOn(SourceQueue.prototype, 'jobs').mockImplementation(async function (this: SourceQueue, state, ids) {
      if (ids.includes('200')) for (const _ of range(3)) await worker.getNextJob('token')
      return jobs.call(this, state, ids)
    })
    expect((await runImport()).queues).toMatchObject([{ imported: 300, alreadyImported: 0, skipped: 3 }])
    const { warnings, queues } = await runImport('--move')
    expect(warnings).toContainEqual(expect.objectContaining({ reason: 'takenByWorker', ids: ['4', '5', '6'] }))
    expect(queues).toMatchObject([{ removed: 294 }])
  })

  /** Expects a move to fail with `text`, and to change neither system. */
  async function expectRejectedMove(flags: string[], text: string): Promise<void> {
    await app.close()
    const digest = await server.command('DEBUG', 'DIGEST')
    const run = await runInProcess(command('--move', ...flags))
    expect(run).toMatchObject({ code: 2, stderr: expect.stringContaining(text) })
    expect([await server.command('DEBUG', 'DIGEST'), (await hf.list()).jobs]).toEqual([digest, []])
  }

  it.each(['memory:', 'sqlite::memory:'])('rejects the non-durable store %s, except in a dry run', async (target) => {
    await app.queue(prefix, 'work').add('step', {})
    await expectRejectedMove(['--url', target], '--url: the store is not durable')
    expect((await runImport('--url', target, '--dry-run')).queues).toMatchObject([{ imported: 1 }])
  })

  it('rejects a topic before it moves any queue', async () => {
    await (await connect(url, { topics: { orders: { partitions: 2 } } })).close()
    for (const name of ['mail', '{orders}']) await app.queue(prefix, name).add('step', {})
    await expectRejectedMove([], "queue '{orders}', because 'orders' is a topic")
  })

  it('rejects queues that would get the same name, and loses no job if they are merged on purpose', async () => {
    for (const name of ['a', 'a b', 'a-b']) await app.queue(prefix, name).add('step', {}, { jobId: 'same' })
    await expectRejectedMove([], "'a b' and 'a-b' would both become the queue 'a-b'")
    await runImport('--move', '--queue', 'a b')
    expect(summarize((await runImport('--move', '--queue', 'a-b')).skipped)).toEqual(['idTaken step 1'])
    expect(await app.queue(prefix, 'a-b').count()).toBe(1)
  })

  it("does not suggest Holdfast's own keys as a prefix", async () => {
    const neighbor = await connect(server.url)
    await neighbor.enqueue('step', {}).finally(() => neighbor.close())
    expect((await runInProcess(command())).stderr).toContain('Check the database number in --from')
  })

  it('runs the import commands of the migration guide', async () => {
    const guide = readFileSync(new URL('../../../../docs/guides/migrating.md', import.meta.url), 'utf8')
    await app.queue('bull', 'mail').add('step', {})
    for (const [line = ''] of guide.replaceAll('\\\n', '').matchAll(/(?<=^npx holdfast )import .*/gm)) {
      const words = line.replace(/--from \S+/, `--from ${server.url}`).replace(/--url \S+/, `--url ${url}`)
      expect(await runInProcess(words.split(/ +/))).toMatchObject({ code: 0 })
    }
    expect((await hf.stats('mail')).total).toBe(1)
  })

  it('warns of limits that do not apply to the imported jobs, and prints a command that works', async () => {
    const queue = app.queue(prefix, 'work')
    await Promise.all([queue.setGlobalConcurrency(3), queue.setGlobalRateLimit(10, 1_000)])
    await hf.setPolicy('work', { maxPerKey: 1 })
    const { warnings } = await runImport()
    expect(summarize(warnings)).toEqual(['concurrencyKey null 1', 'queueLimits null 1'])
    const words = /\(holdfast (.*)\)/.exec(warnings[0]?.message ?? '')?.[1]?.split(' ') ?? []
    expect(await runInProcess([...words, '--url', url])).toMatchObject({ code: 0 })
    expect(await hf.policy('work')).toMatchObject({ maxInFlight: 3, rate: { limit: 10, perMs: 1_000, burst: 10 } })
  })

  it('imports jobs whose other fields are much larger than their data, with a small heap', async () => {
    const queue = app.queue(prefix, 'work')
    const jobs = await queue.addBulk(range(250).map((data) => ({ name: 'step', data })))
    // The server copies the values, which is much faster than sending them.
    const fill = `local large, huge = ARGV[1], ARGV[1]
      for _ = 1, 7 do huge = huge .. huge end
      for id = 1, 200 do
        redis.call('LREM', KEYS[1] .. 'wait', 1, id)
        redis.call('ZADD', KEYS[1] .. 'failed', id, id)
        redis.call('HSET', KEYS[1] .. id, 'failedReason', large)
      end
      redis.call('HSET', KEYS[1] .. 1, 'stacktrace', '["' .. large .. '"]', 'progress', huge)
      redis.call('HSET', KEYS[1] .. 249, 'name', huge)
      redis.call('HSET', KEYS[1] .. 250, 'opts', huge)`
    await server.command('EVAL', fill, 1, `${queue.qualifiedName}:`, 'x'.repeat(300_000))
    const run = await startNode([...SMALL_HEAP, MAIN, ...command('--failed', '--json')], { cwd: app.folder }).ended
    expect(run.code, run.stderr).toBe(0)
    const { queues, skipped } = JSON.parse(run.stdout) as ImportResult
    expect(queues).toMatchObject([{ imported: 48, deadLetters: 200 }])
    expect(skipped).toMatchObject(jobs.slice(-2).map(({ id }) => ({ reason: 'tooLarge', ids: [id] })))
    const dead = (await hf.list({ state: 'dlq', limit: 200 })).jobs
    expect(dead.filter(({ lastFailure }) => /^x{1997}…$/.test(lastFailure?.message ?? ''))).toHaveLength(200)
    expect(dead.filter(({ lastFailure }) => lastFailure?.stack?.startsWith('xxx'))).toHaveLength(1)
  })

  it('stops the rollback script of the guide at a job that it cannot decode', async () => {
    const guide = readFileSync(new URL('../../../../docs/guides/migrating.md', import.meta.url), 'utf8')
    const script = /## Rolling back.*?```js\nimport [^\n]*(.*?)```/s.exec(guide)?.[1]
    const rollBack = new Function('hf', 'mail', 'EncryptedValue', `return (async () => {${script}})()`)
    const mail = app.queue(prefix, 'mail')
    const keyed = await connect(url, { codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) })
    try {
      const { id } = await keyed.enqueue('step', { to: 'ada' }, { queue: 'mail' })
      await expect(rollBack(hf, mail, EncryptedValue)).rejects.toThrow(`cannot decode job ${id}`)
      expect([await mail.count(), (await hf.get(id))?.state]).toEqual([0, 'queued'])
      await rollBack(keyed, mail, EncryptedValue)
      expect([(await mail.getJob(id))?.data, (await hf.get(id))?.state]).toEqual([{ to: 'ada' }, 'cancelled'])
    } finally {
      await keyed.close()
    }
  })

  it('imports nothing without the codec of a live worker of the queue', async () => {
    const mail = app.queue(prefix, 'mail')
    await mail.add('step', { to: 'ada' })
    const keyed = await connect(url, { codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) })
    try {
      await keyed.worker({ handlers: [handle(defineJob('step', { queue: 'mail' }), () => null)] })
      await eventually(async () => (await hf.workers()).length > 0, 'the heartbeat')
      expect(await runInProcess(command('--move'))).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--codec'),
      })
      expect([await mail.count(), (await hf.list()).jobs]).toEqual([1, []])
      expect((await runInProcess(command('--dry-run'))).code).toBe(0)
    } finally {
      await keyed.close()
    }
  })

  it('explains bad input without the password, and creates no store', async () => {
    await app.queue(prefix, 'work').add('step', {})
    const file = join(folder, 'never.db')
    const fails = async (flags: string[], code: number, text: string): Promise<void> => {
      const run = await runInProcess(command('--url', `sqlite:${file}`, ...flags))
      expect(run).toMatchObject({ code, stdout: '', stderr: expect.stringContaining(text) })
      expect(run.stderr).not.toContain('s3cret')
    }
    await fails(['--queue', 'wrok'], 2, "no queue 'wrok'. Its queues are: work")
    await fails(['--prefix', 'bull'], 2, 'Other prefixes on this server: app:')
    await fails(['--from', server.url.replace(PASSWORD, 's3cret-typo')], 1, 'WRONGPASS')
    await fails(['--from', server.url.replace(PASSWORD, 's3cret/#')], 2, 'Percent-encode the password')
    await fails(['--from', `${server.url}/99`], 1, 'DB index is out of range')
    await fails(['--job-id-as', 'id'], 2, '--job-id-as: expected idempotencyKey or unique')
    await fails(['--time-zone', 'Mars'], 2, '--time-zone: expected a time zone')
    vi.spyOn(process, 'cwd').mockReturnValue(folder)
    const { stderr } = await startCli(command(), { cwd: folder, env: { NODE_PATH: '' } }).ended
    expect(stderr).toContain('cannot find the package bullmq')
    expect(existsSync(file)).toBe(false)
  })

  /** Every tenth job is delayed, and three in ten have a priority. One in seven has a custom id. */
  const mixedOptions = (index: number, timestamp: number): JobsOptions => ({
    ...(index % 10 === 0 && { timestamp, delay: 1 + ((index * 7_919) % 20_000) }),
    ...(index % 10 > 6 && { priority: 1 + (index % 13) }),
    ...(index % 7 === 0 && { jobId: `custom-${index}` }),
    ...(index % 3 === 0 && { attempts: 3, backoff: { type: 'exponential', delay: 1_000 } }),
  })

  async function addMixedJobs(count: number, timestamp: number): Promise<void> {
    const queue = app.queue(prefix, 'work')
    for (let start = 0; start < count; start += 1_000) {
      const indexes = range(1_000).map((offset) => start + offset)
      const padding = 'x'.repeat(200)
      await queue.addBulk(
        indexes.map((index) => ({ name: 'step', data: { index, padding }, opts: mixedOptions(index, timestamp) })),
      )
    }
  }

  /** Returns the most memory, in MiB, that the importer still used after a garbage collection. */
  async function measureImport(...flags: string[]): Promise<number> {
    const run = await startNode([...SMALL_HEAP, ...PRINT_MEMORY, MAIN, ...command(...flags)], { cwd: app.folder }).ended
    expect(run.code, run.stderr).toBe(0)
    const memory = run.stderr.trim().split('\n').at(-1) ?? ''
    console.log(`BullMQ ${version}: ${memory}\n${run.stdout}`)
    return (JSON.parse(memory) as { liveMiB: number }).liveMiB
  }

  /** Returns the due time of each scheduled job, by its BullMQ id. */
  async function importedDueTimes(): Promise<Map<string, number>> {
    const dueTimes = new Map<string, number>()
    const filter = { queue: 'work', state: 'scheduled', limit: 500 } as const
    for (let page = await hf.list(filter); ; page = await hf.list({ ...filter, cursor: page.cursor })) {
      for (const { metadata, runAt } of page.jobs)
        dueTimes.set((metadata as { bullmq: { id: string } }).bullmq.id, runAt)
      if (page.cursor === null) return dueTimes
    }
  }

  if (isFullRun)
    it('imports 100,000 mixed jobs across two kills with flat memory, and runs each once, in order and on time', {
      timeout: 600_000,
    }, async () => {
      const count = 100_000
      // No delayed job becomes due until the test moves the server's clock, however slow the machine is.
      const timestamp = Date.now() + 24 * HOUR
      await hf.close()
      url = server.url
      prefix += '-small'
      await addMixedJobs(count / 10, timestamp)
      const smallLiveMiB = await measureImport('--namespace', `small${version}`, '--move')

      prefix += '-large'
      const flags = ['--namespace', `large${version}`]
      hf = await connect(url, { namespace: `large${version}` })
      await addMixedJobs(count, timestamp)
      const delayed = await app.queue(prefix, 'work').getDelayed()
      expect(delayed).toHaveLength(count / 10)
      for (const killAt of [25_000, 70_000]) {
        const { child, ended } = startCli(command(...flags), { cwd: app.folder })
        await retryUntil(async (see) => see((await hf.stats('work')).counts.queued) >= killAt, 'the imported jobs')
        child.kill('SIGKILL')
        expect((await ended).signal).toBe('SIGKILL')
      }
      // The last run reads all jobs again, and removes them. 3 MiB would be 35 bytes for each additional job.
      expect(await measureImport(...flags, '--move')).toBeLessThan(smallLiveMiB + 3)
      expect(await app.queue(prefix, 'work').count()).toBe(0)
      expect(await importedDueTimes()).toEqual(new Map(delayed.map((job) => [job.id, job.timestamp + job.delay])))

      const options = range(count).map((index) => mixedOptions(index, timestamp))
      const delayOf = (index: number): number => options[index]?.delay ?? 0
      const rank = (index: number): number => options[index]?.priority ?? delayOf(index)
      const step = defineJob<{ index: number }>('step', { queue: 'work' })
      let previousMs = -1
      // Some jobs are due at exactly 1, 10,001 and 19,991 ms. They must run then, and not a millisecond earlier.
      for (const elapsedMs of [0, 1, 10_000, 10_001, 19_990, 19_991]) {
        clock?.freeze(timestamp + elapsedMs)
        const ran: number[] = []
        const handlers = [handle(step, ({ index }) => void ran.push(index))]
        await hf.runUntilEmpty({ handlers, queues: ['work'], concurrency: 1, prefetch: 200 })
        const due = range(count).filter((index) => delayOf(index) > previousMs && delayOf(index) <= elapsedMs)
        expect(due).not.toHaveLength(0)
        expect(ran, `at ${elapsedMs} ms`).toEqual(due.sort((one, other) => rank(one) - rank(other)))
        previousMs = elapsedMs
      }
      expect(await hf.stats('work')).toMatchObject({
        counts: { queued: 0, scheduled: 0, running: 0, completed: count },
      })
    })
})
