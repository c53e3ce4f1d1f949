/** Tests the dashboard's request handler, both directly and over `node:http`. */
import { execFileSync } from 'node:child_process'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { connect, type DashboardOptions, type Holdfast } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { createServer } from '../../support/http-server.mjs'

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:')
})
afterEach(async () => hf.close())

const at = (path: string, headers: Readonly<Record<string, string>> = {}): Request =>
  new Request(`http://localhost${path}`, { headers })

describe('the page', () => {
  test('is not loaded until the first request', () => {
    const script = `
      import { readFileSync } from 'node:fs'
      import { Session } from 'node:inspector'
      import { connect } from '${import.meta.resolve('#dist/src/index.js')}'
      const loaded = []
      const session = new Session()
      session.connect()
      session.on('Debugger.scriptParsed', ({ params }) => loaded.push(params.url))
      session.post('Debugger.enable')
      const sources = () => loaded.filter((url) => /^file:.*js$/.test(url)).map((url) => readFileSync(new URL(url), 'utf8'))
      const definitions = [/icon-[0-9A-Z]{8}[.]svg.{0,40}gzip/s, /class DashboardServer|DashboardServer ?= ?class/]
      const count = () => definitions.filter((each) => sources().some((source) => each.test(source))).length
      const hf = await connect('memory:')
      const dashboard = hf.dashboard({ authorize: () => 'act' })
      await hf.enqueue('greet', 1)
      const before = count()
      await dashboard(new Request('http://localhost/'))
      console.log(before + ' ' + count())
      await hf.close()`
    expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })).toBe('0 2\n')
  })

  test('is the same document on every path except for its preload link, and references the built assets', async () => {
    const handler = hf.dashboard({ authorize: () => 'act', basePath: '/admin/jobs' })
    const page = await (await handler(at('/admin/jobs/queues/mail'))).text()
    expect(page).toContain('<base href="/admin/jobs/">')
    const timeless = (text: string): string => text.replace(/\d{13}/, '')
    const overview = await (await handler(at('/admin/jobs'))).text()
    expect(timeless(overview)).toBe(timeless(page).replace('"api/queues/mail"', '"api/overview?hours=auto"'))
    const names = [...page.matchAll(/(?:href|src)="(assets\/[^"]+)"/g)].map(([, name]) => name)
    expect(names.length).toBeGreaterThan(1)
    for (const name of names) {
      const file = await handler(at(`/admin/jobs/${name}`))
      expect(file.status).toBe(200)
      expect(file.headers.get('cache-control')).toContain('immutable')
      expect((await file.text()).length).toBeGreaterThan(10)
    }
    expect((await handler(at('/admin/jobs/assets/none.js'))).status).toBe(404)
  })
})

describe('behind a proxy that strips a prefix', () => {
  const baseOf = async (options: DashboardOptions, path: string, prefix: string): Promise<string | undefined> => {
    const response = await hf.dashboard({ authorize: () => 'read', ...options })(
      at(path, { 'x-forwarded-prefix': prefix }),
    )
    return /<base href="([^"]*)">/.exec(await response.text())?.[1]
  }

  test.each([
    [{}, '/queues', '/billing', '/billing/'],
    [{ basePath: '/jobs' }, '/jobs', '/billing/', '/billing/jobs/'],
    [{ basePath: '/jobs' }, '/jobs', '/eu, /billing', '/eu/billing/jobs/'],
    [{ basePath: '/jobs' }, '/queues', '/jobs', '/jobs/'],
    [{ basePath: '/billing/jobs' }, '/billing/jobs', '/billing', '/billing/jobs/'],
    [{ basePath: '/jobs', publicPath: '/ops/queue' }, '/jobs/queues', '/billing', '/ops/queue/'],
    [{ basePath: '/jobs', publicPath: '/' }, '/jobs', '', '/'],
  ])('with %j, %s and the prefix %j link to %s', async (options, path, prefix, base) => {
    expect(await baseOf(options, path, prefix)).toBe(base)
  })

  test.each([
    '//other.example',
    'https://other.example',
    '/\\other.example',
    '/a"><b',
    '/a/../b',
    '/%2E%2e',
    '/a?b',
    'a',
    `/${'a'.repeat(256)}`,
  ])('ignores the prefix %s', async (prefix) =>
    expect(await baseOf({ basePath: '/jobs' }, '/jobs', prefix)).toBe('/jobs/'),
  )

  test('requires a publicPath that is a path', () => {
    expect(() => hf.dashboard({ publicPath: 'https://ops.example.com/jobs' })).toThrow(/publicPath/)
  })
})

