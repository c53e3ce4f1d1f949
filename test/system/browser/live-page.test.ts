/** Tests live updates of the job screens in Chromium. */
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import {
  connect,
  defineJob,
  type EnqueueOptions,
  type Holdfast,
  handle,
  type JobContext,
  type JobHandle,
} from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { countStalePolls, dropTimersAbove, launchChromium } from '../../support/chromium.ts'
import { eventually, gate } from '../../support/event.ts'
import { createServer } from '../../support/http-server.mjs'
import { silent } from '../../support/silent.ts'

/** Longer than the polling interval of a job list. */
const POLL_MS = 6_000

const send = defineJob<{ to: number }>('mail.send', { queue: 'mail' })
const talk = defineJob('talk', { queue: 'talks' })
const hold = defineJob('hold')
const ship = defineJob<{ order: number }>('order.ship', { topic: 'orders', key: ({ order }) => String(order) })

const end = gate()
const started = gate<JobContext>()
let browser: Browser
let hf: Holdfast
let server: Server
let base: string
let page: Page

beforeAll(async () => {
  browser = await launchChromium()
  hf = await connect('memory:', { logger: silent, topics: { orders: { partitions: 1 } } })
  server = createServer(toNodeHandler(hf.dashboard({ authorize: () => 'act' })))
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

afterAll(async () => {
  end.open()
  await browser?.close()
  server?.closeAllConnections()
  server?.close()
  await hf?.close()
})

beforeEach(async () => {
  page = await browser.newPage({ viewport: { width: 1280, height: 600 } })
})

afterEach(() => page.close())

test('keeps row position, selection and scroll offset while hundreds of jobs arrive', async () => {
  const enqueue = (count: number) =>
    hf.enqueueMany(Array.from({ length: count }, (_, to) => ({ job: send, input: { to } })))
  await enqueue(60)
  await page.clock.install()
  await page.goto(`${base}/jobs?queue=mail`)
  const row = page.locator('tbody tr').nth(30)
  await row.getByRole('checkbox').check()
  await row.hover()
  const seen = () =>
    page.evaluate<unknown>(`(() => {
      const row = document.querySelector('tbody tr:hover')
      return [row.querySelector('a').href, row.querySelector('input').checked, row.getBoundingClientRect().top, scrollY, String(getSelection())]
    })()`)
  await page.evaluate(`getSelection().selectAllChildren(document.querySelector('tbody tr:hover td:nth-child(2)'))`)
  const before = await seen()
  for (let poll = 0; poll < 3; poll += 1) {
    await enqueue(100)
    const answered = page.waitForResponse(/api\/jobs\?/)
    await page.clock.runFor(POLL_MS)
    await answered
  }
  const newer = page.getByRole('button', { name: 'newer' })
  await newer.waitFor()
  expect(await seen()).toEqual(before)
  await newer.click()
  await newer.waitFor({ state: 'detached' })
})

test('reports scan progress, and reports no matches only once the scan is complete', async () => {
  const STEP = 100_000
  // Simulate a store that reaches its time limit after every 100,000 jobs.
  await page.route('**/api/jobs?*', (route) => {
    const seen = Number(new URL(route.request().url()).searchParams.get('cursor')) + STEP
    const cursor = seen < 10 * STEP ? String(seen) : null
    return route.fulfill({ json: { nowMs: Date.now(), jobs: [], looked: STEP, cursor, total: null } })
  })
  await page.goto(`${base}/jobs?type=rare`)
  await page.getByText('No match in the newest 600,000 jobs').waitFor()
  expect(await page.locator('.empty').count()).toBe(0)
  await page.getByRole('button', { name: 'Search older jobs' }).click()
  await page.getByText('No matching jobs').waitFor()
})

test('renders a long array in parts, and shows the full time on hover', async () => {
  const { id } = await hf.enqueue('large', Array(50_000).fill(1), { queue: 'large' })
  await page.goto(`${base}/jobs/${id}`)
  await page.getByRole('tab', { name: 'Input' }).click()
  await page.getByRole('button', { name: 'Show input' }).click()
  await page.getByText('[50000]').click()
  await page.getByRole('button', { name: '49900 more' }).waitFor()
  expect(await page.locator('.leaf').count()).toBe(100)
  const time = page.locator('main time').first()
  await time.hover()
  expect(await time.getAttribute('title')).toMatch(/\d{4}, \d\d:\d\d:\d\d \w+/)
})

test('offers a working link or button for each blocker', async () => {
  const in5Min = { delay: '5m' } as const
  const handlers = [handle(hold, () => end.passed), handle(ship, () => end.passed)]
  await hf.worker({ queues: ['free', 'few', 'slow', 'keys', 'paused', 'orders'], handlers, concurrency: 20 })
  await hf.worker({ queues: ['full'], handlers, concurrency: 1 })
  await hf.setPolicy('few', { maxInFlight: 1 })
  await hf.setPolicy('slow', { rate: { limit: 1, per: '1h' } })
  await hf.setPolicy('keys', { maxPerKey: 1 })
  await hf.pause('paused', { by: 'anna', reason: 'deploy' })
  await Promise.all(
    ['few', 'slow', 'keys', 'full'].map((queue) => hf.enqueue(hold, null, { queue, concurrencyKey: 'acme' })),
  )
  const head = await hf.enqueue(ship, { order: 1 })
  const parent = await hf.enqueue(hold, null, { queue: 'free', ...in5Min })
  await eventually(async (see) => see((await hf.stats()).counts.running) >= 5, 'the slots are in use')
  const at = async (queue: string, options: EnqueueOptions = {}) => hf.enqueue(hold, null, { queue, ...options })
  const blocked: readonly [JobHandle<unknown>, RegExp, string][] = [
    [await at('nobody'), /No live worker serves/, 'View workers'],
    [await hf.enqueue(send, { to: 1 }, { queue: 'free' }), /No live worker has a handler/, 'View workers'],
    [await at('few'), /concurrency limit of 1/, 'View queue'],
    [await at('slow'), /rate limited to 1 per/, 'View queue'],
    [await at('keys', { concurrencyKey: 'acme' }), /Key acme .* concurrency limit of 1/, '…'],
    [await at('full'), /slots are in use/, 'View running jobs'],
    [await at('full'), /ahead of it/, 'View ready jobs'],
    [await at('free', { after: parent }), /waiting for/, `…${parent.id.slice(-6)}`],
    [await hf.enqueue(ship, { order: 1 }), /blocked by orders/, `…${head.id.slice(-6)}`],
    [await at('paused'), /paused for .* by anna: deploy/, 'Resume'],
    [parent, /due in/, 'Run now'],
  ]
  await page.goto(base)
  await page.locator('nav.side').waitFor()
  for (const [job, why, action] of blocked) {
    // Navigate through the page's router, without a reload.
    await page.evaluate(`{
      const link = Object.assign(document.createElement('a'), { href: '/jobs/${job.id}' })
      document.body.append(link)
      link.click()
      link.remove()
    }`)
    const reason = page.locator('.why li').filter({ hasText: why })
    const link = reason.locator('a, button').filter({ hasText: action })
    await link.click()
    if (action === 'Resume' || action === 'Run now') await page.locator('h1 .state.is-running').waitFor()
    else await page.waitForURL((url) => url.pathname !== `/jobs/${job.id}`)
  }
})

test('shows logs and progress within 2 s, and stops following when the user scrolls up', async () => {
  await hf.worker({
    queues: ['talks'],
    handlers: [
      handle(talk, async (_, ctx) => {
        started.open(ctx)
        await end.passed
      }),
    ],
  })
  const { id } = await hf.enqueue(talk, null)
  const ctx = await started.passed
  const writeLog = (line: string) => ctx.log.info(line)
  await dropTimersAbove(page, 1_000)
  await page.goto(`${base}/jobs/${id}`)
  await page.getByRole('tab', { name: 'Log' }).click()
  const log = page.getByRole('log')
  for (let line = 1; line <= 60; line += 1) writeLog(`line ${line} of many`)
  expect(await countStalePolls(page, '/logs', 'line 60 of many')).toBeLessThanOrEqual(1)
  await log.getByText('line 60 of many').waitFor()
  await ctx.progress(0.4)
  expect(await countStalePolls(page, id, '"progress":0.4')).toBeLessThanOrEqual(1)
  await page.getByRole('region', { name: 'Progress' }).getByText('40 %').waitFor()
  const top = () => log.evaluate(({ scrollTop }) => scrollTop)
  expect(await top()).toBeGreaterThan(0)
  await log.evaluate((box) => box.scrollTo({ top: 40 }))
  await page.getByRole('button', { name: 'Follow' }).waitFor()
  writeLog('one more')
  expect(await countStalePolls(page, '/logs', 'one more')).toBeLessThanOrEqual(1)
  await log.getByText('one more').waitFor({ state: 'attached' })
  expect(await top()).toBe(40)
})
