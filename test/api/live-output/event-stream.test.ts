/** Tests `hf.watchResponse` over HTTP, with the Express recipe of docs/guides/live-output.md. */
import { once } from 'node:events'
import { get as httpGet, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import express from 'express'
import { HoldfastError, handle, type JobContext } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import { expect, onTestFinished, test } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { codeOf, eventually, gate, within } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { createServer } from '../../support/http-server.mjs'
import { emits } from '../../support/live-output.ts'
import { silent } from '../../support/silent.ts'
import { storeOptions } from '../../support/store-options.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const END = 'event: end\nid: end\ndata: {"state":"completed"}\n\n'
const attempt = (number: number): string => `event: attempt\ndata: {"attempt":${number}}\n\n`

async function serve(run: (context: JobContext) => unknown) {
  const listeners = new Set<unknown>()
  const store = new MemoryBackend('', storeOptions('test'))
  const backend = over(store, {
    onJobsFinished: (name, listener) => {
      const unsubscribe = store.onJobsFinished(name, listener)
      listeners.add(listener)
      return () => listeners.delete(listener) && unsubscribe()
    },
  })
  const hf = connectWith({
    backend,
    clock: systemClock,
    timers: systemTimers,
    random: systemRandom,
    options: { logger: silent },
  })
  const app = express()
  app.get('/output/:id', (req, res) => toNodeHandler((request) => hf.watchResponse(req.params.id, request))(req, res))
  const server = app.listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(async () => {
    server.close().closeAllConnections()
    await hf.close({ deadline: 0 })
  })
  const { id } = await hf.enqueue(emits, null)
  await hf.worker({ handlers: [handle(emits, (_, context) => run(context))], killGrace: 0 })
  const get = (lastEventId?: string, jobId = id) =>
    fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/output/${encodeURIComponent(jobId)}`, {
      headers: lastEventId === undefined ? {} : { 'last-event-id': lastEventId },
    })
  return { hf, id, get, listeners, server }
}

test('streams values, attempts and the end of the job, and resumes after any event', async () => {
  const { get } = await serve(({ emit, attempt }) => {
    emit(attempt === 1 ? 'a\n\nevent: end\r\ndata: b' : { count: 1n, bytes: Uint8Array.of(1) })
    emit(undefined)
    if (attempt === 1) throw new Error('failed')
  })
  const events = [
    `${attempt(1)}id: 1\ndata: "a\\n\\nevent: end\\r\\ndata: b"\n\n`,
    'id: 2\ndata: null\n\n',
    `${attempt(2)}id: 3\ndata: {"count":{"$bigint":"1"},"bytes":{"$bytes":"AQ=="}}\n\n`,
    'id: 4\ndata: null\n\n',
    END,
  ]
  const response = await get()
  expect(response.headers.get('content-type')).toBe('text/event-stream; charset=utf-8')
  expect(await response.text()).toBe(`:\n\n${events.join('')}`)
  for (const seen of [1, 2, 3, 4])
    expect(await (await get(String(seen))).text()).toBe(`:\n\n${events.slice(seen).join('')}`)
  expect((await get('end')).status).toBe(204)
})

test('responds with 404 for a missing job and with 400 for an unknown event id', async () => {
  const { hf, id, get, listeners } = await serve(({ emit }) => emit('a'))
  await hf.result(id)
  expect([(await get('2')).status, (await get('x')).status]).toEqual([400, 400])
  await hf.remove(id)
  expect([(await get()).status, (await get('1', 'no id')).status]).toEqual([404, 404])
  expect(listeners.size).toBe(0)
  expect(await codeOf(hf.watchResponse(id, { headers: {} } as never))).toBe('INVALID_ARGUMENT')
})

test('responds before the first value, and stops watching when the viewer disconnects', async () => {
  const { get, listeners } = await serve(() => gate().passed)
  const { body } = await get()
  expect(listeners.size).toBe(2)
  await body?.cancel()
  await eventually((see) => see(listeners.size) === 0, 'the end of the watch')
})

test('ends without a final event when the client closes, so that the viewer reconnects', async () => {
  const { hf, get } = await serve(() => gate().passed)
  const response = await get()
  await hf.close({ deadline: 0 })
  expect(await response.text()).toBe(':\n\n')
})

test('answers a reconnect to a closed client with an empty stream, even if the access check fails', async () => {
  const { hf, id, get } = await serve(() => gate().passed)
  const checked = createServer(toNodeHandler((request) => hf.get(id).then(() => hf.watchResponse(id, request))))
  onTestFinished(() => checked.close().closeAllConnections())
  await once(checked.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(checked.address() as AddressInfo).port}`
  await hf.close({ deadline: 0 })
  for (const response of [await get('1'), await fetch(url, { headers: { accept: 'text/event-stream' } })]) {
    expect([response.status, await response.text()]).toEqual([200, ':\n\n'])
    expect(response.headers.get('content-type')).toBe('text/event-stream; charset=utf-8')
  }
  expect((await fetch(url)).status).toBe(500)
})

test('lets the HTTP server close while one viewer waits and another has stopped reading', async () => {
  const { hf, id, get, server, listeners } = await serve(async ({ emit }) => {
    // More than the buffers of a connection hold.
    for (let count = 0; count < 15; count += 1) await emit('x'.repeat(1_000_000))
    await gate().passed
  })
  await eventually(async () => (await hf.liveOutput(id, { after: '14' }).catch(() => null))?.entries[0], 'the output')
  const waiting = await get('15')
  const { port } = server.address() as AddressInfo
  const stalled = httpGet(`http://127.0.0.1:${port}/output/${encodeURIComponent(id)}`)
  const [response] = (await once(stalled, 'response')) as [IncomingMessage]
  onTestFinished(() => void response.on('error', () => {}).destroy())
  await within(once(server.close(), 'close'), 'the end of the server')
  expect([waiting.headers.get('connection'), await waiting.text()]).toEqual(['close', ':\n\n'])
  await eventually((see) => see(listeners.size) === 0, 'the end of the watches')
})

test.each(['fails', 'hangs'])('responds while the store %s, and streams after it has recovered', async (fault) => {
  const recovered = gate()
  let isDown = false
  const { world, client } = virtualClient((store) => ({
    call: async (type, request) => {
      if (isDown && fault === 'fails')
        throw new HoldfastError('STORE_UNAVAILABLE', 'no connection', { details: { outcome: 'notDone' } })
      if (isDown) await recovered.passed
      return store.call(type, request)
    },
  }))
  const settle = async <T>(work: Promise<T>, limitMs?: number): Promise<T> =>
    settledAt(world, work, limitMs).then(() => work)
  const { id } = await settle(client.enqueue(emits, null))
  await settle(client.runUntilEmpty({ handlers: [handle(emits, (_, { emit }) => emit('a'))] }))
  isDown = true
  const watch = (jobId: string, lastEventId = '') =>
    client.watchResponse(jobId, { headers: new Headers({ 'last-event-id': lastEventId }) })
  const requests = Promise.all([watch(id), watch(id.replace(/^[^/]+/, 'other')), watch(id, '2')])
  const responses = await settle(requests, fault === 'fails' ? 100 : 1_100)
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 200])
  isDown = false
  recovered.open()
  expect(await settle(Promise.all(responses.map((response) => response.text())))).toEqual([
    `:\n\n${attempt(1)}id: 1\ndata: "a"\n\n${END}`,
    ':\n\nevent: end\nid: end\ndata: {"state":"removed"}\n\n',
    ':\n\n',
  ])
  expect((await settle(watch(id, '2'))).status).toBe(400)
})
