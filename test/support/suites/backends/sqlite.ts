/** Describes SQLite to the conformance harness. Each test gets its own copy of an empty store. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { SQLITE_CAPABILITIES, SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { storeOptions } from '../../store-options.ts'
import type { StoreUnderTest } from '../harness.ts'

/** The bytes of a store without jobs. Copying them is much cheaper than running the migrations for each test. */
let emptyStore: Buffer | null = null

async function createEmptyStore(path: string): Promise<void> {
  if (emptyStore !== null) return writeFile(path, emptyStore)
  const backend = await SqliteBackend.open({ ...storeOptions('first'), path })
  await backend.close()
  emptyStore = await readFile(path)
}

export function sqliteStore(): StoreUnderTest {
  return {
    column: 'sqlite',
    capabilities: SQLITE_CAPABILITIES,
    open: async () => {
      const folder = await mkdtemp(join(tmpdir(), 'holdfast-conformance-'))
      const path = join(folder, 'jobs.db')
      await createEmptyStore(path)
      return {
        url: `sqlite:${path}`,
        backend: (options) => SqliteBackend.open({ ...options, path }),
        reopen: async () => {},
        damageState: async (jobId, state) => {
          const database = new Database(path)
          database.pragma('ignore_check_constraints = 1')
          database.prepare('UPDATE holdfast_job SET state = ? WHERE id = ?').run(state, jobId)
          database.close()
        },
        transact: async (work) => {
          const database = new Database(path)
          try {
            database.exec('BEGIN IMMEDIATE')
            await work(database)
            database.exec('COMMIT')
          } finally {
            // Closing the connection rolls back an open transaction.
            database.close()
          }
        },
        remove: () => rm(folder, { recursive: true, force: true }),
      }
    },
  }
}
