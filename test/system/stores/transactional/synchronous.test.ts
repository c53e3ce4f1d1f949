/** A synchronous transaction cannot await, so `enqueueTx` must write the job or throw before it returns. */
import Database from 'better-sqlite3'
import { connect, defineJob, type Holdfast, handle, type JobHandle } from 'holdfast'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { codeOf, rejection, within } from '../../../support/event.ts'
import { silent } from '../../../support/silent.ts'
import { freshPath } from '../../../support/sqlite/support.ts'
import { recordWarnings } from '../../../support/warnings.ts'

// Guarantees: T6.

const mail = defineJob('mail', { input: z.object({ to: z.string() }) })
const slow = defineJob('slow', { input: z.string().refine(async () => true) })

describe('enqueueTx on a better-sqlite3 Database', () => {
  let db: Database.Database
  let hf: Holdfast
  let path: string

  beforeEach(async () => {
    path = freshPath()
    hf = await connect(`sqlite:${path}`, { logger: silent })
    db = new Database(path)
    db.exec('CREATE TABLE orders (id INTEGER PRIMARY KEY)')
  })

  afterEach(async () => {
    db.close()
    await hf.close()
  })

  const count = (table: string): unknown => db.prepare(`SELECT count(*) FROM ${table}`).pluck().get()
  const order = (): unknown => db.prepare('INSERT INTO orders (id) VALUES (1)').run()

  it('writes the job before it returns, and resolves with its id', async () => {
    let job: Promise<JobHandle> | undefined
    db.transaction(() => {
      order()
      job = hf.enqueueTx(db, mail, { to: 'ada' })
      expect(count('holdfast_job')).toBe(1)
    })()
    const id = (await job)?.id ?? ''
    expect(await hf.get(id)).toMatchObject({ input: { to: 'ada' } })
  })

  it.each([
    ['NORMAL', [{ code: 'ASYNCHRONOUS_COMMIT', msg: expect.stringContaining('PRAGMA synchronous = FULL') }]],
    ['FULL', []],
  ])('warns once if a power failure can lose the commit: synchronous = %s', async (level, expected) => {
    const { logger, warnings } = recordWarnings()
    const client = await connect(`sqlite:${path}`, { logger })
    db.pragma(`synchronous = ${level}`)
    for (const to of ['ada', 'bob']) db.transaction(() => void client.enqueueTx(db, mail, { to }))()
    await client.close()
    expect([warnings, count('holdfast_job')]).toMatchObject([expected, 2])
  })

  it.each<[string, (hf: Holdfast, db: Database.Database) => unknown, string]>([
    ['a wrong input', (hf, db) => hf.enqueueTx(db, mail, { to: 1 } as never), 'VALIDATION_FAILED'],
    ['a wrong option', (hf, db) => hf.enqueueTx(db, mail, { to: '' }, { delay: 'x' as never }), 'INVALID_DURATION'],
    ['a schema that must be awaited', (hf, db) => hf.enqueueTx(db, slow, 'x'), 'INVALID_ARGUMENT'],
  ])('throws for %s, so that the order is rolled back', (_, enqueue, code) => {
    const run = db.transaction(() => {
      order()
      void enqueue(hf, db)
    })
    expect(run).toThrow(expect.objectContaining({ code }))
    expect([count('orders'), count('holdfast_job')]).toEqual([0, 0])
  })

  it('throws when the store does not support transactions or uses another database', async () => {
    const memory = await connect('memory:', { logger: silent })
    const elsewhere = await connect(`sqlite:${freshPath()}`, { logger: silent })
    for (const [store, expected] of [
      [memory, { code: 'UNSUPPORTED', details: { capability: 'transactionalEnqueue' } }],
      [elsewhere, { code: 'INVALID_ARGUMENT', details: { field: 'transaction' } }],
    ] as const) {
      const run = db.transaction(() => {
        order()
        void store.enqueueTx(db, mail, { to: 'ada' })
      })
      expect(await rejection(run)).toMatchObject(expected)
      expect(count('orders')).toBe(0)
      await store.close()
    }
  })

  it('rejects instead of throwing when no transaction is open', async () => {
    const enqueued = hf.enqueueTx(db, mail, { to: 'ada' })
    expect(await rejection(enqueued)).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction' } })
    expect(count('holdfast_job')).toBe(0)
  })

  it('returns a handle that reports RESULT_NOT_KEPT for a finished job that was not retained', async () => {
    const keeping = await connect(`sqlite:${path}`, { logger: silent, keepCompleted: 0 })
    const worker = await keeping.worker({ handlers: [handle(mail, () => 'sent')] })
    db.exec('BEGIN IMMEDIATE')
    const result = keeping.enqueueTx(db, mail, { to: 'ada' }).then((job) => within(job.result(), 'the result'))
    result.catch(() => {})
    db.exec('COMMIT')
    expect(await codeOf(result)).toBe('RESULT_NOT_KEPT')
    await worker.stop()
    await keeping.close()
  })

  it('probes with BEGIN when a DatabaseSync has no isTransaction', async () => {
    // Imitates node:sqlite before Node 22.16 on top of better-sqlite3.
    const early = {
      prepare: (text: string) => ({ all: (...values: unknown[]) => db.prepare<unknown[]>(text).all(values) }),
      exec: (text: string) => void db.exec(text),
      createSession: () => ({}),
      applyChangeset: () => true,
    }
    expect(await codeOf(hf.enqueueTx(early, mail, { to: 'ada' }))).toBe('INVALID_ARGUMENT')
    expect(db.inTransaction).toBe(false)
    db.exec('BEGIN')
    await hf.enqueueTx(early, mail, { to: 'ada' })
    expect(db.inTransaction).toBe(true)
    db.exec('COMMIT')
    expect(count('holdfast_job')).toBe(1)
  })

  it('rolls the job back with the nested transaction that enqueued it', async () => {
    const jobs: Promise<JobHandle>[] = []
    db.transaction(() => {
      order()
      jobs.push(hf.enqueueTx(db, mail, { to: 'outer' }))
      const inner = db.transaction(() => {
        jobs.push(hf.enqueueTx(db, mail, { to: 'inner' }))
        throw new Error('the inner one fails')
      })
      expect(inner).toThrow('the inner one fails')
    })()
    const [outer, inner] = await Promise.all(jobs)
    expect(await hf.get(outer?.id ?? '')).not.toBeNull()
    expect(await hf.get(inner?.id ?? '')).toBeNull()
  })

  it('throws STORE_BUSY when a read transaction cannot be upgraded to a write', async () => {
    db.exec('BEGIN')
    count('orders')
    await hf.enqueue(mail, { to: 'in between' })
    expect(await codeOf(() => hf.enqueueTx(db, mail, { to: 'ada' }))).toBe('STORE_BUSY')
    db.exec('ROLLBACK')
  })

  it('throws STORE_READONLY for a read-only connection or store', async () => {
    const reader = new Database(path, { readonly: true })
    reader.exec('BEGIN')
    expect(await codeOf(() => hf.enqueueTx(reader, mail, { to: 'ada' }))).toBe('STORE_READONLY')
    reader.close()
    const readonly = await connect(`sqlite:${path}?mode=ro`, { logger: silent })
    db.exec('BEGIN')
    expect(await codeOf(() => readonly.enqueueTx(db, mail, { to: 'ada' }))).toBe('STORE_READONLY')
    db.exec('ROLLBACK')
    await readonly.close()
  })

  it('rejects an in-memory database', async () => {
    const memory = new Database(':memory:')
    memory.exec('BEGIN')
    const error = await rejection(() => hf.enqueueTx(memory, mail, { to: 'ada' }))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction', path } })
    memory.close()
  })

  it('recognizes the database through a symlink, and registers a new namespace', async () => {
    const { symlinkSync } = await import('node:fs')
    symlinkSync(path, `${path}-link`)
    const other = await connect(`sqlite:${path}`, { logger: silent, namespace: 'other' })
    db.exec("DELETE FROM holdfast_namespace WHERE name = 'other'")
    const linked = new Database(`${path}-link`)
    linked.exec('BEGIN')
    await other.enqueueTx(linked, mail, { to: 'ada' })
    linked.exec('COMMIT')
    linked.close()
    expect(count('holdfast_job')).toBe(1)
    expect(db.prepare("SELECT count(*) FROM holdfast_namespace WHERE name = 'other'").pluck().get()).toBe(1)
    await other.close()
  })
})
