/** Compares the scan behind retention counts with a full sort, on a model store with tiny pages. */
import { expect, it } from 'vitest'
import { finishOrder } from '#dist/src/backends/shared/retention.js'
import { RetentionByCount } from '#dist/src/backends/shared/retention-by-count.js'
import { fc } from '../../support/fast-check.ts'

const PAGE_SIZE = 3
const NOW = 100_000

/** Job N is enqueued at time N. Every call yields first, so that runs can interleave. */
function modelStore(durations: readonly number[]) {
  const store = {
    jobs: durations.map((ms, seq) => ({ seq, finishedAt: seq + ms, expiresAt: null, isPinned: false })),
    pages: 0,
  }
  function* maintain(count: number): Generator<void, void, void> {
    const retention = new RetentionByCount<void, void>({
      *boundary() {
        yield
        return store.jobs.at(-count - 1)?.seq ?? null
      },
      *page(_, after) {
        yield
        store.pages += 1
        const jobs = store.jobs.filter(({ seq }) => seq > (after ?? -1)).slice(0, PAGE_SIZE)
        return { jobs, next: jobs[PAGE_SIZE - 1]?.seq ?? null, enqueuedUntil: jobs.at(-1)?.seq ?? 0, nowMs: NOW }
      },
      *remove(_, { after, last, cutoff }, limit) {
        yield
        const jobs = store.jobs
          .filter(({ seq }) => seq > after && seq <= last)
          .filter(({ seq, finishedAt }) => (finishOrder(finishedAt, NOW) - cutoff.at || seq - cutoff.seq) <= 0)
          .slice(0, limit)
        store.jobs = store.jobs.filter((job) => !jobs.includes(job))
        return { removed: jobs.length, after: jobs[limit - 1]?.seq ?? null }
      },
    })
    while ((yield* retention.run('a', { completed: count, cancelled: null, dlq: null }, 4)).more);
  }
  return { store, maintain }
}

it('retains exactly the jobs that finished last, however two runs interleave', () => {
  const durations = fc.array(fc.oneof(fc.nat(3), fc.nat(200)), { maxLength: 120, size: 'max' })
  const turns = fc.array(fc.nat(1), { maxLength: 200, size: 'max' })
  const property = fc.property(durations, fc.nat(80), turns, (times, count, order) => {
    const { store, maintain } = modelStore(times)
    const latest = store.jobs.toSorted((a, b) => b.finishedAt - a.finishedAt || b.seq - a.seq).slice(0, count)
    const runs = [maintain(count), maintain(count)]
    for (const index of order) runs[index]?.next()
    for (const run of runs) Array.from(run)
    expect(store.jobs).toEqual(latest.sort((a, b) => a.seq - b.seq))
  })
  fc.assert(property, { numRuns: 1_000 })
})

it('reads little more than the surplus, although a long job is retained', () => {
  const { store, maintain } = modelStore([5_000, ...Array(1_005).fill(1)])
  Array.from(maintain(1_000))
  expect([store.pages, store.jobs.length, store.jobs[0]?.seq]).toEqual([3, 1_000, 0])
})

it('does not let jobs from a clock that was far ahead displace newer jobs', () => {
  const { store, maintain } = modelStore([1e10, 1e10, 1])
  Array.from(maintain(2))
  expect(store.jobs.map(({ seq }) => seq)).toEqual([1, 2])
})
