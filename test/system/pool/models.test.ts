/** Tests `holds`, and how models take turns on a device. */
import { connect, defineJob, type Holdfast, handle, type JobContract } from 'holdfast'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { eventsOf, eventually, nextEvent, rejection } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import { ModelFolder } from '../../support/suites/resources/model-folder.ts'

const [faces, search, report] = [defineJob('faces'), defineJob('search'), defineJob('report')]
const ON_GPU = { needs: { gpu: 1 } }

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:', { logger: silent })
})
afterEach(() => hf.close({ deadline: 0 }))

const run = async (job: JobContract, input = {}): Promise<unknown> => (await hf.enqueue(job, input)).result()

// Guarantees: W15.
it('counts idle copies, and evicts the longest unused one for an attempt or a smaller budget', async () => {
  const folder = new ModelFolder()
  const handlers = [
    ...[faces, search].map((job) => folder.handler(job, { holds: { memoryGb: 4 } })),
    handle(report, () => folder.log.at(-1), { needs: { memoryGb: 3 } }),
  ]
  const worker = await hf.worker({ handlers, resources: { memoryGb: 10 } })
  const resources = await eventually(async () => (await hf.workers())[0]?.resources, 'a heartbeat')
  expect(resources).toEqual([{ name: 'memoryGb', capacity: 10, used: 8 }])
  await run(faces)
  expect(await run(report)).toBe('teardown search')
  await run(search)
  await worker.resize({ resources: { memoryGb: 4 } })
  expect(folder.log.slice(2)).toEqual(['teardown search', 'setup search', 'teardown faces'])
})

it('does not evict a copy for the needs of its own attempt', async () => {
  const folder = new ModelFolder()
  const handlers = [
    folder.handler(faces, { holds: { memoryGb: 4 }, needs: { memoryGb: 2 } }),
    folder.handler(search, { holds: { memoryGb: 4 } }),
  ]
  await hf.worker({ handlers, resources: { memoryGb: 8 } })
  await run(search)
  await run(faces)
  expect(folder.log.slice(2)).toEqual(['teardown search'])
})

it('rejects holds that are invalid, inline or larger than the worker', async () => {
  const folder = new ModelFolder()
  expect(() => folder.handler(faces, { holds: { memoryGb: -1 } })).toThrow(/holds\.memoryGb: expected an amount/)
  expect(() => handle(faces, () => 0, { holds: { memoryGb: 1 } } as object)).toThrow(/holds: .* Use inThread/)
  const handlers = [folder.handler(faces, { holds: { memoryGb: 4 }, needs: { memoryGb: 1 } })]
  const error = await rejection(hf.worker({ handlers, resources: { memoryGb: 4 } }))
  expect(error.message).toContain('needs 5 including its holds, but the worker has only 4')
})

// Guarantees: W17.
it('gives a model its turn although the loaded model always has jobs', async () => {
  const folder = new ModelFolder()
  const input = { ms: 30 }
  const waiting = await hf.enqueue(faces, {})
  await hf.enqueueMany(Array.from({ length: 10 }, () => ({ job: search, input })))
  const handlers = [faces, search].map((job) => folder.handler(job, ON_GPU))
  const worker = await hf.worker({ handlers, resources: { gpu: ['0'] } })
  worker.on('completed', () => void hf.enqueue(search, input).catch(() => {}))
  await waiting.result()
  await eventually(() => folder.loads.length === 4, 'the busy model returns')
  expect(folder.loads).toEqual(['faces', 'search', 'faces', 'search'])
})

// Guarantees: W17.
it('gives an inline handler the device between two models that always have jobs', async () => {
  const folder = new ModelFolder()
  const waiting = await hf.enqueue(report, {})
  await hf.enqueueMany(Array.from({ length: 4_000 }, (_, n) => ({ job: n % 2 ? faces : search, input: { ms: 30 } })))
  const models = [faces, search].map((job) => folder.handler(job, ON_GPU))
  await hf.worker({ handlers: [...models, handle(report, () => folder.log.at(-1), ON_GPU)], resources: { gpu: ['0'] } })
  expect(await waiting.result()).toMatch(/^teardown/)
  expect((await hf.stats()).counts.queued).toBeGreaterThan(2_400)
})

it.each([
  [0, 1],
  [1_100, 0],
])('after a setup of %i ms, has claimed %i job for a copy that is loading', async (setupMs, attempts) => {
  const folder = new ModelFolder()
  await hf.worker({ handlers: [folder.handler(faces, { isolation: 'process' }, setupMs)] })
  folder.create('slow')
  await hf.enqueue(faces, { until: 'go' })
  const { id } = await hf.enqueue(faces, {})
  await eventually(() => folder.loads.length === 2, 'a second copy is loading')
  expect(await hf.get(id)).toMatchObject({ attempts })
  folder.create('go')
  await hf.result(id)
})

