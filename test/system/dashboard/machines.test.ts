/** Tests durable machines in the dashboard's data API and in Chromium. */

import { createHash } from 'node:crypto'
import {
  type ConnectOptions,
  connect,
  type DashboardOptions,
  type Handler,
  type Holdfast,
  inThread,
  retry,
} from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createMachine, fromPromise } from 'xstate'
import { expectAccessible } from '../../support/accessibility.ts'
import orderHandler, { MARKUP, order, tangle } from '../../support/chart-machines.mjs'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { eventually } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'

let requests = 0

async function open(url = 'memory:', options: ConnectOptions = {}): Promise<Holdfast> {
  const hf = await connect(url, { logger: silent, ...options })
  onTestFinished(() => hf.close())
  return hf
}

async function work(hf: Holdfast, ...handlers: Handler[]) {
  const worker = await hf.worker({ handlers })
  await eventually(async () => (await hf.workers()).some(({ id }) => id === worker.id) || undefined, 'a heartbeat')
  return worker
}

const start = async (hf: Holdfast, definition: Parameters<typeof durableActor>[1], key: string) =>
  (await durableActor(hf, definition, key).start(undefined)).result()

function apiOf(hf: Holdfast, options?: DashboardOptions) {
  const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
  return async (path: string, fields?: object) => {
    const init = fields && { method: 'POST', headers, body: JSON.stringify({ requestId: `${++requests}`, ...fields }) }
    return (
      await hf.dashboard({ authorize: () => 'act', ...options })(
        new Request(`http://localhost/api/entities/shop/${path}`, init),
      )
    ).json()
  }
}

const shopMachine = (config: object, version = 1) =>
  defineMachine('order', createMachine({ id: 'order', ...config }), { queue: 'shop', version })

test('counts and lists the instances of a machine that runs in a thread', async () => {
  const hf = await open()
  await work(hf, inThread(order, new URL('../../support/chart-machines.mjs', import.meta.url)))
  for (const key of ['a', 'b', 'c', 'd']) await start(hf, order, key)
  const api = apiOf(hf)
  await hf.result((await api('order/send', { key: 'b', type: 'CANCEL' })).id)
  const { charts, counts } = await api('order/machine')
  expect(charts).toMatchObject([{ version: 1, machines: order.toChart() }])
  expect(Object.fromEntries([...counts.states, ...counts.statuses])).toEqual({
    'order.unpaid': 3,
    'order.cancelled': 1,
    active: 3,
    done: 1,
  })
  expect(await api('order?state=order.unpaid&limit=2')).toMatchObject({
    entities: [{ key: 'a' }, { key: 'c' }],
    cursor: 'c',
  })
  expect(await api('order?status=done')).toMatchObject({ entities: [{ key: 'b' }], cursor: null })
  expect((await api('order?status=gone')).error.code).toBe('INVALID_ARGUMENT')
  expect((await api('order/entity?key=b')).machine).toMatchObject({ status: 'done', events: [], timers: [] })
  expect((await apiOf(hf, { authorize: () => ({ queues: ['mail'] }) })('order/machine')).error.code).toBe('FORBIDDEN')
})

test('sends a bulk event only to matching keys that the user may list', async () => {
  const hf = await open()
  await work(hf, orderHandler)
  for (const key of ['a', 'secret']) await start(hf, order, key)
  const api = apiOf(hf, { redact: (value) => (value === 'secret' ? '***' : value) })
  const [path, event] = ['order/send-all?state=order.unpaid', { type: 'CANCEL' }]
  expect((await apiOf(hf, { authorize: () => 'read' })(path, event)).error.code).toBe('FORBIDDEN')
  for (const invalid of ['order/send-all', `${path}&enteredBefor=1h`])
    expect((await api(invalid, event)).error.code).toBe('INVALID_ARGUMENT')
  expect(await api(`${path}&enteredBefore=1h`, event)).toMatchObject({ sent: 0 })
  expect(await api(path, event)).toMatchObject({ sent: 1, cursor: null, hasHiddenKeys: true })
  await durableActor(hf, order, 'a').waitFor(({ status }) => status === 'done')
})

