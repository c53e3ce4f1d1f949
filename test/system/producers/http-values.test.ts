/** Tests that the data API stores each value of a request body unchanged, or rejects the request. */
import { once } from 'node:events'
import type { RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import express from 'express'
import { connect, type DashboardOptions, type Holdfast } from 'holdfast'
import { dashboard as expressDashboard } from 'holdfast/express'
import { dashboard as honoDashboard } from 'holdfast/hono'
import { dashboard as koaDashboard } from 'holdfast/koa'
import { dashboard as nodeDashboard, toNodeHandler } from 'holdfast/node'
import { Hono } from 'hono'
import Koa from 'koa'
import { pino } from 'pino'
import { describe, expect, onTestFinished, test } from 'vitest'
import { startNode } from '../../support/cli.ts'
import { fc } from '../../support/fast-check.ts'
import { createServer } from '../../support/http-server.mjs'

const HEADERS = { authorization: 'Bearer secret', 'x-holdfast': '1' }
const OPTIONS = { authorize: () => ({ can: ['enqueue', 'replay', 'signal'], inputs: true }) } satisfies DashboardOptions

type Mount = (hf: Holdfast) => RequestListener

const direct: Mount = (hf) => nodeDashboard(hf, OPTIONS)
const behind =
  (...parsers: express.RequestHandler[]): Mount =>
  (hf) =>
    express().use(...parsers, expressDashboard(hf, OPTIONS))
const keepingRawBody = express.json({ verify: (request, _, rawBody) => Object.assign(request, { rawBody }) })

const inHono: Mount = (hf) => {
  const app = new Hono()
  app.use((context, next) => context.req.json().then(next))
  return toNodeHandler(app.all('/*', honoDashboard(hf, OPTIONS)).fetch)
}

const inKoa: Mount = (hf) => {
  const app = new Koa()
  app.use(async ({ req, request }, next) => {
    const rawBody = await text(req)
    Object.assign(request, { rawBody, body: JSON.parse(rawBody) })
    await next()
  })
  return app.use(koaDashboard(hf, OPTIONS)).callback()
}

async function setUp(mount: Mount) {
  const warnings: { readonly code: string }[] = []
  const logger = pino({ level: 'warn' }, { write: (line: string) => warnings.push(JSON.parse(line)) })
  const hf = await connect('memory:', { logger })
  const server = createServer(mount(hf))
  onTestFinished(() => {
    server.close().closeAllConnections()
    return hf.close()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  /** Returns the stored input, or the status and the rejected field. */
  const post = async (body: string | Buffer, { charset = '', path = 'jobs' } = {}): Promise<unknown> => {
    const headers = { ...HEADERS, 'content-type': `application/json${charset && `; charset=${charset}`}` }
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/${path}`
    const response = await fetch(url, { method: 'POST', headers, body })
    const { id, error } = (await response.json()) as { id: string; error: { details: { field: string } } }
    return response.ok ? (await hf.get(id))?.input : `${response.status} ${error.details.field}`
  }
  return { hf, post, warnings }
}

const job = (input: string): string => `{"type":"a","input":${input}}`

describe.each<[string, Mount]>([
  ['no parser', direct],
  ['express.json()', behind(express.json())],
  ['express.json() with rawBody', behind(keepingRawBody)],
  ['express.text()', behind(express.text({ type: '*/*' }))],
  ['express.raw()', behind(express.raw({ type: '*/*' }))],
  ['Hono middleware', inHono],
  ['a Koa parser', inKoa],
])('behind %s', (name, mount) => {
  test('keeps a value or rejects it', async () => {
    const { hf, post, warnings } = await setUp(mount)
    expect(await post(job('{"a":"x,\\"[","ids":[1,{"id":1234567890123456789}]}'))).toBe('400 input.ids[1].id')
    for (const number of ['9007199254740993', '-9007199254740993.0', '1e400'])
      expect(await post(job(number)), number).toBe('400 input')
    expect(await post(Buffer.from(job('"José"'), 'latin1'))).toBe('400 body')
    expect((await hf.list()).jobs).toEqual([])

    const input = ['José 世界 😀', '1234567890123456789', 2 ** 53 - 1, 0.1 + 0.2, 1e-300, '\ud800']
    expect(await post(`\ufeff${job(JSON.stringify(input))}`)).toEqual(input)
    const hasLostText = name === 'express.json()'
    const distinct = [{ a: { a: 'a', b: 1 }, b: '"b":' }, { a: 2 }]
    expect(await post(job(JSON.stringify(distinct)))).toEqual(distinct)
    for (const key of ['a', '\\u0061'])
      expect(await post(job(`[{"a":{"b":1},"${key}":2}]`))).toEqual(hasLostText ? [{ a: 2 }] : `400 input[0].${key}`)
    expect(await post(job('6.02e23'))).toBe(hasLostText ? '400 input' : 6.02e23)
    expect(await post(job('0.1234567890123456789'))).toBe(hasLostText ? 0.12345678901234568 : '400 input')
    expect(warnings.map(({ code }) => code)).toEqual(hasLostText ? ['BODY_ALREADY_PARSED'] : [])
  })
})

test('uses a parsed body that middleware has changed, and not its raw form', async () => {
  const setTenant: express.RequestHandler = (request, _, next) => {
    request.body.input.tenant = 'own'
    next()
  }
  const { post } = await setUp(behind(keepingRawBody, setTenant))
  expect(await post(job('{"tenant":"other"}'))).toEqual({ tenant: 'own' })
})

test('accepts every spelling of a double, and rejects other numbers', async () => {
  const { post } = await setUp(direct)
  const spellings = ['1.50000000000000000000', '0.10000000000000001', '1E+2', '0e-999', '-0', `1${'0'.repeat(22)}`]
  const doubles = fc.sample(fc.double({ noNaN: true, noDefaultInfinity: true }), 500)
  const numbers = [...spellings, ...doubles.flatMap((each) => [String(each), each.toExponential(16)])]
  expect(await post(job(`[${numbers}]`))).toEqual(numbers.map(Number))
  for (const number of ['1e-400', '12345678901234567.89', '1.234567890123456789e18', '1234567890123456768'])
    expect(await post(job(number)), number).toBe('400 input')
})

test('reads UTF-16, and accepts another charset only for ASCII', async () => {
  const { post } = await setUp(direct)
  const body = job('"Müller \ufffd"')
  const utf16 = Buffer.from(`\ufeff${body}`, 'utf16le')
  for (const bytes of [Buffer.from(body), utf16, Buffer.from(utf16).swap16(), utf16.subarray(2)])
    expect(await post(bytes)).toBe('Müller \ufffd')
  expect(await post(utf16, { charset: '"UTF-16"' })).toBe('Müller \ufffd')
  expect(await post(job('"M\\u00fcller"'), { charset: 'ISO-8859-1' })).toBe('Müller')
  // The second text is also valid UTF-8, with another meaning.
  for (const name of ['"Müller"', '"Ã©"'])
    expect(await post(Buffer.from(job(name), 'latin1'), { charset: 'ISO-8859-1' })).toBe('400 content-type')
})

test('checks options, signals and edited inputs too', async () => {
  const { hf, post } = await setUp(direct)
  const { id } = await hf.enqueue('a', 1)
  const big = '1234567890123456789'
  expect(await post(`{"type":"a","options":{"metadata":{"id":${big}}}}`)).toBe('400 options.metadata.id')
  expect(await post(`{"requestId":"1","name":"n","value":${big}}`, { path: `jobs/${id}/signal` })).toBe('400 value')
  await hf.cancel(id)
  const replay = (input: string) => post(`{"requestId":"2","input":${input}}`, { path: `jobs/${id}/replay` })
  expect([await replay(big), await replay(`{"$bigint":"${big}"}`)]).toEqual(['400 input', BigInt(big)])
})

test('survives bodies of many small objects with a heap of 256 MB', async () => {
  const program = `
    import { connect } from 'holdfast'
    const hf = await connect('memory:')
    const dashboard = hf.dashboard({ authorize: () => ({ can: ['enqueue'] }) })
    const headers = ${JSON.stringify({ ...HEADERS, 'content-type': 'application/json' })}
    const post = async (body) => (await dashboard(new Request('http://localhost/api/jobs', { method: 'POST', headers, body }))).status
    const objects = (count) => '{"type":"a","input":[' + '{},'.repeat(count) + '{}]}'
    const huge = await post(objects(5_000_000))
    const burst = await Promise.all(Array(10).fill(objects(340_000)).map(post))
    console.log(JSON.stringify([huge, [...new Set(burst)].sort(), await post(objects(340_000))]))
    await hf.close()`
  const { stdout, stderr } = await startNode(['--max-old-space-size=256', '--input-type=module', '-e', program]).ended
  expect(stdout.trim(), stderr).toBe('[413,[201,503],201]')
})
