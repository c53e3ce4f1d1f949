/** Tests the ranges in which a list reads the archive. PostgreSQL reads every queue's jobs within them. */
import { expect, test } from 'vitest'
import { list } from '#dist/src/backends/sql/jobs/list.js'
import { systemClock } from '#dist/src/core/clock.js'
import { job, openStore } from '../../../support/sqlite/support.ts'

const NEWEST = 1_000_000

function archivedRow(): object {
  const store = openStore({})
  const { id } = job('1')
  store.call('job.enqueue', { jobs: [job('1')] })
  store.call('job.cancel', { ids: [id], force: false, retentionMs: null })
  const row = store.connection.database.prepare('SELECT * FROM holdfast_archive').get() as object
  store.close()
  return row
}

test('a page of a dense archive reads a range of a few times its size', () => {
  const plan = list({ queue: null, states: ['completed'], type: null, limit: 500, cursor: null }, systemClock)
  const row = archivedRow()
  const ranges: number[] = []
  let step = plan.next()
  while (!step.done) {
    const { before, floor, limit } = (step.value as { rows: readonly object[] }).rows[0] as Record<
      'before' | 'floor' | 'limit',
      number
    >
    if (limit > 1) ranges.push(before - floor)
    const first = Math.min(NEWEST, before - 1)
    step = plan.next(Array.from({ length: limit }, (_, index) => ({ ...row, seq: first - index })))
  }
  expect(step.value.jobs).toHaveLength(500)
  expect(ranges).toEqual([4 * 501])
})
