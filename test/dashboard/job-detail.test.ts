/** One job as the dashboard shows it: its story, its values, its log, and what of it may be seen. */
import { defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { toJson } from '#dist/src/core/values/json-value.js'
import type { Job, JobLines, JobValues } from '#dist/src/dashboard/job-api.js'
import { ask, board } from '../support/dashboard.ts'
import { failureOf } from '../support/failure-of.ts'

const { client, served } = board()
const SECRET = 'anna@example.com'
const mail = defineJob<{ to: string; big?: string; count?: bigint }>('mail.send', { queue: 'mail' })
const sum = defineJob<{ to: string; count: bigint }, bigint>('sum', { queue: 'mail' })

let dead = ''
let done = ''

beforeAll(async () => {
  await client.worker({
    queues: ['mail'],
    handlers: [
      handle(mail, ({ to }, { log }) => {
        log.info({ to }, `to ${to}`)
        throw new TypeError(`no user ${to}`, { cause: new Error(`${to} left`) })
      }),
      handle(sum, async ({ count }) => count + 1n),
    ],
  })
  const options = { maxAttempts: 1, metadata: { to: SECRET }, concurrencyKey: SECRET }
  dead = (await client.enqueue(mail, { to: SECRET, big: 'x'.repeat(300_000) }, options)).id
  done = (await client.enqueue(sum, { to: SECRET, count: 2n ** 64n })).id
  await Promise.allSettled([client.result(dead), client.result(done)])
})
afterAll(() => client.close())

const ROUTES = ['GET jobs/:lane/:id', 'GET jobs/:lane/:id/values', 'GET jobs/:lane/:id/logs'] as const

describe('GET jobs/:lane/:id', () => {
  test('tells what happened, why it stands there and which way it went', async () => {
    const reply = await ask<Job>(served, 'GET jobs/:lane/:id', { job: dead })
    expect(reply).toMatchObject({
      job: { id: dead, state: 'dlq', lastFailure: { name: 'TypeError' } },
      attempts: [{ attempt: 1, outcome: 'failed' }],
      explanation: { summary: expect.stringContaining(SECRET) },
      way: [{ to: 'queued' }, { to: 'running' }, { to: 'dlq', times: 1 }],
      cause: expect.any(String),
      hasOutput: false,
    })
    expect(reply.job).not.toHaveProperty('input')
  })

  test('values are written as the command line writes them; what is too long comes as a file', async () => {
    const values = (job: string, query = {}): Promise<JobValues> =>
      ask(served, 'GET jobs/:lane/:id/values', { job, query })
    const input = { to: SECRET, count: { $bigint: '18446744073709551616' } }
    expect(await values(done)).toMatchObject({ input, output: { $bigint: '18446744073709551617' }, tooLong: [] })
    expect(await values(dead)).toMatchObject({ input: null, output: null, hasOutput: false, tooLong: ['input'] })
    const file = await values(dead, { part: 'input', as: 'file' })
    expect(file).toMatchObject({ big: expect.stringMatching(/^x{300000}$/) })
  })

  test('its log goes on where the last look ended', async () => {
    const logs = (after: string): Promise<JobLines> =>
      ask(served, 'GET jobs/:lane/:id/logs', { job: dead, query: { after } })
    const first = await logs('')
    expect(first.lines).toMatchObject([{ attempt: 1, level: 'info', text: `to ${SECRET}`, fields: { to: SECRET } }])
    expect(await logs(first.after ?? '')).toMatchObject({ lines: [], after: first.after })
  })

  test('nothing that is hidden leaves by any route', async () => {
    const redact = (value: unknown): unknown => JSON.parse(toJson(value).replaceAll(SECRET, '***'))
    const replies = ROUTES.flatMap((route) => [dead, done].map((job) => ask(served, route, { job, redact })))
    const texts = (await Promise.all(replies)).map((reply) => JSON.stringify(reply))
    expect(texts.filter((text) => text.includes(SECRET))).toEqual([])
    expect(texts[0]).toContain('no user ***')
  })

  test('a job of a queue that may not be seen is not there, and values need their own right', async () => {
    for (const route of ROUTES) {
      const hidden = await failureOf(ask(served, route, { job: dead, access: { queues: ['crm'] } }))
      const missing = await failureOf(ask(served, route, { job: `${dead.slice(0, -3)}000` }))
      expect([hidden.code, missing.code]).toEqual(['JOB_NOT_FOUND', 'JOB_NOT_FOUND'])
    }
    const refused = failureOf(ask(served, ROUTES[1], { job: dead, access: { inputs: false } }))
    expect(await refused).toMatchObject({ code: 'FORBIDDEN' })
  })
})
