/** Tests that SQLite deletes live output with its job, also when an earlier release deletes the job. */
import Database from 'better-sqlite3'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { emit, emittingJob, liveOutputTests, maintain, readOutput } from '../sql/live-output.ts'
import { claimOne, complete, put, sendAck } from '../support/protocol.ts'
import { freshPath, ManualClock, quiet } from './support.ts'

const clock = new ManualClock()
let backend: SqliteBackend
let database: Database.Database

beforeAll(async () => {
  const path = freshPath()
  backend = await SqliteBackend.open({ ...quiet, clock, path })
  database = new Database(path)
})
beforeEach(() => {
  for (const table of ['job', 'archive', 'attempt', 'job_chunk', 'job_emitter'])
    database.exec(`DELETE FROM holdfast_${table}`)
})
afterAll(async () => {
  database.close()
  await backend.close()
})

const count = async (table: string) => Number(database.prepare(`SELECT count(*) FROM holdfast_${table}`).pluck().get())

liveOutputTests({ backend: () => backend, count }, (ms) => clock.advance(ms))

it('retains the output of an archived job until any release deletes the job', async () => {
  await sendAck(backend, complete(await emittingJob(backend, 3)))
  await maintain(backend)
  expect([await count('job_chunk'), await count('job_emitter')]).toEqual([3, 0])
  database.exec('DELETE FROM holdfast_archive')
  expect(await count('job_chunk')).toBe(0)
})

it('hides and prunes the chunks that an earlier release left under a reused sequence number', async () => {
  await emittingJob(backend, 3)
  database.exec('DELETE FROM holdfast_job')
  clock.advance(1)
  await put(backend)
  const job = await claimOne(backend)
  await emit(backend, job, [{ end: 1, data: 'new' }])
  expect(database.prepare('SELECT DISTINCT job_seq FROM holdfast_job_chunk').all()).toHaveLength(1)
  const page = { state: 'running', last: 1, chunks: [{ end: 1, data: 'new' }] }
  expect(await readOutput(backend, job.id)).toEqual(page)
  await maintain(backend)
  expect([await count('job_chunk'), await readOutput(backend, job.id)]).toEqual([1, page])
})
