/** Runs the `enqueueTx` suite with every supported SQLite library. */
import { copyFile, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { connect } from 'holdfast'
import { afterAll, beforeAll, expect } from 'vitest'
import { silent } from '../../../support/silent.ts'
import { describeLibraries } from './library.suite.ts'
import { SQLITE_LIBRARIES } from './sqlite-libraries.ts'

// Guarantees: T1.

const makeFolder = (): Promise<string> => mkdtemp(join(tmpdir(), 'holdfast-transactional-'))

/** The folder of a template database, which is created once and copied for each test. */
let empty: string
beforeAll(async () => {
  empty = await makeFolder()
  const path = join(empty, 'app.db')
  const database = new Database(path)
  database.pragma('journal_mode = WAL')
  database.exec('CREATE TABLE orders (id INTEGER PRIMARY KEY)')
  // The first connection creates the job table.
  await (await connect(`sqlite:${path}`, { logger: silent })).close()
  database.exec(`CREATE TRIGGER refusing BEFORE INSERT ON holdfast_job WHEN NEW.type = 'refused'
    BEGIN SELECT RAISE(ABORT, 'refused'); END`)
  // Closing the last connection checkpoints the WAL, so the main file is complete and can be copied.
  database.close()
})
afterAll(() => rm(empty, { recursive: true, force: true }))

describeLibraries('enqueueTx on SQLite', SQLITE_LIBRARIES, async () => {
  const folder = await makeFolder()
  const path = join(folder, 'app.db')
  await copyFile(join(empty, 'app.db'), path)
  const database = new Database(path)
  return {
    refusal: {
      code: 'INTERNAL',
      details: { driverCode: expect.stringMatching(/^SQLITE_CONSTRAINT/), outcome: 'refused' },
    },
    connect: () => connect(`sqlite:${path}`, { logger: silent }),
    location: path,
    orders: async () => database.prepare<[], number>('SELECT id FROM orders ORDER BY id').pluck().all(),
    remove: async () => {
      database.close()
      await rm(folder, { recursive: true, force: true })
    },
  }
})
