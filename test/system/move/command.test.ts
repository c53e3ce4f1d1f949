/** The rules of `holdfast move` do not depend on the stores, so these tests use SQLite files. */
import { randomBytes, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import {
  connect,
  defineEntity,
  defineEvent,
  defineJob,
  type Holdfast,
  handle,
  handleEntity,
  PermanentError,
  type StepInfo,
} from 'holdfast'
import { fileBlobs } from 'holdfast/blobs'
import { callbackHandler } from 'holdfast/callbacks'
import { encryption } from 'holdfast/encryption'
import { expect, onTestFinished, test } from 'vitest'
import type { MovedJob } from '#dist/src/backends/protocol/index.js'
import { lostCapabilities } from '#dist/src/cli/move/checks.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import { hourly, outage } from '../../support/backoffs.ts'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { retryUntil } from '../../support/event.ts'
import { moveWith } from '../../support/move/interrupt.mjs'
import { silent } from '../../support/silent.ts'
import { offerJob, withClient } from './clients.ts'

const folder = temporaryFolder()
const newUrl = () => `sqlite:${join(folder, randomUUID())}.db`
const plain = handle(defineJob('plain'), () => 1)
const isOpen = async (url: string) => (await offerJob(await clientOf(url))) !== null
const countJobs = async (url: string) => (await (await clientOf(url)).stats()).total
const move = (from: string, to: string, ...flags: string[]) =>
  runInProcess(['move', '--url', from, '--to', to, ...flags])
const SUCCESS = { code: 0, stderr: '' }
const failure = (text: string) => ({ stdout: '', stderr: expect.stringContaining(text) })
/** The numbers of the writes of a first run that copies one page. */
const WRITE = { reserved: 2, leaving: 4, clear: 5, import: 6, left: 8, arrived: 9 }

const clients = new Map<string, Holdfast>()

/** The client stays connected while its store is closed, cleared and opened. */
async function clientOf(url: string): Promise<Holdfast> {
  const hf = clients.get(url) ?? (await connect(url, { logger: silent }))
  clients.set(url, hf)
  onTestFinished(() => hf.close())
  return hf
}

async function storeWithTwoJobs() {
  const from = newUrl()
  await (await clientOf(from)).enqueueMany([1, 2].map((input) => ({ job: 'plain', input })))
  return { from, to: newUrl() }
}

const before = (urls: { from: string; to: string }, write: number, act: () => Promise<unknown>) =>
  moveWith(urls, ({ number }, perform) => (number === write ? act().then(perform) : perform()))

async function crashedBefore(write: number) {
  const urls = await storeWithTwoJobs()
  await expect(before(urls, write, () => Promise.reject(new Error('crash')))).rejects.toThrow('crash')
  return urls
}

/** Leases a job for a worker that has no heartbeat. */
function claim(hf: Holdfast, leaseMs: number) {
  const claims = [{ workerId: 'gone', nonce: 'n', queues: ['default'], limit: 1, leaseMs, deadRetentionMs: null }]
  return clientInternals(hf).engine.backend.ask('job.ackAndClaim', { acks: [], claims, resend: false })
}

test('a workflow keeps its encrypted blobs, callback URL, event and live output', async () => {
  const [from, to] = [newUrl(), newUrl()]
  const options = {
    codec: encryption({ current: 'k', keys: { k: randomBytes(32) } }),
    blobs: fileBlobs(join(folder, 'blobs')),
    callbacks: { baseUrl: 'https://example.com/callbacks', secret: randomBytes(32).toString('hex') },
  }
  const paid = defineEvent<number>('paid')
  const urls: string[] = []
  const order = handle(defineJob<Uint8Array, unknown>('order'), async (photo, ctx) => {
    const { url, result } = await ctx.callback('render', { timeout: '1h' })
    await ctx.step('submit', async () => {
      urls.push(url)
      await ctx.emit('submitted')
    })
    return [photo.length, await result(), await ctx.waitForEvent(paid, 'A', { timeout: '1h' })]
  })
  const start = async (hf: Holdfast) => {
    await hf.sendEvent(paid, 'A', 49)
    const { id } = await hf.enqueue('order', randomBytes(300_000))
    await hf.runUntilEmpty({ handlers: [order] })
    return id
  }
  const id = await withClient(from, start, options)
  expect(await move(from, to, '--skip-history')).toMatchObject(SUCCESS)
  const finish = async (hf: Holdfast) => {
    const headers = { 'content-type': 'application/json' }
    await callbackHandler(hf)(new Request(urls[0] as string, { method: 'POST', headers, body: '"video"' }))
    await hf.worker({ handlers: [order] })
    expect(await hf.result(id)).toEqual([300_000, 'video', 49])
    expect((await hf.liveOutput(id)).entries).toMatchObject([{ value: 'submitted' }])
  }
  await withClient(to, finish, options)
  expect(urls).toHaveLength(1)
})

test('a step in a backoff keeps its tries, its key and the time of its next try', async () => {
  const [from, to] = [newUrl(), newUrl()]
  const tries: StepInfo[] = []
  const charge = (step: StepInfo) => (tries.push(step) < 2 ? outage() : step.attempt)
  const handlers = [handle(hourly, (_, ctx) => ctx.step('charge', charge))]
  const source = await clientOf(from)
  const { id } = await source.enqueue(hourly, null)
  await source.runUntilEmpty({ handlers })
  const steps = await source.steps(id)
  expect(await move(from, to)).toMatchObject(SUCCESS)
  const target = await clientOf(to)
  await target.runUntilEmpty({ handlers })
  expect([await target.steps(id), tries.length]).toEqual([steps, 1])
  await target.retryNow(id)
  await target.runUntilEmpty({ handlers })
  expect([await target.result(id), tries[1]?.key]).toEqual([2, tries[0]?.key])
})

test('copies entities, schedules and events that take several reads', async () => {
  const [from, to] = [newUrl(), newUrl()]
  const cart = defineEntity('cart', { initial: () => ({ items: 0 }) })
  await withClient(from, async (hf) => {
    for (let index = 0; index < 9; index += 1) {
      await hf.entity(cart, `c${index}`).send('add', null)
      await hf.schedule(`s${index}`, 'plain', null, { every: '1d' })
    }
    await hf.runUntilEmpty({ handlers: [handleEntity(cart, { add: (_, ctx) => ++ctx.state.items })] })
    for (const type of ['a', 'b']) await hf.stream('log').publishMany(Array(600).fill({ type, value: 1 }))
  })
  const { records } = JSON.parse((await move(from, to, '--json')).stdout)
  expect(records).toMatchObject({ entity: { count: 9 }, schedule: { count: 9 }, event: { count: 1_200 } })
})

test('the source stays readable, and tells producers, workers and doctor that it has moved', async () => {
  const { from, to } = await storeWithTwoJobs()
  await withClient(from, async (hf) => {
    expect(await move(from, to)).toMatchObject(SUCCESS)
    expect(await offerJob(hf)).toBeNull()
    expect((await hf.health()).warnings).toContainEqual(expect.objectContaining({ kind: 'writes_refused' }))
    await expect(hf.runUntilEmpty({ handlers: [plain] })).rejects.toMatchObject({ code: 'STORE_MOVED' })
    expect((await hf.stats()).counts.queued).toBe(2)
  })
  const doctor = await runInProcess(['doctor', '--url', from])
  expect(doctor).toMatchObject({ code: 1, stdout: expect.stringContaining(`has moved to ${to}`) })
  expect((await move(from, to)).stdout).toContain('has already moved')
  expect(await move(from, newUrl())).toMatchObject(failure(`has moved to ${to}`))
})

test('a dry run reports a live worker, a real run refuses, and neither closes a store', async () => {
  const { from, to } = await storeWithTwoJobs()
  await withClient(from, async (hf) => {
    await hf.worker({ handlers: [plain], queues: ['other'] })
    await retryUntil(async () => (await hf.workers())[0], 'a heartbeat')
    expect((await move(from, to, '--dry-run')).stdout).toMatch(/jobs +2 +\d+ B.*would be refused: worker/s)
    expect(await move(from, to)).toMatchObject(failure('stop all workers'))
    const weaker = {
      ...hf.capabilities,
      transactionalEnqueue: false,
      durability: 'everysec',
      notifications: 'network',
    } as const
    const lost = lostCapabilities(hf.capabilities, weaker).map(({ name }) => name)
    expect(lost.sort()).toEqual(['durability', 'transactionalEnqueue'])
  })
  expect([await isOpen(from), await isOpen(to)]).toEqual([true, true])
})

test('rejects a memory store, a used target, the source as target, and wrong flags', async () => {
  const { from, to } = await storeWithTwoJobs()
  expect(await move(from, 'memory:')).toMatchObject(failure('does not support a memory store'))
  expect(await move('sqlite::memory:', to)).toMatchObject(failure('does not support a memory store'))
  await countJobs(to)
  expect(await move(to, from, '--replace')).toMatchObject(failure('is not empty'))
  expect(await move(from, from)).toMatchObject(failure('is not empty'))
  expect(await move(from, 'jobs.db')).toMatchObject(failure('to: missing scheme'))
  expect(await move(from, to, '--force')).toMatchObject(failure('without --reopen'))
  expect(await move(from, to, '--reopen', '--dry-run')).toMatchObject(failure('with --reopen'))
  expect([await isOpen(from), await isOpen(to)]).toEqual([true, true])
})

test('recovers an expired lease', async () => {
  const { from, to } = await storeWithTwoJobs()
  await withClient(from, (hf) => claim(hf, 0))
  expect(await move(from, to)).toMatchObject(SUCCESS)
  expect(await withClient(to, (hf) => hf.runUntilEmpty({ handlers: [plain] }))).toBe(2)
})

test('reopens a source from which a job was claimed at the last moment', async () => {
  const urls = await storeWithTwoJobs()
  const run = before(urls, WRITE.leaving, () => withClient(urls.from, (hf) => claim(hf, 600_000)))
  await expect(run).rejects.toThrow('running jobs')
  expect(await isOpen(urls.from)).toBe(true)
})

test('keeps a job that the target accepted at the last moment', async () => {
  const urls = await storeWithTwoJobs()
  await expect(before(urls, WRITE.reserved, () => withClient(urls.to, offerJob))).rejects.toThrow('not empty')
  expect([await countJobs(urls.to), await isOpen(urls.to)]).toEqual([1, true])
})

test('--skip-history keeps the finished jobs that still matter', async () => {
  const [from, to] = [newUrl(), newUrl()]
  const broken = handle(defineJob('broken'), () => Promise.reject(new PermanentError('broken')))
  const needed = await withClient(from, async (hf) => {
    await hf.enqueue('plain', 0)
    await hf.cancel((await hf.enqueue('plain', 0)).id)
    const jobs = [await hf.enqueue('plain', 0), await hf.enqueue('broken', 0)]
    for (const { id } of [...jobs]) jobs.push(await hf.enqueue('plain', 0, { after: [id], delay: '1h' }))
    jobs.push(await hf.enqueue('plain', 0, { idempotencyKey: 'once' }))
    await hf.runUntilEmpty({ handlers: [plain, broken] })
    return jobs.map(({ id }) => id)
  })
  expect((await move(from, to, '--skip-history')).stdout).toContain('left out: 2')
  const { jobs } = await withClient(to, (hf) => hf.list())
  expect(jobs.map(({ id }) => id).reverse()).toEqual(needed)
})

test.each<[string, (jobs: MovedJob[]) => MovedJob[]]>([
  ['only the source has job', (jobs) => jobs.slice(0, 1)],
  ['differs in payload', (jobs) => jobs.map((job) => ({ ...job, payload: '3' }))],
  ['differs in order', (jobs) => jobs.toReversed()],
])('does not open a wrong copy: %s', async (message, damage) => {
  const urls = await storeWithTwoJobs()
  const run = moveWith(urls, ({ name, args }, perform) => {
    if (name === 'import') args[2] = damage(args[2] as MovedJob[])
    return perform()
  })
  await expect(run).rejects.toThrow(message)
  expect(await isOpen(urls.to)).toBe(false)
})

test.each([WRITE.reserved + 1, WRITE.left, WRITE.arrived])('finishes after a crash before write %i', async (write) => {
  const { from, to } = await crashedBefore(write)
  expect(await isOpen(to)).toBe(false)
  expect(await move(from, to)).toMatchObject(SUCCESS)
  expect([await countJobs(to), await isOpen(from), await isOpen(to)]).toEqual([2, false, true])
})

test.each([WRITE.left, WRITE.arrived])('--reopen cancels a move that crashed before write %i', async (write) => {
  const { from, to } = await crashedBefore(write)
  expect(await runInProcess(['move', '--url', to, '--reopen'])).toMatchObject(failure('unfinished copy'))
  expect(await move(from, to, '--reopen')).toMatchObject(SUCCESS)
  expect([await countJobs(to), await isOpen(from), await isOpen(to)]).toEqual([0, true, false])
  expect(await move(from, to)).toMatchObject(SUCCESS)
  expect(await countJobs(to)).toBe(3)
})

test.each([WRITE.clear, WRITE.import])(
  'a run that stalled before write %i cannot harm a finished move',
  async (write) => {
    const urls = await storeWithTwoJobs()
    await expect(before(urls, write, () => move(urls.from, urls.to))).rejects.toThrow('taken over')
    expect([await countJobs(urls.to), await isOpen(urls.to)]).toEqual([2, true])
  },
)

test('opens only one of two complete copies', async () => {
  const { from, to } = await crashedBefore(WRITE.left)
  expect(await move(from, newUrl())).toMatchObject(SUCCESS)
  expect(await move(from, to)).toMatchObject(failure('has moved to'))
  expect(await move(from, to, '--reopen')).toMatchObject(failure('--force'))
  expect([await isOpen(from), await isOpen(to)]).toEqual([false, false])
})

test('reopening after a finished move needs --force, and closes the target', async () => {
  const { from, to } = await storeWithTwoJobs()
  await move(from, to)
  expect(await move(from, to, '--reopen')).toMatchObject(failure('--force'))
  expect(await move(from, to, '--reopen', '--force')).toMatchObject(SUCCESS)
  expect([await countJobs(to), await isOpen(from), await isOpen(to)]).toEqual([2, true, false])
})

test('adding --reopen cancels a command that has other flags', async () => {
  const { from, to } = await crashedBefore(WRITE.left)
  expect(await move(from, to, '--replace', '--skip-history', '--reopen')).toMatchObject(SUCCESS)
  expect(await isOpen(from)).toBe(true)
  await runInProcess(['move', '--url', to, '--reopen'])
  expect(await move(to, to)).toMatchObject(failure('same store'))
})

test('moves back into an earlier source only with --replace', async () => {
  const { from, to } = await storeWithTwoJobs()
  await move(from, to)
  await withClient(to, offerJob)
  expect(await move(to, from)).toMatchObject(failure('--replace'))
  expect(await move(to, from, '--replace')).toMatchObject(SUCCESS)
  expect([await countJobs(from), await isOpen(from), await isOpen(to)]).toEqual([3, true, false])
})

test('moves the expected wait of a queue without jobs', async () => {
  const [from, to] = [newUrl(), newUrl()]
  await clientOf(from)
  expect(await runInProcess(['limit', 'reports', '--create', '--expected-wait', '6h', '--url', from])).toMatchObject({
    code: 0,
  })
  expect(await move(from, to)).toMatchObject(SUCCESS)
  expect(await (await clientOf(to)).policies()).toMatchObject([{ queue: 'reports', expectedWaitMs: 21_600_000 }])
})
