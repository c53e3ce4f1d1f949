import { expect, test } from 'vitest'
import { listJobs } from '#dist/src/client/jobs/job-list.js'

const DEADLINE_MS = 10_000

/** A store without a match, which scans one job per millisecond and replies shortly after its time limit. */
function slowStore() {
  let now = 0
  const ask = async (_type, { timeLimitMs, cursor }) => {
    const tookMs = timeLimitMs + 50
    if (tookMs > DEADLINE_MS) throw new Error('STORE_TIMEOUT')
    now += tookMs
    return { jobs: [], cursor: String(Number(cursor) + timeLimitMs), scannedCount: timeLimitMs }
  }
  return { backend: { ask, deadlineMs: DEADLINE_MS }, clock: { monotonic: () => now } }
}

test.each([1_000, DEADLINE_MS, 6 * DEADLINE_MS])(
  'a search within %i ms returns a cursor after that time',
  async (within) => {
    const store = slowStore()
    const page = await listJobs({ type: 'rare', within }, store)
    expect(page).toEqual({ jobs: [], cursor: String(page.looked), looked: expect.any(Number) })
    expect(store.clock.monotonic()).toBe(within + 50)
  },
)
