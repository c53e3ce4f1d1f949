/** The cases beside the suite of leaks: what must stay visible, and what an action may select. */
import { connect, type DashboardOptions, defineJob, handle, retry } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { withOriginsOnly } from '#dist/src/admin/visibility/url-origins.js'
import { eventually } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'

const ULID = '01HZZZZZZZZZZZZZZZZZZZZZZZ'
const RESTRICTED: DashboardOptions = { authorize: () => ({ can: 'all', queues: ['orders'] }) }
const headers = { 'content-type': 'application/json', 'x-holdfast': '1', 'sec-fetch-site': 'same-origin' }
const post = defineJob<string>('post', { queue: 'orders', retry: retry.none() })
const failing = handle(post, (message) => Promise.reject(new Error(message)))

async function open() {
  const hf = await connect('memory:', { logger: silent })
  onTestFinished(() => hf.close())
  const api = async (user: DashboardOptions, path: string, body?: object) => {
    const init = body && { method: 'POST', headers, body: JSON.stringify({ requestId: JSON.stringify(body), ...body }) }
    return (await hf.dashboard(user)(new Request(`http://localhost/api/${path}`, init))).json()
  }
  return { hf, api }
}

test.each([
  ['500 from POST https://hooks.example/T01/x7Kq failed', '500 from POST https://hooks.example failed'],
  ['[POST] "http://[::1]:80/a?b#c": 500', '[POST] "http://[::1]:80": 500'],
  ["(see 'WSS://***@bücher.example?a=b').", "(see 'WSS://***@bücher.example')."],
  [String.raw`{"url":"https:\/\/a.example\/x7Kq"}`, String.raw`{"url":"https:\/\/a.example"}`],
  [
    'Error: https://a.example/b\n    at run (https://cdn.example/c.js:1:2)',
    'Error: https://a.example\n    at run (https://cdn.example/c.js:1:2)',
  ],
  ['file:///app/a.js and s3://bucket/key', 'file:///app/a.js and s3://bucket/key'],
])('cuts the URLs in %j to their origin', (text, shown) => {
  expect(withOriginsOnly(text)).toBe(shown)
})

test('shows a file name and a key that only look like the id of a hidden job', async () => {
  const { hf, api } = await open()
  const [message, idempotencyKey] = [`could not read uploads/${ULID}`, `uploads/${ULID}`]
  const { id } = await hf.enqueue(post, message, { idempotencyKey })
  await hf.runUntilEmpty({ handlers: [failing] })
  expect((await api(RESTRICTED, `jobs/${id}`)).job).toMatchObject({ idempotencyKey, lastFailure: { message } })
})

test("matches the text of an operation with the requester's view, whoever has started its worker", async () => {
  const { hf, api } = await open()
  const { id } = await hf.enqueue(post, 'https://hooks.example/token')
  await hf.runUntilEmpty({ handlers: [failing] })
  const remove = async (user: DashboardOptions, overMs: number) => {
    const body = { action: 'remove', filter: { text: 'token' }, ids: [id], asOf: Date.now(), overMs }
    return hf.result((await api(user, 'operations', { ...body, requestId: `${overMs}` })).id)
  }
  expect(await remove({ authorize: () => ({ can: ['remove'] }) }, 0)).toMatchObject({ done: 0 })
  expect(await remove({ authorize: () => 'act' }, 1)).toMatchObject({ done: 1 })
})

test('marks an error group whose jobs only a hidden caller can redrive', async () => {
  const { hf, api } = await open()
  const payroll = defineJob<null>('payroll', { queue: 'hr' })
  await hf.enqueue(payroll, null)
  await hf.runUntilEmpty({ handlers: [failing, handle(payroll, (_, ctx) => ctx.invoke('post', post, 'down'))] })
  await eventually(async () => (await api(RESTRICTED, 'causes')).isOver, 'the scan')
  expect((await api(RESTRICTED, 'causes')).causes).toMatchObject([{ text: 'down', hasHiddenCallers: true }])
  expect((await api({ authorize: () => 'act' }, 'causes?queue=orders')).causes[0]).not.toHaveProperty(
    'hasHiddenCallers',
  )
})

