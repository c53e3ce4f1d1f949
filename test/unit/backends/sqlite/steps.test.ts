/** Runs the tests for the cleanup of step and signal rows on SQLite. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { afterAll } from 'vitest'
import { stepRemovalTests } from '../../../support/sql/step-removal.ts'

const folder = mkdtempSync(join(tmpdir(), 'holdfast-steps-'))
const database = new Database(join(folder, 'jobs.db'))
const COUNT = 'SELECT (SELECT count(*) FROM holdfast_job_step) + (SELECT count(*) FROM holdfast_job_signal)'

afterAll(() => {
  database.close()
  rmSync(folder, { recursive: true, force: true })
})

stepRemovalTests(
  () => `sqlite:${database.name}`,
  async () => Number(database.prepare(COUNT).pluck().get()),
)
