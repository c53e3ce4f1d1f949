/** Tests which jobs a worker may prefetch. */
import { expect, it } from 'vitest'
import { isSuspect, mayPrefetch } from '#dist/src/backends/prefetch-rules.js'
import { decideExpiry } from '#dist/src/backends/rules.js'

it('a crash neither dead-letters a job that may be prefetched nor makes it a suspect', () => {
  const limits = [1, 2, 3, 4, 5]
  const jobs = limits.flatMap((maxAttempts) =>
    limits.flatMap((maxCrashes) =>
      limits.flatMap((attempt) => [0, 1, 2].map((crashes) => ({ attempt, maxAttempts, crashes, maxCrashes }))),
    ),
  )
  for (const job of jobs) {
    const isRequeued = decideExpiry(job, false).next === 'requeue'
    const isHarmless = isRequeued && !isSuspect({ ...job, attempt: job.attempt + 1, crashes: job.crashes + 1 })
    expect(mayPrefetch(job, 'safe'), JSON.stringify(job)).toBe(isHarmless)
  }
})
