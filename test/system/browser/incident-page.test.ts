/** Tests the dashboard in Chromium after a past incident, which is set up by turning back the store's clock. */

import type { Browser, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import * as protocol from '../../support/protocol.ts'
import { silent } from '../../support/silent.ts'

const HOUR_MS = 3_600_000
const USAGE = {
  memoryMb: 100,
  childMemoryMb: 50,
  cpuCores: 0.5,
  resources: [{ name: 'gpu', capacity: 2, used: 1 }],
  pools: [{ types: ['resize'], kind: 'process', size: 1, running: 1, limit: 3, skippedFlags: ['--import=<agent>'] }],
} as const

let agoMs = 0
const clock = { now: () => systemClock.now() - agoMs, monotonic: () => systemClock.monotonic() }
const platform = { clock, timers: systemTimers, random: systemRandom }
const store = new MemoryBackend('incident', { ...platform, namespace: 'test', warn: () => {}, openDeadlineMs: 1_000 })
const hf = connectWith({ ...platform, backend: store, options: { logger: silent } })
const ids = { patient: '', orphan: '', late: '' }
let browser: Browser
let page: Page
let base: string

beforeAll(async () => {
  browser = await launchChromium()
  agoMs = 2 * HOUR_MS
  ids.patient = (await protocol.put(store, { payload: JSON.stringify('x'.repeat(2 ** 20 - 2)) })).id
  agoMs = HOUR_MS
  const attempt = await protocol.claimOne(store)
  agoMs -= 2_000
  await protocol.sendAck(store, { ...protocol.dead(attempt), durationMs: 2_000 })
  // The only worker of the queue fills its slots, then stops sending heartbeats.
  agoMs = 18_000
  await protocol.announce(store, [
    protocol.heartbeatOf('worker-a', { queues: ['mail'], concurrency: 1, running: 1, ...USAGE }),
  ])
  ids.orphan = (await protocol.put(store, { queue: 'mail' })).id
  await protocol.claimOne(store, { queues: ['mail'], leaseMs: 5_000 })
  ids.late = (await protocol.put(store, { queue: 'mail', deadlineAt: clock.now() + 10_000 })).id
  agoMs = 0
})

afterAll(async () => {
  await browser?.close()
  await hf.close()
})

beforeEach(async () => {
  base = await serve(hf.dashboard({ authorize: () => 'act' }))
  page = await browser.newPage({ viewport: { width: 390, height: 844 }, hasTouch: true })
})

afterEach(() => page.close())

test('reports a dead worker as missing and not as busy, and links its jobs to the workers screen', async () => {
  await page.goto(base)
  await page.getByText('no live worker').waitFor()
  for (const [id, why] of [
    [ids.late, /deadline has passed/],
    [ids.orphan, /worker-a sent its last heartbeat/],
    [ids.orphan, /lease expired .* ago/],
  ] as const) {
    await page.goto(`${base}/jobs/${id}`)
    expect(await page.locator('.why').innerText()).not.toMatch(/busy|slots? .* taken/)
    await page.locator('.why li', { hasText: why }).getByRole('link', { name: 'View workers' }).click()
    await page.getByText('will be recovered after lease expiry').waitFor()
    await page.locator('main').getByText('worker-a').first().waitFor()
  }
})

test('shows the memory, CPU, resources and pools of a worker', async () => {
  await page.goto(`${base}/workers`)
  await page.getByRole('button', { name: 'worker-a' }).tap()
  expect(await page.locator('tbody tr').first().innerText()).toMatch(/gpu 1 of 2\s+150 MiB\s+0.50 cores/)
  expect(await page.getByRole('table', { name: 'Pools' }).innerText()).toMatch(/resize\s+process\s+1\s+1 of 3/)
  expect(await page.locator('.skipped-flags').innerText()).toContain('--import=<agent> for resize')
})

test('shows the error of a dead letter without scrolling', async () => {
  await page.goto(`${base}/jobs/${ids.patient}`)
  const box = await page.getByRole('region', { name: 'Error' }).getByText('no use').boundingBox()
  expect(box?.y).toBeLessThan(422)
})

test('keeps a 2 s attempt visible next to a one-hour wait', async () => {
  await page.goto(`${base}/jobs/${ids.patient}`)
  const attempts = page.getByRole('region', { name: 'Attempts' })
  const widthOf = async (part: string) => (await attempts.locator(part).boundingBox())?.width ?? 0
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 844 })
    expect(await attempts.locator('.duration').innerText()).toMatch(/^2 s\s+waited 60 min/)
    expect(await widthOf('.run')).toBeGreaterThan(80)
    expect(await widthOf('.wait')).toBeLessThanOrEqual((await widthOf('.run')) + 1)
  }
  await attempts.getByRole('button', { name: 'Show waits to scale' }).click()
  await expectEventually(() => widthOf('.run')).toBeLessThan(10)
})