test('the bare handler does not compress, because a framework may drop Content-Encoding', async () => {
  const script = /src="([^"]+)"/.exec(await (await hf.dashboard({ authorize: () => 'act' })(at('/'))).text())?.[1]
  const file = await hf.dashboard({ authorize: () => 'act' })(at(`/${script}`, { 'accept-encoding': 'gzip' }), {
    params: {},
  })
  expect(file.headers.get('content-encoding')).toBeNull()
  expect(await file.text()).toContain('Holdfast')
})

describe('the data API', () => {
  test('rejects a deeply nested body by name, and does not count brackets in strings', async () => {
    const { id } = await hf.enqueue('send', {})
    await hf.cancel(id)
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: 'http://localhost' }
    const replay = (input: string): Promise<Response> => {
      const body = `{"requestId":"${input.length}","input":${input}}`
      return hf.dashboard({ authorize: () => 'act' })(
        new Request(`http://localhost/api/jobs/${id}/replay`, { method: 'POST', headers, body }),
      )
    }
    const deep = await replay(`${'['.repeat(100_000)}${']'.repeat(100_000)}`)
    const error = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('256 levels') }
    expect([deep.status, await deep.json()]).toMatchObject([400, { error }])
    expect((await replay(JSON.stringify(`"${'['.repeat(1_000)}`))).status).toBe(200)
  })

  test("describes the store and the user's permissions", async () => {
    const handler = hf.dashboard({ authorize: () => ({ name: 'anna', can: ['pause'], queues: ['mail'] }) })
    const session = await (await handler(at('/api/session'))).json()
    expect(session).toMatchObject({
      store: 'memory',
      namespace: 'default',
      name: 'anna',
      can: ['pause'],
      queues: ['mail'],
      inputs: false,
      has: { schedules: true, topics: true, streams: true, limits: true, graphs: true },
    })
  })

  test('finds a job even if a proxy has decoded the slash in its ID', async () => {
    const { id } = await hf.enqueue('send', {}, { queue: 'mail' })
    for (const path of [`jobs/${id}`, `operations/${id}`, `operations/${encodeURIComponent(id)}`]) {
      const text = await (await hf.dashboard({ authorize: () => 'act' })(at(`/api/${path}`))).text()
      expect([path, text]).toEqual([path, expect.stringContaining(path.startsWith('jobs') ? id : 'JOB_NOT_FOUND')])
    }
  })

  test('responds with 404 for an unknown route', async () => {
    const response = await hf.dashboard({ authorize: () => 'act' })(at('/api/nothing'))
    expect(response.status).toBe(404)
    expect(await response.json()).toMatchObject({ error: { code: 'INVALID_ARGUMENT', retryable: false } })
  })
})

describe('over node:http', () => {
  let server: Server
  let base: string
  beforeEach(async () => {
    server = createServer(toNodeHandler(hf.dashboard({ authorize: () => 'act' })))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  })
  afterEach(async () => {
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  })

  test('sends the status, headers and body', async () => {
    const page = await fetch(`${base}/queues`)
    expect(page.headers.get('content-security-policy')).toContain("default-src 'none'")
    const script = /src="([^"]+)"/.exec(await page.text())?.[1]
    const file = await fetch(`${base}/${script}`)
    expect(file.headers.get('content-encoding')).toBe('gzip')
    expect(await file.text()).toContain('Holdfast')
    expect(await (await fetch(`${base}/health`)).json()).toEqual({ ok: true })
    expect((await fetch(`${base}/api/session`, { method: 'HEAD' })).status).toBe(200)
  })

  test('rejects an oversized body and keeps serving requests', async () => {
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: base }
    const post = (body: string): Promise<Response> =>
      fetch(`${base}/api/queues/mail`, { method: 'POST', headers, body })
    const large = await post(`{"reason":"${'x'.repeat(17 * 1024 * 1024)}"}`)
    expect([large.status, await large.json()]).toMatchObject([413, { error: { code: 'PAYLOAD_TOO_LARGE' } }])
    expect((await post('{"requestId":"a","paused":true')).status).toBe(400)
    expect((await post('{"requestId":"a","paused":true,"reason":"größer"}')).status).toBe(200)
    expect(await hf.policies()).toMatchObject([{ queue: 'mail', paused: true }])
  })
})
