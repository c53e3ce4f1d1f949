/**
 * Searches everything that Holdfast shows or stores for marked secrets. CREDENTIAL marks the secrets in URLs and
 * headers, PRIVATE the values of a job, and REMARK what a handler logs, throws or reports as progress.
 */
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inspect } from 'node:util'
import { trace } from '@opentelemetry/api'
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base'
import { connect, defineJob, type Holdfast, handle, inThread, retry } from 'holdfast'
import { pino } from 'pino'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runInProcess, temporaryFolder } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'
import { MODULE as CODEC_MODULE, keyed } from '../../support/suites/codec/workload.ts'

type Authorized = ReturnType<NonNullable<NonNullable<Parameters<Holdfast['dashboard']>[0]>['authorize']>>

const HANDLER = new URL('../../support/handlers/leaky.mjs', import.meta.url)
const CALLS = 7
const EVENTS = ['completed', 'failed', 'retrying', 'dead'] as const
const BASIC_AUTH = Buffer.from('app:CREDENTIAL-basic').toString('base64')

const exporter = new InMemorySpanExporter()
const http = createHttpServer((request, response) => {
  if (request.url === '/reset') request.socket.destroy()
  else response.writeHead(500, { 'set-cookie': 'session=CREDENTIAL-cookie' }).end()
})
/** Refuses every login with an error message of PostgreSQL's protocol. */
const postgres = createServer((socket) => {
  const fields = 'SFATAL\0C28P01\0Mpassword authentication failed\0\0'
  socket.once('data', () => socket.end(`E\0\0\0${String.fromCharCode(fields.length + 4)}${fields}`))
})
const portOf = (server: Server): number => (server.address() as AddressInfo).port

beforeAll(async () => {
  trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }))
  await Promise.all([http, postgres].map((server) => once(server.listen(0, '127.0.0.1'), 'listening')))
})
afterAll(() => {
  trace.disable()
  http.closeAllConnections()
  for (const server of [http, postgres]) server.close()
})

/** Returns the kinds of secrets that a text has. A credential is returned in full, with its place. */
function secretsIn(text: string): readonly string[] {
  const found = text.replaceAll(BASIC_AUTH, 'CREDENTIAL-basic').match(/CREDENTIAL[\w-]*|PRIVATE|REMARK/g)
  return [...new Set(found)].sort()
}

const show = (value: unknown): string => inspect(value, { depth: 12, maxArrayLength: null, maxStringLength: null })

async function readDashboard(hf: Holdfast, user: Authorized, ids: readonly string[]): Promise<string> {
  const dashboard = hf.dashboard({ authorize: () => user })
  const ofJob = ['', '/values', '/logs', '/output', '/graph', '/steps', '/steps/1', '/steps/2', `/steps/${CALLS + 1}`]
  const paths = [
    ...['overview', 'queues', 'queues/default', 'types', 'types/inline', 'workers', 'causes', 'schedules', 'jobs'],
    ...['jobs?state=dlq', 'jobs?state=completed', 'jobs?input=input'],
    ...ids.flatMap((id) => ofJob.map((part) => `jobs/${id}${part}`)),
  ]
  const replies = paths.map(async (path) => (await dashboard(new Request(`http://localhost/api/${path}`))).text())
  return (await Promise.all(replies)).join('\n')
}

async function readCli(id: string, flags: readonly string[]): Promise<string> {
  const commands = [
    ['jobs'],
    ['dlq'],
    ['workers'],
    ['schedules'],
    ...['job', 'steps', 'logs', 'explain'].map((name) => [name, id]),
  ]
  const runs = await Promise.all(
    commands
      .flatMap((command) => [command, [...command, '--json']])
      .map((command) => runInProcess([...command, ...flags])),
  )
  for (const { code, stderr } of runs) expect(code, stderr).toBe(0)
  return runs.map(({ stdout, stderr }) => stdout + stderr).join('\n')
}

