/** Tests in Chromium that an action does only what its dialog says, and that a screen reports what has happened. */
import { defineJob, defineLimit, handle } from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { createMachine } from 'xstate'
import { z } from 'zod'
import { dropTimersAbove, launchChromium } from '../../support/chromium.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { startFlows } from '../../support/order-flow.ts'
import { pageScene } from '../../support/page-scene.ts'
import * as protocol from '../../support/protocol.ts'

const send = defineJob('send', { queue: 'mail' })

let browser: Browser
beforeAll(async () => {
  browser = await launchChromium()
})
afterAll(() => browser?.close())

async function scene() {
  const parts = await pageScene(browser)
  // A toast then stays until it is closed.
  await dropTimersAbove(parts.page, 7_000)
  return { ...parts, confirm: (name: string) => parts.dialog.getByRole('button', { name }).click() }
}

test('Cancel names and counts the dependent jobs, and Replay can include them', async () => {
  const { hf, dialog, button, confirm, open, see } = await scene()
  const { id } = await hf.enqueue(send, null)
  await hf.enqueue(send, null, { after: id })
  await open(`/jobs/${id}`)
  await button('Cancel…').click()
  await see('also cancels its sub-jobs and the jobs that depend on it')
  await confirm('Cancel job')
  await see('Job cancelled. This also cancelled 1 related job.')
  await button('Replay…').first().click()
  await dialog.getByLabel('Also replay the dependent jobs').check()
  await see('Run this job again?')
  await confirm('Replay job')
  await see('1 job replayed')
  expect((await hf.stats()).counts).toMatchObject({ queued: 1, waiting: 1 })
})

test('All matching spares the jobs that arrived after the list was loaded', async () => {
  const { hf, page, button, confirm, open, see, ago } = await scene()
  const enqueue = (count: number) => hf.enqueueMany(Array(count).fill({ job: send, input: null }))
  await ago(60_000, async () => hf.enqueue(send, null, { after: (await enqueue(2))[0]?.id }))
  await open('/jobs?state=queued&utm_source=chat')
  await see('2 shown')
  await enqueue(5)
  await see('5 newer')
  await button('as of').click()
  await page.locator(':popover-open').getByText('Cancel…').click()
  await see('Cancel 2 jobs?')
  await confirm('Cancel 2')
  await see('3 jobs cancelled')
  expect((await hf.stats()).counts).toMatchObject({ queued: 5, cancelled: 3 })
})

test('Pause and its Undo ask before they replace the pause of a colleague', async () => {
  const { hf, button, confirm, open, see } = await scene()
  await hf.enqueue(send, null)
  await open('/queues/mail')
  await button('Pause…').click()
  await hf.pause('mail', { by: 'Bob', reason: 'do NOT resume' })
  await confirm('Pause')
  await see('Bob has paused mail in the meantime: “do NOT resume”')
  expect((await hf.policy('mail')).pause?.by).toBe('Bob')
  await confirm('Go back')
  await hf.resume('mail')
  await button('Pause…').click()
  await confirm('Pause')
  await button('Undo').waitFor()
  await hf.pause('mail', { by: 'Eve' })
  await button('Undo').click()
  await see('Eve has paused mail in the meantime')
  expect((await hf.policy('mail')).paused).toBe(true)
  await confirm('Resume anyway')
  await expectEventually(async () => (await hf.policy('mail')).paused).toBe(false)
})

test('the Undo of a named limit asks before it ends a longer pause', async () => {
  const { hf, button, confirm, open, see } = await scene()
  const api = defineLimit('api', [{ limit: 10, per: '1h' }])
  await hf.take(api)
  await open('/queues')
  await button('Pause…').click()
  await confirm('Pause limit')
  await button('Undo').waitFor()
  await hf.pauseLimit(api, { for: '1d' })
  await button('Undo').click()
  await see('The limit has been paused in the meantime')
})

