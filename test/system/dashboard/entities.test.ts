/** Tests entities and sequences in the dashboard's data API and in Chromium. */
import {
  connect,
  type DashboardAccess,
  type DashboardOptions,
  defineEntity,
  type Handler,
  type Holdfast,
  handleEntity,
  inThread,
} from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { expectAccessible } from '../../support/accessibility.ts'
import { launchChromium } from '../../support/chromium.ts'
import { serve } from '../../support/dashboard.ts'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const WRITE = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
const CARTS = 'entities/shop/cart'
const OPTIONS = { queue: 'shop', version: 2, initial: (): unknown[] => [] }

const cart = defineEntity('cart', OPTIONS)
const cartHandler = handleEntity(cart, {
  add: (item, ctx) => {
    ctx.state.push(item)
    ctx.setTimer('abandon', '2h', 'expire', null)
  },
  expire: (_, ctx) => ctx.deleteState(),
})

let hf: Holdfast
let requests = 0
beforeEach(async () => {
  hf = await connect('memory:', { logger: silent })
})
afterEach(() => hf.close())

async function startWorker(handler: Handler = cartHandler) {
  const worker = await hf.worker({ handlers: [handler] })
  await eventually(async () => (await hf.workers()).find(({ id }) => id === worker.id), 'the first heartbeat')
  return worker
}

async function addTo(keys: readonly string[], item: unknown = 'book', client = hf): Promise<void> {
  for (const key of keys) await client.entity(cart, key).send('add', item)
  await client.runUntilEmpty({ handlers: [cartHandler] })
}

/** Returns a function that sends a GET, or a POST if it has fields. It resolves with the status and the body. */
function apiWith(options?: DashboardOptions, client = hf) {
  return async (path: string, fields?: object) => {
    const body = JSON.stringify({ ...(path !== 'jobs' && { requestId: `${++requests}` }), ...fields })
    const init = fields && { method: 'POST', headers: WRITE, body }
    const response = await client.dashboard({ authorize: () => 'act', ...options })(
      new Request(`http://localhost/api/${path}`, init),
    )
    return { status: response.status, ...JSON.parse(await response.text()) }
  }
}

test('sends the first message of a kind once, deletes the entity, and audits both', async () => {
  await startWorker()
  const actions: unknown[] = []
  const api = apiWith({ authorize: () => ({ name: 'anna', can: 'all' }), onAction: (action) => actions.push(action) })
  expect((await api('entities')).kinds).toMatchObject([
    { queue: 'shop', name: 'cart', keys: { count: 0 }, workers: 1, messageTypes: ['add', 'expire'] },
  ])
  const message = { requestId: 'once', key: 'ada', type: 'add', input: { queue: { $bigint: '7' } } }
  const { id } = await api(`${CARTS}/send`, message)
  expect(await api(`${CARTS}/send`, message)).toMatchObject({ id, warning: null })
  await hf.result(id)
  expect((await hf.get(id))?.entity).toEqual({ key: 'ada', message: 'add', version: 2 })
  expect(await hf.entity(cart, 'ada').state()).toEqual([{ queue: 7n }])
  expect((await api(`${CARTS}/state?key=ada`)).value).toEqual([message.input])
  await hf.result((await api(`${CARTS}/delete`, { key: 'ada' })).id)
  expect(await api(`${CARTS}/entity?key=ada`)).toMatchObject({ record: null, hasState: false })
  expect((await api(`${CARTS}/delete`, { key: 'ada' })).status).toBe(409)
  expect(actions).toEqual(['send', 'delete-entity'].map((action) => ({ action, subject: 'shop/cart/ada', by: 'anna' })))
  const { id: erasureId } = await api(`${CARTS}/delete`, { key: 'ada', erase: true })
  await hf.result(erasureId)
  expect((await hf.entity(cart, 'ada').messages()).jobs).toMatchObject([{ id: erasureId }])
})

