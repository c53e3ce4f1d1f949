/** Tests how a worker postpones the jobs that it cannot decrypt. */
import { describe, expect, it } from 'vitest'
import { UnreadableJobs } from '#dist/src/actors/attempt/unreadable-jobs.js'

describe('the codec option', () => {
  it('spreads a large unreadable backlog over five minutes, and stops reporting it later', () => {
    let now = 0
    const warnings: unknown[] = []
    const jobs = new UnreadableJobs(
      { now: () => now, monotonic: () => now },
      (fields) => void warnings.push(fields),
      () => {},
    )
    const error = { code: 'VALUE_UNREADABLE', message: 'no key', details: {} }
    const delays = Array.from({ length: 30_000 }, () =>
      jobs.report({ id: 'q/1', type: 'echo' } as never, error as never),
    )
    expect([delays[0], delays[100], delays.at(-1)]).toEqual([5_000, 6_000, 300_000])
    expect(warnings[0]).toMatchObject({ code: 'VALUE_UNREADABLE', job_id: 'q/1', err: 'no key' })
    expect(jobs.heartbeatFields()).toEqual({ unreadableTypes: ['echo'] })
    now = 600_000
    expect(jobs.heartbeatFields()).toEqual({})
  })
})
