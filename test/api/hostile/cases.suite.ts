/**
 * Tests problems that users of other job queues have run into: leases and crashes, retries, priorities, duplicates and
 * errors.
 */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, handle, inThread, type JobPage, retry } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { eventually, gate, nextEvent, within } from '../../support/event.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
/** Lease of a process that gets killed. The test expires it by advancing the clock. */
const DEAD_LEASE_MS = 60_000
/** Long enough to be renewed in time on a busy machine. */
const HEALTHY_LEASE_MS = 1_200
/** The number of jobs that a worker holds at the default concurrency. */
const HELD = 6
const BEHAVIOUR = new URL('../../support/handlers/thread-behaviour.mjs', import.meta.url)

function runFile(): { readonly path: string; runs(): readonly string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-runs-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const path = join(folder, 'runs')
  appendFileSync(path, '')
  return {
    path,
    runs: () =>
      readFileSync(path, 'utf8')
        .split('\n')
        .filter((line) => line !== ''),
  }
}

export function casesSuite(context: SuiteContext): void {
  const { harness } = context

  describe('leases and crashes', () => {
    it('runs a handler that lasts several lease periods once, in one attempt', async () => {
      const hf = await harness().connect()
      let runs = 0
      const job = await hf.enqueue(task, 1)
      const slow = handle(task, async () => {
        runs += 1
        await new Promise((resolve) => setTimeout(resolve, 3 * HEALTHY_LEASE_MS))
        return 'done'
      })
      await harness().worker(hf, { handlers: [slow], lease: HEALTHY_LEASE_MS, reap: 50 })
      await harness().worker(await harness().connect(), { handlers: [slow], lease: HEALTHY_LEASE_MS, reap: 50 })
      expect(await within(job.result(), 'the result')).toBe('done')
      expect(runs).toBe(1)
      expect(await hf.attempts(job.id)).toMatchObject([{ attempt: 1, outcome: 'succeeded' }])
    })

    if (isSharedByProcesses(context)) {
      it('reruns a job that was lost before its ack, then the jobs behind it in order with maxInFlight 1', async () => {
        const hf = await harness().connect()
        const file = runFile()
        await hf.setPolicy('default', { maxInFlight: 1 })
        const jobs = await hf.enqueueMany([1, 2, 3].map((n) => ({ job: task, input: n })))
        const child = harness().spawn('work.mjs', String(DEAD_LEASE_MS), file.path, 'hold')
        await eventually(() => file.runs().length === 1, 'the first is under way')
        await harness().killHolder(child, DEAD_LEASE_MS)
        const order: unknown[] = []
        const worker = { handlers: [handle(task, (n) => order.push(n))], reap: 50, concurrency: 3 }
        await harness().worker(hf, worker)
        await within(Promise.all(jobs.map((job) => job.result())), 'all three')
        expect(order).toEqual([1, 2, 3])
        expect((await hf.stats()).counts).toMatchObject({ completed: 3, running: 0 })
      })

      it('automatically reruns all jobs of a killed process on another worker after the lease', async () => {
        const hf = await harness().connect()
        const file = runFile()
        const jobs = await hf.enqueueMany(Array.from({ length: HELD }, (_, n) => ({ job: task, input: n })))
        const child = harness().spawn('work.mjs', String(DEAD_LEASE_MS), file.path, 'hold')
        await eventually((see) => see(file.runs().length) === HELD, 'all are under way')
        await harness().killHolder(child, DEAD_LEASE_MS)
        await harness().worker(hf, {
          handlers: [handle(task, () => 'again')],
          concurrency: 20,
          reap: 50,
        })
        const results = await Promise.all(jobs.map((job) => within(job.result(), 'the result')))
        expect(new Set(results)).toEqual(new Set(['again']))
      })
    }

    it('enforces maxPerKey for a job that lasts several lease periods', async () => {
      const hf = await harness().connect()
      await hf.setPolicy('default', { maxPerKey: 1 })
      let running = 0
      const together: number[] = []
      const exclusive = handle(task, async (isSlow) => {
        running += 1
        together.push(running)
        if (isSlow === true) await new Promise((resolve) => setTimeout(resolve, 2 * HEALTHY_LEASE_MS))
        running -= 1
      })
      const options = { handlers: [exclusive], lease: HEALTHY_LEASE_MS, reap: 50 }
      const keyed = { concurrencyKey: 'tenant' }
      const jobs = [await hf.enqueue(task, true, keyed), await hf.enqueue(task, false, keyed)]
      await harness().worker(hf, options)
      await harness().worker(await harness().connect(), options)
      await within(Promise.all(jobs.map((job) => job.result())), 'both')
      expect(together).toEqual([1, 1])
    })

    it('dead-letters a job that always exits its thread, and completes 50 other jobs', async () => {
      const hf = await harness().connect()
      const poison = defineJob<unknown>('poison', { retry: retry.fixed(3, 1), maxCrashes: 3 })
      const good = await hf.enqueueMany(
        Array.from({ length: 50 }, (_, value) => ({ job: poison, input: { act: 'echo', value } })),
      )
      const bad = await hf.enqueue(poison, { act: 'exit', code: 9 })
      await harness().worker(hf, { handlers: [inThread(poison, BEHAVIOUR)], concurrency: 2 })
      await within(Promise.all(good.map((job) => job.result())), 'the fifty', {
        progress: async () => (await hf.stats()).counts,
      })
      await eventually(async (see) => see((await hf.get(bad.id))?.state) === 'dlq', 'the dead letter')
      expect(await hf.get(bad.id)).toMatchObject({ state: 'dlq', attempts: 3 })
      for (const { failure } of await hf.attempts(bad.id)) expect(failure?.code).toBe('PANIC')
      expect((await hf.stats()).counts).toMatchObject({ completed: 50, dlq: 1 })
    })

    it('records one outcome when a running job is cancelled, and keeps the worker running', async () => {
      const hf = await harness().connect()
      const [entered, left] = [gate(), gate()]
      const stubborn = handle(task, async (input, { signal }) => {
        if (input !== 'stubborn') return 'fine'
        entered.open()
        await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }))
        left.open()
        throw new Error('an error of the cancelled handler')
      })
      const worker = await harness().worker(hf, { handlers: [stubborn], concurrency: 1 })
      const job = await hf.enqueue(task, 'stubborn')
      await entered.passed
      const ended = nextEvent(worker, 'cancelled')
      expect(await hf.cancel(job.id)).toBe('requested')
      await within(left.passed, 'the signal')
      await ended
      expect(await hf.get(job.id)).toMatchObject({ state: 'cancelled', attempts: 1 })
      expect(await hf.attempts(job.id)).toMatchObject([{ outcome: 'cancelled' }])
      expect(await (await hf.enqueue(task, 'next')).result()).toBe('fine')
    })
  })

  describe('retries and priorities', () => {
    it('rejects a retry policy without a number of attempts instead of running once', async () => {
      const hf = await harness().connect()
      for (const policy of [{ kind: 'fixed', delay: 5 }, { backoff: 1_000 }, 5]) {
        const refused = hf.enqueue(task, 1, { retry: policy as never })
        await expect(refused).rejects.toMatchObject({
          code: 'INVALID_ARGUMENT',
          details: { field: expect.stringContaining('retry') },
        })
      }
      const job = await hf.enqueue(task, 1)
      expect((await hf.get(job.id))?.maxAttempts).toBe(7)
    })

    it("runs three attempts with the policy's delays, and flags the last attempt", async () => {
      harness().freeze()
      const hf = await harness().connect()
      const seen: (readonly [attempt: number, isLast: boolean])[] = []
      const policy = retry.exponential({ attempts: 3, base: 1_000, jitter: 0 })
      const job = await hf.enqueue(task, 1, { retry: policy })
      const failing = handle(task, (_input, { attempt, isLastAttempt }) => {
        seen.push([attempt, isLastAttempt])
        throw new Error('no')
      })
      const gaps: number[] = []
      for (let run = 0; run < 3; run += 1) {
        await hf.runUntilEmpty({ handlers: [failing] })
        const { state, runAt, lastFailure } = (await hf.get(job.id)) ?? {}
        expect(lastFailure?.code).toBe('HANDLER_ERROR')
        if (state !== 'retry_wait') break
        const { finishedAt } = (await hf.attempts(job.id)).at(-1) ?? {}
        gaps.push((runAt ?? 0) - (finishedAt ?? 0))
        await harness().advance(2_000)
      }
      expect(seen).toEqual([
        [1, false],
        [2, false],
        [3, true],
      ])
      expect(gaps).toEqual([1_000, 2_000])
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', dlqCode: 'MAX_ATTEMPTS_EXCEEDED' })
    })

    it('counts crashes and failures against the same max attempts, and records them distinctly', async () => {
      const hf = await harness().connect()
      const mixed = defineJob<unknown>('mixed', { retry: retry.fixed(4, '1h') })
      const job = await hf.enqueue(mixed, { act: 'exit', code: 1 })
      const handlers = [inThread(mixed, BEHAVIOUR)]
      await hf.runUntilEmpty({ handlers })
      const throwing = handle(mixed, () => {
        throw new Error('thrown')
      })
      for (const kind of [[throwing], handlers, [throwing]]) {
        await harness().advance(3_600_001)
        await hf.runUntilEmpty({ handlers: kind })
      }
      const attempts = await hf.attempts(job.id)
      expect(attempts.map(({ failure }) => failure?.code)).toEqual(['PANIC', 'HANDLER_ERROR', 'PANIC', 'HANDLER_ERROR'])
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', dlqCode: 'MAX_ATTEMPTS_EXCEEDED', attempts: 4 })
    })

    it('applies priority to late, delayed and retried jobs', async () => {
      const hf = await harness().connect()
      await hf.enqueueMany(Array.from({ length: 5 }, (_, n) => ({ job: task, input: `low ${n}` })))
      await hf.enqueue(task, 'delayed', { priority: 5, delay: '1m' })
      await hf.enqueue(task, 'retried', { priority: 5, retry: retry.fixed(2, '1m') })
      const order: unknown[] = []
      let failed = false
      const one = handle(task, (input, { attempt }) => {
        order.push(input)
        if (input === 'retried' && attempt === 1) {
          failed = true
          throw new Error('first')
        }
      })
      const stopAfter = async (until: () => boolean) => {
        const worker = await harness().worker(hf, { handlers: [one], concurrency: 1, prefetch: 0 })
        await eventually(until, 'what was waited for')
        await worker.stop()
      }
      await stopAfter(() => failed)
      await harness().advance(120_000)
      await hf.enqueue(task, 'late', { priority: 5 })
      const before = order.length
      await hf.runUntilEmpty({ handlers: [one], concurrency: 1 })
      const rest = order.slice(before)
      expect(rest.slice(0, 3).toSorted()).toEqual(['delayed', 'late', 'retried'])
      expect(rest.slice(3)).toEqual([...rest.slice(3)].toSorted())
      expect(order.filter((input) => String(input).startsWith('low'))).toHaveLength(5)
    })

    // Guarantees: L6.
    it('runs lower priorities only when no higher-priority job is left', async () => {
      const hf = await harness().connect()
      const lows = Array.from({ length: 10 }, (_, n) => `low ${n}`)
      const highs = Array.from({ length: 30 }, (_, n) => `high ${n}`)
      await hf.enqueueMany(lows.map((input) => ({ job: task, input })))
      const supply = highs.values()
      const order: unknown[] = []
      const next = async () => {
        const { value } = supply.next()
        if (value !== undefined) await hf.enqueue(task, value, { priority: 1 })
      }
      await next()
      const one = handle(task, async (input) => {
        order.push(input)
        await next()
      })
      await hf.runUntilEmpty({ handlers: [one], concurrency: 1, prefetch: 0 })
      expect(order).toEqual([...highs, ...lows])
    })

    it('keeps job order across pause and resume', async () => {
      const hf = await harness().connect()
      const order: unknown[] = []
      for (const n of [1, 2, 3, 4]) {
        await hf.enqueue(task, n)
        await hf.pause('default')
        expect(await hf.runUntilEmpty({ handlers: [handle(task, (input) => order.push(input))] })).toBe(0)
        await hf.resume('default')
      }
      await hf.runUntilEmpty({ handlers: [handle(task, (input) => order.push(input))], concurrency: 1 })
      expect(order).toEqual([1, 2, 3, 4])
    })
  })

  describe('duplicates', () => {
    it('returns the existing id and state for a used key, and frees the key after retention', async () => {
      const hf = await harness().connect({ keepCompleted: '1h' })
      const first = await hf.enqueue(task, 1, { idempotencyKey: 'k' })
      await hf.runUntilEmpty({ handlers: [handle(task, () => 1)] })
      const second = await hf.enqueue(task, 2, { idempotencyKey: 'k' })
      expect([second.id, second.deduplicated, second.state]).toEqual([first.id, true, 'completed'])
      await harness().advance(2 * 3_600_000)
      await hf.maintain()
      const third = await hf.enqueue(task, 3, { idempotencyKey: 'k' })
      expect([third.id === first.id, third.deduplicated]).toEqual([false, false])
    })

    if (isSharedByProcesses(context)) {
      it('creates 50 jobs with consistent ids when four processes enqueue 50 keys 200 times each', async () => {
        const hf = await harness().connect()
        const children = Array.from({ length: 4 }, () => harness().spawn('keys.mjs', '200', '50'))
        await Promise.all(children.map((child) => child.line('ready')))
        for (const child of children) child.send('go')
        const answers = await Promise.all(children.map((child) => child.line('answers')))
        const pairs = new Set(answers.flatMap((line) => JSON.parse(line.slice('answers '.length)) as string[]))
        expect(pairs.size).toBe(50)
        expect((await hf.stats()).total).toBe(50)
      })
    }
  })

  describe('counting', () => {
    // Guarantees: W12.
    it('counts and lists each completed job once, even if the reading client is replaced halfway', async () => {
      const jobs = 20_000
      const hf = await harness().connect({ keepCompleted: '1h' })
      for (let from = 0; from < jobs; from += 1_000)
        await hf.enqueueMany(Array.from({ length: 1_000 }, (_, n) => ({ job: task, input: from + n })))
      const handlers = [handle(task, () => null)]
      await hf.pause('default')
      const workers = await Promise.all(
        Array.from({ length: 8 }, () => harness().worker(hf, { handlers, concurrency: 50 })),
      )
      const drained = gate()
      let reported = 0
      for (const worker of workers)
        worker.on('completed', () => {
          reported += 1
          if (reported === jobs) drained.open()
        })
      await hf.resume('default')
      await within(drained.passed, 'all have ended', { progress: () => reported })
      expect((await hf.stats()).counts.completed).toBe(jobs)

      const ids = new Set<string>()
      let observer = await harness().connect()
      let cursor: string | null = null
      do {
        const page: JobPage = await observer.list({ state: 'completed', limit: 500, cursor })
        for (const { id } of page.jobs) ids.add(id)
        cursor = page.cursor
        if (ids.size === jobs / 2) observer = await harness().connect()
      } while (cursor !== null)
      expect(ids.size).toBe(jobs)
    })
  })

  describe('errors', () => {
    it('records any thrown value as a failure with a code and a message', async () => {
      const hf = await harness().connect()
      const thrown: readonly unknown[] = [
        'x',
        42,
        null,
        undefined,
        { code: 7 },
        Symbol('s'),
        Object.freeze(new Error('frozen')),
        7n,
        () => 1,
        Number.NaN,
      ]
      for (const value of thrown) {
        const job = await hf.enqueue(task, null, { retry: retry.none() })
        await hf.runUntilEmpty({ handlers: [handle(task, () => Promise.reject(value))] })
        const { state, lastFailure } = (await hf.get(job.id)) ?? {}
        expect([String(value), state]).toEqual([String(value), 'dlq'])
        expect(lastFailure?.code).toMatch(/^[A-Z_]+$/)
        expect(lastFailure?.message).not.toBe('')
        expect(lastFailure?.message).toEqual(expect.any(String))
      }
    })

    it("preserves the name and message of a thread's error that contains functions, cycles and sockets", async () => {
      const hf = await harness().connect()
      const contract = defineJob<unknown>('thread')
      const job = await hf.enqueue(contract, { act: 'throws', message: 'the real one' }, { retry: retry.none() })
      await hf.runUntilEmpty({ handlers: [inThread(contract, BEHAVIOUR)] })
      const { lastFailure } = (await hf.get(job.id)) ?? {}
      expect(lastFailure).toMatchObject({ name: 'TypeError', message: 'the real one' })
    })
  })
}