describe('jobs that run inline, in a thread and in a process', () => {
  const folder = temporaryFolder()
  const url = `sqlite:${join(folder, 'jobs.db')}`
  const [logLines, events, ids]: [string[], unknown[], string[]] = [[], [], []]
  let hf: Holdfast
  let keyless: Holdfast

  beforeAll(async () => {
    const logger = pino({ level: 'trace' }, { write: (line: string) => logLines.push(line) })
    hf = await connect(url, { ...keyed(1), logger })
    keyless = await connect(url, { logger: silent })
    await hf.metrics()
    const job = (type: string) => defineJob<unknown>(type, { retry: retry.none() })
    const handlers = [
      handle(job('inline'), (await import(HANDLER.href)).default),
      inThread(job('thread'), HANDLER),
      inThread(job('process'), HANDLER, { isolation: 'process' }),
    ]
    const worker = await hf.worker({ handlers })
    for (const name of EVENTS) worker.on(name, (event: unknown) => void events.push(event))
    const ports = { httpPort: portOf(http), postgresPort: portOf(postgres) }
    for (const type of ['inline', 'thread', 'process'])
      for (const input of [{ ports }, {}]) ids.push((await hf.enqueue(job(type), { ...input, of: 'PRIVATE-input' })).id)
    await hf.schedule('nightly', job('inline'), 'PRIVATE-schedule', { every: '1d', queue: 'unserved' })
    await Promise.allSettled(ids.map((id) => hf.result(id)))
  })
  afterAll(() => Promise.all([hf.close(), keyless.close()]))

  it('keep the useful parts of their errors', async () => {
    for (const id of ids.filter((_, index) => index % 2 === 0)) {
      const failures = (await hf.steps(id)).flatMap(({ failure }) => failure?.message ?? [])
      expect(failures).toEqual([
        'Request failed with status code 500',
        'socket hang up',
        expect.stringContaining('http://***@127.0.0.1'),
        'the API has failed',
        'Invalid URL',
        'password authentication failed',
        expect.stringMatching(/postgres:\/\/\*{3}@127\.0\.0\.1.* Authorization: Bearer \*{3}/),
      ])
      expect((await hf.logs(id)).map(({ msg }) => msg)).toContain('connecting to postgres://***@db')
    }
  })

  it('show neither credentials nor values in the log, spans, events and metrics', async () => {
    const spans = exporter
      .getFinishedSpans()
      .map(({ name, attributes, status, events }) => ({ name, attributes, status, events }))
    expect({
      log: secretsIn(logLines.join('')),
      spans: secretsIn(show(spans)),
      events: secretsIn(show(events)),
      metrics: secretsIn(await hf.metrics()),
      health: secretsIn(show([await hf.health(), await hf.findings(), await hf.workers()])),
    }).toEqual({ log: ['REMARK'], spans: ['REMARK'], events: ['REMARK'], metrics: [], health: [] })
  })

  it('store no credential in a log line or a failure', async () => {
    const reads = ids.flatMap((id) => [hf.get(id), hf.attempts(id), hf.logs(id), hf.steps(id), hf.explain(id)])
    expect(secretsIn(show(await Promise.all(reads)))).toEqual(['PRIVATE', 'REMARK'])
  })

  it.each<[Authorized, readonly string[]]>([
    [{ can: 'all' }, ['PRIVATE', 'REMARK']],
    ['act', ['PRIVATE', 'REMARK']],
    ['read', ['REMARK']],
    [{ can: 'all', inputs: false }, ['REMARK']],
    [{ can: 'all', queues: ['other'] }, []],
    [{ can: ['enqueue'] }, []],
    [null, []],
  ])('show the dashboard user %j only %j', async (user, expected) => {
    expect(secretsIn(await readDashboard(hf, user, ids))).toEqual(expected)
  })

  it('show no credential in the CLI', async () => {
    const flags = ['--url', url, '--codec', fileURLToPath(CODEC_MODULE)]
    expect(secretsIn(await readCli(ids[0] ?? '', flags))).toEqual(['PRIVATE', 'REMARK'])
  })

  it('show nothing to a reader without the key', async () => {
    const bytes = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'))
    expect(bytes.join('')).toContain('[encrypted]')
    expect({
      bytes: secretsIn(bytes.join('')),
      dashboard: secretsIn(await readDashboard(keyless, { can: 'all' }, ids)),
      cli: secretsIn(await readCli(ids[0] ?? '', ['--url', url])),
    }).toEqual({ bytes: [], dashboard: [], cli: [] })
  })
})
