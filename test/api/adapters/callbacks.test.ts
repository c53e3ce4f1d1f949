/** The HTTP side of callbacks: bodies, refusals, hooks and frameworks. */
import { once } from 'node:events'
import { request as httpRequest } from 'node:http'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import express from 'express'
import fastify from 'fastify'
import { type ConnectOptions, connect, handle } from 'holdfast'
import { callbackHandler } from 'holdfast/callbacks'
import { toNodeHandler } from 'holdfast/node'
import { expect, it, onTestFinished } from 'vitest'
import { callbacks, JSON_HEADERS, jsonRequest, post, render, startRender } from '../../support/callbacks.ts'
import { silent } from '../../support/silent.ts'

const FORM = 'application/x-www-form-urlencoded'

async function open(options: ConnectOptions = { callbacks, payloadBytesMax: 1_000 }) {
  const hf = await connect('memory:', { logger: silent, ...options })
  onTestFinished(() => hf.close())
  return hf
}

const MULTIPART =
  '--b\r\nContent-Disposition: form-data; name="f"; filename="a.png"\r\nContent-Type: image/png\r\n\r\nhi\r\n--b--\r\n'

const PARTS = 'multipart/form-data; boundary="b"'
const latin = (text: string) => Buffer.from(text, 'latin1')
const part = (head: string, value: string) => `--b\r\nContent-Disposition: form-data; name=${head}\r\n\r\n${value}\r\n`
const multipart = (...parts: string[]) => latin(`${parts.join('')}--b--`)
const xml = (charset: string) => `<?xml version="1.0" encoding="${charset}"?><a>é</a>`

it.each<[string, string | Buffer<ArrayBuffer>, unknown]>([
  ['application/json', '\ufeff{"a":"é"}', { a: 'é' }],
  [
    'application/cloudevents+json',
    '[9007199254740993,"\\"9007199254740993",1.5]',
    ['9007199254740993', '"9007199254740993', 1.5],
  ],
  ['application/json', Buffer.from('\ufeff["é"]', 'utf16le'), ['é']],
  ['application/json', '', null],
  [FORM, 'a=1&a=2&b=%C3%A9+x=&&c', { a: ['1', '2'], b: 'é x=', c: '' }],
  [`${FORM}; charset=ISO-8859-1`, 'b=%E9', { b: 'é' }],
  ['multipart/form-data; boundary=b', MULTIPART, { f: { name: 'a.png', type: 'image/png', bytes: Buffer.from('hi') } }],
  [`${FORM}; charset=windows-1252`, 'a=%80%92', { a: '€’' }],
  [FORM, 'a=%FC&charset=windows-1252', { a: 'ü', charset: 'windows-1252' }],
  [FORM, 'a=%C3%BC&charset=latin1', { a: 'ü', charset: 'latin1' }],
  [FORM, '_charset_=Shift_JIS&%93%FA=%96%7B', { _charset_: 'Shift_JIS', 日: '本' }],
  ['text/xml', latin(xml('ISO-8859-1')), xml('ISO-8859-1')],
  ['text/xml', xml('ISO-8859-1'), xml('ISO-8859-1')],
  ['text/xml', xml('utf-16'), xml('utf-16')],
  ['text/xml', Buffer.from(xml('utf-16'), 'utf16le'), xml('utf-16')],
  ['text/plain; charset=koi8-r', latin('\xc4\xc1'), 'да'],
  ['application/json; charset=ISO-8859-1', '"é"', 'é'],
  ['application/json; charset=ISO-8859-1', latin('"é"'), 'é'],
  [PARTS, multipart(part('a\r\nContent-Type: text/plain; charset=cp1252', '\x80'), part('a', '')), { a: ['€', ''] }],
  [PARTS, multipart(part('"é"', 'ü'), part('_charset_', 'latin1')), { é: 'ü', _charset_: 'latin1' }],
  [PARTS, multipart(part('"a;%22\\"b"', '\xc3\xa9\r\n\r\n'), part('c', 'é')), { 'a;""b': 'é\r\n\r\n', c: latin('é') }],
  [
    PARTS,
    multipart(part("f; filename*=utf-8''%C3%A9\r\nContent-Transfer-Encoding: base64", '/w==')),
    { f: { name: 'é', type: 'text/plain', bytes: latin('\xff') } },
  ],
  ['Text/Plain', '007', '007'],
  ['image/png', Buffer.from([0, 255]), Buffer.from([0, 255])],
])('parses %s (%#), behind a proxy and with an added query', async (type, body, expected) => {
  const hf = await open()
  const { url, finish } = await startRender(hf)
  const proxied = `${url.replace(callbacks.baseUrl, 'http://internal.test/a/b')}/?try=2`
  const response = await callbackHandler(hf)(
    new Request(proxied, { method: 'PUT', headers: { 'content-type': type }, body }),
  )
  expect([response.status, await finish()]).toEqual([200, expected])
})

