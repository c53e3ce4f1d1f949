/**
 * Tests that application code runs in the async context in which its worker was created, regardless of other requests
 * in the process.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { defineJob, handle, inThread, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { codeOf, gate, within } from '../../support/event.ts'
import { silent } from '../../support/silent.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: W14.

const tenant = new AsyncLocalStorage<string>()
const LOGS_MODULE = new URL('../../support/handlers/logs.mjs', import.meta.url)

/** Records which tenants were active in each callback. */
class Sightings {
  readonly #seen = new Map<string, Set<string | undefined>>()

  note(where: string): void {
    const seen = this.#seen.get(where) ?? new Set()
    this.#seen.set(where, seen.add(tenant.getStore()))
  }

  get all(): object {
    return Object.fromEntries([...this.#seen].map(([where, seen]) => [where, [...seen]]))
  }
}

const asTenant = <T>(n: number, run: () => Promise<T>): Promise<T> => tenant.run(`tenant ${n}`, run)

export function contextSuite({ harness }: SuiteContext): void {
  describe('async context of a worker', () => {
    it('applies to handlers, listeners, retry policies and loggers, regardless of who enqueues', async () => {
      const seen = new Sightings()
      const logger = Object.assign(Object.create(silent), {
        warn: () => seen.note('logger'),
        isLevelEnabled: () => true,
      })
      const hf = await harness().connect({ logger })
      const policy = () => {
        seen.note('policy')
        return retry.immediate(2)
      }
      const job = defineJob<number>('task', { retry: policy })
      const handler = handle(job, async (n, ctx) => {
        seen.note('handler')
        tenant.enterWith(`entered ${n}`)
        await ctx.progress(n)
        if (n % 2 === 0 && ctx.attempt === 1) throw new Error('again')
      })
      const worker = await tenant.run('worker', () => harness().worker(hf, { handlers: [handler], concurrency: 2 }))
      for (const event of ['completed', 'failed', 'retrying'] as const) worker.on(event, () => seen.note(event))
      const jobs = await Promise.all(
        Array.from({ length: 20 }, (_, n) => asTenant(n, async () => (await hf.enqueue(job, n)).result())),
      )
      expect(jobs).toHaveLength(20)
      const places = ['handler', 'policy', 'logger', 'completed', 'failed', 'retrying']
      expect(seen.all).toEqual(Object.fromEntries(places.map((place) => [place, ['worker']])))
    })

    it('applies to the abort signal of a cancelled job and to logs from a thread', async () => {
      const seen = new Sightings()
      const child = () => logger
      const info = () => seen.note('logger')
      const logger = Object.assign(Object.create(silent), { info, child, isLevelEnabled: () => true })
      const hf = await harness().connect({ logger })
      const job = defineJob<number>('task', { retry: retry.none() })
      const logs = defineJob<number>('logs', { retry: retry.none() })
      const begun = gate()
      const handler = handle(
        job,
        (_, { signal }) =>
          new Promise<void>((_resolve, reject) => {
            signal.addEventListener('abort', () => {
              seen.note('signal')
              reject(signal.reason)
            })
            begun.open()
          }),
      )
      const handlers = [handler, inThread(logs, LOGS_MODULE)]
      const worker = await tenant.run('worker', () => harness().worker(hf, { handlers }))
      const emitted = gate()
      worker.on('cancelled', () => {
        seen.note('cancelled')
        emitted.open()
      })
      await within(
        asTenant(1, async () => (await hf.enqueue(logs, 1)).result()),
        'the thread logs',
      )
      const running = await hf.enqueue(job, 1)
      const ended = codeOf(running.result())
      await within(begun.passed, 'the handler begins')
      await asTenant(2, () => hf.cancel(running.id))
      expect(await within(ended, 'the job ends')).toBe('JOB_CANCELLED')
      // The client can read the result before the worker receives the reply to its ack.
      await within(emitted.passed, 'the cancelled event')
      expect(seen.all).toEqual({ logger: ['worker'], signal: ['worker'], cancelled: ['worker'] })
    })
  })
}