it('loads a copy for each slot of a backlog', async () => {
  const folder = new ModelFolder()
  const worker = await hf.worker({ handlers: [folder.handler(faces, { concurrency: 9 })], concurrency: 4 })
  const started = eventsOf(worker, 'progress')
  await hf.enqueueMany(Array.from({ length: 9 }, () => ({ job: faces, input: { until: 'go' } })))
  await eventually(() => started.length === 4, 'four jobs run')
  expect(folder.loads).toHaveLength(4)
  folder.create('go')
})

it('explains that a job waits for the holder of a device, and then for its model', async () => {
  const folder = new ModelFolder()
  const handlers = [faces, search].map((job) => folder.handler(job, ON_GPU))
  const worker = await hf.worker({ handlers, resources: { gpu: ['0'] } })
  const started = nextEvent(worker, 'progress')
  const holder = await hf.enqueue(search, { until: 'go' })
  await started
  const { id } = await hf.enqueue(faces, {})
  const explains = async (text: string): Promise<boolean> => {
    // A resize sends a heartbeat at once.
    await worker.resize({})
    return (await hf.explain(id))?.blockers.some((blocker) => blocker.text.includes(text)) === true
  }
  await eventually(() => explains(`has 1 of 1 in use by ${holder.id}`), 'the holder is named')
  for (const name of ['slow', 'go']) folder.create(name)
  await eventually(() => explains('is loading the module of the faces handler'), 'the load is named')
})

const TWO_GPUS = { gpu: ['0', '1'] }
const onGpu = (name: string) => ({ resources: { gpu: [name] } })

it('loads on another device after a failed load, and uses a repaired device again', async () => {
  const folder = new ModelFolder()
  await hf.worker({ handlers: [folder.gpuHandler(faces, { idleTimeout: 1 })], resources: TWO_GPUS })
  await eventually(() => folder.log.includes('teardown faces0'), 'the model is freed')
  folder.create('dead0')
  expect(await run(faces)).toMatchObject(onGpu('1'))
  expect(folder.loads).toEqual(['faces0', 'faces0', 'faces1'])
  folder.remove('dead0')
  const outputs = await Promise.all([run(faces, { until: 'go' }), run(faces, { create: 'go' })])
  expect(outputs).toMatchObject([onGpu('1'), onGpu('0')])
})

it('starts with a dead device, and lets two models share the healthy one', async () => {
  const folder = new ModelFolder()
  folder.create('dead0')
  const handlers = [faces, search].map((job) => folder.gpuHandler(job, { concurrency: 1 }))
  await hf.worker({ handlers, resources: TWO_GPUS })
  const jobs = await hf.enqueueMany(Array.from({ length: 40 }, (_, n) => ({ job: n % 2 ? faces : search, input: {} })))
  expect(await Promise.all(jobs.map((job) => job.result()))).toMatchObject(Array(40).fill(onGpu('1')))
  // Without turns, each job would need a load.
  expect(folder.loads.filter((load) => load.endsWith('1')).length).toBeLessThan(12)
})

it('retries a device after a failed load while a long job holds the other one', async () => {
  const folder = new ModelFolder()
  const handlers = [folder.gpuHandler(search, { concurrency: 1 }), folder.gpuHandler(faces, { idleTimeout: 1 })]
  const worker = await hf.worker({ handlers, resources: TWO_GPUS })
  const started = nextEvent(worker, 'progress')
  const long = run(search, { until: 'go' })
  await started
  await eventually(() => folder.log.includes('teardown faces1'), 'the model is freed')
  folder.create('dead1')
  const output = run(faces, { create: 'go' })
  await eventually(() => folder.loads.length >= 3, 'a load fails')
  await eventually(() => folder.loads.length >= 4, 'the load is retried')
  folder.remove('dead1')
  expect(await Promise.all([long, output])).toMatchObject([onGpu('0'), onGpu('1')])
})

it('fails to start once a module has failed on every device', async () => {
  const folder = new ModelFolder()
  for (const name of ['dead0', 'dead1']) folder.create(name)
  const error = await rejection(
    hf.worker({ handlers: [folder.gpuHandler(faces)], resources: { gpu: ['0', '0', '1'] } }),
  )
  expect(error.code).toBe('HANDLER_MODULE_INVALID')
  expect(folder.loads).toEqual(['faces0', 'faces1'])
})