it.each([
  [{}, 413],
  [{ bodyBytesMax: 2 ** 21 }, 200],
  [{ payloadBytesMax: 2 ** 21 }, 200],
])('with %j, responds to a body above 1 MiB with %i', async (limits, status) => {
  const hf = await open({ callbacks, ...limits })
  expect(await post(hf, (await startRender(hf)).url, 'x'.repeat(2 ** 20))).toBe(status)
})

it('refuses bad requests without the store, and asks for a retry of a good one', async () => {
  const hf = await open()
  const { url } = await startRender(hf)
  const expired = await hf.enqueue(render, '')
  await hf.runUntilEmpty({
    handlers: [handle(render, async (_, ctx) => (await ctx.callback('a', { timeout: new Date('2020-01-01') })).url)],
  })
  const expiredUrl = (await expired.result()) as string
  await hf.close()
  for (let index = callbacks.baseUrl.length; index < url.length; index += 1)
    for (const bit of [1, 2, 32]) {
      const changed = url.slice(0, index) + String.fromCharCode(url.charCodeAt(index) ^ bit) + url.slice(index + 1)
      expect(await post(hf, changed, 1), changed).toBe(403)
    }
  const statusOf = async (init: object, query = ''): Promise<number> =>
    (await callbackHandler(hf)(new Request(url + query, { method: 'POST', headers: JSON_HEADERS, ...init }))).status
  const endless = new ReadableStream({ pull: (controller) => controller.enqueue(new Uint8Array(100)) })
  expect(await post(hf, expiredUrl, 1)).toBe(410)
  expect(await statusOf({ body: endless, duplex: 'half' })).toBe(413)
  expect(await statusOf({ body: gzipSync(Buffer.alloc(100_000)), headers: { 'content-encoding': 'gzip' } })).toBe(413)
  expect(await statusOf({ body: '{' })).toBe(400)
  expect(await statusOf({ headers: { 'content-length': '5' } })).toBe(500)
  expect([await statusOf({ method: 'HEAD' }), await statusOf({ method: 'GET' })]).toEqual([200, 200])
  expect(await statusOf({ method: 'GET' }, '?status=done')).toBe(405)
  expect(await statusOf({ body: '1' })).toBe(503)
})

it.each<[string, number, string, string | Buffer<ArrayBuffer>]>([
  ['a form at the field limit', 200, FORM, 'a&'.repeat(10_000)],
  ['a form above the field limit', 413, FORM, 'a&'.repeat(10_001)],
  ['a multipart form at the field limit', 200, PARTS, multipart(part('a', '').repeat(10_000))],
  ['a multipart form above the field limit', 413, PARTS, multipart(part('a', '').repeat(10_001))],
  ['a truncated multipart form', 400, PARTS, part('a', '1')],
  ['a form that does not name its charset', 400, FORM, 'a=%FC'],
  ['text in an unknown charset', 400, 'text/plain; charset=utf-7', '+AOk-'],
  ['text in UTF-32', 400, 'text/plain', latin('\xff\xfe\0\0a\0\0\0')],
])('answers %s with %i', async (_, status, type, body) => {
  const hf = await open({ callbacks })
  const request = new Request((await startRender(hf)).url, { method: 'POST', headers: { 'content-type': type }, body })
  expect((await callbackHandler(hf)(request)).status).toBe(status)
})

