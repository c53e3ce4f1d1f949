/** Tests `POST api/jobs`, the enqueue route for producers in other languages. */
import { connect, type DashboardAction, type DashboardOptions, defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { runCli, startCli } from '../../support/cli.ts'
import { serve } from '../../support/dashboard.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { silent } from '../../support/silent.ts'
import { runIfInstalled } from './program.ts'

const HEADERS = { authorization: 'Bearer secret', 'x-holdfast': '1', 'content-type': 'application/json' }

let stores = 0

async function setUp(options: DashboardOptions = { authorize: () => ({ can: ['enqueue'] }) }) {
  const topics = { orders: { partitions: 2 } }
  const hf = await connect('memory:', { namespace: `producers-${++stores}`, logger: silent, topics })
  onTestFinished(() => hf.close())
  const dashboard = hf.dashboard(options)
  const post = async (body: unknown, headers: Readonly<Record<string, string>> = {}) => {
    const init = { method: 'POST', headers: { ...HEADERS, ...headers }, body: JSON.stringify(body) }
    const response = await dashboard(new Request('http://localhost/api/jobs', init))
    const result = (await response.json()) as { readonly id: string; readonly error?: object }
    return { status: response.status, retryAfter: response.headers.get('retry-after'), ...result }
  }
  return { hf, dashboard, post }
}

test('a worker runs a job that curl enqueued, and the action is audited', async () => {
  const actions: DashboardAction[] = []
  const { hf, dashboard } = await setUp({
    authorize: ({ headers }) =>
      headers.get('authorization') === HEADERS.authorization ? { name: 'billing', can: ['enqueue'] } : null,
    onAction: (action) => actions.push(action),
  })
  const url = `${await serve(dashboard)}/api/jobs`
  const body = JSON.stringify({ type: 'greet', input: { name: 'Ada' } })
  const headerFlags = Object.entries(HEADERS).flatMap(([name, value]) => ['-H', `${name}: ${value}`])
  const text =
    (await runIfInstalled('curl', ['-q', '-fsS', '--noproxy', '*', ...headerFlags, '-d', body, url])) ??
    (await (await fetch(url, { method: 'POST', headers: HEADERS, body })).text())
  const { id } = JSON.parse(text) as { id: string }
  await hf.runUntilEmpty({
    handlers: [handle(defineJob<{ name: string }, string>('greet'), ({ name }) => `Hi ${name}`)],
  })
  expect(await hf.result(id)).toBe('Hi Ada')
  expect(actions).toEqual([{ action: 'enqueue', subject: id, by: 'billing' }])
})

test.each<[string, DashboardOptions]>([
  ["'read'", { authorize: () => 'read' }],
  ["'act'", { authorize: () => 'act' }],
  ["can: 'all'", { authorize: () => ({ can: 'all' }) }],
  ['the jobs option', { authorize: () => 'act', jobs: ['greet'] }],
])('%s does not grant the permission', async (_name, options) => {
  const { hf, post } = await setUp(options)
  expect(await post({ type: 'greet' })).toMatchObject({ status: 403, error: { details: { ability: 'enqueue' } } })
  expect((await hf.list()).jobs).toEqual([])
})

test('rejects cross-site requests, hidden queues and hidden parents', async () => {
  const jobs = ['greet', defineJob('pay', { queue: 'payments' })]
  const { hf, post } = await setUp({ authorize: () => ({ can: ['enqueue'], queues: ['mail'] }), jobs })
  const greet = { type: 'greet', options: { queue: 'mail' } }
  const { id: parent } = await hf.enqueue('secret', 1)
  const rejected = [
    await post(greet, { 'x-holdfast': '' }),
    await post(greet, { origin: 'https://other.example' }),
    await post({ type: 'greet' }),
    await post({ type: 'pay' }),
    await post({ type: 'greet', options: { topic: 'orders', key: 'a' } }),
    await post({ type: 'greet', options: { queue: 'mail', after: [{ id: parent }] } }),
  ]
  expect(rejected.map(({ status }) => status)).toEqual([403, 403, 403, 403, 403, 404])
  expect((await hf.list()).jobs).toHaveLength(1)
  expect((await post(greet)).status).toBe(201)
})

test('applies options, treats null as omitted, and deduplicates by header or option', async () => {
  const { hf, post } = await setUp()
  const options = { queue: 'mail', priority: 3, delay: '1h', runAt: null, maxAttempts: 2, metadata: { a: 1 } }
  const job = { type: 'greet', input: { $bigint: '1' }, options }
  const { id, status } = await post(job, { 'idempotency-key': 'k' })
  expect(status).toBe(201)
  const stored = { state: 'scheduled', priority: 3, maxAttempts: 2, metadata: { a: 1 }, input: { $bigint: '1' } }
  expect(await hf.get(id)).toMatchObject(stored)
  const keyed = { ...job, options: { ...options, idempotencyKey: 'k' } }
  expect(await post(keyed)).toMatchObject({ status: 200, id, deduplicated: true })
  expect(await post({ ...keyed, type: 'other' })).toMatchObject({
    status: 409,
    error: { code: 'IDEMPOTENCY_KEY_CONFLICT', details: { jobId: id } },
  })
  for (const key of ['other', 'é'])
    expect(await post(keyed, { 'idempotency-key': key })).toMatchObject({
      status: 400,
      error: { details: { field: 'Idempotency-Key' } },
    })
  expect((await post({ type: 'greet', options: { topic: 'orders', key: 'a' } })).id).toMatch(/^orders\//)
  const unique = { type: 'greet', options: { unique: { key: 'u' } } }
  expect([(await post(unique)).status, (await post(unique)).status]).toEqual([201, 200])
})

test('names the invalid field and stores nothing', async () => {
  const { hf, post } = await setUp()
  const cases: readonly (readonly [object, string])[] = [
    [{}, 'type'],
    [{ type: 'a', queue: 'mail' }, 'body.queue'],
    [{ type: 'a', options: [] }, 'options'],
    [{ type: 'a', options: { prio: 1 } }, 'options.prio'],
    [{ type: 'a', options: { priority: 'high' } }, 'priority'],
    [{ type: 'a', options: { queue: 'a b' } }, 'queue'],
    [{ type: 'a', options: { queue: 'holdfast.operations' } }, 'queue'],
    [{ type: 'a', options: { metadata: { $holdfast: {} } } }, 'metadata'],
  ]
  for (const [body, field] of cases)
    expect(await post(body)).toMatchObject({ status: 400, error: { details: { field } } })
  expect((await post({ type: 'a', input: 'x'.repeat(2 ** 20) })).status).toBe(413)
  expect(await post({ type: 'a', input: 'x'.repeat(2 ** 24) })).toMatchObject({
    status: 413,
    error: { details: { field: 'body', limit: 2 ** 24 } },
  })
  expect((await hf.list()).jobs).toEqual([])
})

test('responds with 429 when the queue exceeds its enqueue rate', async () => {
  const { hf, post } = await setUp()
  await hf.setPolicy('default', { enqueueRate: { limit: 1, per: '1h' } })
  await post({ type: 'a' })
  expect(await post({ type: 'a' })).toMatchObject({ status: 429, retryAfter: expect.stringMatching(/^[1-9]\d*$/) })
})

test('uses the schema, defaults and hooks of a job definition', async () => {
  const cleanUp = defineJob('clean-up', { queue: 'mail' })
  const mail = defineJob('mail', { queue: 'mail', input: z.object({ to: z.string() }), onCancelled: cleanUp })
  const { hf, post } = await setUp({ authorize: () => ({ can: ['enqueue'] }), jobs: [mail] })
  expect(await post({ type: 'mail', input: { to: 1 } })).toMatchObject({
    status: 400,
    error: { code: 'VALIDATION_FAILED', details: { issues: [{ path: 'input.to' }] } },
  })
  expect(await post({ type: 'other' })).toMatchObject({ status: 400, error: { details: { field: 'type' } } })
  const { id } = await post({ type: 'mail', input: { to: 'ada' } })
  expect(id).toMatch(/^mail\//)
  await hf.cancel(id)
  await expectEventually(async () => (await hf.list({ type: 'clean-up' })).jobs).toHaveLength(1)
  expect(() => hf.dashboard({ jobs: [mail, 'mail'] })).toThrow(/occurs twice/)
})

test('chooses between the definitions of one job type by queue', async () => {
  const jobs = [defineJob('page', { queue: 'search' }), defineJob('page', { queue: 'ai', input: z.string() })]
  const { post } = await setUp({ authorize: () => ({ can: ['enqueue'] }), jobs })
  expect((await post({ type: 'page', input: 1, options: { queue: 'search' } })).id).toMatch(/^search\//)
  expect((await post({ type: 'page', input: 1, options: { queue: 'ai' } })).error).toMatchObject({
    code: 'VALIDATION_FAILED',
  })
  expect(await post({ type: 'page', input: 1 })).toMatchObject({ status: 400, error: { details: { field: 'queue' } } })
})

test.each([
  [[], 403],
  [['--allow-enqueue'], 201],
])('holdfast dashboard %j responds to the token with %i, and never lets it read', async (flags, status) => {
  const token = 'a-token-for-producers'
  const env = { HOLDFAST_ENQUEUE_TOKEN: token }
  const cli = startCli(['dashboard', '--url', 'memory:', '--port', '0', ...flags], { env })
  onTestFinished(async () => {
    cli.child.kill('SIGKILL')
    await cli.ended
  })
  let output = ''
  cli.child.stdout?.on('data', (text: string) => {
    output += text
  })
  await cli.said('Ctrl-C')
  const { origin, port, searchParams } = new URL(output.split('\n', 1)[0] ?? '')
  const post = async (headers: object): Promise<number> => {
    const init = { method: 'POST', headers: { ...HEADERS, ...headers }, body: '{"type":"a"}' }
    return (await fetch(`${origin}/api/jobs`, init)).status
  }
  const bearer = { authorization: `Bearer ${token}` }
  expect(await post(bearer)).toBe(status)
  expect(await post({})).toBe(403)
  expect(await post({ cookie: `holdfast-${port}=${searchParams.get('key')}` })).toBe(403)
  expect((await fetch(`${origin}/api/jobs`, { headers: bearer })).status).toBe(403)
  expect(output).not.toContain(token)
})

test('holdfast dashboard rejects a short token', async () => {
  const env = { HOLDFAST_ENQUEUE_TOKEN: 'short' }
  const { code, stderr } = await runCli(['dashboard', '--url', 'memory:', '--allow-enqueue'], { env })
  expect([code, stderr]).toEqual([2, expect.stringContaining('HOLDFAST_ENQUEUE_TOKEN: expected at least 16')])
})
