/** The dashboard as a function from a request to its response, and over `node:http`. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { connect, type Holdfast } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { routesOf } from '#dist/src/dashboard/server.js'
import { board } from '../support/dashboard.ts'

let hf: Holdfast
beforeEach(async () => {
  hf = await connect('memory:')
})
afterEach(async () => hf.close())

const at = (path: string, headers: Readonly<Record<string, string>> = {}): Request =>
  new Request(`http://localhost${path}`, { headers })

describe('the page', () => {
  test('is loaded by the first request and not before', () => {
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
      const definitions = [/const ASSETS =/, /class DashboardServer|DashboardServer = class/]
      const count = () => definitions.filter((each) => sources().some((source) => each.test(source))).length
      const hf = await connect('memory:')
      const dashboard = hf.dashboard()
      await hf.enqueue('greet', 1)
      const before = count()
      await dashboard(new Request('http://localhost/'))
      console.log(before + ' ' + count())
      await hf.close()`
    expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })).toBe('0 2\n')
  })

  test('is the same document at each of its addresses, but for what it asks first, with the files of the build', async () => {
    const handler = hf.dashboard({ basePath: '/admin/jobs' })
    const page = await (await handler(at('/admin/jobs/lanes/mail'))).text()
    expect(page).toContain('<base href="/admin/jobs/">')
    const timeless = (text: string): string => text.replace(/\d{13}/, '')
    const overview = await (await handler(at('/admin/jobs'))).text()
    expect(timeless(overview)).toBe(timeless(page).replace('"api/lanes/mail"', '"api/overview?hours=1"'))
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

describe('the data API', () => {
  test('says what the store is and what its user may do', async () => {
    const handler = hf.dashboard({ authorize: () => ({ name: 'anna', can: ['pause'], lanes: ['mail'] }) })
    const session = await (await handler(at('/api/session'))).json()
    expect(session).toMatchObject({
      ...{ store: 'memory', namespace: 'default', name: 'anna', can: ['pause'], lanes: ['mail'], inputs: false },
      has: { schedules: true, topics: true, streams: true, limits: true, graphs: true },
    })
  })

  test('is documented whole', () => {
    const page = readFileSync(new URL('../../docs/dashboard-api.md', import.meta.url), 'utf8')
    const named = [...page.matchAll(/`((?:GET|POST|DELETE) [a-z][\w/:-]*)`/g)].map(([, route]) => route)
    expect(named.sort()).toEqual(Object.keys(routesOf(board().served)).sort())
  })

  test('finds a job also where a proxy has decoded its id', async () => {
    const { id } = await hf.enqueue('send', {}, { queue: 'mail' })
    for (const path of [`jobs/${id}`, `operations/${id}`, `operations/${encodeURIComponent(id)}`]) {
      const text = await (await hf.dashboard()(at(`/api/${path}`))).text()
      expect([path, text]).toEqual([path, expect.stringContaining(path.startsWith('jobs') ? id : 'JOB_NOT_FOUND')])
    }
  })

  test('says that an address is none', async () => {
    const response = await hf.dashboard()(at('/api/nothing'))
    expect(response.status).toBe(404)
    expect(await response.json()).toMatchObject({ error: { code: 'INVALID_ARGUMENT', retryable: false } })
  })
})

describe('over node:http', () => {
  let server: Server
  let base: string
  beforeEach(async () => {
    server = createServer(toNodeHandler(hf.dashboard()))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  })
  afterEach(async () => {
    server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  })

  test('answers with status, headers and body', async () => {
    const page = await fetch(`${base}/lanes`)
    expect(page.headers.get('content-security-policy')).toContain("default-src 'none'")
    const script = /src="([^"]+)"/.exec(await page.text())?.[1]
    const file = await fetch(`${base}/${script}`)
    expect(file.headers.get('content-encoding')).toBe('gzip')
    expect(await file.text()).toContain('Holdfast')
    expect(await (await fetch(`${base}/health`)).json()).toEqual({ ok: true })
    expect((await fetch(`${base}/api/session`, { method: 'HEAD' })).status).toBe(200)
  })

  test('takes bodies, refuses those that are too large, and goes on', async () => {
    const headers = { 'content-type': 'application/json', 'x-holdfast': '1', origin: base }
    const post = (body: string): Promise<Response> => fetch(`${base}/api/lanes/mail`, { method: 'POST', headers, body })
    const large = await post(`{"reason":"${'x'.repeat(17 * 1024 * 1024)}"}`)
    expect([large.status, await large.json()]).toMatchObject([413, { error: { code: 'PAYLOAD_TOO_LARGE' } }])
    expect((await post('{"requestId":"a","paused":true')).status).toBe(400)
    expect((await post('{"requestId":"a","paused":true,"reason":"größer"}')).status).toBe(200)
    expect(await hf.policies()).toMatchObject([{ lane: 'mail', paused: true }])
  })
})
