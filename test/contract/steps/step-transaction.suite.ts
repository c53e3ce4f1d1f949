/** Tests `ctx.transaction`, which runs a step inside a database transaction of the application. */
import { defineJob, handle, inThread, type JobContext, retry, type WorkerOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { LeaseRef, Request } from '#dist/src/backends/protocol/index.js'
import { gate, rejection, within } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import { release, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const MODULE = new URL('../../support/handlers/steps/books.mjs', import.meta.url)
const JOINS = new URL('../../support/handlers/steps/joins.mjs', import.meta.url)
const joinsModule = await import(JOINS.href)
const joins = joinsModule.default
const flow = defineJob<unknown>('flow', { workflow: { stepRetry: retry.immediate(2) } })
const books = await import(MODULE.href)
const task = defineJob<unknown>('task', { retry: retry.immediate(3) })
const LEASE_MS = 60_000

/** Each kill point, and whether the first run's transaction has committed by then. */
const KILLS = [
  ['killed in the function', false],
  ['killed before the commit', false],
  ['killed in the commit', true],
  ['killed behind the commit', true],
] as const
/** Each failure, whether the first run's transaction commits, and the number of attempts needed. */
const INCIDENTS = [
  ['function throws', false, 2],
  ['commit refused', false, 2],
  ['reply lost', true, 1],
  ['handler throws', true, 2],
] as const

function booking(where: 'inline' | 'thread' | 'process'): WorkerOptions {
  if (where !== 'inline') return { handlers: [inThread(task, MODULE, { isolation: where })], concurrency: 1 }
  const context = {}
  return { handlers: [handle(task, books.default)], context, transaction: (work) => books.transaction(work, context) }
}

export function stepTransactionSuite({ capabilities, harness }: SuiteContext): void {
  describe('handler transactions', () => {
    const open: WorkerOptions['transaction'] = (work) => harness().store.transact?.(work)
    /** Runs one job. Returns its output and its stored steps. */
    const run = async (
      handler: (context: JobContext) => unknown,
      options: Partial<WorkerOptions> = { transaction: open },
    ) => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, 1)
      await hf.runUntilEmpty({ handlers: [handle(task, (_, context) => handler(context))], ...options })
      return { output: await job.result(), steps: await hf.steps(job.id) }
    }
    const refusalOf = async (work: Promise<unknown>): Promise<string> => {
      const { code, message } = await rejection(work)
      return `${code} ${message}`
    }

    if (!capabilities.transactionalEnqueue) {
      it('rejects ctx.transaction with UNSUPPORTED on a store without transactions', async () => {
        const { output } = await run((context) => refusalOf(context.transaction('book', () => 1)))
        expect(output).toMatch(/^UNSUPPORTED .*does not support ctx\.transaction/)
      })
      return
    }

    it('a signal that is already stored wins a race against the next transaction', async () => {
      const hf = await harness().connect()
      const { output } = await run(async (context) => {
        await hf.signal(context.jobId, 'stop', 'stopped')
        const stop = context.waitFor('stop', { timeout: '1d' })
        await context.step('prepare', () => 1)
        const booking = context.transaction('book', () => 'booked')
        return [await Promise.race([booking, stop]), await booking]
      })
      expect(output).toEqual(['stopped', 'booked'])
    })

    const joining = (where: string) =>
      where === 'inline' ? handle(flow, joins) : inThread(flow, JOINS, { isolation: where as never })
    /** Runs `joins.mjs`. Returns the job, and what its transaction has stored. */
    const runJoins = async (where: string, input: object) => {
      const hf = await harness().connect()
      const { id } = await hf.enqueue(flow, { url: harness().store.url, ...input })
      const context = {}
      const options = { context, transaction: (work: never) => joinsModule.transaction(work, context) }
      await hf.runUntilEmpty({ handlers: [joining(where)], concurrency: 1, ...options })
      const jobs = (await hf.list({ queue: 'shipping' })).jobs
      const events = await hf.stream('orders').read()
      const { deduplicated: hasEvent } = await hf.sendEvent(joinsModule.paid, 'order', 0)
      const inputs = await Promise.all(jobs.map(async (job) => (await hf.get(job.id))?.input))
      return { job: await hf.get(id), stored: [inputs, events.map(({ value }) => value), hasEvent] }
    }

    for (const where of ['inline', 'thread', 'process']) {
      // Guarantees: M8.
      it(`${where}: commits the enqueue, publish and event of a transaction with its last try`, async () => {
        const { job, stored } = await runJoins(where, { failsOnce: true })
        expect([job?.state, stored]).toEqual(['completed', [['order'], ['order'], true]])
      })

      it(`${where}: commits ctx.enqueueMany with the last try`, async () => {
        const { job, stored } = await runJoins(where, { isMany: true, failsOnce: true })
        expect([job?.state, stored[0]]).toEqual(['completed', ['order', 'order']])
      })

      it.each(['throws', 'invalid call'])(`${where}: rolls its calls back (%s)`, async (failure) => {
        const { job, stored } = await runJoins(where, { failure })
        expect([job?.state, stored]).toEqual(['dlq', [[], [], false]])
      })
    }

    it('makes a call that follows the function only if the transaction has committed', async () => {
      const late: Promise<unknown>[] = []
      const { output } = await run(async (ctx) => {
        const end = gate()
        for (const name of ['commits', 'fails'])
          await ctx
            .transaction(name, () => {
              late.push(end.passed.then(() => ctx.enqueue('ship', name, { queue: 'shipping' })))
              if (name === 'fails') throw new Error(name)
            })
            .catch(() => null)
        end.open()
        return (await Promise.allSettled(late)).map(({ status }) => status)
      })
      expect(output).toEqual(['fulfilled', 'rejected'])
    })

    const rowsOf = async (id: string): Promise<number> =>
      ((await books.bookings(harness().store.url)) as string[]).filter((each) => each === id).length

    for (const where of ['inline', 'thread', 'process'] as const) {
      // Guarantees: M8.
      it(`${where}: writes the row exactly once despite failures`, async () => {
        const hf = await harness().connect()
        await rowsOf('')
        await harness().worker(hf, booking(where))
        const kills = where === 'process' ? KILLS : []
        for (const [incident, isFirst, runs = 2] of [...INCIDENTS, ...kills]) {
          const job = await hf.enqueue(task, { url: harness().store.url, incident })
          expect(await job.result(), incident).toEqual({ isFirst, at: new Date(5) })
          expect([await rowsOf(job.id), (await hf.attempts(job.id)).length], incident).toEqual([1, runs])
          expect(await hf.steps(job.id)).toMatchObject([{ name: 'run' }, { name: 'book', kind: 'transaction' }])
        }
      })
    }

    for (const [incident, isFirst] of KILLS) {
      it(`writes the row exactly once when the worker is ${incident}`, async () => {
        const hf = await harness().connect()
        await rowsOf('')
        const job = await hf.enqueue(task, { url: harness().store.url, incident })
        const child = harness().spawn('booker.mjs', String(LEASE_MS))
        await within(child.exited, 'the death of the worker')
        expect((await hf.get(job.id))?.state, child.errors).toBe('running')
        await harness().advance(LEASE_MS)
        await harness().worker(hf, { ...booking('inline'), reap: 40 })
        expect(await job.result()).toMatchObject({ isFirst })
        expect(await rowsOf(job.id)).toBe(1)
      })
    }

    it('commits nothing after the lease is lost', async () => {
      const leases: LeaseRef[] = []
      const wrap = (backend: Backend): Backend =>
        over(backend, {
          call: (type, request) => {
            if (type === 'job.update') leases.push(...(request as Request<'job.update'>).updates)
            return backend.call(type, request)
          },
        })
      const hf = await harness().connect({ wrap })
      await rowsOf('')
      const job = await hf.enqueue(task, { url: harness().store.url })
      const options = booking('inline')
      let refusal = ''
      const transaction: WorkerOptions['transaction'] = async (work) => {
        await sendAck(await harness().raw(), release(leases[0] as LeaseRef))
        // The next worker holds the job and is about to use the same checkpoint number.
        const next = booking('inline')
        const stale = async (own: typeof work): Promise<unknown> => {
          refusal = await refusalOf(Promise.resolve(options.transaction?.(work)))
          return next.transaction?.(own)
        }
        await harness().worker(await harness().connect(), { ...next, transaction: stale })
        await job.result()
      }
      await harness().worker(hf, { ...options, transaction, concurrency: 1, prefetch: 0, killGrace: '10s' })
      expect(await job.result()).toMatchObject({ isFirst: false })
      expect(refusal).toMatch(/^LEASE_LOST/)
      expect(await rowsOf(job.id)).toBe(1)
    })

    it('reruns a transaction after a serialization failure, five times at most', async () => {
      let calls = 0
      const conflicts = (times: number) => (): number => {
        calls += 1
        if (calls <= times) throw Object.assign(new Error('could not serialize'), { code: '40001' })
        return calls
      }
      const { output } = await run(async ({ transaction }) => [
        await transaction('a', conflicts(2)),
        await refusalOf(transaction('b', conflicts(100))),
      ])
      expect([output, calls]).toEqual([[3, '40001 could not serialize'], 8])
    })

    it('resolves a race between a transaction and a step the same way in every run', async () => {
      const winners = new Set<string>()
      await run(async ({ transaction, step, attempt }) => {
        const both = [transaction('book', () => 'book'), step('mail', () => 'mail')]
        winners.add(await Promise.race(both))
        await Promise.all(both)
        if (attempt < 3) throw new Error('once more')
      })
      expect(winners.size).toBe(1)
    })

    it('fails the job permanently if the worker has no transaction option', async () => {
      const { message } = await rejection(
        run(({ transaction, attempt }) => transaction(`book:${attempt}`, () => 1), {}),
      )
      expect(message).toContain("INVALID_ARGUMENT: ctx.transaction('book:1')")
    })

    it('rejects misuse with an actionable error and stores nothing', async () => {
      const book = (context: JobContext) => refusalOf(context.transaction('book', () => 1))
      const rollsBack: typeof open = (work) =>
        harness()
          .store.transact?.(async (tx) => Promise.reject(await work(tx)))
          .catch(() => undefined)
      const refused = (text: RegExp) => ({ output: expect.stringMatching(text), steps: [] })
      expect(await run(book, {})).toEqual(refused(/^INVALID_ARGUMENT .*pass `transaction.* to the worker/))
      expect(await run(book, { transaction: rollsBack })).toEqual(refused(/^INVALID_ARGUMENT .*was not committed/))
      expect(await run(({ transaction }) => refusalOf(transaction('book', () => 'x'.repeat(2 ** 25))))).toEqual(
        refused(/^BAD_OUTPUT/),
      )
      expect(await run(({ step, transaction }) => refusalOf(step('a', () => transaction('b', () => 1))))).toEqual(
        refused(/^BAD_STEP 'b' was called inside/),
      )
    })
  })
}