test('the limits form opens with the stored limits, shows the burst, and asks after a newer change', async () => {
  const { hf, dialog, button, confirm, open, see } = await scene()
  await hf.enqueue(send, null)
  await open('/queues/mail')
  await button('Edit…').waitFor()
  await hf.setPolicy('mail', { rate: { limit: 1_000, per: '1m', burst: 200 } })
  await button('Edit…').click()
  const field = (name: string) => dialog.getByLabel(name, { exact: true })
  expect(await field('Rate limit, burst').inputValue()).toBe('200')
  await field('Concurrency').fill('0')
  await confirm('Save limits')
  await see(/^Concurrency: expected/)
  await field('Concurrency').clear()
  await field('Rate limit').fill('5')
  await hf.setPolicy('mail', { rate: { limit: 100, per: '1d' } })
  await confirm('Save limits')
  await see('since you opened the form. Rate limit: 100 every 1 d.')
  await confirm('Save anyway')
  await see('Saved the limits')
  expect((await hf.policy('mail')).rate).toEqual({ limit: 5, perMs: 60_000, burst: 5 })
})

test('an open dead letter can be cancelled, and is not labelled as replayed', async () => {
  const { hf, store, page, button, confirm, open, see } = await scene()
  const { id } = await hf.enqueue(send, { schema: { $ref: 'abc' } })
  await protocol.sendAck(store, protocol.dead(await protocol.claimOne(store, { queues: ['mail'] })))
  await open(`/jobs/${id}`)
  await button('Cancel…').click()
  await confirm('Cancel job')
  await see('dead letter, cancelled')
  await page.getByRole('tab', { name: 'Input' }).click()
  await button('Show input').click()
  await see('$ref')
})

test('a signal that the worker may reject is not reported as a success', async () => {
  const { hf, button, confirm, open, see } = await scene()
  const expense = defineJob('expense', { signals: { approved: z.object({ by: z.string() }) } })
  const { id } = await hf.enqueue(expense, null)
  const waitLong = handle(expense, async (_, ctx) => {
    await Promise.all([ctx.waitFor('approved', { timeout: '3d' }), ctx.sleep('nap', '1h')])
  })
  await hf.worker({ handlers: [waitLong] })
  await expectEventually(async () => (await hf.get(id))?.state).toBe('scheduled')
  await open(`/jobs/${id}`)
  await button('Send signal…').first().click()
  await confirm('Send')
  await see('If the value does not match its schema, the job logs SIGNAL_INVALID and keeps waiting.')
})

test('Run now says that a unique schedule enqueued nothing, and a distant run names its zone', async () => {
  const { hf, button, open, see } = await scene()
  await hf.schedule('sync', defineJob('sync', { unique: () => 'all' }), null, {
    every: '30d',
    startAt: Date.now() + 2e8,
  })
  await hf.runSchedule('sync')
  await open('/schedules')
  await see(/\d\d:\d\d [A-Z]{3}/)
  await button('Run now').click()
  await see('No extra run of sync was enqueued')
})

test('the Pause of a schedule offers no Undo of the pause of a colleague', async () => {
  const { hf, page, button, open, see } = await scene()
  await hf.schedule('sync', send, null, { every: '30d' })
  await page.route('**/api/schedules/sync/pause', (route) => hf.pauseSchedule('sync').then(() => route.continue()))
  await open('/schedules')
  await button('Pause').click()
  await see('sync was already paused.')
  expect(await button('Undo').count()).toBe(0)
})

test('the time to drain under a spent rate limit leaves room for the name of the queue', async () => {
  const { hf, store, page, open, see } = await scene()
  await hf.setPolicy('mail', { rate: { limit: 1, per: '1d' } })
  await hf.enqueueMany(Array(3).fill({ job: send, input: null }))
  await protocol.claimOne(store, { queues: ['mail'] })
  await protocol.announce(store, [protocol.heartbeatOf('a', { queues: ['mail'], types: ['send'] })])
  await open('/queues')
  await see('rate limit, next start in')
  expect((await page.getByRole('cell', { name: 'next start in' }).boundingBox())?.width).toBeLessThan(200)
})

