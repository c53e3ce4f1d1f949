/**
 * The batch handler of `features/batches.ts`. It may run in a thread, so it has no state and reports each call by
 * enqueueing a receipt.
 */
import { defineJob, PermanentError } from '#dist/src/index.js'

/** @typedef {{ readonly number: number, readonly kind: 'valid' | 'invalid' | 'poison' }} Row */

/** @type {import('#dist/src/index.js').JobContract<{ readonly numbers: readonly number[] }>} */
export const receiptJob = defineJob('receipt', { queue: 'receipts', maxCrashes: 100 })

/** @type {import('#dist/src/index.js').BatchFunction<Row, number>} */
export default async function importRows(jobs, ctx) {
  await ctx.enqueue(receiptJob, { numbers: jobs.map(({ input }) => input.number) })
  if (jobs.some(({ input }) => input.kind === 'poison')) throw new PermanentError('outage')
  for (const job of jobs) {
    if (job.input.kind === 'invalid') job.fail(new PermanentError('outage'))
    else job.complete(job.input.number)
  }
}
