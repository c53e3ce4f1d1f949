/**
 * Tests that a handler never starts after its attempt has ended. Between the claim and the call there can be a slow
 * schema, a schema that blocks the event loop, or a module that is still loading. The attempt must end immediately,
 * with the outcome that matches the reason.
 */
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { defineJob, type EnqueueOptions, type Holdfast, handle, inThread, retry, type Worker } from 'holdfast'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { block } from '../../support/block.mjs'
import { eventually, gate, nextEvent, within } from '../../support/event.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

// Guarantees: F7.

/** The long grace period shows that these attempts end without waiting for it. */
const OPTIONS = { killGrace: '1h', lease: '10m', concurrency: 1, prefetch: 0 } as const
/**
 * Long enough to claim the job and start loading a module. If a busy machine misses it, `begin` retries with a longer
 * deadline.
 */
const DEADLINE_MS = 400

const checkedBy = (validate: (value: unknown) => { value: unknown } | Promise<{ value: unknown }>) =>
  defineJob('checked', { retry: retry.none(), input: { '~standard': { version: 1, vendor: 'test', validate } } })

/** A module whose import waits for a file. It has no `setup()`, so the worker claims its jobs before it has loaded. */
const moduleText = (folder: string): string => `
  import { appendFileSync, existsSync } from 'node:fs'
  import { setTimeout } from 'node:timers/promises'
  const at = (name) => ${JSON.stringify(folder)} + '/' + name
  appendFileSync(at('setups'), '.')
  while (!existsSync(at('open'))) await setTimeout(5)
  export default (name) => {
    if (name === 'exit') process.exit(1)
    appendFileSync(at('called'), name + ' ')
    return name
  }`

