/** Sends large bodies to every HTTP route, and prints the statuses by source file. Run it with a heap of 64 MB. */
import { once } from 'node:events'
import { gzipSync } from 'node:zlib'
import express from 'express'
import fastify from 'fastify'
import { connect, defineJob, handle } from 'holdfast'
import { chatResponse, chatRoute, defineChat } from 'holdfast/ai'
import { callbackHandler } from 'holdfast/callbacks'
import { toNodeHandler } from 'holdfast/node'
import { Hono } from 'hono'
import Koa from 'koa'
import renderHandler from '../../support/handlers/steps/callbacks.mjs'
import { createServer } from '../../support/http-server.mjs'

const MB = 1_000_000
const callbacks = { baseUrl: 'https://app.test/hooks', secret: '0123456789abcdef'.repeat(2) }
// Only the memory limits protect this client.
const hf = await connect('memory:', { callbacks, payloadBytesMax: 256 * MB })
const render = defineJob('render')
const { id } = await hf.enqueue(render, '1h')
await hf.runUntilEmpty({ handlers: [handle(render, renderHandler)] })
const callbackUrl = (await hf.steps(id)).find(({ name }) => name === 'submit').value
const access = { authorize: () => ({ can: ['enqueue'] }) }

const HEADERS = { 'content-type': 'application/json', 'x-holdfast': '1', authorization: 'Bearer secret' }
const poster = (handler, url) => async (body, headers) => {
  const init = { method: 'POST', body, headers: { ...HEADERS, ...headers }, duplex: 'half' }
  const response = await handler(new Request(url, init))
  await response.body?.cancel()
  return response.status
}
const callback = (filter = () => false) => poster(callbackHandler(hf, { filter }), callbackUrl)

const repeat = (text, count) => Buffer.alloc(text.length * count, text)
const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)))
const QUESTION =
  '"turn":"t","changes":{"remove":[],"edited":[]},"message":{"id":"m","role":"user","parts":[{"type":"text","text":"Hi"}]}'

/** Each file that calls `withBody`, with its route and the fields of a valid request. */
const ROUTES = {
  'integrations/ai/chat-response.ts': [poster((request) => chatResponse(hf, id, request), 'http://app.test'), QUESTION],
  'integrations/ai/chat/turn-request.ts': [
    poster(chatRoute(hf, defineChat('chat'), { authorize: () => true }), 'http://app.test?id=a'),
    QUESTION,
  ],
  'integrations/callbacks/callbacks.ts': [callback(), '"done":true'],
  'dashboard/server/request-body.ts': [poster(hf.dashboard(access), 'http://app.test/api/jobs'), '"type":"a"'],
}

const objects = join('[', repeat('{},', 2 * MB), '0]')
const gzipped = gzipSync(objects)
const megabyte = repeat(' ', MB)
const endless = () => new ReadableStream({ pull: (stream) => stream.enqueue(megabyte) })

/** Calls `send` while another request has reserved all but 2 kB of the 48 MiB. */
async function whileBusy(send) {
  let status
  const filter = async () => {
    status = await send()
    return false
  }
  await callback(filter)(repeat('a', 2 ** 24 - 600), { 'content-type': 'text/plain' })
  return status
}

const routes = {}
for (const [file, [post, fields]] of Object.entries(ROUTES)) {
  const valid = (length) => join(`{${fields},"input":"`, repeat('a', length), '"}')
  routes[file] = {
    objects: await post(objects),
    gzip: await post(gzipped, { 'content-encoding': 'gzip' }),
    integerKeys: await post(join('[', repeat('{"34":0},', 250_000), '0]')),
    wideText: await post(join('"\\u65e5', repeat('a', 16 * MB), '"')),
    endless: await post(endless()),
    deep: await post(join(`{${fields},"input":`, repeat('[', MB), repeat(']', MB), '}')),
    broken: await post(new ReadableStream({ pull: (stream) => stream.error(new Error('reset')) })),
    ...(await whileBusy(async () => ({ busy: await post(valid(MB)), smallWhileBusy: await post(valid(2_000)) }))),
    large: await post(valid(4 * MB)),
  }
}

const FORM = { 'content-type': 'application/x-www-form-urlencoded' }
const longText = repeat('a', 40 * MB)
const others = {
  spaces: await callback()(repeat('+', 4 * MB), FORM),
  form: await callback()(longText, FORM),
  multipart: await callback()(longText, { 'content-type': 'multipart/form-data; boundary=b' }),
  text: await callback()(longText, { 'content-type': 'text/plain' }),
  binary: await callback()(longText, { 'content-type': 'video/mp4' }),
  binaryWhileBusy: await whileBusy(() => callback()(longText, { 'content-type': 'video/mp4' })),
  cloned: await poster((request) => chatResponse(hf, id, request.clone()), 'http://app.test')(endless()),
}

/** Each adapter as a `node:http` listener. In Express and Hono, middleware has already read the body. */
const ADAPTERS = {
  express: (mounted) => express().use(express.raw({ type: '*/*', limit: 10 * MB }), mounted),
  fastify: async (mounted) => (await fastify().register(mounted).ready()).routing,
  hono: (mounted) =>
    toNodeHandler(new Hono().use(({ req }, next) => req.arrayBuffer().then(next)).all('/*', mounted).fetch),
  koa: (mounted) => new Koa().use(mounted).callback(),
  nest: (mounted) => mounted,
  node: (mounted) => mounted,
}
const adapters = {}
for (const [name, toListener] of Object.entries(ADAPTERS)) {
  const { dashboard } = await import(`holdfast/${name}`)
  const server = createServer(await toListener(dashboard(hf, access))).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const post = poster(fetch, `http://127.0.0.1:${server.address().port}/api/jobs`)
  adapters[name] = await post(ReadableStream.from([objects]))
  server.close().closeAllConnections()
}

console.log(JSON.stringify({ routes, others, adapters }))
await hf.close()
