/** The log line of a warning links to its code in the manual. */
import { readFileSync } from 'node:fs'
import { pino } from 'pino'
import { describe, expect, test, vi } from 'vitest'
import { parseLogger } from '#dist/src/core/application-logger.js'
import { createLogger } from '#dist/src/core/telemetry.js'
import { WARNINGS } from '#dist/src/core/warning-codes.js'
import { connect, defineJob } from '#dist/src/index.js'

const PAGE = 'docs/reference/warnings.md'

describe('the default logger', () => {
  function logged(fields: object) {
    const write = vi.fn()
    createLogger('warn', { write }).child({ job_id: '1' }).warn(fields, 'text')
    return JSON.parse(write.mock.calls[0]?.[0])
  }

  test('adds the link, and keeps the other fields and the message', () => {
    const fields = Object.freeze({ code: 'DUE_BACKLOG', queue: 'mail' })
    const docs = `node_modules/holdfast/${PAGE}#due_backlog`
    expect(logged(fields)).toMatchObject({ ...fields, job_id: '1', msg: 'text', docs })
  })

  test.each([undefined, 'ECONNRESET', 'constructor', 7])('adds no link for the code %s', (code) => {
    expect(logged({ code })).not.toHaveProperty('docs')
  })

  test("keeps the application's own docs field, and the stack of an error", () => {
    expect(logged({ code: 'DUE_BACKLOG', docs: 3 }).docs).toBe(3)
    expect(logged(Object.assign(new Error('late'), { code: 'DUE_BACKLOG' })).err.stack).toContain('late')
  })
})

test('a logger that takes the message first receives the link', async () => {
  vi.stubEnv('HOLDFAST_LOG', 'warn')
  const warn = vi.fn()
  const hf = await connect('memory:', { logger: { ...console, warn } })
  try {
    await hf.enqueue(defineJob('charge', { onCancelled: defineJob('refund') }), {})
    await hf.purge('default', { state: 'queued' })
  } finally {
    vi.unstubAllEnvs()
    await hf.close()
  }
  const docs = `node_modules/holdfast/${PAGE}#purge_incomplete`
  expect(warn).toHaveBeenCalledWith(expect.any(String), expect.objectContaining({ docs }))
})

test("the application's own pino receives the link, and an error keeps its stack", () => {
  const write = vi.fn()
  const logger = parseLogger(pino({}, { write })).child({ job_id: '1' })
  logger.warn({ code: 'DUE_BACKLOG' }, 'text')
  logger.warn(Object.assign(new Error('late'), { code: 'DUE_BACKLOG' }))
  expect(write.mock.calls.map(([line]) => JSON.parse(line))).toMatchObject([
    { msg: 'text', docs: `node_modules/holdfast/${PAGE}#due_backlog` },
    { msg: 'late', err: { stack: expect.stringContaining('late') } },
  ])
})

test('the page has an anchor for every code', () => {
  const page = readFileSync(new URL(`../../../${PAGE}`, import.meta.url), 'utf8')
  expect(Object.keys(WARNINGS).filter((code) => !page.includes(`<a id="${code.toLowerCase()}">`))).toEqual([])
})
