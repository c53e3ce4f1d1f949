/**
 * Imports a few rows with a batch handler, next to the application's other jobs. An invalid row fails by itself, and a
 * poison row makes its whole batch throw. The handler runs in a thread where the environment allows it.
 */

import { defineJob, handle, handleBatch, inThread, retry } from 'holdfast'
import { fc } from '../../../../support/fast-check.ts'
import importRows, { type Row, receiptJob } from '../batch-handler.mjs'
import { type Feature, perRun, type Setting, sometimes } from '../feature.ts'
import type { Run } from '../run.ts'

/** Batches of four shrink to one job by the fifth attempt. That leaves one attempt for each of three restarts. */
const SIZE_MAX = 4
const rowJob = defineJob<Row, number>('row', { queue: 'rows', retry: retry.fixed(8, 20), maxCrashes: 100 })

const state = perRun(() => ({
  options: null as { readonly size: number; readonly maxWait: number } | null,
  rows: [] as (Row & { readonly jobId: string })[],
  batches: [] as (readonly number[])[],
}))

const rowImport = fc
  .record({
    size: fc.integer({ min: 2, max: SIZE_MAX }),
    maxWait: fc.constantFrom(0, 300),
    kinds: fc.array(fc.constantFrom<Row['kind'][]>('valid', 'valid', 'valid', 'invalid', 'poison'), {
      minLength: 2,
      maxLength: 6,
    }),
  })
  .map(
    ({ kinds, ...options }): Setting => ({
      text: `rows (${kinds}) in batches of ${options.size}, with maxWait ${options.maxWait} ms`,
      configure: (run) => {
        state(run).options = options
      },
      operate: async (run) => {
        const rows = kinds.map((kind, number) => ({ kind, number }))
        const jobs = await run.hf.enqueueMany(rows.map((input) => ({ job: rowJob, input })))
        state(run).rows = rows.map((row) => ({ ...row, jobId: jobs[row.number]?.id ?? '' }))
      },
    }),
  )

async function checkRow(run: Run, { number, kind, jobId }: Row & { readonly jobId: string }): Promise<void> {
  const batches = state(run).batches.filter((batch) => batch.includes(number))
  run.expect('each enqueued job runs', batches.length > 0, `row ${number} was in no batch`)
  if (kind === 'poison' && batches.some(({ length }) => length > 1)) run.reached.add('a poison job fails a batch')
  const record = await run.hf.get(jobId)
  // Short retention removes completed jobs and their outputs, but never a dead letter.
  const mayHaveExpired = run.connectOptions.retention !== undefined && record?.hasOutput !== true
  const isCompleted = mayHaveExpired ? record?.state !== 'dlq' : record?.output === number
  run.expect(
    'each job of a batch gets its own outcome',
    kind === 'valid' ? isCompleted : record?.state === 'dlq',
    `the ${kind} row ${number} is ${record?.state} with the output ${record?.output}`,
  )
}

export default {
  setting: sometimes(5, rowImport),
  handlers: (run) => {
    const { options, batches } = state(run)
    if (options === null) return []
    return [
      run.environment.supportsThreads
        ? inThread(rowJob, new URL('../batch-handler.mjs', import.meta.url), { batch: options })
        : handleBatch(rowJob, importRows, options),
      handle(receiptJob, ({ numbers }) => {
        run.log(`a batch had the rows ${numbers}`)
        batches.push(numbers)
        run.expect('a batch does not exceed its size', numbers.length <= options.size, `a batch had ${numbers}`)
      }),
    ]
  },
  check: async (run) => {
    for (const row of state(run).rows) await checkRow(run, row)
  },
} satisfies Feature
