/** Tests `ctx.emit`, `hf.watch` and `hf.liveOutput` together, on every store. */
import { type Holdfast, handle, PermanentError, Snooze } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, eventually, gate } from '../../../support/event.ts'
import { losingReplies } from '../../../support/faulty-backend.ts'
import {
  attemptsAndValues,
  beforeCalls,
  collect,
  collectValues,
  emits,
  range,
  runWorkflow,
  sceneHandler,
  WORKFLOW_OUTPUT,
} from '../../../support/live-output.ts'
import { seed } from '../../../support/seeds.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { isSharedByProcesses, type SuiteContext } from '../../../support/suites/harness.ts'

// Guarantees: O12, O13.

export function watchSuite(context: SuiteContext): void {
  describe('live output: viewers', () => viewerTests(context))
  describe('live output: many values and viewers', () => scaleTests(context))
  describe('live output: later runs', () => laterRunTests(context))
  describe('live output: retention', () => retentionTests(context))
}

function viewerTests({ harness }: SuiteContext): void {
  it.each([true, false])('receives values while the job runs, and ends with the job (hints: %s)', async (hints) => {
    const [hf, viewer] = [await harness().connect(), await harness().connect({ hints })]
    const received = gate()
    const job = await hf.enqueue(emits, null)
    const handler = handle(emits, async (_, { emit }) => {
      emit('first')
      await received.passed
      emit('last')
      throw new PermanentError('failed')
    })
    const watch = viewer.watch(job.id)
    const first = watch.next()
    await harness().worker(hf, { handlers: [handler] })
    expect((await first).value).toEqual({ value: 'first', cursor: expect.any(String), attempt: 1 })
    expect(watch.state).toBeNull()
    expect(await viewer.liveOutput(job.id)).toMatchObject({ more: false, isFinished: false })
    received.open()
    expect(await collectValues(watch)).toEqual(['last'])
    expect(watch.state).toBe('dlq')
  })

  it('preserves every supported kind of value, and returns pages', async () => {
    const hf = await harness().connect()
    const values = ['a\nb\r\n', '', undefined, '!\0\ud800😀', null, 7n, new Date(5), new Map([[1, new Set(['\n'])]])]
    const job = await hf.enqueue(emits, { scene: 'values', values })
    await hf.runUntilEmpty({ handlers: [await sceneHandler()] })
    const entries = await collect(job.watch())
    expect(entries.map(({ value }) => value)).toEqual(values)
    const page = await hf.liveOutput(job.id, { limit: 3 })
    expect(page).toEqual({ entries: entries.slice(0, 3), more: true, isFinished: true })
    const rest = await hf.liveOutput(job.id, { after: page.entries.at(-1)?.cursor })
    expect(rest).toEqual({ entries: entries.slice(3), more: false, isFinished: true })
    expect(await collect(hf.watch(job.id, { after: entries.at(-1)?.cursor }))).toEqual([])
  })

  it('rejects a missing job, and a cursor that the job does not have', async () => {
    const hf = await harness().connect()
    const { id } = await hf.enqueue(emits, null)
    for (const after of ['1', '-1', 'x', '', '1e3', '99999999999']) {
      expect(await codeOf(() => collect(hf.watch(id, { after }))), after).toBe('INVALID_ARGUMENT')
      expect(await codeOf(hf.liveOutput(id, { after })), after).toBe('INVALID_ARGUMENT')
    }
    await hf.remove(id)
    for (const missing of [id, 'not an id']) {
      expect(await codeOf(() => collect(hf.watch(missing)))).toBe('JOB_NOT_FOUND')
      expect(await codeOf(hf.liveOutput(missing))).toBe('JOB_NOT_FOUND')
    }
  })

  it('stores nothing that a handler emits after it has lost its lease', async () => {
    const hf = await harness().connect()
    const [revoked, lost] = [gate(), gate<unknown>()]
    const job = await hf.enqueue(emits, null)
    const handler = handle(emits, async (_, ctx) => {
      ctx.emit('stored')
      await revoked.passed
      lost.open(await eventually(() => ctx.emit('late').catch(({ code }) => code), 'a rejected value'))
    })
    await harness().worker(hf, { handlers: [handler], killGrace: '1m' })
    const watch = job.watch()
    await watch.next()
    await (await harness().connect()).cancel(job.id, { force: true })
    revoked.open()
    expect(await lost.passed).toBe('LEASE_LOST')
    expect([await collect(watch), watch.state]).toEqual([[], 'cancelled'])
    expect(await attemptsAndValues(hf, job.id)).toEqual(['1:stored'])
  })
}

