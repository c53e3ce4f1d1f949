/** Tests in Chromium the dialogs, and the screens of queues, limits, schedules, topics, workers, streams and machines. */
import { defineJob, defineLimit, handle, retry } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import { launchChromium } from '../../support/chromium.ts'
import { eventually, gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { pageScene } from '../../support/page-scene.ts'
import * as protocol from '../../support/protocol.ts'

const send = defineJob('send', { queue: 'mail' })
const ship = defineJob('ship', { topic: 'orders', key: () => 'a' })

let browser: Browser
beforeAll(async () => {
  browser = await launchChromium()
})
afterAll(() => browser?.close())

const scene = () => pageScene(browser)

describe('a dialog', () => {
  test('closes on Back, and does not open on another page', async () => {
    const { hf, page, dialog, button, open, see } = await scene()
    const { id } = await hf.enqueue(send, null)
    await open('/queues/mail')
    await page.locator(`a[href$="${id}"]`).click()
    await button('Cancel…').click()
    await dialog.waitFor()
    await page.goBack()
    await see('Newest jobs')
    expect(await dialog.count()).toBe(0)

    await hf.cancel(id)
    await page.goForward()
    const left = gate()
    await page.route('**/values?*', (route) => left.passed.then(() => route.continue()))
    await button('Edit and replay…').click()
    await page.goBack()
    await see('Newest jobs')
    const response = page.waitForResponse('**/values?*')
    left.open()
    await (await response).finished()
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))')
    expect(await dialog.count()).toBe(0)
  })

  test('submits with Enter, and returns the focus', async () => {
    const { hf, page, dialog, button, open, focused } = await scene()
    await hf.enqueue(send, null)
    await open('/queues/mail')
    await button('More actions').click()
    await button('Cancel pending jobs').click()
    await page.keyboard.press('Enter')
    await button('Go back').click()
    await expectEventually(focused).toBe('More actions')
    await button('Pause…').click()
    await dialog.getByLabel('Reason').pressSequentially('deploy\n')
    await expectEventually(focused).toBe('Resume')
    expect(await hf.policy('mail')).toMatchObject({ pause: { reason: 'deploy' } })
    expect((await hf.stats('mail')).counts.queued).toBe(1)
  })
})

test('a repeated click is one request, even if the first has been answered', async () => {
  const { hf, page, writes, button, open, see } = await scene()
  await hf.schedule('nightly', send, null, { every: '1d' })
  await page.clock.install()
  await open('/schedules')
  await button('Run now').waitFor()
  await page.clock.pauseAt(Date.now() + 60_000)
  await button('Run now').click()
  await see('Enqueued an extra run')
  await page.keyboard.press('Enter')
  await button('Pause nightly').click()
  await button('Resume nightly').waitFor()
  await page.clock.runFor(1_000)
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  await button('Run now').click()
  await expectEventually(async () => (await hf.stats('mail')).counts.queued).toBe(2)
  expect(writes.map((path) => path.split('/').at(-1))).toEqual(['run', 'pause', 'run'])
})

test('the limits dialog keeps the period, and rejects a typo', async () => {
  const { hf, page, writes, dialog, button, open, see } = await scene()
  await hf.setPolicy('mail', {
    maxInFlight: 3,
    rate: { limit: 1_000, per: '1d' },
    ratePerKey: { limit: 9, per: '150m', burst: 2 },
  })
  await open('/queues/mail')
  await button('Edit…').click()
  await dialog.waitFor()
  expect(await dialog.locator('option:checked').allTextContents()).toEqual(['per day', 'per 150 min', 'per second'])
  await dialog.getByLabel('Rate limit', { exact: true }).fill('500')
  const concurrency = dialog.getByLabel('Concurrency', { exact: true })
  await concurrency.clear()
  await concurrency.pressSequentially('3-')
  await button('Save limits').click()
  await see('“3-” is not a whole number')
  expect(writes).toEqual([])
  await concurrency.fill('4')
  await button('Save limits').click()
  await see('Saved the limits')
  expect(await hf.policy('mail')).toMatchObject({
    maxInFlight: 4,
    rate: { limit: 500, perMs: 86_400_000 },
    ratePerKey: { limit: 9, perMs: 9_000_000, burst: 2 },
  })
  await open('/queues/mail', 'read')
  await see('9 every 150 min, burst 2')
  expect(await page.getByRole('button', { name: /Edit|Pause/ }).count()).toBe(0)
})

test('Undo restores the end of a timed pause', async () => {
  const { hf, button, open, see } = await scene()
  await hf.pause('mail', { for: '1h' })
  await open('/queues/mail', { can: ['pause'], queues: ['mail'] })
  await button('Resume').click()
  await button('Undo').click()
  await see('Paused mail.')
  expect((await hf.policy('mail')).pause?.until).toBeLessThanOrEqual(Date.now() + 3_600_000)
})

test('a mistyped queue name is not shown as a queue', async () => {
  const { button, open, see } = await scene()
  await open('/queues/mial')
  await see('No queue has this name')
  expect(await button('Pause…').count()).toBe(0)
})