test('leads from the overview to the failed instances, and resumes them', async () => {
  const hf = await open()
  const charge = vi.fn().mockRejectedValue(new Error('the bank is down'))
  const states = { paying: { invoke: { src: fromPromise(charge), onDone: 'paid' } }, paid: { type: 'final' } }
  const failing = shopMachine({ initial: 'paying', states }, 2)
  const run = () => hf.runUntilEmpty({ handlers: [handleMachine(failing)] })
  for (const key of ['a', 'b']) await durableActor(hf, failing, key).start(undefined)
  await run()
  expect((await apiOf(hf, { authorize: () => 'read' })('order/resume-all', {})).error.code).toBe('FORBIDDEN')
  const [browser, url] = await Promise.all([launchChromium(), serve(hf.dashboard({ authorize: () => 'act' }))])
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  await page.goto(`${url}/`)
  await page.getByText('2 instances of the machine order stopped with an error').first().waitFor()
  await page.getByRole('link', { name: 'View instances' }).click()
  await page.getByRole('button', { name: 'Resume all…' }).click()
  await page.getByRole('button', { name: 'Resume all', exact: true }).click()
  await page.getByText('Resuming 2 instances.').waitFor()
  charge.mockResolvedValue('paid')
  await run()
  expect((await hf.entities(failing, { status: 'done' })).keys).toEqual(['a', 'b'])
})

test('names the dead letter of a timer for as long as the instance waits for it', async () => {
  const hf = await open()
  const actions = vi.fn().mockRejectedValueOnce(new Error('no mail server'))
  const machine = createMachine({ initial: 'a', states: { a: { after: { 1: { target: 'b', actions } } }, b: {} } })
  const failing = defineMachine('order', machine, { queue: 'shop', retry: retry.fixed(1, '1s') })
  await work(hf, handleMachine(failing))
  await start(hf, failing, 'a')
  const stuckOn = async () => (await apiOf(hf)('order/entity?key=a')).stuckOn ?? undefined
  const { id, failure } = await eventually(stuckOn, 'the dead letter')
  expect(failure).toContain('no mail server')
  await hf.replay(id)
  await durableActor(hf, failing, 'a').waitFor(({ value }) => value === 'b')
  expect(await stuckOn()).toBeUndefined()
})

test('offers and accepts the events of the active states, and shows child machines', async () => {
  const hf = await open()
  await work(hf, handleMachine(tangle))
  await start(hf, tangle, 'a')
  const api = apiOf(hf, { redact: (value) => (value === 'private-reviewer' ? '***' : value) })
  const { events, actors } = (await api('tangle/entity?key=a')).machine
  expect(events).toEqual(
    ['RESET', 'log.*', 'PAUSE', 'RESTART', 'SAVE', 'NEXT'].map((type) => ({ type, isGuarded: type === 'NEXT' })),
  )
  expect(actors[1]).toMatchObject({ name: '***', machine: 1, states: ['review.open'] })
  expect(await hf.result((await api('tangle/send', { key: 'a', type: 'log.line' })).id)).toMatchObject({
    isHandled: true,
  })
  for (const invalid of [{ type: 'xstate.timer' }, { type: '*' }, { type: 'SAVE', input: [1] }])
    expect((await api('tangle/send', { key: 'a', ...invalid })).error.code).toBe('INVALID_ARGUMENT')
  const withoutWorker = await api('unserved/send', { key: 'a', type: 'xstate.result', force: true })
  expect(withoutWorker.error.message).toContain('reserved')
})

test('hides the context from readers, and shows the active states without the encryption key', async () => {
  const hf = await open('memory:charts', {
    codec: encryption({ current: 'k', keys: { k: Buffer.from('0123456789abcdefghijklmnopqrstuv') } }),
  })
  await work(hf, orderHandler)
  await start(hf, order, 'a')
  const reply = await apiOf(hf, { authorize: () => 'read' })('order/entity?key=a')
  expect(reply.machine).toMatchObject({ actors: [{ states: ['order.unpaid'] }], steps: [{}], timers: [{}] })
  expect(JSON.stringify(reply)).not.toContain('private')
  expect((await apiOf(await open('memory:charts'))('order/entity?key=a')).machine).toEqual({
    ...reply.machine,
    steps: null,
  })
})

test('redacts the error of a failed instance like a failure', async () => {
  const hf = await open()
  const failing = shopMachine({ invoke: { src: fromPromise(() => Promise.reject(new Error('private'))) } })
  await work(hf, handleMachine(failing))
  await start(hf, failing, 'a')
  await expect(durableActor(hf, failing, 'a').waitFor(() => false)).rejects.toThrow('private')
  expect((await apiOf(hf)('order/entity?key=a')).machine).toMatchObject({ status: 'error', error: 'private' })
  expect(JSON.stringify(await apiOf(hf, { redact: () => '***' })('order/entity?key=a'))).not.toContain('private')
})

