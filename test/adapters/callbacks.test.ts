/** The HTTP side of callbacks: bodies, refusals, hooks and frameworks. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import express from 'express'
import fastify from 'fastify'
import { type ConnectOptions, connect, handle } from 'holdfast'
import { callbackHandler } from 'holdfast/callbacks'
import { toNodeHandler } from 'holdfast/node'
import { expect, it, onTestFinished } from 'vitest'
import { callbacks, JSON_HEADERS, jsonRequest, post, render, startRender } from '../support/callbacks.ts'
import { silent } from '../support/silent.ts'

const FORM = 'application/x-www-form-urlencoded'

async function open(options: ConnectOptions = { callbacks, payloadBytesMax: 1_000 }) {
  const hf = await connect('memory:', { logger: silent, ...options })
  onTestFinished(() => hf.close())
  return hf
}

const MULTIPART =
  '--b\r\nContent-Disposition: form-data; name="f"; filename="a.png"\r\nContent-Type: image/png\r\n\r\nhi\r\n--b--\r\n'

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