/** Disconnects after a random number of values, and continues from the last cursor. */
async function expectCompleteDespiteDisconnects(viewer: Holdfast, id: string, count: number): Promise<void> {
  const random = new SeededRandom(seed)
  const values: unknown[] = []
  let after: string | undefined
  for (let isFinished = false; !isFinished; ) {
    const watch = viewer.watch(id, { after })
    for await (const { value, cursor } of watch) {
      values.push(value)
      after = cursor
      if (random.chance(1 / 300)) break
    }
    isFinished = watch.state !== null
  }
  expect(values, `seed ${seed}`).toEqual(range(count))
}

function scaleTests(context: SuiteContext): void {
  const { harness } = context

  it('delivers 10,000 values once and in order to a viewer that disconnects, while replies are lost', async () => {
    let updates = 0
    const hf = await harness().connect({
      wrap: (backend) => losingReplies(backend, (type) => type === 'job.update' && ++updates === 2),
    })
    const { id } = await hf.enqueue(emits, { scene: 'paced', count: 10_000 })
    const viewing = expectCompleteDespiteDisconnects(await harness().connect(), id, 10_000)
    await harness().worker(hf, { handlers: [await sceneHandler()] })
    await viewing
  })

  if (isSharedByProcesses(context))
    it('delivers 10,000 values from a worker in another process to a viewer that disconnects', async () => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(emits, { scene: 'paced', count: 10_000 })
      harness().spawn('emitter.mjs')
      await expectCompleteDespiteDisconnects(hf, id, 10_000)
    })

  it('serves 1,000 viewers and a second job with one call, and late viewers without any', async () => {
    const hf = await harness().connect()
    const calls: unknown[] = []
    const count = beforeCalls((type, request) => type === 'job.liveOutput' && calls.push(request))
    const viewer = await harness().connect({ wrap: count })
    const input = { scene: 'burst', count: 20 }
    const [{ id }, other] = [await hf.enqueue(emits, input), await hf.enqueue(emits, input)]
    await hf.runUntilEmpty({ handlers: [await sceneHandler()] })
    const slow = viewer.watch(id)
    const watches = [viewer.watch(other.id), ...range(1_000).map(() => viewer.watch(id))]
    const [, ...outputs] = await Promise.all([slow.next(), ...watches.map(collectValues)])
    expect(outputs).toEqual(watches.map(() => range(20)))
    expect(await collectValues(viewer.watch(id))).toEqual(range(20))
    expect(await collectValues(slow)).toEqual(range(20).slice(1))
    expect(calls).toEqual([{ queries: [id, other.id].map((id) => ({ id, after: 0 })) }])
  })

  it('stores several pages of output before the job completes', async () => {
    const hf = await harness().connect()
    const job = await hf.enqueue(emits, null)
    const values = range(25).map((index) => String(index).padEnd(50_000, 'é'))
    await hf.runUntilEmpty({ handlers: [handle(emits, (_, ctx) => void values.map(ctx.emit))] })
    expect(await hf.liveOutput(job.id)).toMatchObject({ more: true, isFinished: true })
    expect(await collectValues(job.watch())).toEqual(values)
  })
}

function laterRunTests({ harness }: SuiteContext): void {
  // Guarantees: O14.
  it('continues the output with a new attempt after a failure and after a snooze', async () => {
    const hf = await harness().connect()
    const errors = [new Error('failed'), new Snooze(1)]
    const job = await hf.enqueue(emits, null)
    // The handler ends before the read of the earlier output does.
    const handler = handle(emits, (_, ctx) => {
      ctx.emit('a')
      ctx.emit('b')
      if (errors.length > 0) throw errors.shift()
    })
    await harness().worker(hf, { handlers: [handler] })
    expect(await attemptsAndValues(hf, job.id)).toEqual(['1:a', '1:b', '2:a', '2:b', '3:a', '3:b'])
  })

  // Guarantees: O14.
  it('does not repeat values when a suspended job resumes', async () => {
    const hf = await harness().connect()
    const id = await runWorkflow(hf)
    expect(await attemptsAndValues(hf, id)).toEqual(WORKFLOW_OUTPUT)
    expect((await hf.liveOutput(id)).entries).toEqual(await collect(hf.watch(id)))
  })
}

function retentionTests({ harness }: SuiteContext): void {
  // Guarantees: O15.
  it('retains the output for a grace period if the job is not retained, and then deletes the job', async () => {
    const hf = await harness().connect({ keepCompleted: 0 })
    const job = await hf.enqueue(emits, { scene: 'burst', count: 3 })
    const silent = await hf.enqueue(emits, { scene: 'burst', count: 0 })
    await hf.runUntilEmpty({ handlers: [await sceneHandler()] })
    await hf.maintain()
    const [watch, silentWatch] = [job.watch(), silent.watch()]
    expect([await collectValues(watch), watch.state]).toEqual([range(3), 'completed'])
    expect([await collectValues(silentWatch), silentWatch.state]).toEqual([[], 'removed'])
    await harness().advance(60_000)
    await eventually(async () => {
      await hf.maintain()
      return (await hf.get(job.id)) === null
    }, 'the deletion of the job')
  })
}
