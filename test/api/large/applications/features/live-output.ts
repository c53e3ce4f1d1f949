/** A step that emits values, and a viewer in another process that reconnects with its cursor after every third value. */

import { isHoldfastError } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import type { Run } from '../run.ts'

/** Each value is a position in the history, so values are unique and increase. Both maps are by job id. */
const state = perRun(() => ({ viewed: new Map<string, number[]>(), stored: new Map<string, Set<number>>() }))

async function view(run: Run, jobId: string, values: number[]): Promise<void> {
  for (let after: string | null = null, isFinished = false; !isFinished; ) {
    const watch = run.hf.watch<number>(jobId, { after })
    for await (const entry of watch) {
      // `deployments.ts` checks the values that are not numbers.
      if (typeof entry.value !== 'number') continue
      const isInOrder = entry.value > (values.at(-1) ?? 0)
      run.expect('a viewer gets each value once and in order', isInOrder, `${entry.value} followed ${values}`)
      after = entry.cursor as string
      if (values.push(entry.value) % 3 === 0) break
    }
    isFinished = watch.state !== null
  }
}

function startViewer(run: Run, jobId: string): void {
  const values: number[] = []
  state(run).viewed.set(jobId, values)
  run.spawn(() =>
    view(run, jobId, values).catch((error: unknown) => {
      // The final check reports the values that the viewer has missed.
      const hasExpired = isHoldfastError(error) && error.code === 'JOB_NOT_FOUND'
      if (!hasExpired || run.connectOptions.retention === undefined) throw error
    }),
  )
}

const emittingStep = fc.record({ count: fc.integer({ min: 1, max: 4 }), gapMs: fc.constantFrom(0, 30) }).map(
  ({ count, gapMs }): Statement => ({
    lines: [`step: emits ${count} value(s), ${gapMs} ms apart`],
    execute: async ({ run, ctx, execution, path }) => {
      const { viewed, stored } = state(run)
      // A resumed replay inherits the step, but not its values.
      const { jobId, values } = await ctx.step(path, async ({ signal }) => {
        if (!viewed.has(ctx.recordId)) startViewer(run, ctx.recordId)
        const values: number[] = []
        while (values.length < count) {
          const value = run.log(`${run.label(ctx.recordId)} emits in ${path}`)
          values.push(value)
          await ctx.emit(value)
          if (gapMs > 0) await execution.process.sleep(gapMs, signal)
        }
        return { jobId: ctx.recordId, values }
      })
      stored.set(jobId, new Set([...(stored.get(jobId) ?? []), ...values]))
    },
  }),
)

export default {
  statement: { weight: 1, arbitrary: () => emittingStep },
  check: (run) => {
    const { viewed, stored } = state(run)
    for (const [jobId, values] of stored) {
      const missed = [...values].filter((value) => !viewed.get(jobId)?.includes(value))
      const detail = `the viewer of ${run.label(jobId)} missed the values of lines ${missed}`
      run.expect('a viewer gets the values of every stored step', missed.length === 0, detail)
      run.reached.add('a viewer follows live output')
    }
  },
} satisfies Feature
