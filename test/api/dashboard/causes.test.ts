/** Tests how dead letters are grouped by cause and counted. */
import { defineJob, type Failure, handle } from 'holdfast'
import { describe, expect, test } from 'vitest'
import { applicationFrame, causeOf, normalizeMessage } from '#dist/src/dashboard/causes.js'
import type { Causes, Jobs } from '#dist/src/dashboard/job-api.js'
import { CauseCounter } from '#dist/src/dashboard/server/dead-letters/cause-count.js'
import { ask, createFixture } from '../../support/dashboard.ts'
import { eventually } from '../../support/event.ts'
import * as protocol from '../../support/protocol.ts'

describe('normalizeMessage replaces numbers, IDs and quoted strings', () => {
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
  ])('%s', (message, normalized) => expect(normalizeMessage(message)).toBe(normalized))
})

test('applicationFrame returns the first frame outside packages and Node, without its line number', () => {
  const stack = (...frames: string[]): string =>
    ['TypeError: x', ...frames.map((frame) => `    at ${frame}`)].join('\n')
  expect(
    applicationFrame(
      stack(
        'get (node:internal/url:9:1)',
        'parse (/app/node_modules/zod/x.js:1:2)',
        'async syncOne (file:///app/dist/crm.js:10:5)',
      ),
    ),
  ).toBe('syncOne (crm.js)')
  expect(applicationFrame(stack('file:///app/dist/crm.js:10:5'))).toBe('crm.js')
  expect(applicationFrame(stack('run (/app/worker-4F2A91BC.js:1:22)'))).toBe('run (worker.js)')
  expect(applicationFrame(stack('new Promise (<anonymous>)'))).toBeNull()
  expect(applicationFrame(undefined)).toBeNull()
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

test('groups 2,000 dead letters with three errors into three causes that can filter the job list', async () => {
  const { client, source, store } = createFixture()
  const jobs = Array.from({ length: 2_000 }, (_, index) => protocol.definition({ type: `t${index % 2}` }))
  await store.call('job.enqueue', { jobs })
  const claimed = await protocol.claim(store, { limit: 2_000 })
  const acks = claimed.map((job, index) => {
    const failure = (failures[index % 4 === 3 ? 0 : index % 4] as (typeof failures)[0])(index)
    return { ...protocol.dead(job), kind: 'dead', code: 'MAX_ATTEMPTS_EXCEEDED', crashes: 0, failure } as const
  })
  await store.call('job.ackAndClaim', { acks, claims: [], resend: false })
  const reply = await eventually(async (see) => {
    const causes = see(await ask<Causes>(source, 'GET causes'))
    return causes.isOver && causes
  }, 'the scan is complete')
  expect(reply.looked).toBe(2_000)
  expect(reply.causes.map(({ code, text, count, frame }) => [code, text, count, frame])).toEqual([
    ['ECONNREFUSED', 'smtp for user ‹n›', 1_000, null],
    ['HANDLER_ERROR', 'TypeError: cannot read ‹…›', 500, expect.stringMatching(/^[fg] \(b\.js\)$/)],
    ['HANDLER_ERROR', 'TypeError: cannot read ‹…›', 500, expect.stringMatching(/^[fg] \(b\.js\)$/)],
  ])
  expect(reply.causes[0]?.lastDay.reduce((sum, count) => sum + count, 0)).toBe(1_000)
  const [, second] = reply.causes
  let chosen = 0
  for (let cursor: string | null = ''; cursor !== null; ) {
    const page: Jobs = await ask(source, 'GET jobs', { query: { cause: second?.id ?? '', limit: '200', cursor } })
    chosen += page.jobs.length
    cursor = page.cursor
  }
  expect(chosen).toBe(500)
  const hidden = await ask<Causes>(source, 'GET causes', { access: { queues: ['crm'] } })
  expect(hidden.causes).toEqual([])
  const types = await ask<Causes>(source, 'GET causes', { query: { type: 't1' }, redact: () => 'hidden' })
  expect(types.causes.map(({ count, text }) => [count, text])).toEqual([
    [500, 'hidden'],
    [500, 'hidden'],
  ])
  await client.close()
})

test('keeps at most 1,000 causes and counts the rest as other', () => {
  const count = new CauseCounter()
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
  const causes = count.list({ isVisible: () => true, type: null, nowMs: 5 })
  expect(causes.length).toBeLessThanOrEqual(1_001)
  expect(causes[0]).toMatchObject({ id: 'other', count: 2_000 })
  expect(causes.reduce((sum, cause) => sum + cause.count, 0)).toBe(3_000)
})

test('shows the exact message if it is identical for all jobs of a cause', async () => {
  const { client, source } = createFixture()
  const refused = handle(defineJob('mail'), () => Promise.reject(new Error('SMTP: 554 5.7.1 denied')))
  await client.enqueueMany([1, 2].map((input) => ({ job: 'mail', input, options: { maxAttempts: 1 } })))
  await client.runUntilEmpty({ handlers: [refused] })
  const { causes } = await eventually(async () => {
    const found = await ask<Causes>(source, 'GET causes')
    return found.isOver && found
  }, 'the scan is complete')
  expect(causes.map(({ text, count }) => [text, count])).toEqual([['SMTP: 554 5.7.1 denied', 2]])
  await client.close()
})

test('derives the cause ID only from the normalized failure', () => {
  expect(causeOf({ code: 'A', message: 'no 1' })).toEqual(causeOf({ code: 'A', message: 'no 2' }))
  expect(causeOf({ code: 'A', message: 'no 1' }).id).not.toBe(causeOf({ code: 'B', message: 'no 1' }).id)
})