it('accepts an empty chunked body, but not one that middleware has consumed or misread', async () => {
  const hf = await open()
  const server = express()
    .use('/parsed', express.urlencoded({ extended: false }))
    .use('/drained', (request, _, next) => void request.resume().on('end', next))
    .use(toNodeHandler(callbackHandler(hf)))
    .listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const send = async (prefix: string, body: string): Promise<unknown> => {
    const { url, finish } = await startRender(hf)
    const target = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}${new URL(url).pathname}`
    const headers = { 'content-type': FORM, 'transfer-encoding': 'chunked' }
    const [response] = await once(httpRequest(target, { method: 'POST', headers }).end(body), 'response')
    return response.resume().statusCode === 200 ? finish() : response.statusCode
  }
  for (const prefix of ['', '/parsed', '/drained']) expect(await send(prefix, ''), prefix).toBeNull()
  for (const prefix of ['', '/parsed']) expect(await send(prefix, 'a=1'), prefix).toEqual({ a: '1' })
  expect(await send('/drained', 'a=1')).toBe(500)
  expect(await send('/parsed', 'charset=windows-1252&a=%FC')).toBe(500)
})

it('keeps waiting after requests that the hooks turn down', async () => {
  const hf = await open()
  const { url, finish } = await startRender(hf)
  const handler = callbackHandler(hf, {
    methods: ['GET'],
    verify: ({ name, request }) => name === 'render' && request.headers.has('signature'),
    parse: ({ request }) => new URL(request.url).search,
    filter: (query) => query === '?done',
  })
  expect((await handler(new Request(`${url}?done`))).status).toBe(401)
  expect((await callbackHandler(hf, { filter: () => undefined as never })(jsonRequest(url, 1))).status).toBe(500)
  const signed = async (query: string) =>
    (await handler(new Request(url + query, { headers: { signature: 'a' } }))).text()
  expect([await signed('?started'), await signed('?done'), await finish()]).toEqual(['ignored', 'received', '?done'])
})

it('rejects weak or missing settings without showing them', async () => {
  for (const secret of ['hunter2', 'a'.repeat(40), [], [callbacks.secret, undefined], undefined])
    await expect(open({ callbacks: { ...callbacks, secret: secret as never } })).rejects.toThrow(
      /^callbacks.secret(?!.*hunter2)/,
    )
  for (const baseUrl of ['/hooks', 'localhost:3000', 'https://a.test/?b'])
    await expect(open({ callbacks: { ...callbacks, baseUrl } })).rejects.toThrow('callbacks.baseUrl')
  const hf = await open({})
  expect(() => callbackHandler(hf)).toThrow('not configured')
  await expect((await startRender(hf)).finish()).rejects.toThrow('not configured')
})

it('times out more callbacks at once than a job can hold signals', async () => {
  const hf = await open({ callbacks })
  const handler = handle(render, async (_, ctx) => {
    const all = await Promise.all(Array.from({ length: 1_010 }, (_, index) => ctx.callback(`${index}`, { timeout: 0 })))
    return (await Promise.all(all.map(({ result }) => result()))).filter((body) => body === undefined).length
  })
  const job = await hf.enqueue(render, '')
  await hf.runUntilEmpty({ handlers: [handler] })
  expect(await job.result({ timeout: 0 })).toBe(1_010)
})

it('works in Express behind body parsers, and in Fastify', async () => {
  const hf = await open()
  const listener = toNodeHandler(callbackHandler(hf))
  const server = express()
    .use(express.json(), express.urlencoded({ extended: false }))
    .use('/hooks', listener)
    .listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const app = fastify()
  onTestFinished(() => app.close())
  await app.register((scope, _options, done) => {
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser('*', async () => null)
    scope.all('/hooks/*', (request, reply) => listener(request.raw, reply.hijack().raw))
    done()
  })
  const origins = [
    `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    await app.listen({ port: 0, host: '127.0.0.1' }),
  ]
  for (const origin of origins)
    for (const [type, body] of Object.entries({ 'application/json': '{"a":"é"}', [FORM]: 'a=%C3%A9' })) {
      const { url, finish } = await startRender(hf)
      const response = await fetch(origin + new URL(url).pathname, {
        method: 'POST',
        headers: { 'content-type': type },
        body,
      })
      expect([await response.text(), await finish()]).toEqual(['received', { a: 'é' }])
    }
})