export function startsSuite({ harness }: SuiteContext): void {
  describe('a handler does not start after its attempt has ended', () => {
    let hf: Holdfast
    beforeEach(async () => {
      hf = await harness().connect()
    })

    type Ending = (id: string, worker: Worker) => Promise<unknown>
    const byItself: Ending = async () => undefined
    const endings: readonly [
      name: string,
      options: (deadlineMs: number) => EnqueueOptions,
      end: Ending,
      record: object,
    ][] = [
      [
        'its deadline',
        (deadlineMs) => ({ deadline: harness().now() + deadlineMs }),
        byItself,
        { state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED', attempts: 1 },
      ],
      ['its timeout', () => ({ timeout: 50 }), byItself, { state: 'dlq', lastFailure: { code: 'TIMEOUT' } }],
      [
        'a cancellation',
        () => ({}),
        async (id, worker) => {
          const cancelled = nextEvent(worker, 'cancelled')
          expect(await hf.cancel(id)).toBe('requested')
          await cancelled
        },
        { state: 'cancelled', lastFailure: { code: 'CANCELLED' } },
      ],
      [
        'a forced cancellation',
        () => ({}),
        async (id, worker) => {
          const lost = nextEvent(worker, 'lost')
          expect(await hf.cancel(id, { force: true })).toBe('cancelled')
          await lost
        },
        { state: 'cancelled' },
      ],
      [
        'a worker stop',
        () => ({}),
        (_id, worker) => within(worker.stop({ deadline: 0 }), 'stop'),
        { state: 'queued', attempts: 0 },
      ],
    ]

    /** Enqueues a job and returns its id once it is claimed but has not reached its handler. */
    async function begin(
      type: string,
      input: string,
      options: (deadlineMs: number) => EnqueueOptions,
      hasStarted: () => boolean,
    ): Promise<string> {
      for (let deadlineMs = DEADLINE_MS; ; deadlineMs *= 2) {
        const { id } = await hf.enqueue(type, input, { retry: retry.none(), ...options(deadlineMs) })
        const came = await eventually(async () => {
          const job = await hf.get(id)
          // An earlier job may have started the module, so this job must also have been claimed.
          return hasStarted() && job?.attempts === 1 ? 'in time' : job?.state === 'dlq' && 'too late'
        }, 'it begins')
        if (came === 'in time') return id
      }
    }

    it.each(endings)('inline: ended by %s while input validation is pending', async (name, options, end, record) => {
      const answer = gate()
      let isAsked = false
      const calls: unknown[] = []
      const slow = checkedBy(async (value) => {
        isAsked = true
        await answer.passed
        return { value }
      })
      const handler = handle(slow, (input) => {
        calls.push(input)
        return input
      })
      const worker = await harness().worker(hf, { handlers: [handler], ...OPTIONS })
      const id = await begin('checked', 'unwanted', options, () => isAsked)
      await end(id, worker)
      await eventually(async () => (await hf.get(id))?.state !== 'running', 'it has ended')
      expect(await hf.get(id)).toMatchObject(record)
      expect(worker.activeJobs).toBe(0)
      answer.open()
      const isStopped = name === 'a worker stop'
      if (isStopped) await harness().worker(hf, { handlers: [handler], ...OPTIONS })
      expect(await (await hf.enqueue('checked', 'next')).result()).toBe('next')
      expect(calls).toEqual(isStopped ? ['unwanted', 'next'] : ['next'])
    })

    it.each([
      // Long enough for the validation to start.
      ['deadline', 'DEADLINE_EXCEEDED', 800],
      ['timeout', 'TIMEOUT', 20],
    ] as const)('inline: its %s passes while input validation blocks the event loop', async (limit, code, ms) => {
      harness().freeze()
      let calls = 0
      const blocking = checkedBy((value) => {
        block(ms + 50)
        return { value }
      })
      const handler = handle(blocking, () => {
        calls += 1
      })
      const worker = await harness().worker(hf, { handlers: [handler], ...OPTIONS })
      const ended = nextEvent(worker, 'dead')
      const options = limit === 'timeout' ? { timeout: ms } : { deadline: harness().now() + ms }
      await hf.enqueue('checked', 1, { retry: retry.none(), ...options })
      expect(await ended).toMatchObject({ failure: { code } })
      expect(calls).toBe(0)
    })

    describe.each(['thread', 'process'] as const)('in a %s', (isolation) => {
      let folder: string
      const at = (name: string): string => join(folder, name)
      const textOf = (name: string): string => (existsSync(at(name)) ? readFileSync(at(name), 'utf8') : '')
      beforeEach(() => {
        folder = mkdtempSync(join(tmpdir(), 'holdfast-starts-'))
      })
      afterEach(() => rmSync(folder, { recursive: true, force: true }))

      const whileItLoads = endings.filter(([name]) => !/timeout|worker/.test(name))

      it.each(whileItLoads)(
        'ended by %s while the module loads, after which the next job reuses the module',
        async (_name, options, end, record) => {
          writeFileSync(at('module.mjs'), moduleText(folder))
          appendFileSync(at('open'), '')
          const contract = defineJob<string>('loads', { retry: retry.none() })
          const handlers = [inThread(contract, pathToFileURL(at('module.mjs')), { isolation })]
          const worker = await harness().worker(hf, { handlers, ...OPTIONS })
          await expect((await hf.enqueue(contract, 'exit')).result()).rejects.toMatchObject({ code: 'JOB_DEAD' })
          rmSync(at('open'))
          const loaded = textOf('setups').length

          const first = await begin('loads', 'first', options, () => textOf('setups').length > loaded)
          await end(first, worker)
          await eventually(async () => (await hf.get(first))?.state !== 'running', 'it has ended')
          expect(await hf.get(first)).toMatchObject(record)
          // The thread or process is still loading the module, so this job has to wait too.
          const cancelled = nextEvent(worker, 'cancelled')
          const unwanted = await hf.enqueue(contract, 'unwanted')
          await eventually(async (see) => see((await hf.get(unwanted.id))?.state) === 'running', 'it is claimed')
          await hf.cancel(unwanted.id)
          expect(await cancelled).toMatchObject({ jobId: unwanted.id })

          appendFileSync(at('open'), '')
          expect(await (await hf.enqueue(contract, 'next')).result()).toBe('next')
          expect([textOf('called'), textOf('setups').length]).toEqual(['next ', loaded + 1])
        },
      )
    })
  })
}