test('on a phone, a double tap redrives a dead letter once, and its 1 MiB input is not loaded', async () => {
  await page.goto(base)
  await page.getByRole('navigation').getByRole('link', { name: 'Dead' }).tap()
  await page.locator('tbody .row-link', { hasText: 'no use' }).tap()
  await page.getByRole('link', { name: 'Open job' }).tap()
  await page.getByText('Dead-lettered with').waitFor()
  await page.getByRole('tab', { name: 'Input' }).tap()
  const values = page.waitForResponse(/\/values$/)
  await page.getByRole('button', { name: 'Show input' }).tap()
  await page.getByRole('link', { name: 'Download as JSON' }).waitFor()
  expect((await (await values).body()).length).toBeLessThan(1_000)
  const redrive = page.getByRole('button', { name: 'Redrive', exact: true })
  expect((await redrive.boundingBox())?.height).toBeGreaterThanOrEqual(44)
  await redrive.evaluate((button) => [button.click(), button.click()])
  await page.locator('h1 .state.is-queued').waitFor()
  expect((await hf.list({})).jobs.filter(({ replayOf }) => replayOf === ids.patient)).toHaveLength(1)
  await page.goBack()
  await page.getByRole('link', { name: 'Open the replay' }).waitFor()
})

test('stops polling while the tab is hidden and resumes when it is visible', async () => {
  const hide = (isHidden: boolean) =>
    page.evaluate(`Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))`)
  await page.clock.install()
  await page.goto(base)
  await page.locator('.figure').first().waitFor()
  await hide(true)
  await page.evaluate(
    '{ const ask = fetch; window.requests = 0; window.fetch = (...all) => (requests++, ask(...all)) }',
  )
  await page.clock.fastForward(120_000)
  expect(await page.evaluate('requests')).toBe(0)
  await hide(false)
  await expectEventually(() => page.evaluate('requests')).toBeGreaterThan(0)
})

test('hides inputs and actions from read-only users, and rejects writes from another origin', async () => {
  await page.goto(`${await serve(hf.dashboard({ authorize: () => 'read' }))}/jobs/${ids.patient}`)
  await page.getByRole('tab', { name: 'Input' }).click()
  await page.getByText('You do not have permission to view inputs').waitFor()
  expect(await page.getByRole('button', { name: /replay|remove/i }).count()).toBe(0)
  const queue = `${base}/api/queues/mail`
  const form = `<form method="post" enctype="text/plain" action="${queue}"><input name='{"paused":true,"requestId":"' value='"}'><button>Go`
  await page.goto(await serve(async () => new Response(form, { headers: { 'content-type': 'text/html' } })))
  const write = {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-holdfast': '1' },
    body: '{"paused":true,"requestId":"r"}',
  }
  await expect(page.evaluate(`fetch('${queue}', ${JSON.stringify(write)})`)).rejects.toThrow('Failed to fetch')
  await page.getByRole('button').click()
  await page.getByText('FORBIDDEN').waitFor()
  expect(await hf.policies()).toEqual([])
})
