/**
 * Runs two workers under a seeded mix of needs, handler limits, batches, resizing, failures, cancellation, lost replies
 * and crashes. No attempt may start beyond a limit, and every job must finish while small jobs keep coming.
 * A second test mixes models that load slowly and hold memory or a device.
 */
import {
  defineJob,
  HoldfastError,
  handle,
  handleBatch,
  type JobContext,
  type ResizeOptions,
  retry,
  type Worker,
} from 'holdfast'
import { expect, it } from 'vitest'
import { eventually } from '../../support/event.ts'
import { losingReplies, over } from '../../support/faulty-backend.ts'
import { seeds } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'
import { ModelFolder } from '../../support/suites/resources/model-folder.ts'
import { type HeldAttempt, HeldJobs } from './held-jobs.ts'

const STEPS = 250
const LEASE_MS = 60_000
const NEEDS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  thumbnail: { cpu: 1 },
  video: { cpu: 4 },
  render: { cpu: 5, gpu: 1 },
  embed: { gpu: 1, cpu: 0.5 },
  report: {},
  mail: {},
}
const TYPES = Object.keys(NEEDS)
const definitionOf = (type: string) =>
  defineJob(type, { queue: type === 'video' ? 'videos' : 'default', retry: retry.immediate(100), maxCrashes: 100 })

type Size = { readonly [Key in keyof ResizeOptions]-?: NonNullable<ResizeOptions[Key]> } & {
  readonly resources: { cpu: number; gpu: string[] }
}

function randomSize(random: SeededRandom): Size {
  const gpu = ['0', '1', '2'].filter(() => random.chance(0.5))
  return {
    concurrency: random.integer(2, 12),
    resources: { cpu: random.integer(5, 10), gpu: gpu.length > 0 ? gpu : ['0'] },
    handlers: { report: random.integer(1, 2), thumbnail: random.pick([null, null, 3]), mail: random.pick([null, 2]) },
  }
}

/** Returns what is wrong with these running attempts under a size. `started` is the newest of them. */
function excessOf(started: HeldAttempt, running: readonly HeldAttempt[], size: Size): string | null {
  const cpu = running.reduce((sum, { type }) => sum + (NEEDS[type]?.cpu ?? 0), 0)
  const gpus = running.flatMap(({ resources }) => resources.gpu ?? [])
  const ownGpus = [started.resources.gpu ?? []].flat()
  const ofType = running.filter(({ type }) => type === started.type).length
  if (running.length > size.concurrency) return `${running.length} slots`
  if (NEEDS[started.type]?.cpu !== undefined && cpu > size.resources.cpu) return `cpu ${cpu}`
  if (ofType > (size.handlers[started.type] ?? ofType)) return `${ofType} of ${started.type}`
  if (ownGpus.length !== (NEEDS[started.type]?.gpu ?? 0) || new Set(gpus).size < gpus.length) return `gpus ${gpus}`
  return ownGpus.every((name) => size.resources.gpu.includes(String(name))) ? null : `the removed gpu ${ownGpus}`
}

/** One process with one worker. */
async function startNode(harness: Harness, random: SeededRandom, problems: string[]) {
  const held = new HeldJobs()
  const network = random.fork()
  let hasCrashed = false
  const hf = await harness.connect({
    wrap: (backend) => {
      const lossy = losingReplies(backend, (type) => type === 'job.ackAndClaim' && network.chance(0.02))
      const closed = (): Promise<never> => Promise.reject(new HoldfastError('CLOSED', 'the process has crashed'))
      return over(backend, { call: (type, request) => (hasCrashed ? closed() : lossy.call(type, request)) })
    },
  })
  const first = randomSize(random)
  /** A job that was admitted before a resize may start until that resize has resolved. */
  const sizes = [first]
  held.onStart = (attempt) => {
    const excesses = sizes.map((size) => excessOf(attempt, held.running, size))
    if (!excesses.includes(null)) problems.push(`${attempt.type} started with ${excesses} in ${JSON.stringify(sizes)}`)
  }
  const handlers = TYPES.map((type) => {
    const options = { needs: NEEDS[type] ?? {}, concurrency: first.handlers[type] ?? 100 }
    return type === 'embed'
      ? handleBatch(definitionOf(type), held.runBatch, { size: 4, ...options })
      : handle(definitionOf(type), held.run, type === 'mail' && first.handlers.mail === null ? {} : options)
  })
  const { concurrency, resources } = first
  const worker: Worker = await harness.worker(hf, {
    handlers,
    concurrency,
    resources,
    lease: LEASE_MS,
    reap: 50,
    maxBlocked: 0,
  })
  return {
    held,
    resize(size: Size): void {
      sizes.push(size)
      void worker.resize(size).then(() => sizes.splice(0, sizes.indexOf(size)))
    },
    async crash(): Promise<void> {
      hasCrashed = true
      await worker.stop({ deadline: 0 })
    },
  }
}

const MODEL_STEPS = 60
const MEMORY_GB = { faces: 3, video: 2, embed: 4, report: 3 }