test('a worker is not shown as online on the basis of an old list', async () => {
  const { store, page, open, see } = await scene()
  await protocol.announce(store, [protocol.heartbeatOf('worker-a')])
  await page.route('**/api/workers', async (route) => {
    const { workers, ...reply } = await (await route.fetch()).json()
    await route.fulfill({ json: { ...reply, workers: [{ ...workers[0], isAlive: true, lastBeatMs: 65_000 }] } })
  })
  await open('/workers')
  await see('The status of 1 worker is out of date')
  await see('last seen 65 s ago')
})

test('the partition that a failing job blocks comes before older delayed heads', async () => {
  const { page, open, see } = await scene()
  const partitions = Array.from({ length: 27 }, (_, partition) => {
    const [state, ageMs] = partition === 26 ? ['retry_wait', 120_000] : ['scheduled', 600_000]
    return { partition, depth: 3, owner: 'worker-a', epoch: 1, head: { id: `orders/${protocol.ulid()}`, state, ageMs } }
  })
  const json = { nowMs: Date.now(), waits: {}, topics: [{ topic: 'orders', isPaused: false, partitions }] }
  await page.route('**/api/topics', (route) => route.fulfill({ json }))
  await open('/topics')
  await see('Head job')
  expect(await page.getByRole('cell').first().textContent()).toBe('26')
})

test('a key shows its override, which can be removed', async () => {
  const { hf, store, button, confirm, open, see } = await scene()
  await hf.setKeyPolicy('mail', 'acme', { rate: { limit: 1, per: '1h' }, maxInFlight: 2 })
  await hf.enqueueMany(Array(2).fill({ job: send, input: null, options: { concurrencyKey: 'acme' } }))
  await protocol.claimOne(store, { queues: ['mail'] })
  await open('/queues/mail')
  await see('concurrency 2, rate 1 every 1 h')
  await see('Its own rate limit')
  await button('Remove override…').click()
  await see('Remove this override?')
  await confirm('Remove override')
  await see('Removed the override.')
  expect((await hf.keys('mail')).keys).toMatchObject([{ key: 'acme', override: null }])
})

test('a group whose consumer has died says so, and keeps its error', async () => {
  const { hf, store, open, see, ago } = await scene()
  const events = hf.stream('events')
  await events.publish('placed', 1)
  for (const group of ['billing', 'search']) await events.seek(group, 'start')
  const error = { code: 'HANDLER_ERROR', message: 'no such account' }
  const problems = [{ kind: 'partition_stopped' as const, text: 'stopped partition 0 at offset 1', error }]
  await ago(90_000, () =>
    protocol.announce(store, [protocol.heartbeatOf('a', { groups: ['events/billing'], problems })]),
  )
  await open('/streams')
  await see('billing stopped partition 0 at offset 1: no such account')
  await see('no consumer')
})

test('the backoff list starts with the due time, and a search of inputs keeps the focus', async () => {
  const { hf, page, button, open, see } = await scene()
  await startFlows(hf, ['backoff'])
  await open('/jobs?waitingFor=backoff')
  await see(/^due .+: /)
  await open('/jobs?text=ada')
  await button('Search inputs instead').press('Enter')
  await button('Remove filter input').waitFor()
  expect(await page.evaluate('document.activeElement.tagName')).toBe('MAIN')
})

test('j moves through the instances of a machine, and an event keeps the focus', async () => {
  const { hf, page, button, confirm, focused, open } = await scene()
  const states = { open: { on: { PAY: 'paid' } }, paid: { on: { SHIP: 'open' } } }
  const order = defineMachine('order', createMachine({ initial: 'open', states }), { queue: 'shop' })
  await hf.worker({ handlers: [handleMachine(order)] })
  for (const key of ['a', 'b']) await (await durableActor(hf, order, key).start(undefined)).result()
  await open('/entities/shop/order')
  await page.getByRole('link', { name: 'a', exact: true }).press('j')
  expect(await focused()).toBe('b')
  await page.keyboard.press('Enter')
  await button('PAY').click()
  await confirm('Send')
  await button('SHIP').waitFor()
  expect(await page.evaluate('document.activeElement.tagName')).toBe('MAIN')
})
