/** Tests that a slow or unavailable blob store delays only the jobs that need it, and fails none. */
import { rmSync } from 'node:fs'
import { handle, type JobContext, retry } from 'holdfast'
import { expect, it } from 'vitest'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { BlobFolder, large } from '../../support/suites/blobs/blob-folder.ts'
import { echo, task } from '../../support/suites/codec/workload.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const ONCE = { retry: retry.none() }

export function outageSuite({ harness }: SuiteContext): void {
  async function open(options = {}) {
    const folder = new BlobFolder()
    return { folder, hf: await harness().connect({ blobs: folder.blobs, ...options }) }
  }

  it('finishes each kind of write after an outage that is longer than the timeout', async () => {
    const { folder, hf } = await open()
    const writes: ((ctx: JobContext) => unknown)[] = [
      () => large('output'),
      (ctx) => ctx.step('step', () => large('step')),
      (ctx) => ctx.progress(large('progress')),
      (ctx) => ctx.emit(large('live output')),
      (ctx) => ctx.enqueue(echo, large('job')),
    ]
    const jobs = await Promise.all(writes.map((_, index) => hf.enqueue(task, index, { ...ONCE, timeout: 500 })))
    folder.fail('put')
    await harness().worker(hf, {
      concurrency: 5,
      handlers: [handle(task, (index, ctx) => writes[index as number]?.(ctx))],
    })
    // The fifth try of a write follows 750 ms of backoff.
    await eventually((see) => see(folder.calls.put) >= 4 * writes.length + 1, 'the retries')
    folder.fail(null)
    await Promise.all(jobs.map((job) => job.result()))
    for (const { id } of jobs) expect(await hf.attempts(id)).toHaveLength(1)
  })

  it('postpones a job whose input or checkpoint cannot be read', async () => {
    const { folder, hf } = await open()
    const handlers = [
      handle(echo, (input) => input),
      handle(task, async (_, ctx) => {
        const value = await ctx.step('step', () => large('a')).catch(() => 'caught')
        await ctx.sleep('pause', '1m')
        return value
      }),
    ]
    const jobs = [await hf.enqueue(echo, large('a'), ONCE), await hf.enqueue(task, null, ONCE)]
    for (const failing of ['get', 'get', null] as const) {
      folder.fail(failing)
      await hf.runUntilEmpty({ handlers })
      await harness().advance(120_000)
    }
    for (const job of jobs) expect(await job.result()).toBe(large('a'))
  })

  it('mentions blobs when it explains a job whose blob is missing', async () => {
    const { folder, hf } = await open()
    const { id } = await hf.enqueue(echo, large('a'))
    for (const file of folder.files()) rmSync(file)
    await harness().worker(hf, { handlers: [handle(echo, (input) => input)] })
    const find = async () => (await hf.explain(id))?.blockers.find(({ kind }) => kind === 'missing_key')
    expect((await eventually(find, 'the blocker')).text).toContain('load the blobs')
    const missing = expect.stringMatching(/the blob \S+ is missing/)
    expect((await hf.explain(id))?.summary).toEqual(missing)
    expect((await hf.health()).warnings).toContainEqual(expect.objectContaining({ kind: 'blob_error', text: missing }))
  })

  it('stores no job if its input cannot be uploaded', async () => {
    const { folder, hf } = await open({ callDeadline: 700 })
    folder.fail('put')
    expect(await codeOf(hf.enqueue(echo, large('a')))).toBe('BLOB_UNAVAILABLE')
    expect((await hf.stats()).total).toBe(0)
  })

  it('runs other jobs while transfers hang, and releases the waiting jobs at shutdown', async () => {
    const { folder, hf } = await open()
    const jobs = await Promise.all([large('input'), 'step', 'output'].map((input) => hf.enqueue(task, input, ONCE)))
    folder.before = () => gate().passed
    const handler = handle(task, async (input, ctx) => {
      await ctx.step('step', () => (input === 'step' ? large('') : ''))
      return input === 'output' ? large('') : input
    })
    const worker = await harness().worker(hf, { concurrency: 4, handlers: [handler] })
    const enqueuing = codeOf(hf.enqueue(task, large('pending')))
    await eventually(() => folder.calls.put === 4 && folder.calls.get === 1, 'the transfers')
    expect(await (await hf.enqueue(task, 'small')).result()).toBe('small')
    expect((await hf.list({ state: 'running' })).jobs).toHaveLength(3)
    await worker.stop({ deadline: 0 })
    expect((await hf.stats()).counts.queued).toBe(jobs.length)
    await hf.close()
    expect(await enqueuing).toBe('CLOSED')
  })

  it('loads inputs only for jobs that have a slot', async () => {
    const { folder, hf } = await open()
    await hf.enqueueMany(Array.from({ length: 30 }, () => ({ job: task, input: large('a') })))
    await hf.list()
    const loaded: number[] = []
    await hf.runUntilEmpty({
      concurrency: 1,
      prefetch: 20,
      handlers: [handle(task, () => loaded.push(folder.calls.get))],
    })
    expect(loaded).toEqual(Array.from({ length: 30 }, (_, index) => index + 1))
  })

  it('keeps the later input of a debounced job while an earlier one is uploaded', async () => {
    const { hf } = await open()
    const enqueue = (input: string) => hf.enqueue(task, input, { debounce: { key: 'key', wait: '1h' } })
    const [{ id }] = await Promise.all([enqueue(large('first')), enqueue('second')])
    expect((await hf.get(id))?.input).toBe('second')
  })
}