async function startModelNode(harness: Harness, random: SeededRandom) {
  const [folder, memoryGb] = [new ModelFolder(), random.integer(5, 9)]
  const model = (type: keyof typeof MEMORY_GB, options: object) =>
    folder.handler(definitionOf(type), { holds: { memoryGb: MEMORY_GB[type] }, ...options }, random.integer(0, 150))
  const report = async (_input: unknown, ctx: JobContext): Promise<void> => {
    folder.record('setup report')
    await ctx.progress('started').finally(() => folder.record('teardown report'))
  }
  const handlers = [
    model('faces', { needs: { gpu: 1 } }),
    model('video', { needs: { gpu: 1, memoryGb: 1 } }),
    model('embed', random.pick([{}, { batch: { size: 3 } }, { idleTimeout: 50 }])),
    handle(definitionOf('report'), report, { needs: { memoryGb: MEMORY_GB.report } }),
  ]
  const network = random.fork()
  const hf = await harness.connect({
    wrap: (backend) => losingReplies(backend, (type) => type === 'job.ackAndClaim' && network.chance(0.02)),
  })
  const resources = { memoryGb, gpu: ['0'] }
  await harness.worker(hf, {
    handlers,
    resources,
    concurrency: random.integer(1, 4),
    lease: LEASE_MS,
    killGrace: '30s',
  })
  return { folder, memoryGb }
}

export function randomLoadSuite({ harness }: SuiteContext): void {
  // Guarantees: W15, W17.
  it.each(seeds(2))('never overbooks a worker and starves no job (seed %i)', async (seed) => {
    const random = new SeededRandom(seed)
    const problems: string[] = []
    const hf = await harness().connect()
    const start = () => startNode(harness(), random, problems)
    const nodes = [await start(), await start()]
    const ids: string[] = []
    const cancelled = new Set<string>()
    const running = (): HeldAttempt[] => nodes.flatMap(({ held }) => held.running)
    for (let step = 1; step <= STEPS; step += 1) {
      const [index, dice, which] = [random.integer(0, 1), random.next(), random.next()]
      const attempt = running()[Math.floor(which * running().length)]
      const job = definitionOf(random.pick([...TYPES, 'thumbnail', 'embed']))
      ids.push((await hf.enqueue(job, step, { priority: random.pick([0, 0, 0, 5]) })).id)
      if (step % 100 === 0) {
        await nodes[index]?.crash()
        await harness().advance(2 * LEASE_MS)
        nodes[index] = await start()
      } else if (dice < 0.06) nodes[index]?.resize(randomSize(random))
      else if (dice < 0.14) {
        const id = (dice < 0.1 ? attempt?.ids[0] : undefined) ?? ids[Math.floor(which * ids.length)] ?? ''
        cancelled.add(id)
        await hf.cancel(id)
      } else attempt?.finish(dice < 0.25 ? new Error('failed') : undefined)
    }

    // Thumbnails now arrive as fast as attempts end, and attempts end one at a time.
    const thumbnail = definitionOf('thumbnail')
    await hf.enqueueMany(Array.from({ length: 30 }, () => ({ job: thumbnail, input: 0 })))
    const unfinished = [...ids]
    const endOneAttempt = async (): Promise<boolean> => {
      const [oldest] = random.pick(nodes).held.running
      oldest?.finish()
      if (oldest?.type === 'thumbnail') await hf.enqueue(thumbnail, 0)
      for (let id = unfinished[0]; id !== undefined; id = unfinished[0]) {
        const state = (await hf.get(id))?.state
        if (state !== 'completed' && !(state === 'cancelled' && cancelled.has(id))) return false
        unfinished.shift()
      }
      return true
    }
    await eventually(endOneAttempt, 'all jobs finish', { progress: () => unfinished.length }).catch(
      async (error: Error) => {
        throw new Error(`${error.message}: ${(await hf.explain(unfinished[0] ?? ''))?.summary}`)
      },
    )
    expect(problems).toEqual([])
    const startedTypes = new Set(nodes.flatMap(({ held }) => held.started.map(({ type }) => type)))
    expect([...startedTypes].sort()).toEqual(TYPES.toSorted())
  })

  // Guarantees: W15, W16, W17.
  it.each(seeds(1))('keeps the models of two workers within their budgets (seed %i)', async (seed) => {
    const random = new SeededRandom(seed)
    const hf = await harness().connect()
    const nodes = [await startModelNode(harness(), random), await startModelNode(harness(), random)]
    const ids: string[] = []
    const cancelled = new Set<string>()
    for (let step = 0; step < MODEL_STEPS; step += 1) {
      const [input, options] = [{ ms: random.integer(0, 20) }, { priority: random.pick([0, 0, 5]) }]
      const job = await hf.enqueue(definitionOf(random.pick(Object.keys(MEMORY_GB))), input, options)
      ids.push(job.id)
      const dice = random.next()
      if (dice < 0.1) await job.result()
      else if (dice < 0.2) {
        cancelled.add(job.id)
        await hf.cancel(job.id)
      }
    }
    for (const id of ids.filter((each) => !cancelled.has(each))) {
      await hf.result(id)
      expect(await hf.get(id)).toMatchObject({ attempts: 1 })
    }
    for (const { folder, memoryGb } of nodes) {
      expect(folder.peakOf(MEMORY_GB)).toBeLessThanOrEqual(memoryGb)
      expect(folder.peakOf({ faces: 1, video: 1 })).toBe(1)
    }
  })
}
