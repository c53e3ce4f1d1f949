/** Tests that a batch handler behaves the same inline, in a thread and in a process. */
import {
  type BatchFunction,
  type ContractOptions,
  connect,
  defineJob,
  type Handler,
  handleBatch,
  inThread,
  type JobContract,
  retry,
} from 'holdfast'
import { pino } from 'pino'
import { describe, expect, it, onTestFinished } from 'vitest'

const MODULE = new URL('../../support/handlers/batch.mjs', import.meta.url)
const { default: run } = (await import(MODULE.href)) as { default: BatchFunction<unknown, unknown, string> }

type Place = 'inline' | 'thread' | 'process'

const handlerIn = (place: Place, job: JobContract, size: number): Handler<string> =>
  place === 'inline' ? handleBatch(job, run, { size }) : inThread(job, MODULE, { isolation: place, batch: { size } })

/** Runs one job for each action, until no job is ready. */
async function runAll(place: Place, actions: readonly string[], options: ContractOptions = {}, size = 100) {
  const hf = await connect('memory:', { logger: pino({ level: 'silent' }) })
  onTestFinished(() => hf.close())
  const job = defineJob('work', { retry: retry.fixed(3, '1h'), ...options } as object)
  const inputs = actions.map((action, index) => ({ action, value: Buffer.from([index]) }))
  // Enqueuing by name skips the input schema.
  const handles = await hf.enqueueMany(inputs.map((input) => ({ job: options.input ? 'work' : job, input })))
  const handlers = [handlerIn(place, job, size)]
  await hf.runUntilEmpty({ handlers, context: 'from setup', concurrency: 1, killGrace: 50 })
  const ids = handles.map(({ id }) => id)
  return { hf, ids, jobs: await Promise.all(ids.map((id) => hf.get(id))) }
}

const schema = (isValid: (value: Record<string, unknown>) => boolean) => ({
  '~standard': {
    version: 1 as const,
    vendor: 'test',
    validate: async (value: unknown) => (isValid(Object(value)) ? { value } : { issues: [{ message: 'invalid' }] }),
  },
})

const failed = (state: string, code: string) => ({ state, lastFailure: { code } })

describe.each<Place>(['inline', 'thread', 'process'])('a batch handler (%s)', (place) => {
  it('gives each job the outcome that it was marked with', async () => {
    const { jobs } = await runAll(place, ['complete', 'unmarked', 'fail', 'permanent', 'later', 'unserializable'])
    expect(jobs).toMatchObject([
      { state: 'completed', output: { value: Buffer.from([0]), size: 6, context: 'from setup' } },
      { state: 'completed', output: undefined },
      { state: 'retry_wait', lastFailure: { message: 'this job failed' } },
      { state: 'dlq', dlqCode: 'PERMANENT_ERROR', attempts: 1 },
      { state: 'retry_wait', lastFailure: { retryAfterMs: 3_600_000 } },
      { state: 'completed' },
    ])
  })

  it('fails only the job whose input or output is invalid', async () => {
    const input = schema(({ action }) => action !== 'throw')
    const output = schema(({ value }) => value !== undefined)
    const { jobs } = await runAll(place, ['complete', 'throw', 'unserializable', 'unmarked'], { input, output })
    expect(jobs).toMatchObject([
      { state: 'completed', output: { size: 3 } },
      failed('dlq', 'BAD_PAYLOAD'),
      failed('dlq', 'BAD_OUTPUT'),
      failed('dlq', 'BAD_OUTPUT'),
    ])
  })

  it('throws on a second mark, keeps the first, and fails the unmarked jobs', async () => {
    const { jobs } = await runAll(place, ['twice', 'complete'])
    expect(jobs).toMatchObject([{ state: 'completed', output: 'first' }, failed('retry_wait', 'INVALID_STATE')])
  })

  it('dead-letters for a thrown PermanentError only a job that ran alone', async () => {
    const actions = ['unmarked', 'throwPermanent', 'unmarked', 'step']
    const { hf, ids, jobs } = await runAll(place, actions, { retry: retry.immediate(7) }, 4)
    expect(jobs).toMatchObject([
      { state: 'completed' },
      { state: 'dlq', dlqCode: 'PERMANENT_ERROR', attempts: 3 },
      { state: 'completed' },
      { state: 'dlq', lastFailure: { message: expect.stringContaining('ctx.step is not available in a batch') } },
    ])
    const [first] = await hf.attempts(ids[0] as string)
    expect(first?.failure).toMatchObject({ code: 'BATCH_FAILED', cause: { code: 'PERMANENT_ERROR' } })
  })

  it('stores log lines with one job and progress with all, and enqueues jobs', async () => {
    const { hf, ids, jobs } = await runAll(place, ['services', 'unmarked'])
    expect(jobs.map((job) => job?.progress)).toEqual([2, 2])
    expect(await hf.get(jobs[0]?.output as string)).toMatchObject({ type: 'follow-up', input: Buffer.from([0]) })
    const logs = await Promise.all(ids.map((id) => hf.logs(id)))
    expect(logs).toMatchObject([[{ msg: 'about one job', fields: { own: true } }], []])
  })
})

describe.each<Place>(['thread', 'process'])('a batch in a %s', (place) => {
  it('is terminated after its timeout', async () => {
    const { jobs } = await runAll(place, ['unmarked', 'loop', 'unmarked'], { timeout: 100 })
    expect(jobs).toMatchObject(Array.from({ length: 3 }, () => failed('retry_wait', 'TIMEOUT')))
  })
})

it.each([
  ['thread', 3, 10_000],
  ['thread', 7, 10_000],
  ['process', 3, 500],
] as const)(
  'dead-letters only the job that kills its %s, with %i attempts and %i jobs',
  async (place, attempts, count) => {
    const actions = Array.from({ length: count }, (_, index) => (index === 321 ? 'exit' : 'unmarked'))
    const { jobs } = await runAll(place, actions, { retry: retry.immediate(attempts) }, 500)
    expect(jobs.filter((job) => job?.state !== 'completed')).toMatchObject([
      { ...failed('dlq', 'PANIC'), attempts: 3, input: { action: 'exit' } },
    ])
  },
)
