/** Tests the key that a dashboard without `authorize` asks for. */
import { connect, type DashboardOptions, type Holdfast } from 'holdfast'
import { pino } from 'pino'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { printedBy, printedKey } from '../../support/printed-key.ts'

let hf: Holdfast
let log: string
beforeEach(async () => {
  log = ''
  hf = await connect('memory:', { logger: pino({ level: 'trace' }, { write: (line: string) => (log += line) }) })
})
afterEach(() => hf.close())

const get = (path: string, headers: Record<string, string> = {}, options: DashboardOptions = {}): Promise<Response> =>
  hf.dashboard(options)(new Request(`http://localhost:3000${path}`, { headers }), { address: '127.0.0.1' })

test('a request without the key gets only the health check, and is told how to set authorize', async () => {
  const key = printedKey(() => hf.dashboard())
  const wrong = 'x'.repeat(key.length)
  for (const path of ['/', '/api/session', '/api/jobs', '/assets/main.js', `/?key=${wrong}`, '/?key=', '/?key=é'])
    expect([path, (await get(path, { cookie: `holdfast-3000=${wrong}` })).status]).toEqual([path, 403])
  expect((await get('/health')).status).toBe(200)
  const page = await (await get('/', { accept: 'text/html' })).text()
  expect(page).toContain('{ authorize: (request) =>')
  expect(page + log).not.toContain(key)
})

test('the key grants full access, but not to a dashboard with authorize or of another client', async () => {
  const key = printedKey(() => hf.dashboard())
  const headers = { cookie: `holdfast-3000=stale; holdfast-3000=${key}` }
  expect(await (await get('/api/session', headers)).json()).toMatchObject({ inputs: true, queues: null })
  expect((await get(`/?key=${key}`, headers, { authorize: () => null })).status).toBe(403)
  const other = await connect('memory:')
  expect(printedKey(() => other.dashboard())).not.toBe(key)
  await other.close()
  expect(log).not.toContain(key)
})

test('the key is printed once', () => {
  expect(printedBy(() => hf.dashboard({ authorize: () => null }), { isTTY: true })).toBe('')
  printedKey(() => hf.dashboard())
  expect(printedBy(() => hf.dashboard(), { isTTY: true })).toBe('')
})

test('the key is not written to a pipe or a file', () => {
  expect(printedBy(() => hf.dashboard(), { isTTY: false })).toBe('')
})

test.each<[DashboardOptions, string, Record<string, string>, string, string]>([
  [{}, '/?', {}, '/', 'Path=/'],
  [{ basePath: '/jobs' }, '/jobs/entity?key=ada&', {}, '/jobs/entity?key=ada', 'Path=/jobs'],
  [{ basePath: '/jobs' }, '/jobs?', { 'x-forwarded-prefix': '/ops' }, '?', 'Path=/ops/jobs'],
  [{ publicPath: '/ops' }, '/?', { 'x-forwarded-proto': 'https' }, '?', 'Path=/ops; Secure'],
  [{}, '//other.example/?', {}, '/other.example/', 'Path=/'],
])('with %j, %s moves the key into a cookie for the public path', async (options, path, sent, location, scope) => {
  const key = printedKey(() => hf.dashboard())
  const { status, headers } = await get(`${path}key=${key}`, sent, options)
  expect([status, headers.get('location')]).toEqual([303, location])
  expect(headers.get('set-cookie')).toBe(`holdfast-3000=${key}; HttpOnly; SameSite=Strict; ${scope}`)
})
