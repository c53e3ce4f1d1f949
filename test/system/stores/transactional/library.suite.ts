/**
 * The `enqueueTx` tests that every database library must pass. The order row and its job commit together or not at all,
 * and the job equals the one that `enqueue` would create. Each library has a single connection, which the store never
 * uses.
 */
import {
  defineJob,
  type EnqueueOptions,
  type Holdfast,
  handle,
  isHoldfastError,
  type JobHandle,
  type JobRecord,
  retry,
} from 'holdfast'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { eventually, gate, rejection, within } from '../../../support/event.ts'
import type { Library, Session, Work } from './library.ts'

/** A database that contains both the `orders` table and the store. */
export interface Fixture {
  /** Opens a store client that shares nothing with other clients in the process. */
  connect(): Promise<Holdfast>
  /** The connection string or file path for the libraries. */
  readonly location: string
  orders(): Promise<readonly number[]>
  /** The expected error when the database rejects a job of the type `refused`. */
  readonly refusal: object
  remove(): Promise<void>
}

const mail = defineJob('mail', { input: z.object({ to: z.string() }), output: z.object({ sent: z.string() }) })
const HOUR_MS = 3_600_000

export function libraryTests(library: Library, openFixture: () => Promise<Fixture>): void {
  let fixture: Fixture
  let hf: Holdfast
  let session: Session

  beforeEach(async () => {
    fixture = await openFixture()
    hf = await fixture.connect()
    session = await library.open(fixture.location)
  })

  afterEach(async () => {
    await session.close()
    await hf.close()
    await fixture.remove()
  })

  it('commits a step atomically with the order and does not run it again', async () => {
    const task = defineJob('task', { retry: retry.immediate(3) })
    const job = await hf.enqueue(task, 1)
    let order = 0
    const handler = handle(task, async (_, ctx) => {
      const booked = await ctx.transaction('book', () => ({ order, at: new Date(5) })).catch(() => null)
      if (ctx.attempt < 3) throw new Error('once more')
      const awaits = await ctx.transaction('awaits', async () => "it's $1?").catch(({ message }) => message)
      return { booked, awaits }
    })
    await hf.runUntilEmpty({
      handlers: [handler],
      transaction: (work) => {
        order += 1
        return session.transaction({ order, enqueue: work, fails: order === 1 })
      },
    })
    const { booked, awaits } = (await job.result()) as { booked: unknown; awaits: string }
    expect(booked).toEqual({ order: 2, at: new Date(5) })
    const isRefused = !library.isAsync || /^(better-sqlite3|node:sqlite)/.test(library.name)
    expect(awaits).toContain(isRefused ? 'the transaction is synchronous' : "it's $1?")
    expect(await fixture.orders()).toEqual(isRefused ? [2] : [2, 3])
  })

  it("joins the calls of ctx to a step's transaction, awaited or not", async () => {
    const task = defineJob('task', { retry: retry.immediate(3) })
    const job = await hf.enqueue(task, 1)
    let order = 0
    const handler = handle(task, (_, ctx) =>
      ctx
        .transaction('book', () => {
          void ctx.enqueue(mail, { to: 'ada' }, { queue: 'mail' })
          void ctx.publish('orders', 'placed', order)
          if (ctx.attempt === 1) throw new Error('declined')
          if (ctx.attempt === 2) void ctx.enqueue('mail', 1, { queue: 'mail', delay: 'never' })
        })
        .catch(() => Promise.reject(new Error('once more'))),
    )
    await hf.stream('orders').groups()
    const transaction = (enqueue: Work['enqueue']) => session.transaction({ order: ++order, enqueue })
    await hf.runUntilEmpty({ handlers: [handler], transaction })
    await job.result()
    const events = (await hf.stream('orders').read()).map(({ value }) => value)
    expect([await fixture.orders(), events, await hf.count({ queue: 'mail' })]).toEqual([[3], [3], 1])
  })

  type Enqueue = (...[transaction]: Parameters<Work['enqueue']>) => Promise<JobHandle>

  async function transaction(enqueue: Enqueue, more: Partial<Work> = {}): Promise<JobHandle> {
    let enqueued: Promise<JobHandle> | undefined
    const work = {
      order: 1,
      enqueue: (tx) => {
        enqueued = enqueue(tx)
        return enqueued
      },
      ...more,
    } satisfies Work
    await session.transaction(work)
    if (enqueued === undefined) throw new Error('nothing was enqueued')
    return enqueued
  }

  // Guarantees: T1.
  it('stores both the order and the job on commit, and runs the job', async () => {
    const job = await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'ada' }))
    expect(await fixture.orders()).toEqual([1])
    const worker = await hf.worker({ handlers: [handle(mail, ({ to }) => ({ sent: to }))] })
    expect(await within(job.result(), 'the result')).toEqual({ sent: 'ada' })
    await worker.stop()
  })

  // Guarantees: T1, T3.
  it('stores neither on rollback, and frees the idempotency key', async () => {
    const options = { idempotencyKey: 'order-1' }
    const lost = await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'ada' }, options), { fails: true })
    expect(await fixture.orders()).toEqual([])
    expect(await hf.get(lost.id)).toBeNull()
    expect((await hf.stats()).total).toBe(0)
    const again = await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'ada' }, options))
    expect(again.deduplicated).toBe(false)
    expect(await hf.get(again.id)).toMatchObject({ state: 'queued', idempotencyKey: 'order-1' })
  })

  if (library.isAsync)
    it('stores no job when one of several concurrent calls fails and the caller rolls back', async () => {
      let calls: Promise<JobHandle>[] = []
      const enqueue: Work['enqueue'] = async (tx) => {
        const inputs = [1, () => {}, 3, 4]
        calls = inputs.map((input, index) => hf.enqueueTx(tx, 'task', input, index < 3 ? {} : { unique: 'key' }))
        await Promise.all(calls)
      }
      await expect(session.transaction({ order: 1, enqueue })).rejects.toThrow(/function/)
      await Promise.allSettled(calls)
      expect([await fixture.orders(), (await hf.stats()).total]).toEqual([[], 0])
    })

  it('returns the existing job for a duplicate key, within and across transactions', async () => {
    const options = { idempotencyKey: 'same' }
    const first = await hf.enqueue(mail, { to: 'ada' }, options)
    const second = await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'bob' }, options))
    expect({ ...second }).toMatchObject({ id: first.id, deduplicated: true })
    const inside: Promise<JobHandle>[] = []
    const twice: Enqueue = async (tx) => {
      for (const _ of [1, 2]) inside.push(hf.enqueueTx(tx, mail, { to: 'eve' }, { idempotencyKey: 'new' }))
      await Promise.all(inside)
      return first
    }
    await transaction(twice, { order: 2 })
    const [one, two] = await Promise.all(inside)
    expect([one?.deduplicated, two?.deduplicated]).toEqual([false, true])
    expect(two?.id).toBe(one?.id)
  })

  it('creates the same job as enqueue does for the same arguments', async () => {
    const deadline = Date.now() + 2 * HOUR_MS
    const inputs: readonly (readonly [unknown, EnqueueOptions])[] = [
      [{ to: "'; DROP TABLE orders; -- $1 ? ?? \\? :x ü 😀", at: 'a\u0000b' }, {}],
      [{ at: new Date(0), big: 2n ** 70n, bytes: new Uint8Array([0, 255, 128]), none: undefined }, { priority: -7 }],
      [undefined, { runAt: deadline - HOUR_MS, deadline, timeout: '5m', maxAttempts: 3, maxCrashes: 2 }],
      [[null, true, 0.5], { queue: 'other', metadata: { a: [1, '$2', null] }, traceId: 't-1', keepResult: '1d' }],
      ['x'.repeat(100_000), { retry: { kind: 'fixed', attempts: 4, baseMs: 10, capMs: 10, jitter: 0 }, priority: 9 }],
    ]
    for (const [index, [input, options]] of inputs.entries()) {
      const ours = await transaction((tx) => hf.enqueueTx(tx, 'task', input, options), { order: index })
      const theirs = await hf.enqueue('task', input, options)
      const [a, b] = [await hf.get(ours.id), await hf.get(theirs.id)]
      expect(withoutIdentity(a)).toEqual(withoutIdentity(b))
      expect(a?.input).toEqual(input)
    }
  })

  // Guarantees: T4.
  it('counts a delay from the time of the call', async () => {
    const before = Date.now()
    const job = await transaction((tx) => hf.enqueueTx(tx, 'task', 1, { delay: '1h' }))
    const found = await hf.get(job.id)
    expect(found).toMatchObject({ state: 'scheduled' })
    expect(found?.runAt).toBeGreaterThanOrEqual(before + HOUR_MS)
    expect(found?.runAt).toBeLessThanOrEqual(Date.now() + HOUR_MS)
  })

  if (library.isAsync) {
    // Guarantees: T2.
    it('hides an uncommitted job, and wakes a worker on commit', async () => {
      const ran: unknown[] = []
      const worker = await hf.worker({ handlers: [handle(mail, ({ to }) => ({ sent: String(ran.push(to)) }))] })
      const other = await fixture.connect()
      let id = ''
      await session.transaction({
        order: 1,
        enqueue: async (tx) => {
          id = (await hf.enqueueTx(tx, mail, { to: 'ada' })).id
        },
        inside: async () => {
          // On SQLite, a read on `hf` could queue behind a write of its worker, which waits for this transaction.
          expect(await other.get(id)).toBeNull()
          expect((await other.stats()).total).toBe(0)
          expect(await fixture.orders()).toEqual([])
          expect(ran).toEqual([])
        },
      })
      await eventually(() => ran.length > 0, 'the job runs')
      expect(ran).toEqual(['ada'])
      await worker.stop()
      await other.close()
    })

    it('result() waits for the commit, and times out after a rollback', async () => {
      const waiting = gate<Promise<unknown>>()
      const worker = await hf.worker({ handlers: [handle(mail, () => ({ sent: 'yes' }))] })
      await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'ada' }).then(awaited))
      expect(await await waiting.passed).toEqual({ sent: 'yes' })
      function awaited(job: JobHandle): JobHandle {
        waiting.open(within(job.result(), 'the result'))
        return job
      }
      const lost = await transaction((tx) => hf.enqueueTx(tx, mail, { to: 'ada' }), { order: 2, fails: true })
      expect(await rejection(() => lost.result({ timeout: 50 }))).toMatchObject({
        code: 'RESULT_TIMEOUT',
        details: { state: null },
      })
      await worker.stop()
    })

    it('rejects invalid arguments before writing, and leaves the transaction usable', async () => {
      const codes: unknown[] = []
      const wrong: Enqueue = async (tx) => {
        for (const attempt of [
          () => hf.enqueueTx(tx, mail, { to: 1 } as never),
          () => hf.enqueueTx(tx, 'task', () => {}),
          () => hf.enqueueTx(tx, 'task', 1, { delay: 'soon' as never }),
          () => hf.enqueueTx(tx, 'task', 1, { priorty: 1 } as never),
          () => hf.enqueueTx(tx, '', 1),
        ])
          codes.push((await rejection(attempt)).code)
        return hf.enqueueTx(tx, 'task', 'right')
      }
      const job = await transaction(wrong)
      expect(codes).toEqual([
        'VALIDATION_FAILED',
        'INVALID_PAYLOAD',
        'INVALID_DURATION',
        'INVALID_ARGUMENT',
        'INVALID_NAME',
      ])
      expect(await hf.get(job.id)).toMatchObject({ state: 'queued', input: 'right' })
      expect((await hf.stats()).total).toBe(1)
    })
  }

  it('wraps a database error in a HoldfastError and stores neither the order nor the job', async () => {
    const error = await rejection(() => transaction((tx) => hf.enqueueTx(tx, 'refused', 1)))
    expect(isHoldfastError(error)).toBe(true)
    expect(error).toMatchObject(fixture.refusal)
    expect(await fixture.orders()).toEqual([])
    expect((await hf.stats()).total).toBe(0)
  })

  it('rejects a transaction that has ended', async () => {
    const kept: Parameters<Work['enqueue']>[0][] = []
    await transaction((tx) => {
      kept.push(tx)
      return hf.enqueueTx(tx, 'task', 1)
    })
    const [tx] = kept
    if (tx === undefined || library.name === 'a custom handle') return
    const error = await rejection(() => hf.enqueueTx(tx, 'task', 2))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', details: { field: 'transaction' } })
    await eventually(async () => (await hf.stats()).total === 1, 'only the first job is there')
  })
}

function withoutIdentity(job: JobRecord | null): object {
  const { id, createdAt, updatedAt, runAt, ...rest } = job ?? ({} as JobRecord)
  return { ...rest, queue: id.split('/')[0], isLater: runAt > updatedAt, isUpdated: createdAt !== updatedAt }
}

export function describeLibraries(name: string, libraries: readonly Library[], open: () => Promise<Fixture>): void {
  describe(name, () => {
    for (const library of libraries) describe(library.name, () => libraryTests(library, open))
  })
}
