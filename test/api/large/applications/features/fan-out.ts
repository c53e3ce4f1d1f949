/** A step that enqueues one job per item and can fail halfway. Its retry may see the items in a different list. */

import { defineJob, handle } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import { type Feature, perRun, type Statement } from '../feature.ts'
import { groupBy, jobIdsOf, type WorkerProcess } from '../run.ts'

const itemJob = defineJob<{ item: string }>('item', { queue: 'items', maxCrashes: 100 })

interface Item {
  readonly item: string
  readonly jobId: string
}

interface EnqueueCall extends Item {
  readonly process: WorkerProcess
  isAccepted: boolean
}

const state = perRun(() => ({
  enqueued: [] as EnqueueCall[],
  handled: [] as Item[],
  failed: new Set<string>(),
}))

const fanOut = fc
  .record({
    count: fc.integer({ min: 1, max: 3 }),
    failsAfter: fc.integer({ min: 0, max: 3 }),
    onRetry: fc.constantFrom('the same items', 'the unhandled items', 'the items in reverse'),
  })
  .map(
    ({ count, failsAfter, onRetry }): Statement => ({
      lines: [
        `step: enqueues ${count} item(s)${failsAfter > 0 ? `, fails once after item ${Math.min(failsAfter, count)}, then enqueues ${onRetry}` : ''}`,
      ],
      execute: ({ run, ctx, execution, path }) =>
        ctx.step(path, async () => {
          const { enqueued, handled, failed } = state(run)
          const name = `${execution.work} ${path}`
          let items = Array.from({ length: count }, (_, index) => `${name} item ${index + 1}`)
          if (failed.has(name) && onRetry === 'the items in reverse') items.reverse()
          if (failed.has(name) && onRetry === 'the unhandled items')
            items = items.filter((item) => !handled.some((other) => other.item === item))
          for (const [index, item] of items.entries()) {
            // An enqueue that a restart interrupts may or may not have been stored.
            const call = { item, jobId: ctx.recordId, process: execution.process, isAccepted: false }
            enqueued.push(call)
            await ctx.enqueue(itemJob, { item })
            call.isAccepted = true
            if (failed.has(name) || index + 1 !== Math.min(failsAfter, count)) continue
            failed.add(name)
            run.reached.add('a step fails after it enqueued a job')
            throw new Error('temporary failure')
          }
        }),
    }),
  )

export default {
  statement: { weight: 2, arbitrary: () => fanOut },
  handlers: (run) => [
    handle(itemJob, async ({ item }, { recordId: jobId }) => {
      run.log(`${item} is handled`)
      state(run).handled.push({ item, jobId })
    }),
  ],
  check: (run) => {
    const { enqueued, handled } = state(run)
    for (const [item, calls] of groupBy(enqueued, ({ item }) => item)) {
      const jobs = jobIdsOf(handled.filter((other) => other.item === item)).length
      // A replay has its own idempotency keys, so it may enqueue the item once more.
      const enqueuers = jobIdsOf(calls).length
      // docs/guides/steps.md allows a duplicate if a crash lost the receipt and retention has removed the first job.
      const hasShortRetention = run.connectOptions.retention !== undefined
      const allowed = enqueuers + (hasShortRetention ? calls.filter(({ process }) => process.wasKilled).length : 0)
      if (calls.some(({ isAccepted }) => isAccepted))
        run.expect('each enqueued job runs', jobs > 0, `${item} never ran`)
      run.expect('a retried step enqueues each job once', jobs <= allowed, `${item} ran as ${jobs} jobs`)
    }
  },
} satisfies Feature
