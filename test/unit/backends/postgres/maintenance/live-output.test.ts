/** Tests how PostgreSQL deletes live output, and how it behaves while a job finishes or behind a pooler. */
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type { PostgresBackend } from '#dist/src/backends/postgres/backend.js'
import { outputHint } from '#dist/src/backends/protocol/index.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { eventually } from '../../../../support/event.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import { complete, sendAck } from '../../../../support/protocol.ts'
import { TransactionPooler } from '../../../../support/servers/pooler.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { emit, emittingJob, liveOutputTests, maintain, readOutput } from '../../../../support/sql/live-output.ts'

const DAY_MS = 86_400_000

let nowMs = 20_000 * DAY_MS + DAY_MS / 2
let clock: ServerClock
let server: PostgresServer
let backend: PostgresBackend
let admin: Client

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await PostgresServer.start({ env: clock.env })
  clock.freeze(nowMs)
  backend = await openBackend(server.url, 'test')
  admin = await server.connect()
})
beforeEach(async () => {
  for (const table of ['job', 'archive', 'attempt', 'counter', 'job_chunk', 'job_emitter'])
    await admin.query(`DELETE FROM holdfast.${table}`)
})
afterAll(async () => {
  await admin.end()
  await backend.close()
  await server.stop()
  await clock.remove()
})

const count = async (table: string) =>
  Number((await admin.query(`SELECT count(*) FROM holdfast.${table}`)).rows[0].count)
const counts = async () => [await count('job_chunk'), await count('job_emitter')]

function advance(ms: number): void {
  nowMs += ms
  clock.freeze(nowMs)
}

liveOutputTests({ backend: () => backend, count, hasEmitters: true }, advance)

it('deletes the output of a job whose archive partition is dropped', async () => {
  const job = await emittingJob(backend, 3)
  await sendAck(backend, { ...complete(job), retentionMs: 2 * DAY_MS })
  advance(DAY_MS)
  await maintain(backend)
  expect(await counts()).toEqual([3, 1])
  advance(2 * DAY_MS)
  await maintain(backend)
  // The partition is dropped after the check, so the chunks remain until the next one.
  expect([await readOutput(backend, job.id), await counts()]).toEqual([null, [3, 1]])
  advance(60_000)
  await maintain(backend)
  expect(await counts()).toEqual([0, 0])
})

it('deletes the output of a job that an earlier release deleted', async () => {
  await emittingJob(backend, 3)
  await admin.query('DELETE FROM holdfast.job')
  await emittingJob(backend, 2)
  advance(DAY_MS)
  await maintain(backend)
  expect(await counts()).toEqual([2, 1])
})

it('deletes a long output in bounded batches', async () => {
  const job = await emittingJob(backend, 1)
  await admin.query(`INSERT INTO holdfast.job_chunk
    SELECT job_seq, number, is_text, data FROM holdfast.job_chunk, generate_series(2, 20005) AS number`)
  await sendAck(backend, { ...complete(job), retentionMs: 0 })
  expect(await counts()).toEqual([10_005, 1])
  expect([(await maintain(backend)).more, await counts()]).toEqual([true, [5, 1]])
  expect([(await maintain(backend)).more, await counts()]).toEqual([false, [0, 0]])
})

it('reads a consistent page while the job moves to the archive', async () => {
  for (let round = 0; round < 10; round += 1) {
    const job = await emittingJob(backend, 1)
    const update = { progress: null, lines: [], maxLogLines: 0, emitted: [{ end: 2, data: '[2]' }] }
    const readUntilFinished = async (): Promise<void> => {
      let page = await readOutput(backend, job.id)
      while (page?.state === 'running') page = await readOutput(backend, job.id)
      expect(page).toMatchObject({ state: 'completed', last: 2, chunks: [{ end: 1 }, { end: 2 }] })
    }
    await Promise.all([readUntilFinished(), readUntilFinished(), sendAck(backend, { ...complete(job), update })])
  }
})

it('notifies local and remote listeners of output that is written through a transaction pooler', async () => {
  const pooler = await TransactionPooler.start({ upstream: server.port, connections: 2 })
  const pooled = await openBackend(server.urlOf({ port: pooler.port, parameters: { pooler: 'transaction' } }), 'test')
  onTestFinished(() => pooled.close().then(() => pooler.close()))
  const job = await emittingJob(pooled, 1)
  const [local, remote] = [vi.fn(), vi.fn()]
  onTestFinished(pooled.onJobsFinished(outputHint(job.id), local))
  onTestFinished(backend.onJobsFinished(outputHint(job.id), remote))
  let end = 1
  await eventually(async () => {
    end += 1
    await emit(pooled, job, [{ end, data: '[1]' }])
    return local.mock.calls.length > 1 && remote.mock.calls.length > 1
  }, 'hints for both listeners')
  expect((await readOutput(pooled, job.id))?.last).toBe(end)
})