test('pauses a key of a named limit, shows its waiter, and resumes it from the finding', async () => {
  const { hf, page, dialog, button, open, see } = await scene()
  const [api, acme] = [defineLimit('api', [{ limit: 10, per: '1h' }]), { key: 'acme' }]
  await hf.take(api, acme)
  const confirm = (name: string) => dialog.getByRole('button', { name }).click()

  await open('/queues')
  await button('Pause…').click()
  await confirm('Pause limit')
  await button('Resume').waitFor()
  const { id } = await hf.enqueue(send, null)
  await hf.worker({ handlers: [handle(send, (_, ctx) => ctx.take(api, acme))] })
  await expectEventually(async () => (await hf.stats()).counts.scheduled).toBe(1)
  await open('/jobs')
  await see('paused limit “api”')
  await open('/queues/mail', { queues: ['mail'] })
  await see('Jobs wait for the paused limit “api”.')
  await open(`/jobs/${id}`)
  await see('acme')
  expect(await page.getByRole('button', { name: /Run now|Wake/ }).count()).toBe(0)
  await Promise.all(Array.from({ length: 59 }, (_, index) => hf.take(api, { key: `tenant-${index}` })))
  await open('/queues')
  await page.getByRole('cell', { name: 'waiting', exact: true }).waitFor()
  await see('Showing 50 of 60 keys')
  await open('/')
  await button('Resume').click()
  await confirm('Resume limit')
  await see('Resumed api.')
  expect(await hf.limitUsage(api, acme)).toMatchObject({ pausedUntil: null })
})

test('a topic offers to dead-letter its head only if the next job could then start', async () => {
  const { hf, store, button, open, see, ago } = await scene()
  await ago(120_000, () => hf.enqueueMany(Array(2).fill({ job: ship, input: null })))
  await open('/topics')
  await see('orders is waiting for a worker')
  expect(await button('Dead-letter…').count()).toBe(0)
  await protocol.announceOwner(store, 'worker-a', 'orders')
  await open('/topics')
  await button('Dead-letter…').waitFor()
  await hf.pause('orders')
  await open('/topics', { queues: ['orders'] })
  await see('orders is paused')
  expect(await button('Resume').count()).toBe(0)
  await open('/topics')
  await button('Resume orders').waitFor()
  expect(await button('Dead-letter…').count()).toBe(0)
})

test('schedules show their whole frequency beside a long id, and an ended one is not active', async () => {
  const { hf, page, button, open, see, ago } = await scene()
  await hf.schedule('tenant:'.repeat(18), send, null, {
    cron: '0 3 * * 1,3,5',
    timeZone: 'America/Argentina/Buenos_Aires',
    // A distant run is the widest, because it has a date and a zone.
    startAt: Date.now() + 3 * 86_400_000,
  })
  await ago(7_200_000, () =>
    hf.schedule('campaign', send, null, { cron: '*/45 * * * *', endAt: Date.now() - 3_600_000 }),
  )
  await hf.maintain()
  await open('/schedules')
  await see('1 active, 1 ended')
  expect(await button('Pause campaign').count()).toBe(0)
  for (const width of [1280, 1024, 390]) {
    await page.setViewportSize({ width, height: 800 })
    const cell = page.getByRole('cell', { name: 'Buenos_Aires' })
    expect(await cell.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(width)
  }
})

test('a killed worker has no slots, and its recovered jobs are mentioned', async () => {
  const { store, page, open, see, ago } = await scene()
  await ago(90_000, () => protocol.announce(store, [protocol.heartbeatOf('worker-a', { running: 3 })]))
  await open('/workers', 'read')
  await see('The last heartbeat reported 3 running jobs')
  expect(await page.getByRole('progressbar').count()).toBe(0)
})

test('a stopped consumer group shows its error', async () => {
  const { hf, open, see } = await scene()
  const events = hf.stream('events')
  await events.publish('placed', 1)
  await events.consume('billing', () => Promise.reject(new Error('no such account')), { retry: retry.none() })
  await eventually(async () => (await hf.workers())[0]?.problems, 'the consumer reports the error')
  await open('/streams', { queues: ['events'] })
  await see('billing stopped partition 0 at offset 1: no such account')
})

test('a machine gets no event before its start, and a failed instance resumes from its page', async () => {
  const { hf, dialog, writes, button, open, see } = await scene()
  const charge = vi.fn().mockRejectedValueOnce(new Error('the bank is down'))
  const states = {
    paying: { invoke: { src: fromPromise(async () => charge()), onDone: 'paid' } },
    paid: { on: { SHIP: 'paying' } },
  }
  const order = defineMachine('order', createMachine({ initial: 'paying', states }), { queue: 'shop' })
  await hf.worker({ handlers: [handleMachine(order)] })
  await durableActor(hf, order, 'a').start(undefined)
  await open('/entities/shop/order/entity?key=typo')
  await button('Send message…').click()
  await dialog.getByLabel('Type').selectOption('SHIP')
  await dialog.getByRole('button', { name: 'Send' }).click()
  await see('No instance has the key “typo”')
  expect(writes).toEqual([])
  await open('/entities/shop/order/entity?key=a', 'read')
  await see('The machine has failed')
  expect(await button('Resume…').count()).toBe(0)
  await open('/entities/shop/order/entity?key=a')
  await button('Resume…').click()
  await button('Resume instance').click()
  await button('SHIP').waitFor()
})
