/** Which dead letters failed alike, and how the dashboard counts them. */
import { defineJob, type Failure, handle } from 'holdfast'
import { describe, expect, test } from 'vitest'
import { causeOf, likeness, ownFrame } from '#dist/src/dashboard/causes.js'
import type { Causes, Jobs } from '#dist/src/dashboard/job-api.js'
import { CauseCount } from '#dist/src/dashboard/server/dead-letters/cause-count.js'
import { ask, board } from '../support/dashboard.ts'
import { eventually } from '../support/event.ts'
import * as protocol from '../support/protocol.ts'

describe('messages are alike but for numbers, ids and quoted words', () => {
  test.each([
    ['ECONNREFUSED smtp for user 4711', 'ECONNREFUSED smtp for user ‹n›'],
    ['connect ECONNREFUSED 127.0.0.1:5432', 'connect ECONNREFUSED ‹n›'],
    ["Cannot read properties of undefined (reading 'id')", 'Cannot read properties of undefined (reading ‹…›)'],
    ['no user "anna", only “ben” and `carl`', 'no user ‹…›, only ‹…› and ‹…›'],
    ["the user's card can't be read", "the user's card can't be read"],
    ['order 8f14e45f-ceea-4e7a-9b1c-0123456789ab: gone', 'order ‹n›: gone'],
    ['mail to anna.smith@example.com bounced', 'mail to ‹…› bounced'],
    ['job mail/01JAAAAAAAAAAAAAAAAAAAAAAA failed after 12.5s', 'job ‹n› failed after ‹n›'],
    ['S3 said 503 over HTTP2', 'S3 said ‹n› over HTTP2'],
    ['took 3 ms\nand then more', 'took ‹n› ms'],
    ['', ''],
  ])('%s', (message, alike) => expect(likeness(message)).toBe(alike))
})

test('a frame is the first that is neither of a package nor of Node, without its line', () => {
  const stack = (...frames: string[]): string =>
    ['TypeError: x', ...frames.map((frame) => `    at ${frame}`)].join('\n')
  expect(
    ownFrame(
      stack(
        'get (node:internal/url:9:1)',
        'parse (/app/node_modules/zod/x.js:1:2)',
        'async syncOne (file:///app/dist/crm.js:10:5)',
      ),
    ),
  ).toBe('syncOne (crm.js)')
  expect(ownFrame(stack('file:///app/dist/crm.js:10:5'))).toBe('crm.js')
  expect(ownFrame(stack('run (/app/worker-4F2A91BC.js:1:22)'))).toBe('run (worker.js)')
  expect(ownFrame(stack('new Promise (<anonymous>)'))).toBeNull()
  expect(ownFrame(undefined)).toBeNull()
})

const failures: readonly ((id: number) => Failure)[] = [
  (id) => ({ code: 'ECONNREFUSED', message: `smtp for user ${id}` }),
  (id) => ({
    code: 'HANDLER_ERROR',
    name: 'TypeError',
    message: `cannot read 'u${id}'`,
    stack: `TypeError\n    at f (/a/b.js:${id}:1)`,
  }),
  (id) => ({
    code: 'HANDLER_ERROR',
    name: 'TypeError',
    message: `cannot read 'u${id}'`,
    stack: `TypeError\n    at g (/a/b.js:${id}:1)`,
  }),
]

test('2,000 dead letters of three errors are three causes, which choose their jobs', async () => {
  const { client, served, store } = board()
  const jobs = Array.from({ length: 2_000 }, (_, index) => protocol.definition({ type: `t${index % 2}` }))
  await store.call('job.enqueue', { jobs })
  const claimed = await protocol.claim(store, { limit: 2_000 })
  const acks = claimed.map((job, index) => {
    const failure = (failures[index % 4 === 3 ? 0 : index % 4] as (typeof failures)[0])(index)
    return { ...protocol.dead(job), kind: 'dead', code: 'MAX_ATTEMPTS_EXCEEDED', crashes: 0, failure } as const
  })
  await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
  const reply = await eventually(
    async () => {
      const causes = await ask<Causes>(served, 'GET causes')
      return causes.isOver && causes
    },
    'all are looked at',
    25_000,
  )
  expect(reply.looked).toBe(2_000)
  expect(reply.causes.map(({ code, text, count, frame }) => [code, text, count, frame])).toEqual([
    ['ECONNREFUSED', 'smtp for user ‹n›', 1_000, null],
    ['HANDLER_ERROR', 'TypeError: cannot read ‹…›', 500, expect.stringMatching(/^[fg] \(b\.js\)$/)],
    ['HANDLER_ERROR', 'TypeError: cannot read ‹…›', 500, expect.stringMatching(/^[fg] \(b\.js\)$/)],
  ])
  expect(reply.causes[0]?.lastDay.reduce((sum, deaths) => sum + deaths, 0)).toBe(1_000)
  const [, second] = reply.causes
  let chosen = 0
  for (let cursor: string | null = ''; cursor !== null; ) {
    const page: Jobs = await ask(served, 'GET jobs', { query: { cause: second?.id ?? '', limit: '200', cursor } })
    chosen += page.jobs.length
    cursor = page.cursor
  }
  expect(chosen).toBe(500)
  const hidden = await ask<Causes>(served, 'GET causes', { access: { queues: ['crm'] } })
  expect(hidden.causes).toEqual([])
  const types = await ask<Causes>(served, 'GET causes', { query: { type: 't1' }, redact: () => 'hidden' })
  expect(types.causes.map(({ count, text }) => [count, text])).toEqual([
    [500, 'hidden'],
    [500, 'hidden'],
  ])
  await client.close()
})

test('there are at most 1,000 causes, and the rest is counted together', () => {
  const count = new CauseCount()
  const name = (index: number): string =>
    index.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[Number(digit)] ?? '')
  const base = { ...protocol.definition(), state: 'dlq', finishedAt: 5, dlqCode: 'X' } as never as Parameters<
    typeof count.add
  >[0]
  for (let index = 0; index < 3_000; index += 1)
    count.add({
      ...base,
      lastFailure: { code: 'X', message: `${name(index)} ${'ab'.repeat(index % 60)}${'c'.repeat(index % 50)}` },
    })
  const causes = count.told({ isVisible: () => true, type: null, nowMs: 5 })
  expect(causes.length).toBeLessThanOrEqual(1_001)
  expect(causes[0]).toMatchObject({ id: 'other', count: 2_000 })
  expect(causes.reduce((sum, cause) => sum + cause.count, 0)).toBe(3_000)
})

test('a cause whose jobs all say the same says it in their words, numbers too', async () => {
  const { client, served } = board()
  const refused = handle(defineJob('mail'), () => Promise.reject(new Error('SMTP: 554 5.7.1 denied')))
  await client.enqueueMany([1, 2].map((input) => ({ job: 'mail', input, options: { maxAttempts: 1 } })))
  await client.runUntilEmpty({ handlers: [refused] })
  const { causes } = await eventually(async () => {
    const found = await ask<Causes>(served, 'GET causes')
    return found.isOver && found
  }, 'all are looked at')
  expect(causes.map(({ text, count }) => [text, count])).toEqual([['SMTP: 554 5.7.1 denied', 2]])
  await client.close()
})

test('the same failure is the same cause in every process', () => {
  expect(causeOf({ code: 'A', message: 'no 1' })).toEqual(causeOf({ code: 'A', message: 'no 2' }))
  expect(causeOf({ code: 'A', message: 'no 1' }).id).not.toBe(causeOf({ code: 'B', message: 'no 1' }).id)
})
