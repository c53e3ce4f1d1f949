/** Checks that `rehearse` skips waits, passes correct handlers at every crash point, and explains faults in others. */
import { readFile } from 'node:fs/promises'
import { defineJob, handle, type JobContext, retry } from 'holdfast'
import { rehearse } from 'holdfast/testing'
import { expect, test } from 'vitest'

const task = defineJob<unknown>('task', { retry: retry.fixed(3, '1h') })
const CRASH = { crash: 'everywhere' } as const
type Run = (ctx: JobContext) => unknown
const handlerOf = (run: Run) => handle(task, (_, ctx) => run(ctx))
const fails = (): never => {
  throw new Error('the bank is closed')
}

test('uses the given step results and signals, and skips a year of sleep', async () => {
  const handler = handlerOf(async (ctx) => {
    const list = await ctx.step('list', fails)
    await ctx.sleep('a year', '365d')
    for (let n = 0; n < 60; n += 1) await ctx.sleep(`a moment:${n}`, '1s')
    return [
      list,
      await ctx.waitFor('approved', { timeout: '1d' }),
      await ctx.waitFor('paid', { timeout: '30d' }),
      ctx.queue,
    ]
  })
  const { output, steps, runs } = await rehearse(handler, 1, { results: { list: ['a'] }, signals: { approved: true } })
  expect([output, runs]).toEqual([[['a'], true, undefined, 'default'], 3])
  expect(steps[1]?.durationMs).toBeGreaterThan(364 * 86_400_000)
  expect(steps.at(-1)).toMatchObject({ name: 'paid', outcome: 'timed_out' })
})

test('skips retry delays, and rejects with the failure of a dead-lettered job', async () => {
  const patient = handlerOf(({ step }) =>
    step('pay', ({ attempt }) => (attempt < 5 ? fails() : attempt), { retry: retry.fixed(5, '1m') }),
  )
  expect(await rehearse(patient, 1)).toMatchObject({ output: 5, runs: 1 })
  const dying = rehearse(
    handlerOf(({ step }) => step('pay', () => 1)),
    1,
    { results: { pay: new Error('no') } },
  )
  await expect(dying).rejects.toMatchObject({ code: 'JOB_DEAD', details: { failure: { message: 'no', step: 'pay' } } })
})

test('skips the retry delays of a step that runs next to a failed step', async () => {
  const handler = handlerOf(({ step, attempt }) =>
    Promise.all([
      step('patient', (info) => (info.attempt < 3 ? fails() : attempt), { retry: retry.fixed(3, '1m') }),
      step('flaky', () => (attempt === 1 ? fails() : attempt)),
    ]),
  )
  expect(await rehearse(handler, 1)).toMatchObject({ output: [1, 2], runs: 2 })
})

test('passes a correct handler with randomness and I/O in steps, races, child jobs and transactions', async () => {
  let finals = 0
  const handler = handlerOf(async (ctx) => {
    try {
      const id = await ctx.step('id', () => Math.random())
      const read = ctx.step(`read:${id}`, () => readFile(new URL(import.meta.url)).then(() => 'read'))
      const winner = await Promise.race([read, ctx.sleep('too long', '1h')])
      await ctx.step('child', () => ctx.enqueue(task, 2))
      await ctx.step('pay', fails, { retry: retry.none() }).catch(() => undefined)
      const orders = await Promise.all([1, 2].map((n) => ctx.waitFor(`order:${n}`, { signal: 'order', timeout: '1d' })))
      return { id, job: ctx.jobId, winner, orders, booked: await ctx.transaction('book', (tx) => tx) }
    } finally {
      finals += 1
    }
  })
  const signals = [
    ['order', 1],
    ['order', 2],
  ] as const
  const { output, runs, steps } = await rehearse(handler, 1, { ...CRASH, signals, transaction: (work) => work('tx') })
  expect(output).toMatchObject({ winner: 'read', orders: [1, 2], booked: 'tx' })
  expect([runs, finals, steps.at(-1)?.kind]).toEqual([7, 3, 'transaction'])
})

test('does not report lost state for a step whose result repeats', async () => {
  let calls = 0
  const toss = (): number => {
    calls += 1
    return calls % 2
  }
  expect(
    await rehearse(
      handlerOf(({ step }) => step('toss', toss)),
      1,
      CRASH,
    ),
  ).toMatchObject({ output: 1 })
})

test('a caught step stays failed after a simulated crash', async () => {
  const handler = handlerOf(({ step }) => step('pay', fails).catch(() => step('refund', () => 1)))
  const { steps } = await rehearse(handler, 1, CRASH)
  expect(steps).toMatchObject([{ name: 'pay', outcome: 'failed' }, { name: 'refund' }])
})

const withState =
  (then: (count: number, ctx: JobContext) => unknown): Run =>
  async (ctx) => {
    const seen: number[] = []
    await ctx.step('count', () => seen.push(1))
    return then(seen.length, ctx)
  }

test.each<[string, Run]>([
  ["calls 'page:0.", ({ step }) => step(`page:${Math.random()}`, () => 1)],
  ["a job 'mail' was enqueued more often", (ctx) => ctx.enqueue('mail', 1).then(() => ctx.step('a', () => 1))],
  ['the output is 0 instead of 1', withState((count) => count)],
  ["skips 'mail'", withState((count, ctx) => count > 0 && ctx.step('mail', () => false))],
  ["'b' returns 'pay 0' instead of 'pay 1'", withState((count, ctx) => ctx.step('b', () => `pay ${count}`))],
  ['the job fails', withState((count) => count > 0 || fails())],
])('a simulated crash reveals: %s', async (said, run) => {
  await rehearse(handlerOf(run), 1)
  await expect(rehearse(handlerOf(run), 1, CRASH)).rejects.toMatchObject({
    code: 'BAD_STEP',
    message: expect.stringContaining(said),
  })
})

test.each([
  [{ crash: true }, 'crash'],
  [{ result: {} }, 'result'],
  [{ signals: ['go'] }, 'pairs'],
  [{ results: { book: 1, boook: 1 } }, "never called the step 'boook'"],
  [{ results: { book: 1 }, signals: { okk: 1 } }, "never waited for the signal 'okk'"],
  [{}, "'book' needs this option"],
])('rejects the options %j', async (options, said) => {
  const refused = rehearse(
    handlerOf(({ transaction }) => transaction('book', () => 1)),
    1,
    options as never,
  )
  await expect(refused).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', message: expect.stringContaining(said) })
})
