/** Tests the reader thread for large files, and that a second connection does not release the locks of the first. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import Database from 'better-sqlite3'
import { afterEach, expect, test, vi } from 'vitest'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { StoreThread } from '#dist/src/backends/sqlite/connection/thread.js'
import { freshPath, job, openStore, quiet } from '../../../support/sqlite/support.ts'

afterEach(() => {
  vi.restoreAllMocks()
})

const SEARCH = { queue: null, states: null, type: 'rare', limit: 1, cursor: null }

test('counts and searches a large file in a second thread, which sees all committed writes', async () => {
  const path = freshPath()
  const backend = await SqliteBackend.open({ ...quiet, path })
  const calls = vi.spyOn(StoreThread.prototype, 'call')
  const wasBeside = (): boolean => calls.mock.contexts.at(-1) !== calls.mock.contexts[0]
  const count = async (bound = {}) =>
    (await backend.call('queue.stats', { queues: null, ...bound })).queues[0]?.counts.queued
  expect([await count(), await count({ atMost: 1 }), wasBeside()]).toEqual([undefined, undefined, false])

  const other = new Database(path)
  other.exec('PRAGMA synchronous = OFF; CREATE TABLE own AS SELECT zeroblob(34000000); PRAGMA wal_checkpoint')
  await backend.call('job.list', SEARCH)
  expect(wasBeside()).toBe(false)
  await backend.call('job.enqueue', { jobs: [job('1'), job('2', { type: 'rare' })] })
  expect([await count(), wasBeside()]).toEqual([2, true])
  expect([await count({ atMost: 1_000 }), wasBeside()]).toEqual([2, false])
  expect([(await backend.call('job.list', SEARCH)).jobs[0]?.id, wasBeside()]).toEqual(['mail/2', true])
  other.exec("DELETE FROM holdfast_job WHERE type = 'rare'").close()
  expect([await count(), wasBeside()]).toEqual([1, true])

  calls.mockRejectedValueOnce(new Error('the thread ended'))
  expect([await count(), wasBeside()]).toEqual([1, false])
  expect(await Promise.all([count(), backend.close()])).toEqual([1, undefined])
  expect(existsSync(`${path}-wal`)).toBe(false)
})

// Without the lock, a program with an older SQLite assumes that it is the last user of the file and deletes the WAL.
test.runIf(process.platform === 'linux')("keeps the process's file lock when the file is opened again", () => {
  const path = freshPath()
  const stores = [openStore({ path }), openStore({ path }), openStore({ path, readonly: true })]
  const own = readdirSync('/proc/self/fd').filter(
    (fd) => statSync(`/proc/self/fd/${fd}`, { throwIfNoEntry: false })?.ino === statSync(path).ino,
  )
  expect(own.map((fd) => readFileSync(`/proc/self/fdinfo/${fd}`, 'utf8')).join()).toMatch(/POSIX +ADVISORY +READ/)
  for (const store of stores) store.close()
})
