/** Tests events that are published inside a caller's transaction. */
import Database from 'better-sqlite3'
import { expect, it } from 'vitest'
import { streamHint } from '#dist/src/backends/protocol/index.js'
import { SqliteBackend } from '#dist/src/backends/sqlite/backend.js'
import { runSteps, type TransactionalPublished } from '#dist/src/backends/transactional.js'
import { eventually } from '../../../support/event.ts'
import { freshPath, quiet } from '../../../support/sqlite/support.ts'

it('assigns offsets inside the transaction, reuses them after a rollback, and wakes readers on commit', async () => {
  const path = freshPath()
  const backend = await SqliteBackend.open({ ...quiet, path })
  const database = new Database(path)
  try {
    const change = { stream: 'orders', partitions: 3, keep: null }
    await backend.call('stream.describe', { changes: [change], names: [] })
    let hints = 0
    const stop = backend.onJobsFinished(streamHint('orders'), () => {
      hints += 1
    })
    // Once this call returns, the thread has started watching the file.
    await backend.call('stream.describe', { changes: [], names: [] })
    const publish = (type: string, stream = 'orders'): TransactionalPublished | null => {
      const event = { stream, hash: 4_000_000_001, type, key: 'k', payload: '1' }
      const steps = backend.transactional?.publish([event])
      if (steps === undefined) throw new Error('no transactions')
      return runSteps(steps, (text, values) => database.prepare(text).all(...values) as object[])?.[0] ?? null
    }
    database.exec('BEGIN IMMEDIATE')
    expect([publish('a'), publish('b')]).toEqual([
      { partition: 2, offset: 1 },
      { partition: 2, offset: 2 },
    ])
    expect(publish('a', 'other')).toBeNull()
    database.exec('ROLLBACK')
    database.exec('BEGIN IMMEDIATE')
    expect(publish('c')).toEqual({ partition: 2, offset: 1 })
    database.exec('COMMIT')
    await eventually(() => hints > 0, 'a hint')
    stop()
    const reads = [{ stream: 'orders', partition: 2, after: 0, limit: 9 }]
    const { pages } = await backend.call('stream.read', { reads })
    expect(pages).toMatchObject([{ first: 1, end: 1, events: [{ offset: 1, type: 'c', key: 'k', payload: '1' }] }])
  } finally {
    database.close()
    await backend.close()
  }
})
