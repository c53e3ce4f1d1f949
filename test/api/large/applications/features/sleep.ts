/** Durable sleeps: a short one keeps its worker slot, and a long one suspends the job. */
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'

const firstStarts = perRun(() => new Map<string, number>())

/** The store and the worker round their clocks separately. */
const TOLERANCE_MS = 20

const sleep = fc.constantFrom(200, 1_200).map(
  (ms): Statement => ({
    lines: [`sleep ${ms} ms`],
    execute: async ({ run, ctx, execution, path }) => {
      const name = `sleep ${path} of ${execution.work}`
      const startedAt = firstStarts(run).get(name) ?? run.environment.now()
      firstStarts(run).set(name, startedAt)
      await ctx.sleep(path, ms)
      const sleptMs = run.environment.now() - startedAt
      run.expect('a sleep does not end early', sleptMs >= ms - TOLERANCE_MS, `${name} took ${sleptMs} ms`)
    },
  }),
)

export default { statement: { weight: 1, arbitrary: () => sleep } } satisfies Feature