test('masks the URL of an error in hf.steps(), but not for the code that catches it', async () => {
  const { hf } = await open()
  const url = 'https://api.example/v1?key=S3CR3T'
  const job = await hf.enqueue(post, '')
  const fail = () => Promise.reject(Object.assign(new Error('failed'), { url }))
  const catching = handle(post, (_, ctx) =>
    ctx.step('get', fail, { retry: retry.none() }).catch(({ cause }) => cause.url),
  )
  await hf.runUntilEmpty({ handlers: [catching] })
  expect(await job.result()).toBe(url)
  expect((await hf.steps(job.id))[0]?.failure?.properties).toBe('{"url":"https://api.example/v1?key=***"}')
})

test('shows the schedules, steps and signals whose names look like the id of a hidden job', async () => {
  const { hf, api } = await open()
  const name = `upload/${ULID}`
  await hf.schedule(name, post, '', { every: '1d' })
  const { id } = await hf.enqueue(post, '')
  await hf.runUntilEmpty({ handlers: [handle(post, (_, ctx) => ctx.waitFor(name, { timeout: '1d' }))] })
  expect((await api(RESTRICTED, 'schedules')).schedules).toMatchObject([{ id: name }])
  expect((await api(RESTRICTED, `jobs/${id}/steps`)).steps).toMatchObject([{ name }])
  const { job, explanation } = await api(RESTRICTED, `jobs/${id}`)
  expect(job.waitingFor).toMatchObject([{ names: [name] }])
  expect(explanation.steps.waits).toMatchObject([{ name, signal: name }])
})

test('lets a restricted user replace a pause whose reason names a hidden job', async () => {
  const { hf, api } = await open()
  await hf.pause('orders', { reason: `wait for job hr/${ULID}` })
  const { error } = await api(RESTRICTED, 'queues/orders', { paused: false, seen: { pause: null } })
  expect(error.details.current.pause.reason).toBe('(hidden)')
  await api(RESTRICTED, 'queues/orders', { paused: false, seen: error.details.current })
  expect((await hf.policy('orders')).paused).toBe(false)
})

test('does not list the key that a hook has inherited from a hidden or redacted job', async () => {
  const { hf, api } = await open()
  const onDead = defineJob<unknown>('refund', { queue: 'orders' })
  const payroll = defineJob<null>('payroll', { queue: 'hr', retry: retry.none(), onDead })
  await hf.enqueue(payroll, null, { concurrencyKey: 'bob' })
  await hf.enqueue(post, '', { concurrencyKey: 'acme' })
  await hf.runUntilEmpty({ handlers: [handle(payroll, () => Promise.reject(new Error('down')))] })
  const keysOf = async (user: DashboardOptions) =>
    (await api(user, 'queues/orders/keys')).keys.map(({ key }: { key: string }) => key)
  const admin: DashboardOptions = { authorize: () => 'act' }
  expect(await keysOf(admin)).toEqual(['acme', 'bob'])
  expect(await keysOf(RESTRICTED)).toEqual(['acme', '(hidden)'])
  const redacting: DashboardOptions = { ...admin, redact: (value, { type }) => (type === 'payroll' ? null : value) }
  expect(await keysOf(redacting)).toEqual(['acme', '(hidden)'])
})

test('lists no inherited key after an outage has caused more hooks than the sample holds', async () => {
  const { hf, api } = await open()
  const onDead = defineJob<unknown>('refund', { queue: 'orders' })
  const payroll = defineJob<null>('payroll', { queue: 'hr', retry: retry.none(), onDead })
  for (let index = 0; index < 120; index += 1) await hf.enqueue(payroll, null, { concurrencyKey: `bob-${index}` })
  await hf.runUntilEmpty({ handlers: [handle(payroll, () => Promise.reject(new Error('down')))] })
  const { keys } = await api(RESTRICTED, 'queues/orders/keys')
  expect(new Set(keys.map(({ key }: { key: string }) => key))).toEqual(new Set(['(hidden)']))
})
