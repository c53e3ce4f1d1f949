/** Tests authorization, CSRF protection and redaction. */
import {
  connect,
  type DashboardAction,
  type DashboardOptions,
  defineJob,
  type Holdfast,
  handle,
  PermanentError,
} from 'holdfast'
import { pino } from 'pino'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { createRoutes } from '#dist/src/dashboard/server/server.js'
import { createFixture } from '../../support/dashboard.ts'
import { silent } from '../../support/silent.ts'

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:', { logger: silent })
})
afterEach(async () => {
  await hf.close()
})

interface Sent {
  readonly path?: string
  readonly method?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

async function statusOf(options: DashboardOptions, sent: Sent = {}): Promise<number> {
  const { path = '/api/session', headers, method = 'GET', body } = sent
  const host = 'localhost:3000'
  const request = new Request(`http://${host}${path}`, {
    method,
    headers: { host, ...headers },
    ...(body !== undefined && { body }),
  })
  return (await hf.dashboard(options)(request)).status
}

describe('authorize', () => {
  test('denies browsers with plain text and API clients with JSON', async () => {
    const handler = hf.dashboard({ authorize: () => null })
    const [page, api] = await Promise.all(
      ['text/html,*/*', '*/*'].map((accept) =>
        handler(new Request('http://ops.example.com/', { headers: { accept } })),
      ),
    )
    expect([page?.status, api?.status]).toEqual([403, 403])
    expect(await page?.text()).toMatch(/^Access denied: sign in .*\.\n$/)
    expect(await api?.json()).toMatchObject({ error: { code: 'FORBIDDEN' } })
  })

  test('tells a denied API client to check its token', async () => {
    const request = new Request('http://ops.example.com/api/jobs', { method: 'POST' })
    const response = await hf.dashboard({ authorize: () => null })(request)
    expect(response.status).toBe(403)
    expect(await response.json()).toMatchObject({ error: { message: expect.stringContaining('Check the token') } })
  })

  test('is called for every path, and denies access if it throws', async () => {
    const seen: string[] = []
    const authorize = (request: Request): null => {
      seen.push(new URL(request.url).pathname)
      return null
    }
    const paths = ['/', '/queues/mail', '/api/session', '/api/nothing', '/assets/main.js']
    for (const path of paths) expect(await statusOf({ authorize }, { path })).toBe(403)
    expect(seen).toEqual(paths)
    const broken = (): never => {
      throw new Error('secret of the login')
    }
    const response = await hf.dashboard({ authorize: broken })(new Request('http://localhost/api/session'))
    expect(response.status).toBe(500)
    expect(await response.text()).not.toContain('secret')
    expect(await statusOf({ authorize: () => ({ can: ['everything'] }) as never })).toBe(500)
  })

  test.each<[string, unknown]>([
    ['a 401 response', new Response(null, { status: 401 })],
    ['an error', new Error('private')],
    ['no rows', []],
    ['rows', [{ name: 'private' }]],
    ['an empty object', {}],
    ['an anonymous visitor', { name: undefined }],
    ['a refusal', { ok: false }],
    ['a user record', { id: 7, name: 'private' }],
    ['a misspelt limit', { can: 'all', queue: 'private' }],
    ['a map', new Map([['name', 'private']])],
    ['a date', new Date()],
    ['true', true],
    ['a role', 'private'],
  ])('denies access if it returns %s, and logs the cause without the values', async (_what, result) => {
    const lines: string[] = []
    const logger = pino({ level: 'warn' }, { write: (line: string) => lines.push(line) })
    const own = await connect('memory:', { logger })
    const response = await own.dashboard({ authorize: () => result as never })(new Request('http://localhost/api/jobs'))
    await own.close()
    expect(response.status).toBe(500)
    expect(lines.map((line) => JSON.parse(line).err)).toMatchObject([{ message: expect.stringMatching(/^authorize/) }])
    expect(JSON.parse(lines[0] ?? '').err.message).not.toContain('private')
  })

  test('lets a user with only the enqueue permission use no other route', async () => {
    const { id } = await hf.enqueue('greet', null)
    const options: DashboardOptions = { authorize: () => ({ can: ['enqueue'], inputs: true }) }
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', authorization: 'Bearer k' }
    const routes = Object.keys(createRoutes(createFixture().source)).filter((route) => route !== 'POST jobs')
    for (const route of routes) {
      const [method = '', pattern = ''] = route.split(' ')
      const path = `/api/${pattern.replace(':queue/:id', id)}`
      const status = await statusOf(options, { path, method, headers, ...(method !== 'GET' && { body: '{}' }) })
      expect([route, status]).toEqual([route, 403])
    }
    expect(await statusOf(options, { path: '/' })).toBe(403)
    expect(await statusOf(options, { path: '/api/jobs', method: 'POST', headers, body: '{"type":"a"}' })).toBe(201)
    expect(await statusOf({ authorize: () => ({ can: ['enqueue', 'cancel'] }) }, { path: `/api/jobs/${id}` })).toBe(200)
  })

  test.each<[DashboardOptions, boolean]>([
    [{ authorize: () => 'read' }, false],
    [{ authorize: () => 'read', showInputs: true }, true],
    [{ authorize: () => 'act' }, true],
    [{ authorize: () => 'act', showInputs: false }, false],
    [{ authorize: () => ({ can: ['replay'] }) }, false],
    [{ authorize: () => ({ inputs: true }) }, true],
    [{ authorize: () => ({ inputs: true }), showInputs: false }, false],
  ])('determines who can see inputs (%#)', async (options, inputs) => {
    const session = await (await hf.dashboard(options)(new Request('http://localhost/api/session'))).json()
    expect(session).toMatchObject({ inputs })
  })
})

describe('a write', () => {
  const json = { 'content-type': 'application/json' }
  const own = { ...json, 'x-holdfast': '1' }
  test.each<[string, Readonly<Record<string, string>>, number]>([
    ['is accepted from the page', { ...own, 'sec-fetch-site': 'same-origin' }, 200],
    ['is accepted from the page over plain HTTP', { ...own, origin: 'http://localhost:3000' }, 200],
    ['is accepted from the page behind a proxy', { ...own, origin: 'https://ops.example.com' }, 200],
    ['is accepted from a script with a bearer token', { ...own, authorization: 'Bearer k' }, 200],
    ['is rejected from a form', { 'content-type': 'text/plain', 'sec-fetch-site': 'same-origin' }, 403],
    [
      'is rejected from another site',
      { ...own, 'sec-fetch-site': 'cross-site', origin: 'https://ops.example.com' },
      403,
    ],
    ['is rejected from another origin', { ...own, origin: 'http://evil.example' }, 403],
    ['is rejected without an origin or a token', own, 403],
    [
      'is rejected unless it is JSON',
      { 'x-holdfast': '1', 'content-type': 'text/plain', 'sec-fetch-site': 'same-origin' },
      400,
    ],
  ])('%s', async (_what, headers, status) => {
    const options: DashboardOptions = { authorize: () => 'act', origin: 'https://ops.example.com' }
    const sent = { path: '/api/queues/mail', method: 'POST', headers, body: '{"requestId":"a","paused":true}' }
    expect(await statusOf(options, sent)).toBe(status)
    expect((await hf.policies()).length).toBe(status === 200 ? 1 : 0)
  })

  test('is reported to onAction once, even if the request is repeated', async () => {
    const actions: DashboardAction[] = []
    const options: DashboardOptions = {
      authorize: () => ({ name: 'anna', can: ['pause'] }),
      onAction: (action) => actions.push(action),
    }
    const handler = hf.dashboard(options)
    const headers = { ...own, 'sec-fetch-site': 'same-origin' }
    const request = (): Request =>
      new Request('http://localhost/api/queues/mail', {
        method: 'POST',
        headers,
        body: '{"requestId":"a","paused":true}',
      })
    await Promise.all([handler(request()), handler(request())])
    expect(actions).toEqual([{ action: 'pause', subject: 'mail', by: 'anna' }])
  })
})

test('redacted values appear in no response', async () => {
  const job = defineJob<{ card: string }, string>('pay', { queue: 'money' })
  const secret = 'S3CRET'
  const worker = await hf.worker({
    handlers: [
      handle(job, (input, ctx) => {
        ctx.log.info({ card: input.card }, `paying with ${input.card}`)
        ctx.progress({ card: input.card })
        throw new PermanentError(`card ${input.card} was refused`)
      }),
    ],
  })
  const options = { metadata: { card: secret }, concurrencyKey: secret, idempotencyKey: `pay ${secret}` }
  const { id, result } = await hf.enqueue(job, { card: secret }, options)
  await result().catch(() => undefined)
  await worker.stop()
  const hide = (value: unknown): unknown => JSON.parse(JSON.stringify(value).replaceAll(secret, '***'))
  const handler = hf.dashboard({ authorize: () => 'act', redact: hide })
  const paths = [
    ...['session', 'overview', 'queues', 'queues/money', 'workers', 'schedules', 'topics', 'streams', 'jobs', 'causes'],
    ...['', '/values', '/logs'].map((part) => `jobs/${id}${part}`),
  ]
  const texts = await Promise.all(
    paths.map(async (path) => (await handler(new Request(`http://localhost/api/${path}`))).text()),
  )
  expect(paths.filter((_, index) => texts[index]?.includes(secret))).toEqual([])
  expect(texts.at(-2)).toContain('***')
})

test.each<[DashboardOptions, string]>([
  [{ basePath: 'admin' }, 'basePath'],
  [{ basePath: '/a"b' }, 'basePath'],
  [{ authorize: 'act' as never }, 'authorize'],
  [{ traceUrl: 'javascript:{traceId}' }, 'traceUrl'],
  [{ traceUrl: 'https://traces.example.com/' }, 'traceUrl'],
  [{ origin: 'https://ops.example.com/path' }, 'origin'],
  [{ readonly: true } as never, 'options.readonly'],
])('rejects invalid options (%#)', (options, field) => {
  expect(() => hf.dashboard(options)).toThrow(
    expect.objectContaining({ code: 'INVALID_ARGUMENT', details: expect.objectContaining({ field }) }),
  )
})
