/** Tests the conversion between `node:http` and Fetch API requests and responses. */
import { request, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { toNodeHandler, type WebHandler } from 'holdfast/node'
import { afterEach, expect, test } from 'vitest'
import { gate, within } from '../../support/event.ts'
import { createServer } from '../../support/http-server.mjs'

const servers: Server[] = []
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.close()
    server.closeAllConnections()
  }
})

async function serve(handler: WebHandler): Promise<string> {
  const server = createServer(toNodeHandler(handler))
  servers.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

test('passes on the method, URL, headers, body and client address', async () => {
  const base = await serve(async (req, { address }) => {
    const { method, url, headers } = req
    const received = { method, url, address, custom: headers.get('x-custom'), body: await req.text() }
    const response = Response.json(received, { status: 201 })
    response.headers.append('set-cookie', 'a=1')
    response.headers.append('set-cookie', 'b=2')
    return response
  })
  const response = await fetch(`${base}//evil.example/x?y=1`, {
    method: 'PUT',
    headers: { 'x-custom': 'c' },
    body: 'ö'.repeat(100_000),
  })
  expect([response.status, response.headers.getSetCookie()]).toEqual([201, ['a=1', 'b=2']])
  expect(await response.json()).toEqual({
    method: 'PUT',
    url: `${base}//evil.example/x?y=1`,
    address: '127.0.0.1',
    custom: 'c',
    body: 'ö'.repeat(100_000),
  })
})

test('aborts the signal and cancels the response stream when the client disconnects', async () => {
  const [aborted, cancelled] = [gate(), gate()]
  const base = await serve(async ({ signal }) => {
    signal.addEventListener('abort', () => aborted.open())
    const endless = new ReadableStream({
      pull: (controller) => controller.enqueue(new Uint8Array(65_536)),
      cancel: () => cancelled.open(),
    })
    return new Response(endless)
  })
  const req = request(base, (response) => response.once('data', () => req.destroy()))
  req.on('error', () => {}).end()
  await within(Promise.all([aborted.passed, cancelled.passed]), 'the end of the response')
})

test('responds with 500 if the handler rejects, and with 400 for an invalid request', async () => {
  const base = await serve(() => Promise.reject(new Error('broken')))
  expect((await fetch(base)).status).toBe(500)
  const req = request(base, { headers: { host: 'a b' } })
  const status = new Promise((resolve) => req.once('response', (response) => resolve(response.statusCode)))
  req.end()
  expect(await status).toBe(400)
})