test('rejects a message type that no live worker handles, unless it is forced', async () => {
  const send = (fields: object) => apiWith()(`${CARTS}/send`, { key: 'ada', type: 'add', ...fields })
  const inline = await startWorker()
  expect((await send({ type: 'ad' })).error.message).toContain('Choose one of add, expire')
  for (const invalid of [{ type: '$delete', force: true }, { key: '' }, { key: 'k'.repeat(257) }, { value: 1 }])
    expect((await send(invalid)).status).toBe(400)
  await inline.stop()
  const threaded = await startWorker(inThread(cart, new URL('../../support/handlers/cart.mjs', import.meta.url)))
  expect((await send({})).error.message).toContain('List them in its messages option')
  await threaded.stop()
  expect((await send({})).error.message).toContain('Start a worker')
  expect((await hf.list()).jobs).toEqual([])
  expect((await send({ force: true })).warning).toContain('will wait')
})

test('gives a message the concurrency key of the previous one, or warns', async () => {
  const keyed = defineEntity('cart', { ...OPTIONS, concurrencyKey: () => 'acme' })
  await startWorker(handleEntity(keyed, { add: (item, ctx) => ctx.state.push(item) }))
  const send = () => apiWith()(`${CARTS}/send`, { key: 'ada', type: 'add' })
  expect((await send()).warning).toContain('no concurrency key')
  await (await hf.entity(keyed, 'ada').send('add', 1)).result()
  const { id, warning } = await send()
  expect([warning, (await hf.get(id))?.concurrencyKey]).toEqual([null, 'acme'])
})

test('applies permissions and queue restrictions to every route', async () => {
  await addTo(['ada'])
  const statuses = async (access: DashboardAccess, path = CARTS) => {
    const api = apiWith({ authorize: () => access })
    const replies = await Promise.all([
      ...['', '/entity', '/state'].map((view) => api(`${path}${view}?key=ada`)),
      api(`${path}/send`, { key: 'ada', type: 'add', force: true }),
      api(`${path}/delete`, { key: 'ada' }),
    ])
    if (access === 'read') expect(JSON.stringify(replies)).not.toContain('book')
    return replies.map(({ status }) => status)
  }
  expect(await statuses('read')).toEqual([200, 200, 403, 403, 403])
  expect(await statuses({ can: ['signal', 'remove'], inputs: true })).toEqual([200, 200, 200, 403, 403])
  expect(await statuses({ can: ['send'] })).toEqual([200, 200, 403, 200, 403])
  expect(await statuses({ can: 'all', queues: ['mail'] })).toEqual(Array(5).fill(403))
  expect(await statuses('act', 'entities/holdfast.operations/holdfast.operation')).toEqual(Array(5).fill(403))
  expect((await apiWith({ authorize: () => ({ queues: ['mail'] }) })('entities')).kinds).toEqual([])
  expect(await apiWith()(`${CARTS}/entity?key=ada`)).toMatchObject({ pendingCount: 1, pending: [{ message: 'add' }] })
})

test('redacts the state like an input, and reveals no redacted key in lists, cursors or jobs', async () => {
  const secret = `private "${'k'.repeat(200)}"`
  await addTo(['ada', secret, 'tom', 'zoe'])
  const api = apiWith({ redact: (value, { part }) => (part === 'input' || value === secret ? '***' : value) })
  expect((await api(`${CARTS}/state?key=ada`)).value).toBe('***')
  const entities = [{ key: 'ada' }, { key: 'tom' }]
  expect(await api(`${CARTS}?limit=2`)).toMatchObject({ entities, cursor: 'tom', hasHiddenKeys: true })
  expect(await api(`${CARTS}?cursor=tom`)).toMatchObject({ entities: [{ key: 'zoe' }], cursor: null })
  expect(await api(`${CARTS}?prefix=p`)).toMatchObject({ entities: [], cursor: null, hasHiddenKeys: false })
  for (const idempotencyKey of ['head', 'next']) {
    await hf.entity(cart, secret).send('add', 1, { idempotencyKey })
    await hf.enqueue('apply', 1, { sequence: secret })
  }
  for (const { id, entity, sequence } of (await hf.list()).jobs) {
    const reply = await api(`jobs/${id}`)
    expect(reply.isSequenceRedacted).toBe((entity?.key ?? sequence) === secret)
    expect(JSON.stringify(reply)).not.toContain('private')
  }
  expect((await api('jobs?text=private')).jobs).toEqual([])
})

