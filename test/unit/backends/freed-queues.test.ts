/** Tests when an ack wakes the other workers. */
import { expect, it } from 'vitest'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'
import { LimitedQueues, queuesToHandOver } from '#dist/src/backends/shared/freed-queues.js'
import { claimOf, complete, release } from '../../support/protocol.ts'

const jobsIn = (...queues: string[]) => queues.map((queue, n) => ({ id: `${queue}/${n}`, token: 't' }) as ClaimedJob)

it.each([
  { title: 'refills both slots', woken: [] },
  { title: 'fills one slot from another queue', jobs: jobsIn('a', 'b'), woken: ['a'] },
  { title: 'leaves no backlog to announce', more: false, woken: ['a'] },
  { title: 'shares the queue with another service', sharesBacklog: false, woken: ['a'] },
])(
  'two acks wake $woken if their claim $title',
  ({ jobs = jobsIn('a', 'a'), more = true, sharesBacklog = true, woken }) => {
    const acks = jobsIn('a', 'a').map((job) => complete(job))
    const freed = new LimitedQueues(() => sharesBacklog).freedBy(
      'job.ackAndClaim',
      { acks, claims: [claimOf({ queues: ['a', 'b'], limit: 2 })], resend: false },
      {
        ackResults: ['applied', 'applied'],
        claimResults: [{ jobs, more, dueInMs: null, deadlined: [], limited: ['a'] }],
      },
    )
    expect(freed).toEqual(woken)
  },
)

it.each([
  { claim: { omitsHandlers: true } as const, woken: ['a'] },
  { claim: {}, woken: [] },
])('the release of an unstarted job wakes $woken if its claim has $claim', ({ claim, woken }) => {
  const acks = jobsIn('a').map((job) => ({ ...release(job), started: false }))
  const request = { acks, claims: [claimOf({ queues: ['a'], ...claim })], resend: false }
  const claimResults = [{ jobs: [], more: false, dueInMs: null, deadlined: [] }]
  expect(queuesToHandOver(request, { ackResults: ['applied'], claimResults })).toEqual(woken)
})
