/** The job index of the memory store agrees with a full scan. */
import { expect, test } from 'vitest'
import { JobIndex } from '#dist/src/backends/memory/jobs/job-index.js'
import { JobRow } from '#dist/src/backends/memory/jobs/row.js'
import { JOB_STATES } from '#dist/src/core/job.js'
import { definition } from '../../../support/protocol.ts'

const NOW = 10_000
const sequencesOf = (rows: Iterable<JobRow>): number[] => Array.from(rows, ({ sequence }) => sequence)

function expectSame(ledger: JobIndex<JobRow>, rows: readonly JobRow[]): void {
  const inState = (state: string) => rows.filter((row) => row.state === state)
  expect(ledger.counts()).toEqual(Object.fromEntries(JOB_STATES.map((state) => [state, inState(state).length])))
  expect(ledger.readyFrom()).toBe(Math.min(...inState('queued').map(({ runAt }) => runAt)))
  expect(sequencesOf(ledger.queued())).toEqual(sequencesOf(inState('queued')))
  for (const state of [null, ...JOB_STATES])
    for (const type of [null, 'usual', 'rare']) {
      const found = ledger.newest({ states: state && [state], type, before: 2_500 })
      const meant = (state === null ? rows : inState(state)).filter(
        (row) => row.sequence < 2_500 && (type === null || row.definition.type === type),
      )
      expect(sequencesOf(found)).toEqual(sequencesOf(meant).reverse())
    }
}

test('counts, the oldest ready row and lists stay correct while rows change state and are removed', () => {
  const ledger = new JobIndex<JobRow>()
  let rows = Array.from({ length: 3_000 }, (_, index) => {
    const type = index % 1_100 === 0 ? 'rare' : 'usual'
    return new JobRow(definition({ type, runAt: (index * 7_919) % NOW }), index + 1, NOW)
  })
  for (const row of rows) ledger.add(row)
  for (const [event, runAtMax] of [
    ['claim', 5_000],
    ['release', 1_000],
    ['claim', 500],
    ['complete', 100],
  ] as const) {
    for (const row of rows) if (row.runAt < runAtMax) row.move(event, NOW)
    expectSame(ledger, rows)
  }
  for (const every of [2, 6, 1_200, 5_000]) {
    for (const row of rows) if (row.sequence % every !== 0) ledger.remove(row)
    rows = rows.filter(({ sequence }) => sequence % every === 0)
    expectSame(ledger, rows)
  }
})
