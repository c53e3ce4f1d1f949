/** Steps that enqueue unique and debounced jobs. All handlers of an application compete for two keys of each kind. */

import { defineJob, handle, retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import { groupBy, type Run } from '../run.ts'

interface Trigger {
  readonly key: string
  /** The position of the enqueue in the history. It differs in a repeated step, so no enqueue is skipped. */
  readonly sentAt: number
}

const options = { queue: 'keyed', retry: retry.fixed(100, 300), maxCrashes: 100 }
const JOBS = {
  unique: defineJob<Trigger>('unique', { ...options, unique: ({ key }) => key }),
  debounce: defineJob<Trigger>('debounce', {
    ...options,
    debounce: { key: ({ key }) => key, wait: 100, maxWait: 500 },
  }),
}

const state = perRun(() => ({
  accepted: [] as Trigger[],
  started: [] as (Trigger & { readonly jobId: string; readonly at: number })[],
}))

const trigger = fc.record({ kind: fc.constantFrom('debounce', 'debounce', 'unique'), number: fc.nat(1) }).map(
  ({ kind, number }): Statement => ({
    lines: [`step: enqueues with the ${kind} key ${number}`],
    execute: ({ run, ctx, path }) =>
      ctx.step(path, async () => {
        const key = `${kind} ${number}`
        const input = { key, sentAt: run.log(`${run.label(ctx.recordId)} enqueues ${key}`) }
        await ctx.enqueue(JOBS[kind], input)
        state(run).accepted.push(input)
      }),
  }),
)

function checkKey(run: Run, key: string, triggers: readonly Trigger[]): void {
  const starts = state(run).started.filter((start) => start.key === key)
  run.expect('each enqueued job runs', starts.length > 0, `${key} never ran`)
  // Every job has several executions. If those of one job are not consecutive, two jobs were unfinished and started.
  const order = starts.map(({ jobId }) => jobId).filter((id, index, ids) => id !== ids[index - 1])
  run.expect('jobs with one key do not overlap', new Set(order).size === order.length, `jobs of ${key} overlapped`)
  if (!key.startsWith('debounce')) return
  const lastSentAt = Math.max(...triggers.map(({ sentAt }) => sentAt))
  const firstStarts = order.map((id) => starts.find(({ jobId }) => jobId === id)?.at ?? 0)
  const ranAfter = firstStarts.some((at) => at > lastSentAt)
  run.expect('the last trigger is never lost', ranAfter, `no job of ${key} started after line ${lastSentAt}`)
}

export default {
  statement: { weight: 1, arbitrary: () => trigger },
  handlers: (run) =>
    Object.values(JOBS).map((job) =>
      handle(job, async (input, ctx) => {
        const at = run.log(`${run.label(ctx.recordId, input.key)} starts`)
        state(run).started.push({ ...input, jobId: ctx.recordId, at })
        await ctx.sleep('work', 1_200)
      }),
    ),
  check: async (run) => {
    for (const [key, triggers] of groupBy(state(run).accepted, (each) => each.key)) {
      checkKey(run, key, triggers)
      for (const job of Object.values(JOBS))
        run.expect('no key is left', (await run.hf.findByKey(job, key)).length === 0, `${key} is still taken`)
    }
  },
} satisfies Feature
