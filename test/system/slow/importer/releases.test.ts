/** `holdfast import bullmq` on the releases of BullMQ that store their jobs and repeatable jobs differently. */
import { join } from 'node:path'
import type { JobsOptions, RepeatOptions } from 'bullmq'
import { connect, defineJob, type Holdfast, handle } from 'holdfast'
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import type { ImportResult } from '#dist/src/cli/importer/import-bullmq.js'
import { runInProcess, temporaryFolder } from '../../../support/cli.ts'
import { eventually } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { BullmqApp, range, summarize } from './bullmq-app.ts'

const HOUR = 3_600_000
const NEW_YEAR = { pattern: '0 3 1 1 *', tz: 'Europe/Berlin' }

let server: RedisServer
beforeAll(async () => {
  server = await RedisServer.start({ password: 'secret' })
})
afterAll(() => server.stop())

describe.each(['5.7', '5.34', 5, 6] as const)('importing from BullMQ %s', (version) => {
  const folder = temporaryFolder()
  let app: BullmqApp
  let hf: Holdfast
  let url: string
  let stores = 0

  beforeAll(() => {
    app = BullmqApp.create(version, server, folder)
  })
  beforeEach(async () => {
    await server.command('FLUSHALL')
    stores += 1
    url = `sqlite:${join(folder, `${stores}.db`)}`
    hf = await connect(url)
    const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder)
    return async () => {
      cwd.mockRestore()
      await Promise.all([app.close(), hf.close()])
    }
  })

  async function runImport(...flags: string[]): Promise<ImportResult> {
    const run = await runInProcess(['import', 'bullmq', '--json', '--from', server.url, '--url', url, ...flags])
    expect(run.code, run.stderr).toBe(0)
    return JSON.parse(run.stdout) as ImportResult
  }

  /** Uses a job scheduler if the release has them. The name of the job is also its key and its data. */
  async function addRepeatable(name: string, repeat: RepeatOptions, opts: JobsOptions = {}): Promise<void> {
    const queue = app.queue('bull', 'work')
    if (version === '5.7') await queue.add(name, { name }, { ...opts, repeat } as JobsOptions)
    else await queue.upsertJobScheduler(name, repeat, { name, data: { name }, opts })
  }

  it('moves jobs with their order, due time, attempts and last error, and warns of workers', async () => {
    const [queue, worker] = [app.queue('bull', 'work'), app.worker('bull', 'work')]
    await queue.add('failed', {})
    await queue.add('retried', {}, { attempts: 3, backoff: { type: 'fixed', delay: HOUR } })
    for (const _ of range(2)) await (await worker.getNextJob('t'))?.moveToFailed(new Error('no route'), 't', false)
    const delayed = await queue.add('delayed', {}, { delay: HOUR })
    const steps = await queue.addBulk([1, 2, 0].map((priority, data) => ({ name: 'step', data, opts: { priority } })))
    await steps[0]?.changePriority({ priority: 3 })
    const child = { name: 'child', queueName: 'work' }
    await app.flows('bull').add({ name: 'parent', queueName: 'work', children: [child] })
    await eventually(async () => (await queue.getWorkers()).length > 0, 'the BullMQ worker')

    const { skipped, warnings } = await runImport('--move', '--failed')
    expect(summarize([...skipped, ...warnings])).toEqual(['flow child 1', 'flow parent 1', 'liveWorkers null 1'])
    expect(Object.fromEntries((await hf.list()).jobs.map((job) => [job.type, job]))).toMatchObject({
      failed: { state: 'dlq', lastFailure: { message: 'no route', stack: expect.stringContaining('Error: no route') } },
      retried: { state: 'scheduled', retry: { kind: 'fixed', attempts: 2, baseMs: HOUR } },
      delayed: { runAt: delayed.timestamp + HOUR, retry: { kind: 'onCrash', attempts: 3 } },
    })
    const inputs: unknown[] = []
    const handlers = [handle(defineJob('step', { queue: 'work' }), (input) => void inputs.push(input))]
    await hf.runUntilEmpty({ handlers, concurrency: 1 })
    expect(inputs).toEqual([2, 1, 0])
  })

  it('gives a custom id the key that the guide recommends, and imports its job once', async () => {
    const queue = app.queue('bull', 'work')
    const sync = defineJob('sync', { queue: 'work' })
    await queue.add('sync', {}, { jobId: 'kept' })
    await queue.add('sync', {}, { jobId: 'freed', removeOnComplete: true })
    await runImport()
    for (const options of [{ idempotencyKey: 'kept' }, { unique: 'freed' }])
      expect([options, (await hf.enqueue(sync, {}, options)).deduplicated]).toEqual([options, true])
    await queue.add('sync', {}, { jobId: 'chosen' })
    expect((await runImport('--job-id-as', 'unique')).queues).toMatchObject([{ imported: 1, alreadyImported: 2 }])
    expect((await hf.enqueue(sync, {}, { unique: 'chosen' })).deduplicated).toBe(true)

    await hf.runUntilEmpty({ handlers: [handle(sync, () => null)] })
    expect((await hf.enqueue(sync, {}, { unique: 'freed' })).deduplicated).toBe(false)
    expect((await runImport('--move')).queues).toMatchObject([{ imported: 0, alreadyImported: 3, removed: 3 }])
    await queue.add('sync', {}, { jobId: 'freed', removeOnComplete: true, timestamp: 1 })
    expect(summarize((await runImport('--move')).skipped)).toEqual(['idTaken sync 1'])
  })

  it('moves repeatable jobs with colons in their names, and leaves a skipped one whole', async () => {
    await addRepeatable('report:daily', NEW_YEAR)
    await addRepeatable('too:fast', { every: 100 })
    const { skipped } = await runImport('--move')
    expect(summarize(skipped)).toEqual(['schedule too:fast 1'])
    expect(await hf.schedules()).toMatchObject([
      // With `overlap: 'skip'`, runs do not pile up while the queue is paused.
      { input: { name: 'report:daily' }, cron: NEW_YEAR.pattern, timeZone: NEW_YEAR.tz, overlap: 'skip' },
    ])
    expect((await hf.list()).jobs).toEqual([])
    expect(await app.queue('bull', 'work').getJobs()).toMatchObject([{ data: { name: 'too:fast' } }])
    expect(await server.command('ZCARD', 'bull:work:repeat')).toBe(1)
  })

  it.each([true, false])('does not restart a repeatable job that has ended (removeOnComplete %s)', async (removes) => {
    await addRepeatable('once', { every: 1_000 * HOUR, limit: 1 }, { removeOnComplete: removes })
    await app.queue('bull', 'work').promoteJobs()
    const job = await app.worker('bull', 'work').getNextJob('t')
    await job?.moveToCompleted(null, 't', false)
    await app.close()
    const { skipped, warnings } = await runImport('--move')
    expect([job?.name, await hf.schedules(), (await hf.list()).jobs, skipped]).toEqual(['once', [], [], []])
    expect(warnings).toContainEqual(expect.objectContaining({ reason: 'ended', count: 1 }))
  })

  if (version !== 6)
    it('moves jobs that were added with the repeat option', async () => {
      const queue = app.queue('bull', 'work')
      const add = (name: string, options: object) => queue.add(name, { name }, options)
      await add('key', { repeat: { ...NEW_YEAR, key: 'a' } })
      await add('id', { repeat: NEW_YEAR, jobId: 'user:42' })
      await add('every', { repeat: { every: 1_000 * HOUR, limit: 2 } })
      // Early releases of BullMQ 5 use this key. Later releases keep it if it exists.
      await server.command('ZADD', 'bull:work:repeat', 1, 'old:::UTC:0 4 1 1 *')
      const old = await add('old', { repeat: { pattern: '0 4 1 1 *', tz: 'UTC' } })
      const { skipped, warnings, queues } = await runImport('--move')
      expect([skipped, summarize(warnings), queues[0]?.imported]).toEqual([[], ['runLimit every 1'], 0])
      const schedules = Object.fromEntries((await hf.schedules()).map((schedule) => [schedule.type, schedule]))
      // BullMQ 5.7 stores its own key instead of the `key` option.
      const key = version === '5.7' ? `key:::${NEW_YEAR.tz}:${NEW_YEAR.pattern}` : 'a'
      expect(schedules).toMatchObject({
        key: { id: `work:${key}`, input: { name: 'key' }, cron: NEW_YEAR.pattern, timeZone: NEW_YEAR.tz },
        id: { input: { name: 'id' } },
        every: { endAt: (schedules.every?.nextAt ?? 0) + 1_000 * HOUR },
        old: { input: { name: 'old' }, nextAt: old.opts.prevMillis },
      })
      expect([await server.command('ZCARD', 'bull:work:repeat'), await queue.getJobs()]).toEqual([0, []])
    })

  it('reports a queue whose name may have a colon, and moves it only on request', async () => {
    await app.queue('bull', 'main').add('send', {})
    const queue = version === '5.7' ? app.queue('bull', 'mail:welcome') : app.queue('bull:mail', 'welcome')
    await queue.addBulk(range(3).map((data) => ({ name: 'send', data })))
    const { skipped } = await runImport('--move')
    // Later releases reject colons, so their keys can only belong to another prefix.
    expect(skipped).toMatchObject(
      version === '5.7' ? [{ queue: 'mail:welcome', reason: 'ambiguousQueue', count: 3 }] : [],
    )
    expect(await queue.count()).toBe(3)
    const { queues } = await runImport('--move', '--queue', 'mail:welcome')
    expect(queues).toMatchObject([{ queue: 'mail-welcome', imported: 3, removed: 3 }])
  })
})
