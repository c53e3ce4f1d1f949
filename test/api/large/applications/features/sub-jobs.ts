/** Calls of `ctx.invokeMany`. A sub-job may fail, may invoke another job, or may lose a race against a sleep. */

import { defineJob, handle, isHoldfastError, type JobContext, PermanentError, retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Scope, type Statement } from '../feature.ts'
import type { Run } from '../run.ts'

/** An `endless` sub-job finishes only if it is cancelled, so the application stalls if one outlives its caller. */
type Kind = 'quick' | 'slow' | 'nested' | 'failing' | 'endless'

interface Part {
  /** Identifies the call within one job. A replay has its own calls. */
  readonly call: string
  readonly index: number
  readonly kind: Kind
  readonly concurrency: number
}

interface Call {
  readonly kinds: readonly Kind[]
  readonly concurrency: number
  readonly settle: boolean
  readonly ending: 'awaited' | 'detached' | 'abandoned'
}

const partJob = defineJob<Part, number>('part', { queue: 'other', retry: retry.fixed(100, 300), maxCrashes: 100 })

const state = perRun(() => ({
  /** The job id for each input. */
  ids: new Map<string, string>(),
  claims: new Set<string>(),
  /** The sub-jobs that have started and whose handler has not returned or failed, with their calls. */
  unfinished: new Map<string, string>(),
  finished: new Set<string>(),
}))

async function runPart(run: Run, { call, index, kind, concurrency }: Part, ctx: JobContext): Promise<number> {
  const { ids, claims, unfinished, finished } = state(run)
  const name = `sub-job ${index} of ${call}`
  run.log(`${name} starts`)
  // A job that is deleted and created again has the same id, and repeats its lease epochs.
  const claim = `${ctx.recordId} ${ctx.leaseEpoch}`
  const isOnlyJob = (ids.get(name) ?? ctx.recordId) === ctx.recordId && !claims.has(claim)
  run.expect('each sub-job is created once', isOnlyJob, `${name} ran as two jobs`)
  ids.set(name, ctx.recordId)
  claims.add(claim)
  if (!finished.has(name)) unfinished.set(name, call)
  const count = [...unfinished.values()].filter((other) => other === call).length
  run.expect('sub-jobs respect their concurrency', count <= concurrency, `${count} sub-jobs of ${call} have started`)
  if (kind === 'slow' || kind === 'endless') await ctx.sleep('work', kind === 'slow' ? 1_100 : '30d')
  if (kind === 'nested') await ctx.invoke('inner', partJob, { call: name, index: 0, kind: 'quick', concurrency: 1 })
  unfinished.delete(name)
  finished.add(name)
  if (kind === 'failing') throw new PermanentError('outage')
  return index
}

async function invoke({ run, ctx, path }: Scope, { kinds, concurrency, settle, ending }: Call): Promise<void> {
  const call = `${run.label(ctx.recordId)} ${path}`
  const isAbandoned = ending === 'abandoned'
  const inputs = [...kinds, ...(isAbandoned ? ['endless' as const] : [])].map(
    (kind, index): Part => ({ call, index, kind, concurrency }),
  )
  const results = ctx.invokeMany(path, partJob, inputs, { concurrency, settle, detached: ending === 'detached' })
  const actual = await (isAbandoned ? Promise.race([results, ctx.sleep(`${path}:limit`, 1_200)]) : results).catch(
    (error: unknown) => {
      if (isHoldfastError(error) && error.code === 'INVOKE_FAILED') return 'a failure' as const
      throw error
    },
  )
  if (actual === undefined) return
  const found =
    actual === 'a failure'
      ? actual
      : `${actual.map((result) => (typeof result === 'number' ? result : result.status === 'fulfilled' ? result.value : result.reason.message))}`
  const expected =
    !settle && kinds.includes('failing')
      ? 'a failure'
      : `${inputs.map(({ kind, index }) => (kind === 'failing' ? 'outage' : index))}`
  // A cancelled caller may still be running when its sub-jobs are cancelled.
  if (found !== expected && (await run.hf.get(ctx.recordId))?.state !== 'running') return
  run.expect('a call returns its results in input order', found === expected, `${call} returned ${found}`)
  run.reached.add('a caller receives the results of its sub-jobs')
}

const invocation = fc
  .record({
    kinds: fc.array(fc.constantFrom<Kind[]>('quick', 'quick', 'slow', 'nested', 'failing'), { maxLength: 3 }),
    concurrency: fc.constantFrom(10, 1, 2),
    settle: fc.boolean(),
    ending: fc.constantFrom<Call['ending'][]>('awaited', 'awaited', 'detached', 'abandoned'),
  })
  .map(
    (call): Statement => ({
      lines: [
        `invoke [${call.kinds}], ${call.ending}, concurrency ${call.concurrency}${call.settle ? ', settle' : ''}`,
      ],
      execute: (scope) => invoke(scope, call),
    }),
  )

export default {
  statement: { weight: 2, arbitrary: () => invocation },
  handlers: (run) => [handle(partJob, (part, ctx) => runPart(run, part, ctx))],
} satisfies Feature
