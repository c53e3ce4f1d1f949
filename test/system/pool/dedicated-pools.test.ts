/** Tests modules that have a pool of their own: how often they load, their devices, environment and memory. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect, defineJob, type Holdfast, handle, inThread, type JobContract, retry } from 'holdfast'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { eventsOf, eventually, nextEvent, rejection } from '../../support/event.ts'
import { requirePosix } from '../../support/platform.ts'
import { silent } from '../../support/silent.ts'
import { handlerUrl } from '../../support/thread-pool.ts'

interface Output {
  readonly copy: string
  readonly resources: object
  readonly env: readonly (string | null)[]
}

const model = handlerUrl('model.mjs')
const define = (type: string) => defineJob<object, Output>(type, { retry: retry.none() })
const [embed, caption, light] = [define('embed'), define('caption'), define('light')]

let folder: string
let hf: Holdfast

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'pools-test-'))
  vi.stubEnv('FOLDER', folder)
  hf = await connect('memory:', { logger: silent })
})

afterEach(async () => {
  await hf.close({ deadline: 0 })
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const create = (name: string): void => writeFileSync(join(folder, name), '')
const log = (): string[] =>
  existsSync(join(folder, 'log')) ? readFileSync(join(folder, 'log'), 'utf8').trim().split('\n') : []
const run = async (job: JobContract<object, object, Output>, input: object = {}): Promise<Output> =>
  (await (await hf.enqueue(job, input)).result()) as Output

describe.each(['thread', 'process'] as const)('a module with setup() in a %s', (isolation) => {
  it('is loaded once, however many other jobs the worker runs at once', async () => {
    const others = [handlerUrl('noop.mjs'), handlerUrl('queue-names.mjs')]
    const handlers = [light, embed, caption].map((job, index) =>
      inThread(job, [others[0], model, others[1]][index] as URL, { isolation }),
    )
    const worker = await hf.worker({ handlers, concurrency: 3 })
    expect(log()).toEqual(['setup model'])
    for (let round = 0; round < 3; round += 1) await Promise.all([light, caption, embed, light].map((job) => run(job)))
    await worker.stop()
    expect(log()).toEqual(['setup model', 'teardown model'])
  })

  it('gets more copies on demand, up to its concurrency, and fewer after a resize', async () => {
    const worker = await hf.worker({ handlers: [inThread(embed, model, { isolation, concurrency: 2 })] })
    const started = eventsOf(worker, 'progress')
    const outputs = Promise.all([1, 2, 3, 4].map(() => run(embed, { until: 'go' })))
    await eventually(() => started.length === 2, 'two jobs start')
    expect((await hf.stats()).counts).toMatchObject({ running: 2, queued: 2 })
    create('go')
    expect(new Set((await outputs).map(({ copy }) => copy)).size).toBe(2)
    await worker.resize({ handlers: { embed: 1 } })
    await eventually(() => log().length === 3, 'one copy ends')
    expect(log()).toEqual(['setup model', 'setup model', 'teardown model'])
  })

  it('is torn down before its successor loads', async () => {
    await hf.worker({ handlers: [inThread(embed, model, { isolation, maxJobsPerThread: 1 })] })
    for (let count = 0; count < 2; count += 1) await run(embed)
    await eventually(() => log().length === 5, 'the third copy loads')
    expect(log().map((line) => line.split(' ')[0])).toEqual(['setup', 'teardown', 'setup', 'teardown', 'setup'])
  })

  it('is torn down after its idle timeout', async () => {
    await hf.worker({ handlers: [inThread(embed, model, { isolation, idleTimeout: 10 })] })
    await eventually(() => log().length === 2, 'the copy ends')
    expect(log()).toEqual(['setup model', 'teardown model'])
  })

  it('keeps loading if the job that asked for it is cancelled, and the next job uses the first free copy', async () => {
    const worker = await hf.worker({ handlers: [inThread(embed, model, { isolation })], killGrace: 1 })
    const started = nextEvent(worker, 'progress')
    const first = run(embed, { until: 'go' })
    await started
    create('slow')
    const cancelled = await hf.enqueue(embed, {})
    await eventually(() => log().length === 2, 'a second copy is loading')
    await hf.cancel(cancelled.id)
    await rejection(cancelled.result())
    const third = run(embed)
    create('go')
    expect((await third).copy).toBe((await first).copy)
    create('loaded')
    const startedAgain = eventsOf(worker, 'progress')
    const both = Promise.all([run(embed, { until: 'end' }), run(embed, { until: 'end' })])
    await eventually(() => startedAgain.length === 2, 'both copies run a job')
    create('end')
    await both
    expect(log()).toEqual(['setup model', 'setup model'])
  })

  it('fails the start of the worker after setupTimeout, and names the option', async () => {
    create('slow')
    const error = await rejection(hf.worker({ handlers: [inThread(embed, model, { isolation, setupTimeout: 300 })] }))
    expect(error.code).toBe('HANDLER_MODULE_INVALID')
    expect(error.message).toMatch(/model\.mjs: it did not load within 300 ms.*setupTimeout/)
  })

  it('is stopped during a long setup() when the client closes', async () => {
    create('slow')
    const starting = rejection(hf.worker({ handlers: [inThread(embed, model, { isolation })] }))
    await eventually(() => log().length === 1, 'setup() runs')
    await hf.close()
    expect((await starting).code).toBe('CLOSED')
  })

  it("gets the worker's whole environment, with the env option applied", async () => {
    const inherited = { DATABASE_URL: 'postgres://app.invalid/app', PGPASSWORD: 'example', HOLDFAST_URL: 'memory:' }
    for (const [name, value] of Object.entries({ ...inherited, REMOVED: 'x', CHANGED: 'x' })) vi.stubEnv(name, value)
    const env = { REMOVED: undefined, CHANGED: 4, LIST: ['0', '1'] }
    await hf.worker({ handlers: [inThread(embed, model, { isolation, env }), inThread(caption, model, { isolation })] })
    const input = { env: [...Object.keys(inherited), ...Object.keys(env)] }
    expect((await run(embed, input)).env).toEqual([...Object.values(inherited), null, '4', '0,1'])
    expect((await run(caption, input)).env).toEqual([...Object.values(inherited), 'x', 'x', null])
  })

  const onGpu = (job: JobContract, name: string) =>
    inThread(job, model, { isolation, needs: { gpu: 1, cpu: 2 }, env: ({ gpu }) => ({ GPU: gpu, MODEL: name }) })

  it('holds one device per copy, and gives a removed device up after its job', async () => {
    const worker = await hf.worker({ handlers: [onGpu(embed, 'a')], resources: { cpu: 8, gpu: ['0', '1'] } })
    const started = eventsOf(worker, 'progress')
    const outputs = Promise.all([1, 2].map(() => run(embed, { until: 'go', env: ['GPU'] })))
    await eventually(() => started.length === 2, 'two jobs start')
    const resized = worker.resize({ resources: { gpu: ['1'] } })
    create('go')
    expect((await outputs).map(({ resources, env }) => [resources, env])).toEqual([
      [{ cpu: 2, gpu: ['0'] }, ['0']],
      [{ cpu: 2, gpu: ['1'] }, ['1']],
    ])
    await resized
    expect(log()).toEqual(['setup a0', 'setup a1', 'teardown a0'])
    expect((await run(embed)).resources).toEqual({ cpu: 2, gpu: ['1'] })
  })

  it('gives its device to another model or to an inline handler, with one load for each change', async () => {
    const inline = handle(light, (_input, { resources }) => ({ copy: log().at(-1) ?? '', resources, env: [] }), {
      needs: { gpu: 1 },
    })
    const handlers = [onGpu(embed, 'a'), onGpu(caption, 'b'), inline]
    const worker = await hf.worker({ handlers, resources: { cpu: 8, gpu: ['0'] } })
    const outputs = [await run(embed), await run(caption), await run(light), await run(embed)]
    expect(outputs[2]).toMatchObject({ copy: 'teardown b0', resources: { gpu: ['0'] } })
    await worker.stop()
    const copies = ['a0', 'b0', 'a0', 'b0', 'a0']
    expect(log()).toEqual(copies.flatMap((copy) => [`setup ${copy}`, `teardown ${copy}`]))
  })

  it('gives its device to another model or to an inline handler, and never shares it', async () => {
    const record = (event: string): void => appendFileSync(join(folder, 'log'), `${event} inline0\n`)
    const latecomers: Promise<Output>[] = []
    const holdDevice = async (_input: object, { resources }: Pick<Output, 'resources'>): Promise<Output> => {
      record('setup')
      // Both models want the device for as long as this machine needs to load and unload a model elsewhere.
      latecomers.push(run(embed), run(caption))
      const elsewhere = await connect('memory:elsewhere', { logger: silent })
      await elsewhere.worker({ handlers: [inThread(embed, model, { isolation })] }).finally(() => elsewhere.close())
      record('teardown')
      return { copy: 'inline', resources, env: [] }
    }
    const handlers = [onGpu(embed, 'a'), onGpu(caption, 'b'), handle(light, holdDevice, { needs: { gpu: 1 } })]
    const worker = await hf.worker({ handlers, concurrency: 6, resources: { cpu: 8, gpu: ['0'] } })
    const outputs = await Promise.all([embed, caption, light, embed].map((job) => run(job)))
    outputs.push(...(await Promise.all(latecomers)))
    await worker.stop()
    expect(outputs).toMatchObject(Array(6).fill({ resources: { gpu: ['0'] } }))
    // The order of the holders depends on their load times. Each must have left before the next one starts.
    const onDevice = log().filter((line) => line.endsWith('0'))
    const holders = onDevice.flatMap((line) => /^setup (.*)/.exec(line)?.[1] ?? [])
    expect(onDevice).toEqual(holders.flatMap((holder) => [`setup ${holder}`, `teardown ${holder}`]))
    expect(new Set(holders)).toEqual(new Set(['a0', 'b0', 'inline0']))
  })
})

it('a thread that is stuck in a native call of its teardown() does not block its successor', async () => {
  requirePosix('shell programs')
  const fifo = join(folder, 'fifo')
  execFileSync('mkfifo', [fifo])
  await hf.worker({
    handlers: [inThread(embed, model, { concurrency: 1, maxJobsPerThread: 1, env: { BLOCKS_ON: fifo } })],
  })
  const first = await run(embed)
  const second = await run(embed, { create: 'unblocked' })
  writeFileSync(fifo, '.')
  expect(second.copy).not.toBe(first.copy)
})

it('a shared pool has no more members than its resources can keep busy', async () => {
  const handlers = [inThread(light, handlerUrl('noop.mjs'), { needs: { cpu: 4 } })]
  const worker = await hf.worker({ handlers, concurrency: 64, resources: { cpu: 7 } })
  const pools = async () => (await hf.workers())[0]?.pools
  expect(await eventually(pools, 'a heartbeat')).toMatchObject([{ size: 1, limit: 1 }])
  await worker.resize({ resources: { cpu: 12 } })
  await eventually(async () => (await pools())?.[0]?.limit === 3, 'the new limit')
})

describe('maxMemoryMb', () => {
  beforeAll(() => requirePosix('memory limits'))

  const limited = (options: object = {}) =>
    inThread(embed, model, { isolation: 'process', maxMemoryMb: 400, ...options })

  // Guarantees: F20.
  it.each([
    ['buffers', { keepMb: 450 }, 'it used'],
    ['a detached program', { programMb: 450 }, 'it and its programs used'],
  ])('fails only the job whose memory is in %s', async (_name, input, subject) => {
    const worker = await hf.worker({ handlers: [limited()], concurrency: 2 })
    const started = nextEvent(worker, 'progress')
    const beside = run(embed, { until: 'go' })
    await started
    const hungry = await hf.enqueue(embed, { ...input, until: 'never' })
    await rejection(hungry.result())
    const message = new RegExp(
      `^the handler process was killed: ${subject} \\d+ MiB of memory, and maxMemoryMb is 400$`,
    )
    expect((await hf.get(hungry.id))?.lastFailure).toEqual({
      code: 'OUT_OF_MEMORY',
      message: expect.stringMatching(message),
    })
    create('go')
    expect((await run(embed)).copy).toBeDefined()
    await beside
  })

  // Guarantees: F20.
  it('replaces a process that stays above 80 % after a job', async () => {
    await hf.worker({ handlers: [limited()], concurrency: 1 })
    const copies = [await run(embed, { keepMb: 100 }), await run(embed, { keepMb: 225 }), await run(embed)]
    expect(copies.map(({ copy }) => copy === copies[0]?.copy)).toEqual([true, true, false])
    expect(log()).toEqual(['setup model', 'teardown model', 'setup model'])
  })

  it('keeps a process whose setup() alone needs more than 80 %', async () => {
    await hf.worker({ handlers: [limited({ env: { SETUP_MB: 325 } })], concurrency: 1 })
    expect((await run(embed)).copy).toBe((await run(embed)).copy)
  })

  it('fails the start of the worker if setup() needs more', async () => {
    const error = await rejection(hf.worker({ handlers: [limited({ env: { SETUP_MB: 450 } })] }))
    expect([error.code, error.message]).toEqual([
      'HANDLER_MODULE_INVALID',
      expect.stringContaining('maxMemoryMb is 400'),
    ])
  })
})
