/** Tests a store that refuses some values of an attempt, as a hosted service with a limit on requests does. */
import { defineJob, HoldfastError, handle, type JobContext, retry, Snooze } from 'holdfast'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { eventually } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const BAD = 'unstorable'
const REFUSAL = 'max request size exceeded'
const REFUSED = { code: 'RESULT_REFUSED', message: expect.stringContaining(REFUSAL) }
const task = defineJob<number, unknown>('task', { retry: retry.immediate(2) })

const refusing =
  (isRefused = (request: string) => request.includes(BAD)) =>
  (backend: Backend): Backend =>
    over(backend, {
      call: (type, request) =>
        isRefused(JSON.stringify(request))
          ? Promise.reject(new HoldfastError('INTERNAL', REFUSAL, { details: { outcome: 'refused' } }))
          : backend.call(type, request),
    })

function logAndThrow(ctx: JobContext, error: Error): never {
  ctx.log.warn(BAD)
  throw error
}

const CASES: readonly [string, (ctx: JobContext) => unknown, object][] = [
  ['output', () => BAD, REFUSED],
  ['error', () => Promise.reject(new Error(BAD)), REFUSED],
  ['checkpoint', (ctx) => ctx.step('work', () => BAD), { message: REFUSED.message }],
  ['live output', (ctx) => ctx.emit(BAD), { message: REFUSED.message }],
  ['wait', (ctx) => ctx.waitFor(BAD, { timeout: '1h' }), { message: REFUSED.message }],
  ['last log line', (ctx) => logAndThrow(ctx, new Error('own')), { message: 'own' }],
]

export function refusedResultSuite({ harness }: SuiteContext): void {
  it.each(CASES)('a refused %s uses an attempt, and other jobs run once', async (_, misbehave, lastFailure) => {
    const hf = await harness().connect({ wrap: refusing() })
    const attempts: number[][] = Array.from({ length: 8 }, () => [])
    const handler = handle(task, (index, ctx) => {
      attempts[index]?.push(ctx.attempt)
      if (index === 2) return misbehave(ctx)
      return index % 2 === 0 ? index : ctx.step('work', () => index)
    })
    const jobs = await hf.enqueueMany(attempts.map((_, input) => ({ job: task, input })))
    // The workers of one client share their calls. None of them may need a poll to continue.
    await Promise.all(
      [1, 2, 2].map((concurrency) => harness().worker(hf, { handlers: [handler], concurrency, poll: '1h' })),
    )
    await Promise.allSettled(jobs.map((job) => job.result()))
    expect(attempts).toEqual([[1], [1], [1, 2], [1], [1], [1], [1], [1]])
    expect((await hf.list({ state: 'dlq' })).jobs).toMatchObject([{ id: jobs[2]?.id, lastFailure }])
  })

  it('stores the log of an attempt whose output is refused', async () => {
    const hf = await harness().connect({ wrap: refusing() })
    const job = await hf.enqueue(task, 1, { retry: retry.none() })
    const handler = handle(task, (_, ctx) => {
      ctx.log.warn('rendered 900 pages')
      return BAD
    })
    await harness().worker(hf, { handlers: [handler] })
    await expect(job.result()).rejects.toThrow(REFUSAL)
    expect(JSON.stringify(await hf.logs(job.id))).toContain('rendered 900 pages')
  })

  it('stores a result whose call was refused because of its claim', async () => {
    const wrap = refusing((request) => request.includes('"complete"') && request.includes('"nonce"'))
    const hf = await harness().connect({ wrap })
    const job = await hf.enqueue(task, 1)
    await harness().worker(hf, { handlers: [handle(task, (_, ctx) => ctx.attempt)] })
    expect(await job.result()).toBe(1)
  })

  it('snoozes a job without the log line that the store refuses', async () => {
    const hf = await harness().connect({ wrap: refusing() })
    const { id } = await hf.enqueue(task, 1)
    await harness().worker(hf, { handlers: [handle(task, (_, ctx) => logAndThrow(ctx, new Snooze('1h')))] })
    await eventually(async (see) => see((await hf.get(id))?.state) === 'scheduled', 'the job is snoozed')
  })

  it('stores the failure before a stopping worker resolves', async () => {
    const hf = await harness().connect({ wrap: refusing() })
    let stopped: Promise<unknown> | undefined
    const handler = handle(task, () => {
      stopped = worker.stop()
      return BAD
    })
    const worker = await harness().worker(hf, { handlers: [handler] })
    const { id } = await hf.enqueue(task, 1)
    await eventually(() => stopped !== undefined, 'the handler runs')
    await stopped
    expect(await hf.get(id)).toMatchObject({ lastFailure: REFUSED })
  })

  it('leaves a job to the reaper if the store refuses every ack of it', async () => {
    const hf = await harness().connect({ wrap: refusing((request) => request.includes(`"acks":[{`)) })
    const { id } = await hf.enqueue(task, 1)
    let runs = 0
    const worker = await harness().worker(hf, { handlers: [handle(task, () => ++runs)] })
    await eventually(() => runs === 1, 'the handler runs')
    await worker.stop()
    expect(await hf.get(id)).toMatchObject({ state: 'running', lastFailure: null })
  })
}
