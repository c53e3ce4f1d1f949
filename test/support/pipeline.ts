/** A media pipeline with sub-jobs, a failure hook and live output, for tests of the dashboard and the CLI. */
import { defineJob, type Holdfast, handle, type JobId, retry } from 'holdfast'
import { expectEventually } from './expect-eventually.ts'

export interface VideoInput {
  readonly segments: number
  /** The index of the segment whose upload fails. */
  readonly broken?: number
}

const options = { queue: 'media', retry: retry.none() }
const cleanUp = defineJob('clean-up', options)
const video = defineJob<VideoInput, number>('video', { ...options, onDead: cleanUp })
const probe = defineJob<null, string>('probe', options)
const encode = defineJob<{ isBroken: boolean }, number>('encode', options)
const upload = defineJob<null, number>('upload', { ...options, queue: 'storage' })

const handlers = [
  handle(video, async ({ segments, broken }, ctx) => {
    await ctx.invoke('inspect', probe, null)
    const inputs = Array.from({ length: segments }, (_, index) => ({ isBroken: index === broken }))
    const results = await ctx.invokeMany('split', encode, inputs, { settle: true })
    if (results.some(({ status }) => status === 'rejected')) throw new Error('a segment is missing')
    return results.length
  }),
  handle(probe, () => 'h264'),
  handle(encode, ({ isBroken }, ctx) => (isBroken ? ctx.invoke('store', upload, null) : 1)),
  handle(upload, () => Promise.reject(new Error('bucket 4242 is full'))),
  handle(cleanUp, () => {}),
]

/** Runs the pipeline and its hook job to the end, and returns the ID of its root. */
export async function runVideo(hf: Holdfast, input: VideoInput): Promise<JobId> {
  const worker = await hf.worker({ handlers, concurrency: 16 })
  const job = await hf.enqueue(video, input)
  await job.result().catch(async () => {
    await expectEventually(async () => (await hf.explain(job.id))?.hookJob?.state).toBe('completed')
  })
  await worker.stop()
  return job.id
}

const talk = defineJob<readonly (readonly unknown[])[]>('talk', { queue: 'talk', retry: retry.fixed(2, 0) })

/** Runs a job that emits one list of values in each attempt. It fails if another list follows, and after two attempts. */
export async function runTalk(hf: Holdfast, ...attempts: readonly (readonly unknown[])[]): Promise<JobId> {
  const handler = handle(talk, async (lists, ctx) => {
    await Promise.all((lists[ctx.attempt - 1] ?? []).map((value) => ctx.emit(value)))
    if (ctx.attempt < lists.length) throw new Error('the model is overloaded')
  })
  const worker = await hf.worker({ handlers: [handler] })
  const job = await hf.enqueue(talk, attempts)
  await job.result().catch(() => {})
  await worker.stop()
  return job.id
}

/** Runs a job whose step `draft` emits 'Wrong' and fails, and then emits 'Right'. */
export async function runRedraft(hf: Holdfast): Promise<JobId> {
  const handler = handle(talk, (_input, ctx) =>
    ctx.step('draft', async () => {
      await ctx.emit(ctx.attempt === 1 ? 'Wrong' : 'Right')
      if (ctx.attempt === 1) throw new Error('the model is overloaded')
    }),
  )
  await hf.worker({ handlers: [handler] })
  const job = await hf.enqueue(talk, [])
  await job.result()
  return job.id
}

/** Starts a job that emits `first`. It emits the value that is passed to `finish`, and then completes. */
export async function startTalk(hf: Holdfast, first: unknown) {
  let finish = (_last: unknown): void => {}
  const last = new Promise((resolve) => {
    finish = resolve
  })
  const handler = handle(talk, async (_input, ctx) => {
    await ctx.emit(first)
    await ctx.emit(await last)
  })
  await hf.worker({ handlers: [handler] })
  const { id } = await hf.enqueue(talk, [])
  for await (const _entry of hf.watch(id)) break
  return { id, finish }
}
