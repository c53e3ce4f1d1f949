/**
 * Code that emits values around a sleep, and deployments that add, remove and reorder its steps while the job sleeps.
 * Each time a job reaches the code again, it runs the next version. A viewer shows the values as the documented page does.
 */
import { isHoldfastError } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import type { Execution, Run } from '../run.ts'

/** Long enough to suspend the job. */
const SLEEP_MS = 1_200
/** The steps with these names are followed by a value. */
const REPORTING_STEPS = ['a', 'b']

const state = perRun(() => ({
  /** By job id and path. */
  visits: new Map<string, number>(),
  /** By job id: the values on the viewer's page. */
  pages: new Map<string, string[]>(),
  emitted: new Map<Execution, string[]>(),
}))

async function view(run: Run, jobId: string, page: string[]): Promise<void> {
  let shownAttempt = 0
  for await (const { value, attempt } of run.hf.watch(jobId)) {
    if (attempt !== shownAttempt) page.length = 0
    shownAttempt = attempt
    // Other features emit numbers.
    if (typeof value !== 'string') continue
    run.expect('a resumed job repeats no value', !page.includes(value), `${run.label(jobId)} repeated '${value}'`)
    page.push(value)
  }
}

function startViewer(run: Run, jobId: string): void {
  const page: string[] = []
  state(run).pages.set(jobId, page)
  run.spawn(() =>
    view(run, jobId, page).catch((error: unknown) => {
      // The final check reports the values that the viewer has missed.
      if (!isHoldfastError(error) || error.code !== 'JOB_NOT_FOUND') throw error
    }),
  )
}

export const hasChangedCode = (run: Run): boolean => state(run).visits.size > 0

/** Some of the steps in any order, with the sleep somewhere among them. */
const version = fc.tuple(fc.shuffledSubarray([...REPORTING_STEPS, 'c', 'd']), fc.nat(4)).map(([steps, index]) => {
  return [...steps.slice(0, index), 'sleep', ...steps.slice(index)]
})

const deployedCode = fc.array(version, { minLength: 2, maxLength: 3 }).map(
  (versions): Statement => ({
    lines: [`code that changes in each run, with values after a, b and around the sleep: ${versions.join(' -> ')}`],
    execute: async ({ run, ctx, execution, path }) => {
      const { visits, pages, emitted } = state(run)
      const visit = visits.get(`${ctx.recordId} ${path}`) ?? 0
      visits.set(`${ctx.recordId} ${path}`, visit + 1)
      if (!pages.has(ctx.recordId)) startViewer(run, ctx.recordId)
      if (visit === 1 && String(versions[0]) !== String(versions[1])) run.reached.add('a deployment changes the steps')
      const emit = (text: string): Promise<void> => {
        emitted.set(execution, [...(emitted.get(execution) ?? []), `${path} ${text}`])
        return ctx.emit(`${path} ${text}`)
      }
      for (const name of versions[Math.min(visit, versions.length - 1)] ?? []) {
        if (name === 'sleep') {
          await emit('before the sleep')
          await ctx.sleep(`${path}.sleep`, SLEEP_MS)
        } else await ctx.step(`${path}.${name}`, () => run.log(`${run.label(ctx.recordId)} calls step ${path}.${name}`))
        if (name === 'sleep' || REPORTING_STEPS.includes(name)) await emit(`after ${name}`)
      }
    },
  }),
)

export default {
  statement: { weight: 2, arbitrary: () => deployedCode },
  check: (run) => {
    const { pages, emitted } = state(run)
    for (const [{ jobId, outcome, process }, values] of emitted) {
      // A killed worker may not have stored the end of its run.
      if (outcome !== 'returned' || process.wasKilled) continue
      const missing = values.filter((value) => !pages.get(jobId)?.includes(value))
      run.expect('a resumed job loses no value', missing.length === 0, `${run.label(jobId)} lost: ${missing}`)
    }
  },
} satisfies Feature
