/** Steps that take time and fail a few times. Either the step retries in place or the whole job retries. */

import { retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import { type Execution, groupBy } from '../run.ts'
import { checkpointOwner } from './replay.ts'

interface StepEvent {
  readonly kind: 'called' | 'succeeded' | 'resolved'
  readonly execution: Execution
  readonly path: string
  /** Identifies the call that produced the result. */
  readonly value: number
}

const state = perRun(() => ({ events: [] as StepEvent[], failures: new Map<string, number>() }))

const step = fc
  .record({ ms: fc.constantFrom(0, 40, 700), failures: fc.constantFrom(0, 1, 2), retriesInPlace: fc.boolean() })
  .map(
    ({ ms, failures, retriesInPlace }): Statement => ({
      lines: [`step: takes ${ms} ms, fails ${failures} time(s)${retriesInPlace ? ', has its own retry' : ''}`],
      execute: async ({ run, ctx, execution, path }) => {
        const { events, failures: failed } = state(run)
        const value = await ctx.step(
          path,
          async ({ signal, attempt }) => {
            if (attempt > 1 && !retriesInPlace) run.reached.add('a workflow retries a step')
            const call = run.log(`${run.label(ctx.recordId)} calls step ${path}`)
            events.push({ kind: 'called', execution, path, value: call })
            if (ms > 0) await execution.process.sleep(ms, signal)
            const count = failed.get(`${execution.work} ${path}`) ?? 0
            failed.set(`${execution.work} ${path}`, count + 1)
            if (count < failures) throw new Error('temporary failure')
            events.push({ kind: 'succeeded', execution, path, value: call })
            return call
          },
          retriesInPlace ? { retry: retry.fixed(3, 50) } : {},
        )
        events.push({ kind: 'resolved', execution, path, value })
      },
    }),
  )

export default {
  statement: { weight: 3, arbitrary: () => step },
  check: (run) => {
    const byStep = groupBy(state(run).events, ({ execution, path }) => {
      return `step ${path} of ${run.label(checkpointOwner(run, execution.jobId))}`
    })
    for (const [name, events] of byStep)
      for (const [index, { kind, execution, value }] of events.entries()) {
        const isCalledAgain = events.slice(index + 1).some((later) => later.kind === 'called')
        if (kind === 'succeeded' && !execution.process.isStopping)
          run.expect('a successful step runs again only after a restart', !isCalledAgain, `${name} ran again`)
        if (kind !== 'resolved') continue
        run.expect('a stored step never runs again', !isCalledAgain, `${name} ran after it had resolved`)
        run.expect(
          'a step returns the result of its last successful call',
          events.findLast((event) => event.kind === 'succeeded')?.value === value,
          `${name} returned the result of another call`,
        )
      }
  },
} satisfies Feature