test('shows an encrypted state only with the codec, and offers a large one as a file', async () => {
  const codec = encryption({ current: 'k1', keys: { k1: Buffer.from('0123456789abcdefghijklmnopqrstuv') } })
  const withCodec = await connect('memory:encrypted-carts', { logger: silent, codec })
  onTestFinished(() => withCodec.close())
  const without = await connect('memory:encrypted-carts', { logger: silent })
  onTestFinished(() => without.close())
  const item = 'x'.repeat(300_000)
  await addTo(['ada'], item, withCodec)
  const path = `${CARTS}/state?key=ada`
  expect((await apiWith({}, without)(path)).value).toBe('[encrypted]')
  expect(await apiWith({}, withCodec)(path)).toMatchObject({ value: null, isTooLong: true })
  expect((await apiWith({}, withCodec)(`${path}&as=file`))[0]).toBe(item)
})

test('enqueues into a sequence, and limits lists and bulk operations to it', async () => {
  const api = apiWith({ authorize: () => ({ can: ['enqueue', 'cancel'] }) })
  for (const sequence of ['a', 'a', 'b']) await api('jobs', { type: 'apply', input: 1, options: { sequence } })
  const { jobs, filter, nowMs } = await api('jobs?sequence=a')
  expect(jobs).toMatchObject([{ state: 'waiting' }, { state: 'queued' }])
  const { id } = await api('operations', { action: 'cancel', filter, asOf: nowMs + 1 })
  await hf.result(id)
  expect((await hf.list({ type: 'apply' })).jobs.map(({ state }) => state)).toEqual([
    'queued',
    'cancelled',
    'cancelled',
  ])
})

test('finds, shows, messages and deletes entities with hostile keys on accessible screens', async () => {
  const markup = '<img src=x onerror=alert(1)>/../?a=%2F&b+c#d'
  const hostileKeys = ['..', '__proto__', 'W'.repeat(256)]
  await addTo([...hostileKeys, ...Array.from({ length: 51 }, (_, index) => `user-${100 + index}`)])
  await startWorker()
  const browser = await launchChromium()
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const follow = (name: string) => page.getByRole('link', { name, exact: true }).click()
  const table = (name: string) => page.getByRole('table', { name })

  await page.goto(`${await serve(hf.dashboard({ authorize: () => 'act' }))}/entities`)
  await table('Entities').waitFor()
  await expectAccessible(page)
  await follow('cart')
  await table('Keys').waitFor()
  await expectAccessible(page)
  for (const key of hostileKeys) {
    await follow(key)
    await table('Message history').waitFor()
    expect(await page.locator('main h1').innerText()).toBe(key)
    await page.locator('.breadcrumb').click()
  }
  await page.getByLabel('Key prefix').fill('user-')
  await press('Search')
  await page.getByText('user-149').waitFor()
  await press('Next page')
  await page.getByText('user-150').waitFor()
  expect(await table('Keys').getByRole('link').count()).toBe(1)

  await press('Send message…')
  await page.getByLabel('Key', { exact: true }).fill(markup)
  await page.getByLabel('Value').fill(JSON.stringify(markup))
  await expectAccessible(page)
  await press('Send')
  await press('Show state')
  await page.locator('.tree').getByText(markup).waitFor()
  await hf.entity(cart, markup).send('add', 'pencil')
  const delayed = await hf.entity(cart, markup).send('add', 'later', { delay: '1h' })
  await page.locator('.tree').getByText('pencil').waitFor()
  expect(await table('Timers').innerText()).toMatch(/abandon[\s\S]*expire/)
  await expectAccessible(page)
  expect(await page.locator('main img').count()).toBe(0)

  await table('Pending messages').getByTitle(delayed.id).click()
  await follow(`cart/${markup}`)
  await hf.cancel(delayed.id)
  await press('Delete…')
  await press('Delete entity')
  await page.getByText('No state.').waitFor()
  expect(await hf.entity(cart, markup).state()).toBeUndefined()
  expect(errors).toEqual([])
})
