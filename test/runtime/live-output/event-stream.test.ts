/** Tests `hf.watchResponse` over HTTP, with the Express recipe of docs/guides/live-output.md. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import express from 'express'
import { handle, type JobContext } from 'holdfast'
import { toNodeHandler } from 'holdfast/node'
import { expect, onTestFinished, test } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { connectWith } from '#dist/src/client/client.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { systemRandom } from '#dist/src/core/random.js'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { emits } from '../../support/live-output.ts'
import { silent } from '../../support/silent.ts'
import { storeOptions } from '../../support/store-options.ts'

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
  return { hf, id, get, listeners }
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
  await eventually(() => listeners.size === 0, 'the end of the watch')
})

test('ends without a final event when the client closes, so that the viewer reconnects', async () => {
  const { hf, get } = await serve(() => gate().passed)
  const response = await get()
  await hf.close({ deadline: 0 })
  expect(await response.text()).toBe(':\n\n')
})
