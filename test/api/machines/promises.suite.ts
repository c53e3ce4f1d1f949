/** Tests the tasks that run the promises of a machine. */
import { once } from 'node:events'
import { defineJob, type HookInput, handle, inThread, type Middleware, PermanentError, retry, Snooze } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { defineMachine, durableActor, fromJob, handleMachine } from 'holdfast/xstate'
import { describe, expect, it } from 'vitest'
import { type AnyActorRef, createMachine, fromPromise, spawnChild } from 'xstate'
import { HOUR } from '../../support/deduplication.ts'
import {
  ERRAND_MODULE,
  errand,
  handlers,
  hangingTask,
  logWhenIdle,
  startErrand,
  taskIn,
  withWork,
} from '../../support/errand.ts'
import { eventually, gate } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { captureWarnings } from '../../support/warnings.ts'

const OUTPUT = { secret: new Date(0) }
const snoozing = fromPromise(() => Promise.reject(new Snooze('1d')))
const bareErrand = createMachine({ initial: 'idle', states: { idle: {}, waiting: {}, working: {} } })
const withoutWork = (version: number) => handleMachine(defineMachine('errand', bareErrand, { version }))

export function promisesSuite({ harness }: SuiteContext): void {
  describe('a promise', () => {
    it.each(['inline', 'thread', 'process'] as const)('settles, sends events and is aborted: %s', async (isolation) => {
      const hf = await harness().connect()
      const isolated = isolation === 'inline' ? handlers : [inThread(errand, ERRAND_MODULE, { isolation })]
      await harness().worker(hf, { handlers: isolated, concurrency: 2, killGrace: '1m' })
      const actor = await startErrand(hf, 'hang')
      await hangingTask(hf)
      await actor.send({ type: 'STOP' })
      await taskIn(hf, 'cancelled')
      for (const mode of ['resolve', 'reject', 'unstorable', 'oversized', 'report']) {
        await actor.send({ type: 'RUN', mode })
        await logWhenIdle(actor)
      }
      const [output, failure, partial, oversized, ...reports] = await logWhenIdle(actor)
      expect([output, failure, partial, ...reports]).toEqual([OUTPUT, 'DECLINED', { kept: 1 }, 1, 2, 3, 'reported'])
      expect(() => Object(partial).lost).toThrow('output.lost was not stored: it is a function')
      expect(() => Object(oversized).length).toThrow('output was not stored: it is too large')
    })

    // Guarantees: Y8
    it('has its late result ignored, even if its state was entered again', async () => {
      const hf = await harness().connect()
      const first = gate<string>()
      let calls = 0
      await harness().worker(hf, { handlers: [withWork(async () => (++calls === 1 ? first.passed : 'second'))] })
      const actor = await startErrand(hf, '')
      await eventually(() => calls === 1, 'the first call')
      await actor.send({ type: 'STOP' }, { delay: '1h' })
      await actor.send({ type: 'RUN' })
      // The promise settles after both events, even if it has started late.
      await harness().advance(5_000)
      first.open('first')
      await taskIn(hf, 'waiting')
      await harness().advance(HOUR)
      expect(await logWhenIdle(actor)).toEqual(['second'])
    })

    it('runs again after a shutdown, without reaching onError', async () => {
      const hf = await harness().connect()
      const worker = await harness().worker(hf, { handlers })
      const actor = await startErrand(hf, 'hang')
      await hangingTask(hf)
      await worker.stop({ deadline: 0 })
      await harness().worker(hf, { handlers: [withWork(async () => 'again')] })
      expect(await logWhenIdle(actor)).toEqual(['again'])
    })

    it('runs again if it answers a shutdown with an event and a partial result', async () => {
      const hf = await harness().connect()
      const started = gate<void>()
      const partial = fromPromise<string, { parent: AnyActorRef }>(async ({ input, signal }) => {
        started.open()
        await once(signal, 'abort')
        input.parent.send({ type: 'NOTE', note: 'aborted' })
        return 'partial'
      })
      const worker = await harness().worker(hf, { handlers: [withWork(partial)], killGrace: '1m' })
      const actor = await startErrand(hf, 'report')
      await started.passed
      await worker.stop({ deadline: 0 })
      await harness().worker(hf, { handlers: [withWork(async () => 'whole')] })
      expect(await logWhenIdle(actor)).toEqual(['whole'])
    })

    it('starts again if a worker whose machine lacks the invoke has skipped it', async () => {
      const hf = await harness().connect()
      const actor = await startErrand(hf, 'resolve')
      // The delay leaves the result to the last worker.
      await actor.send({ type: 'NOTE', note: 1 }, { delay: '2d' })
      for (const handler of [withWork(snoozing), withoutWork(1), ...handlers]) {
        await hf.runUntilEmpty({ handlers: [handler] })
        await harness().advance(25 * HOUR)
      }
      expect((await actor.getSnapshot())?.context.log).toEqual([1, OUTPUT])
    })

    it('leaves a slot for events while other promises hang', async () => {
      const hf = await harness().connect()
      await harness().worker(hf, { handlers, concurrency: 1 })
      const hanging = await startErrand(hf, 'hang')
      await hangingTask(hf)
      const surplus = await startErrand(hf, 'resolve', 'surplus')
      expect((await hf.explain((await taskIn(hf, 'scheduled')).id)).summary).toContain('no free slot')
      await hanging.send({ type: 'STOP' })
      await taskIn(hf, 'cancelled')
      await harness().advance(HOUR)
      expect(await logWhenIdle(surplus)).toEqual([OUTPUT])
    })

    it('is encrypted with its result', async () => {
      const hf = await harness().connect({ codec: encryption({ current: 'a', keys: { a: Buffer.alloc(32, 1) } }) })
      const actor = await startErrand(hf, 'resolve')
      await hf.runUntilEmpty({ handlers })
      expect(await logWhenIdle(actor)).toEqual([OUTPUT])
      const { jobs } = await (await harness().raw()).call('job.get', {
        ids: (await hf.list()).jobs.map(({ id }) => id),
      })
      const values = jobs.flatMap((job) => [job?.payload, job?.output])
      expect(values.map((value) => Buffer.from(value ?? '').includes('secret'))).toEqual(Array(8).fill(false))
    })

    it('leaves no job behind with keepCompleted: 0', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      await harness().worker(hf, { handlers })
      expect(await logWhenIdle(await startErrand(hf, 'resolve'))).toEqual([OUTPUT])
      await eventually(async () => (await hf.maintain()) && (await hf.stats()).total === 0, 'an empty queue')
    })

    it('keeps its instance from being idle, and is cancelled by a deletion without a hook', async () => {
      const hf = await harness().connect()
      const definition = defineMachine('errand', errand.machine, {
        idle: '1h',
        onCancelled: defineJob<HookInput>('hook'),
      })
      const run = () => hf.runUntilEmpty({ handlers: [handleMachine(definition, { actors: { work: snoozing } })] })
      const actor = await startErrand(hf, '', 'k', definition)
      await run()
      await harness().advance(2 * HOUR)
      await run()
      expect((await actor.getSnapshot())?.value).toBe('working')
      await actor.delete()
      await run()
      await taskIn(hf, 'cancelled')
      await hf.maintain()
      expect([await actor.getSnapshot(), (await hf.list({ type: 'hook' })).jobs]).toEqual([undefined, []])
    })

    it('is refused above the limit per instance', async () => {
      const hf = await harness().connect()
      const entry = Array.from({ length: 1_001 }, (_, id) => spawnChild('work', { id: String(id) }))
      const crowd = defineMachine('crowd', createMachine({ entry } as never, { actors: { work: snoozing } }))
      const { id } = await durableActor(hf, crowd, 'k').start()
      await hf.runUntilEmpty({ handlers: [handleMachine(crowd)] })
      expect((await hf.get(id))?.lastFailure?.message).toContain('at most 1000 promises')
    })
  })

  describe('the job of a promise', () => {
    it.each(['cancel', 'remove', 'purge'] as const)(
      'reaches onError after hf.%s, with the longest key',
      async (method) => {
        const hf = await harness().connect()
        await harness().worker(hf, { handlers: [withWork(snoozing)] })
        const actor = await startErrand(hf, '', `| ${'é'.repeat(127)}`)
        const { id } = await taskIn(hf, 'scheduled')
        await (method === 'purge' ? hf.purge('default', { state: 'scheduled' }) : hf[method](id))
        expect(await logWhenIdle(actor)).toEqual(['CANCELLED'])
      },
    )

    it('reaches onError if its result is cancelled', async () => {
      const hf = await harness().connect()
      const actor = await startErrand(hf, 'resolve')
      await actor.send({ type: 'NOTE', note: 1 }, { delay: '1h' })
      await harness().worker(hf, { handlers })
      await hf.cancel((await taskIn(hf, 'waiting')).id)
      await harness().advance(HOUR)
      expect(await logWhenIdle(actor)).toEqual([1, 'CANCELLED'])
    })

    it('reaches onError when its attempts have timed out', async () => {
      const hf = await harness().connect()
      const hasty = defineMachine('errand', errand.machine, { timeout: 20, retry: retry.immediate(2) })
      const actor = durableActor(hf, errand, 'k')
      await actor.start([], { timeout: '1m' })
      await actor.send({ type: 'RUN', mode: 'hang' }, { timeout: '1m' })
      // The delay leaves the failure to a worker without the short timeout.
      await actor.send({ type: 'NOTE', note: 1 }, { delay: '1h' })
      await hf.runUntilEmpty({ handlers: [handleMachine(hasty)] })
      await harness().advance(HOUR)
      await harness().worker(hf, { handlers })
      expect(await logWhenIdle(actor)).toEqual([1, 'TIMEOUT'])
    })

    it('reaches onError as a dead letter, whose replay does not call the promise', async () => {
      const hf = await harness().connect()
      let calls = 0
      const middleware: Middleware = {
        async run(_job, next) {
          const callsBefore = calls
          const output = await next()
          if (calls > callsBefore) throw new PermanentError('rejected')
          return output
        },
      }
      const actor = await startErrand(hf, '')
      await harness().worker(await harness().connect({ middleware: [middleware] }), {
        handlers: [withWork(async () => ++calls)],
      })
      expect(await logWhenIdle(actor)).toEqual(['PERMANENT_ERROR'])
      await (await hf.replay((await taskIn(hf, 'dlq')).id)).result()
      expect(calls).toBe(1)
    })

    it('keeps a result that the machine fails to handle for a replay, and warns', async () => {
      const { logger, withCode } = captureWarnings()
      const hf = await harness().connect({ logger })
      const actor = await startErrand(hf, 'resolve')
      const onResult = () => Promise.reject(new PermanentError('a bug'))
      await hf.runUntilEmpty({ handlers: [handleMachine(errand, { actions: { onResult } })] })
      await eventually(() => withCode('TASK_RESULT_DEAD')[0], 'the warning')
      await hf.replay((await taskIn(hf, 'dlq')).id)
      await hf.runUntilEmpty({ handlers })
      expect(await logWhenIdle(actor)).toEqual([OUTPUT])
    })
  })

  it('fromJob retries its job, reports a dead letter, and cancels the job when the state is left', async () => {
    const hf = await harness().connect()
    const render = defineJob<{ mode: string }>('render', { retry: retry.immediate(2) })
    const renderer = handle(render, ({ mode }, { attempt }) => {
      if (mode === 'snooze') throw new Snooze('1d')
      if (attempt === 1 || mode === 'fail') throw Object.assign(new Error('no paper'), { code: 'NO_PAPER' })
      return attempt
    })
    await harness().worker(hf, { handlers: [withWork(fromJob(render)), renderer] })
    const logs = ['retry', 'fail'].map(async (mode) => logWhenIdle(await startErrand(hf, mode, mode)))
    expect(await Promise.all(logs)).toEqual([[2], ['NO_PAPER']])
    const actor = await startErrand(hf, 'snooze')
    const { id } = await eventually(
      async () => (await hf.list({ type: 'render', state: 'scheduled' })).jobs[0],
      'the job',
    )
    await actor.send({ type: 'STOP' })
    await eventually(async (see) => see((await hf.get(id))?.state) === 'cancelled', 'the cancellation')
    expect(await logWhenIdle(actor)).toEqual([])
  })
}
