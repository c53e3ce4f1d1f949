/** Tests that SQLite deletes live output with its job. */
import { copyFileSync } from 'node:fs'
import Database from 'better-sqlite3'
import { migrate } from 'holdfast'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { claimOne, complete, put, sendAck } from '../../../support/protocol.ts'
import { emit, emittingJob, liveOutputTests, maintain, readOutput } from '../../../support/sql/live-output.ts'
import { freshPath, ManualClock, quiet } from '../../../support/sqlite/support.ts'
import { pathOf } from '../released/store.ts'

const clock = new ManualClock()
let backend: SqliteBackend
let database: Database.Database

beforeAll(async () => {
  const path = freshPath()
  backend = await SqliteBackend.open({ ...quiet, clock, path })
  database = new Database(path)
})
beforeEach(() => {
  for (const table of ['job', 'archive', 'attempt', 'job_chunk']) database.exec(`DELETE FROM holdfast_${table}`)
})
afterAll(async () => {
  database.close()
  await backend.close()
})

const count = async (table: string) => Number(database.prepare(`SELECT count(*) FROM holdfast_${table}`).pluck().get())

liveOutputTests({ backend: () => backend, count, hasEmitters: false }, (ms) => clock.advance(ms))

it('retains the output of an archived job until the job is deleted', async () => {
  await sendAck(backend, complete(await emittingJob(backend, 3)))
  await maintain(backend)
  expect(await count('job_chunk')).toBe(3)
  database.exec('DELETE FROM holdfast_archive')
  expect(await count('job_chunk')).toBe(0)
})

it('hides the chunks that a manual deletion left under a reused sequence number', async () => {
  await emittingJob(backend, 3)
  database.exec('DELETE FROM holdfast_job')
  clock.advance(1)
  await put(backend)
  const job = await claimOne(backend)
  await emit(backend, job, [{ end: 1, data: 'new' }])
  expect(database.prepare('SELECT DISTINCT job_seq FROM holdfast_job_chunk').all()).toHaveLength(1)
  const page = { state: 'running', last: 1, chunks: [{ end: 1, data: 'new' }] }
  expect(await readOutput(backend, job.id)).toEqual(page)
})

it('an upgrade deletes only the chunks whose job no longer exists', async () => {
  const path = freshPath()
  copyFileSync(pathOf('0.6.1', 'sqlite.file'), path)
  const old = new Database(path)
  old.exec(`DELETE FROM holdfast_job_chunk; DELETE FROM holdfast_job_emitter;
    INSERT INTO holdfast_job_chunk SELECT seq, created_at, 1, 1, x'' FROM holdfast_job LIMIT 1;
    INSERT INTO holdfast_job_chunk SELECT seq, created_at, 2, 1, x'' FROM holdfast_archive LIMIT 1;
    INSERT INTO holdfast_job_chunk SELECT job_seq, job_created_at - 1, 3, 1, x'' FROM holdfast_job_chunk;
    INSERT INTO holdfast_job_emitter SELECT 1, job_seq, job_created_at FROM holdfast_job_chunk`)
  await migrate(`sqlite:${path}`)
  expect(old.prepare('SELECT last_number FROM holdfast_job_chunk ORDER BY 1').pluck().all()).toEqual([1, 2])
  old.close()
})
