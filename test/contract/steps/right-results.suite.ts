/** Tests that a later run of a handler cannot contradict an earlier one, and that a misuse fails its job. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, handle, inThread, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../support/event.ts'
import run, { effectsIn } from '../../support/handlers/steps/right-results.mjs'
import type { SuiteContext } from '../../support/suites/harness.ts'
import { WorkflowDriver } from '../../support/workflows.ts'

const MODULE = new URL('../../support/handlers/steps/right-results.mjs', import.meta.url)
const JOBS = {
  plain: defineJob<unknown>('order', { retry: retry.immediate(3) }),
  workflow: defineJob<unknown>('order', { workflow: true, retry: retry.fixed(3, '1h') }),
}
const render = handle(defineJob<string>('render'), (name) => `for ${name}`)

export function rightResultsSuite({ harness, column }: SuiteContext): void {
  // Every run starts a thread. The store sees no difference, so one store tests threads.
  describe.each(/memory/i.test(column) ? ['inline', 'in a thread'] : ['inline'])('a handler %s', (place) => {
    async function start(kind: keyof typeof JOBS, name: string) {
      const folder = mkdtempSync(join(tmpdir(), 'holdfast-effects-'))
      onTestFinished(() => rmSync(folder, { recursive: true }))
      const file = join(folder, 'effects')
      writeFileSync(file, '')
      const hf = await harness().connect()
      const handler = place === 'inline' ? handle(JOBS[kind], run) : inThread(JOBS[kind], MODULE)
      const { id } = await hf.enqueue(JOBS[kind], { name, file })
      const driver = new WorkflowDriver(harness(), hf, handler, { concurrency: 1, killGrace: 200, others: [render] })
      const finish = async (jobId = id) => {
        await driver.finish(jobId)
        return hf.get(jobId)
      }
      const redrive = async () => {
        await hf.replay(id, { resume: true }).then((replay) => finish(replay.id))
      }
      return { hf, id, handler, finish, redrive, effects: (): string[] => effectsIn(file) }
    }

    describe('without the workflow option', () => {
      // Guarantees: M19.
      it.each(['compensates', 'compensatesSnooze'])('does not go on after its compensation (%s)', async (name) => {
        const { hf, id, finish, effects } = await start('plain', name)
        expect(await finish()).toMatchObject({ state: 'dlq', lastFailure: { code: 'STEP_FAILED', step: 'charge' } })
        expect(effects()).toEqual(['charge failed', 'release'])
        expect(await hf.steps(id)).toMatchObject([{ name: 'charge', outcome: 'failed' }, { name: 'release' }])
      })

      // Guarantees: M19.
      it.each([
        ['keeps its fallback, and the properties of the error', 'fallsBack', 503, ['card failed', 'invoice']],
        ['keeps a failure as the winner of a race', 'losesByFailing', 'failure', ['card failed', 'next']],
        ['keeps a failure while it awaits an earlier wait', 'awaitsEarlierWait', 'unpaid', ['card failed']],
        ['can call a caught step again after a wait', 'triesAgain', 'card', ['card failed', 'card']],
        ['is retried after a plain Promise.all', 'all', 'retried', ['card failed', 'mail', 'card']],
        ['is retried if it awaits the step later', 'awaitsLater', 'card', ['card failed', 'mail', 'log', 'card']],
      ])('%s', async (_, name, output, expected) => {
        const { finish, effects } = await start('plain', name)
        expect([(await finish())?.output, effects()]).toEqual([output, expected])
      })

      // Guarantees: M19.
      it.each([
        ['a shutdown', 'queued'],
        ['a cancellation', 'cancelled'],
      ])('runs its finally, but does not complete through a catch, after %s', async (cause, state) => {
        const { hf, id, handler, effects } = await start('plain', 'interrupted')
        const worker = await harness().worker(hf, { handlers: [handler], concurrency: 1, killGrace: '1m' })
        await eventually(async () => (await hf.get(id))?.progress === 'started', 'the step starts')
        await (cause === 'a shutdown' ? worker.stop({ deadline: 0 }) : hf.cancel(id))
        await eventually(async () => (await hf.get(id))?.state !== 'running', 'the attempt ends')
        expect([(await hf.get(id))?.state, effects(), await hf.steps(id)]).toEqual([state, ['finally'], []])
      })
    })

    // An unhandled rejection fails the test run.
    it.each([
      ['forEachAfterCatch', ['done']],
      ['forEachBesideWait', []],
      ['forEachCallsLate', ['late']],
      // A thread never settles such a step.
      ['siblingCleansUp', place === 'inline' ? ['finally'] : []],
      ['forEachCleansUpSlowly', place === 'inline' ? ['survived'] : []],
      ['forEachWrapsError', place === 'inline' ? ['survived'] : []],
    ])('survives a step that outlives a handler without the workflow option (%s)', async (name, expected) => {
      const { hf, id, handler, effects } = await start('plain', name)
      // The worker must outlive the job, because it ends its threads when it stops.
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      await hf.result(id)
      await eventually(() => effects().length === expected.length, 'the branch ends')
      expect(effects()).toEqual(expected)
    })

    describe('with a call that has lost a race', () => {
      // Guarantees: M20.
      it.each(['stepLoses', 'branchLoses', 'subJobLoses'])('does not start it in a replay (%s)', async (name) => {
        const { hf, finish, redrive, effects } = await start('workflow', name)
        await finish()
        await redrive()
        expect(effects().filter((effect) => !effect.endsWith('failed'))).toEqual(['invoice', 'ship'])
        expect((await hf.list({ queue: 'unserved' })).jobs).toHaveLength(name === 'subJobLoses' ? 1 : 0)
      })

      // Guarantees: M20.
      it.each([
        ['starts an interrupted step only when it is awaited', 'loserIsInterrupted', ['card began', 'receipt', 'card']],
        ['starts no further step of a losing branch', 'loserGoesOn', ['cash', 'receipt']],
        ['continues a losing branch when it is awaited', 'loserIsAwaitedAgain', ['cash', 'receipt', 'capture']],
      ])('%s', async (_, name, expected) => {
        const { finish, effects } = await start('plain', name)
        expect([(await finish())?.state, effects()]).toEqual(['completed', expected])
      })
    })

    // Guarantees: M21.
    it.each([
      ['missingAwait', "before 'mail' had finished"],
      ['failedUnseen', "'mail', which has failed"],
      ['subJob', "before 'mail' had finished"],
      ['forEachAfterWait', "before 'mail' had finished"],
      ['plainTimer', "before 'mail' had finished"],
      ['catchesOwnError', 'use Promise.allSettled'],
      ['inputsMoved', 'moved from index 1 to 0'],
      ['inputsFewer', "(3 of type 'render'"],
    ])('fails with BAD_STEP after a misuse (%s)', async (name, message) => {
      const { finish } = await start('workflow', name)
      const lastFailure = { code: 'BAD_STEP', message: expect.stringContaining(message) }
      expect(await finish()).toMatchObject({ state: 'dlq', attempts: 1, lastFailure })
    })

    it('finishes the steps of a forEach first, and continues in a replay', async () => {
      const { finish, redrive, effects } = await start('plain', 'forEach')
      expect(await finish()).toMatchObject({ dlqCode: 'BAD_STEP' })
      await redrive()
      expect(effects()).toEqual(['bug', 'ann', 'bounced', 'bounces'])
    })

    it('refuses moved inputs in a replay too', async () => {
      const { hf, id, finish } = await start('workflow', 'inputsMoved')
      await finish()
      expect(await finish((await hf.replay(id, { resume: true })).id)).toMatchObject({ dlqCode: 'BAD_STEP' })
    })

    it.each([
      'leavesWait',
      'leavesLoser',
      'leavesEarlierLoser',
      'leavesSibling',
      'leavesSiblingOfTimeout',
      'forEachAfterCatch',
      'settlesOwnError',
      'inputsChanged',
    ])('completes (%s)', async (name) => {
      const { finish } = await start('workflow', name)
      expect(await finish()).toMatchObject({ state: 'completed' })
    })

    // Guarantees: M21.
    it.each([
      ['timedName', 'dlq', 1],
      ['storedTime', 'completed', 1],
    ])('repeats no step with a time in its name (%s)', async (name, state, count) => {
      const { hf, id, handler, effects } = await start('workflow', name)
      const isFinished = async () => (await hf.get(id))?.finishedAt !== null
      // The clock stays as it is, because the handler reads the real one.
      for (let runs = 0; runs < 4 && !(await isFinished()); runs += 1) {
        if (runs > 0) await hf.retryNow(id)
        await hf.runUntilEmpty({ handlers: [handler], concurrency: 1 })
      }
      expect([(await hf.get(id))?.state, effects().length]).toEqual([state, count])
    })

    it('completes if it returns after its job was suspended, without ending the wait', async () => {
      const { hf, id, handler, effects } = await start('workflow', 'returnsLate')
      await harness().worker(hf, { handlers: [handler], concurrency: 1 })
      expect([await hf.result(id), effects()]).toEqual(['saved', ['work', 'saving']])
      expect((await hf.steps(id)).find(({ name }) => name === 'stop')?.outcome).toBe('open')
    })
  })
}
