/** Tests that workers load models for the jobs in the store, and claim those jobs only afterwards. */
import { defineJob, type Holdfast, handle, inThread, type JobContract } from 'holdfast'
import { expect, it } from 'vitest'
import type { Claim, Request as StoreRequest } from '#dist/src/backends/protocol/index.js'
import { eventsOf, eventually, rejection } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { healthNaming } from '../../support/health.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { ModelFolder } from '../../support/suites/resources/model-folder.ts'
import { HeldJobs, times } from './held-jobs.ts'

const [faces, search, mail] = [defineJob('faces'), defineJob('search'), defineJob('mail')]
const filler = defineJob('filler', { queue: 'other' })

/** Waits until `faces` is freed. A claim in flight may still name it, and has ended once another job has run. */
async function untilCold(hf: Holdfast, folder: ModelFolder, other: JobContract): Promise<void> {
  await eventually(() => folder.log.includes('teardown faces'), 'the model is freed')
  await (await hf.enqueue(other, {})).result()
}

export function modelsSuite({ harness }: SuiteContext): void {
  it('runs the jobs of the loaded model first, and all jobs in runUntilEmpty', async () => {
    const hf = await harness().connect()
    const folder = new ModelFolder()
    await hf.enqueueMany(times(5, [faces, search]).flatMap((jobs) => jobs.map((job) => ({ job, input: {} }))))
    const handlers = [faces, search].map((job) => folder.handler(job, { needs: { gpu: 1 } }, 100))
    expect(await hf.runUntilEmpty({ handlers, resources: { gpu: ['0'] } })).toBe(10)
    expect(folder.loads).toEqual(['faces', 'search', 'faces'])
  })

  it('loads only the on-demand models that have jobs', async () => {
    const hf = await harness().connect()
    const folder = new ModelFolder()
    const absent = inThread(mail, new URL('./absent.mjs', import.meta.url), { load: 'onDemand' })
    const models = [faces, search].map((job) => folder.handler(job, { load: 'onDemand', needs: { gpu: 1 } }))
    const options = { handlers: [absent, ...models], resources: { gpu: ['0'] } }
    expect(await hf.runUntilEmpty(options)).toBe(0)
    await hf.enqueue(search, {})
    expect(await hf.runUntilEmpty(options)).toBe(1)
    expect(folder.loads).toEqual(['search'])
  })

  it('ends runUntilEmpty if its only module does not load on demand', async () => {
    const hf = await harness().connect()
    const job = await hf.enqueue(mail, {})
    const handlers = [inThread(mail, new URL('./absent.mjs', import.meta.url), { load: 'onDemand' })]
    expect(await hf.runUntilEmpty({ handlers })).toBe(0)
    expect(await hf.get(job.id)).toMatchObject({ state: 'queued', attempts: 0 })
  })

  it('loads a model on demand for a job of a topic', async () => {
    const hf = await harness().connect({ topics: { photos: { partitions: 2 } } })
    const handlers = [new ModelFolder().handler(faces, { load: 'onDemand' })]
    await harness().worker(hf, { handlers, queues: ['photos'] })
    expect(await (await hf.enqueue(faces, {}, { topic: 'photos', key: 'a' })).result()).toHaveProperty('copy')
  })

  it('runs other jobs while an on-demand model fails to load, and explains the wait', async () => {
    const hf = await harness().connect()
    const folder = new ModelFolder()
    folder.create('dead')
    const job = await hf.enqueue(faces, {})
    const handlers = [folder.handler(faces, { load: 'onDemand' }), handle(mail, () => 'sent')]
    const worker = await harness().worker(hf, { handlers })
    await eventually(async () => (await hf.health()).problems.join().includes('is lost'), 'the load has failed')
    // A resize sends a heartbeat.
    await worker.resize({ concurrency: 2 })
    await eventually(async () => (await hf.explain(job.id))?.blockers[0]?.text.includes('failed to load'), 'a reason')
    expect((await healthNaming(await harness().connect(), /^worker_problem: .*is lost/)).ok).toBe(true)
    expect(await (await hf.enqueue(mail, 0)).result()).toBe('sent')
    expect(await hf.get(job.id)).toMatchObject({ state: 'queued', attempts: 0 })
    folder.remove('dead')
    expect(await job.result()).toHaveProperty('copy')
  })

  it.each(['succeeds', 'fails'])('shows a loading worker to other clients until its start %s', async (outcome) => {
    const members: StoreRequest<'worker.heartbeat'>['member'][] = []
    const other = await harness().connect()
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: (type, request) => {
            if (type === 'worker.heartbeat') members.push((request as StoreRequest<'worker.heartbeat'>).member)
            return backend.call(type, request)
          },
        }),
    })
    const folder = new ModelFolder()
    folder.create('slow')
    const job = await other.enqueue(faces, {})
    const blocker = async () => (await other.explain(job.id))?.blockers[0] ?? {}
    const handlers = [faces, search].map((each) => folder.gpuHandler(each))
    const starting = hf.worker({ id: 'gpu-1', handlers, resources: { gpu: ['0'] } })
    await eventually(async () => 'loadingWorkerId' in (await blocker()), 'the worker is loading')
    expect(await blocker()).toMatchObject({ kind: 'no_worker', text: 'gpu-1 is still loading its handler modules' })
    const page = await other.dashboard({ authorize: () => 'act' })(new Request('http://127.0.0.1/api/workers'))
    expect(await page.json()).toMatchObject({ workers: [{ id: 'gpu-1', isLoading: true }] })
    expect(await other.workers()).toEqual([])
    expect(members[0]).toMatchObject({ locks: [], record: '{"concurrency":0,"isLoading":true,"isStopping":true}' })

    if (outcome === 'fails') folder.create('dead0')
    folder.create('loaded')
    if (outcome === 'fails') {
      expect(await rejection(starting)).toMatchObject({ code: 'HANDLER_MODULE_INVALID' })
      await eventually(async () => !('loadingWorkerId' in (await blocker())), 'the worker is gone')
    } else await Promise.all([starting, job.result()])
    await eventually(() => members.includes(undefined), 'the loading record is removed')
  })

  // Guarantees: W17.
  it('runs an urgent job of another model right after the running job', async () => {
    let reads = 0
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: (type, request) => {
            if (type === 'queue.front') reads += 1
            return backend.call(type, request)
          },
        }),
    })
    const folder = new ModelFolder()
    await hf.enqueueMany(times(5, { job: faces, input: { until: 'go' } }))
    const handlers = [search, faces].map((job) => folder.handler(job, { needs: { gpu: 1 } }))
    const worker = await harness().worker(hf, { handlers, resources: { gpu: ['0'] } })
    const completed = eventsOf(worker, 'completed')
    await eventually(async () => (await hf.stats()).counts.running === 1, 'a job runs')
    await hf.enqueue(search, {}, { priority: 1 })
    const before = reads
    await eventually((see) => see(reads) >= before + 2, 'two reads of the front')
    folder.create('go')
    await eventually((see) => see(completed.length) === 6, 'all jobs complete')
    expect(completed.map(({ type }) => type)).toEqual(['faces', 'search', ...times(4, 'faces')])
  })

  // Guarantees: W16.
  it('loads a model without a lease or a slot, so that a warm worker can take the job', async () => {
    const [hf, other] = [await harness().connect(), await harness().connect()]
    const folder = new ModelFolder()
    const handlers = [folder.handler(faces, { idleTimeout: 1 }), handle(mail, () => 'sent')]
    await harness().worker(hf, { handlers, concurrency: 1 })
    await untilCold(hf, folder, mail)
    folder.create('slow')
    const job = await hf.enqueue(faces, {})
    await eventually(() => folder.loads.length === 2, 'the model is loading')
    expect(await hf.get(job.id)).toMatchObject({ state: 'queued', attempts: 0 })
    expect(await (await hf.enqueue(mail, 0)).result()).toBe('sent')
    await harness().worker(other, { handlers: [handle(faces, () => 'warm')] })
    expect(await job.result()).toBe('warm')
  })

  it.each([
    ['reports the limit', { queues: ['default', 'other'] }],
    ['is filled by another queue', { queues: ['other', 'default'], limit: 1 }],
    ['omits the queue', { queues: ['other'], scan: undefined, limit: 2 }],
  ])('keeps an idle copy while its job waits for a queue limit, if the first claim %s', async (_name, changes) => {
    let isFirstClaimDue = false
    const namesFaces = ({ types }: Claim) => types?.includes('faces') ?? true
    const hf = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          call: async (type, request) => {
            const claim = isFirstClaimDue && 'claims' in request && request.claims.find(namesFaces)
            if (claim) {
              isFirstClaimDue = false
              await hf.enqueue(filler, {})
              Object.assign(claim, changes)
            }
            return backend.call(type, request)
          },
        }),
    })
    await hf.setPolicy('default', { maxInFlight: 1 })
    const [folder, held, other] = [new ModelFolder(), new HeldJobs(), defineJob('other', { queue: 'other' })]
    const models = [folder.handler(faces, { idleTimeout: 1 }), folder.handler(other, { idleTimeout: 600 })]
    await harness().worker(hf, { handlers: [...models, handle(mail, held.run), handle(filler, () => {})] })
    await untilCold(hf, folder, filler)
    folder.create('slow')
    const [job] = await hf.enqueueMany([faces, mail].map((each) => ({ job: each, input: {} })))
    await held.until('mail')
    const count = (line: string): number => folder.log.filter((each) => each === line).length
    await eventually(() => count('setup faces') > 1, 'the model loads')
    isFirstClaimDue = true
    folder.create('loaded')
    await eventually(() => !isFirstClaimDue, 'a claim names the model')
    await (await hf.enqueue(other, {})).result()
    await eventually((see) => see(count('teardown other')) === count('setup other'), 'a longer idle timeout has passed')
    expect(count('teardown faces')).toBe(1)
    await held.finish('mail')
    expect(await job?.result()).toHaveProperty('copy')
  })

  const keyed = { concurrencyKey: () => 'tenant' }

  it('loads its model for a job that has waited for the limit of its key', async () => {
    const hf = await harness().connect()
    await hf.setPolicy('default', { maxPerKey: 1 })
    const [folder, held, job] = [new ModelFolder(), new HeldJobs(), defineJob('faces', keyed)]
    const [, second] = await hf.enqueueMany(times(2, { job, input: {} }))
    const warm = await harness().worker(hf, { handlers: [handle(job, held.run)] })
    await held.until('faces')
    await harness().worker(hf, { handlers: [folder.handler(job, { idleTimeout: 1 })] })
    await eventually(() => folder.log.includes('teardown faces'), 'the model is freed')
    await Promise.all([warm.stop(), held.finish('faces')])
    expect(await second?.result()).toHaveProperty('copy')
  })

  it.each([
    ['a queue with one rate token', {}, { rate: { limit: 1, per: '24h' } }, {}],
    ['a fair queue', keyed, { fair: true }, {}],
    ['a topic', { topic: 'media', key: () => 'key' }, null, {}],
    ['a batch', {}, null, { batch: { size: 5 } }],
  ] as const)('finds the job of its only model while that is not loaded: %s', async (_name, ofJob, policy, options) => {
    const hf = await harness().connect({ topics: { media: { partitions: 2 } } })
    if (policy !== null) await hf.setPolicy('default', policy)
    const [folder, job] = [new ModelFolder(), defineJob('faces', ofJob)]
    await harness().worker(hf, { handlers: [folder.handler(job, { idleTimeout: 1, ...options })] })
    await eventually(() => folder.log.includes('teardown faces'), 'the model is freed')
    const { id } = await hf.enqueue(job, {})
    await hf.result(id)
    expect(await hf.attempts(id)).toMatchObject([{ attempt: 1, outcome: 'succeeded' }])
    expect(folder.loads).toHaveLength(2)
  })
}
