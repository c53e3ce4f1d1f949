/**
 * The demo's pipeline: a job that starts one sub-job for each file type of the report, and emits their results as live
 * output. It has its own queue, because the counts of the run's queue are the run's result.
 */
import { defineJob, type Handler, type Holdfast, handle, type JobId } from '../../index.ts'
import { showBytes, showNumber } from '../output/text.ts'
import { persistent, type RunReport } from './definitions.ts'
import type { Run } from './run.ts'

export const PIPELINE_QUEUE = 'demo-pipeline'

type FileTypes = RunReport['extensions']

const options = { ...persistent, queue: PIPELINE_QUEUE }
const summaryJob = defineJob<FileTypes, void>('demo.summary', options)
const describeJob = defineJob<FileTypes[number], string>('demo.describe', options)

export const pipelineHandlers: readonly Handler[] = [
  handle(summaryJob, async (fileTypes, ctx) => {
    for (const line of await ctx.invokeMany('describe', describeJob, fileTypes)) await ctx.emit(`${line}\n`)
  }),
  handle(describeJob, ({ extension, files, bytes, brotliBytes }) => {
    const count = `${showNumber(files)} ${files === 1 ? 'file' : 'files'}`
    return `${extension}: ${count}, ${showBytes(bytes)}, or ${showBytes(brotliBytes)} with Brotli`
  }),
]

/** Processes that share a run also share its pipeline. */
export async function runPipeline(store: Holdfast, run: Run, { extensions }: RunReport): Promise<JobId> {
  const job = await store.enqueue(summaryJob, extensions, { idempotencyKey: run.queue })
  await job.result({ timeout: '1m' })
  return job.id
}