test('picks the chart that fits an instance during a deployment, and reports a mismatch afterwards', async () => {
  const hf = await open('memory:deployed-charts')
  const old = await work(hf, orderHandler)
  await start(hf, order, 'a')
  await work(hf, handleMachine(shopMachine({ initial: 'open', states: { open: {} } }, 2)))
  const api = apiOf(hf)
  expect((await api('order/machine')).charts).toMatchObject([{ version: 2 }, { version: 1 }])
  expect(await api('order/entity?key=a')).toMatchObject({ mismatch: null, machine: { chart: { version: 1 } } })
  await old.stop()
  await api('order/send', { key: 'a', type: 'CANCEL', force: true })
  await expectEventually(() => api('order/entity?key=a')).toMatchObject({
    mismatch: expect.stringContaining("no state 'unpaid'"),
    machine: { chart: { version: 2 }, events: null },
  })
})

test('warns about an oversized chart, and still gives the active states', async () => {
  const warn = vi.fn()
  const logger = Object.assign(Object.create(silent), { warn, child: () => logger })
  const hf = await open('memory:', { logger })
  const names = Array.from({ length: 900 }, (_, index) => createHash('sha512').update(`${index}`).digest('hex'))
  const huge = shopMachine({ initial: 'a', states: Object.fromEntries(['a', ...names].map((name) => [name, {}])) })
  await work(hf, handleMachine(huge))
  await start(hf, huge, 'a')
  expect(warn).toHaveBeenCalledWith(
    expect.objectContaining({ code: 'CHART_TOO_LARGE' }),
    expect.stringContaining('65536'),
  )
  expect((await apiOf(hf)('order/entity?key=a')).machine).toMatchObject({
    chart: null,
    isChartTooLarge: true,
    actors: [{ states: ['order.a'] }],
  })
})

test('goes from a state to an instance, sends an event and follows the chart on accessible screens', async () => {
  const hf = await open()
  await work(hf, orderHandler, handleMachine(tangle))
  for (let index = 10; index <= 30; index += 1) await start(hf, order, `order-${index}`)
  await start(hf, tangle, 'a')
  const [browser, url] = await Promise.all([launchChromium(), serve(hf.dashboard({ authorize: () => 'act' }))])
  onTestFinished(() => browser.close())
  // A running invocation would delay the worker's shutdown.
  onTestFinished(async () => (await durableActor(hf, order, 'order-30').delete()).result())
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const link = (name: string) => page.getByRole('link', { name, exact: true })

  await page.goto(`${url}/entities/shop/order`)
  await link('unpaid 21').press('Enter')
  await page.getByText('Instances in unpaid').waitFor()
  await button('Next page').click()
  await link('order-30').waitFor()
  await expectAccessible(page)
  await link('order-30').click()
  await link('after 30 min').waitFor()
  await button('PAY guarded').press('Enter')
  await page.getByLabel('Payload').fill('{ "card": "visa" }')
  await button('Send').click()
  await link('renderInvoice').waitFor()
  expect(await page.locator('.is-leaf[aria-current] b').allInnerTexts()).toEqual(['picking', 'rendering'])
  expect(await page.locator('.chart-label.is-taken > :first-child').allInnerTexts()).toEqual(['PAY', 'charge done'])
  await button('Show context').click()
  await page.getByText('private-name').waitFor()
  await expectAccessible(page)
  await link('renderInvoice').click()
  await page.waitForURL(/\/jobs\/shop\//)

  await page.goto(`${url}/entities/shop/tangle/entity?key=a`)
  await page.getByRole('figure', { name: 'Statechart of private-reviewer' }).waitFor()
  expect([await page.getByText(MARKUP).count(), await page.locator('main img').count()]).toEqual([1, 0])

  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto(`${url}/entities/shop/order?state=order.unpaid`)
  const scrolls = () => page.getByRole('figure').evaluate((frame) => frame.scrollWidth > frame.clientWidth)
  await expectEventually(scrolls).toBe(false)
  await button('Zoom in').dblclick()
  await expectEventually(scrolls).toBe(true)
  await button('Send event to all…').click()
  await page.getByText('Found 20 active instances.').waitFor()
  await page.getByRole('dialog').getByRole('combobox').selectOption('CANCEL')
  await button('Send to all').click()
  await page.getByText('Event sent to 20 instances.').waitFor()
})
