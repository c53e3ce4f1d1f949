/** Tests `ctx.step` in handlers. */
import { defineJob, type Holdfast, handle, type JobContext, retry, type WorkerOptions } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { codeOf, gate, within } from '../../support/event.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task', { retry: retry.immediate(50) })
const LEASE_MS = 60_000
type Context = JobContext
type Run = (context: Context) => unknown

const running = (run: Run): WorkerOptions => ({
  handlers: [handle(task, (_, context) => run(context))],
  killGrace: 200,
})

/** Runs steps and records the names of those whose function was called. */
class Calls {
  readonly names: string[] = []
  step<T>(context: Context, name: string, value: T): Promise<T> {
    return context.step(name, () => {
      this.names.push(name)
      return value
    })
  }
}

export function stepWorkerSuite(context: SuiteContext): void {
  const { harness } = context
  describe('handler steps', () => {
    const connect = (): Promise<Holdfast> => harness().connect()
    /** Runs all ready jobs, including their immediate retries. */
    const runAll = async (hf: Holdfast, run: Run): Promise<void> => {
      await hf.runUntilEmpty(running(run))
    }

    // Guarantees: M1.
    it('does not rerun a checkpointed step on any retry', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const calls = new Calls()
      await runAll(hf, async (context) => {
        const a = await calls.step(context, 'a', 1)
        const b = await calls.step(context, 'b', a + 1)
        if (context.attempt < 4) throw new Error('not yet')
        return calls.step(context, 'c', b + 1)
      })
      expect(await job.result()).toBe(3)
      expect(calls.names).toEqual(['a', 'b', 'c'])
      expect(await hf.steps(job.id)).toMatchObject([
        { number: 1, name: 'a', kind: 'step', outcome: 'done', value: 1, failure: null },
        { number: 2, name: 'b', value: 2 },
        { number: 3, name: 'c', value: 3 },
      ])
    })

    it('resolves a step only after its checkpoint is stored', async () => {
      const [asked, answered] = [gate(), gate()]
      const wrap = (backend: Backend): Backend => {
        const call: Backend['call'] = async (type, request) => {
          if (type === 'job.update') {
            asked.open()
            await answered.passed
          }
          return backend.call(type, request)
        }
        return Object.assign(Object.create(backend), { call })
      }
      const hf = await harness().connect({ wrap })
      const job = await hf.enqueue(task, 1)
      const events: string[] = []
      const run = runAll(hf, async (context) => {
        await context.step('a', () => events.push('called'))
        events.push('resolved')
      })
      await asked.passed
      for (let turn = 0; turn < 20; turn += 1) await new Promise(setImmediate)
      events.push('stored')
      answered.open()
      await run
      await job.result()
      expect(events).toEqual(['called', 'stored', 'resolved'])
    })

    // Guarantees: M1, M2.
    it('reruns a failed step on the next attempt with the same key', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const keys: string[] = []
      await runAll(hf, (context) =>
        context.step('pay', ({ key, attempt, name }) => {
          expect([name, attempt]).toEqual(['pay', 1])
          keys.push(key)
          if (keys.length < 3) throw new Error('the bank is closed')
          return 'paid'
        }),
      )
      expect(await job.result()).toBe('paid')
      expect(keys[0]).toMatch(/^[\w-]{43}$/)
      expect(new Set(keys).size).toBe(1)
      expect((await hf.attempts(job.id))[0]?.failure?.step).toBe('pay')
      expect((await hf.attempts(job.id)).map(({ failure }) => failure?.message)).toEqual([
        'the bank is closed',
        'the bank is closed',
        undefined,
      ])
    })

    if (isSharedByProcesses(context)) {
      it('reruns only the interrupted step after its process is killed', async () => {
        const hf = await connect()
        const job = await hf.enqueue(task, 1)
        const child = harness().spawn('stepper.mjs', String(LEASE_MS), '4')
        const [, , key] = (await child.line('step 4')).split(' ')
        await harness().killHolder(child, LEASE_MS)
        const calls: string[] = []
        const handler = handle(task, async (_, ctx) => {
          const step = (name: string) => ctx.step(name, (info) => calls.push(`${name} ${info.key}`))
          for (const name of ['1', '2', '3', '4', '5']) await step(name)
          return calls.length
        })
        await harness().worker(hf, { handlers: [handler], reap: 40 })
        expect(await job.result()).toBe(2)
        expect(calls[0]).toBe(`4 ${key}`)
        expect((await hf.steps(job.id)).map(({ value }) => value)).toEqual(['1', '2', '3', 1, 2])
      })
    }

    it("enqueues a step's jobs once even if the step runs twice", async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const child = defineJob<number>('child', { queue: 'children' })
      await runAll(hf, (context) =>
        context.step('fan out', async () => {
          const ids = [await context.enqueue(child, 1), await context.enqueue(child, 2)].map(({ id }) => id)
          if (context.attempt === 1) throw new Error('once more')
          return ids
        }),
      )
      const ids = (await job.result()) as string[]
      const { jobs } = await hf.list({ queue: 'children' })
      expect(jobs.map(({ id }) => id).sort()).toEqual([...ids].sort())
      expect(ids).toHaveLength(2)
    })

    it('a retried step that enqueues a different list loses no job', async () => {
      const hf = await connect()
      await hf.enqueue(task, 1)
      const child = defineJob<string>('child', { queue: 'children' })
      await runAll(hf, (context) =>
        context.step('fan out', async () => {
          for (const item of context.attempt === 1 ? 'aabc' : 'dcaaa') await context.enqueue(child, item)
          await context.enqueue(child, 'e', { concurrencyKey: `tenant ${context.attempt}` })
          if (context.attempt === 1) throw new Error('once more')
        }),
      )
      const items: string[] = []
      await hf.runUntilEmpty({ handlers: [handle(child, (item) => items.push(item))] })
      expect(items.sort().join('')).toBe('aaabcdee')
    })

    it('dead-letters a job that reuses the name of a completed step', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      await runAll(hf, async (context) => {
        for (const item of ['x', 'y']) await context.step('item', () => item)
      })
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', dlqCode: 'BAD_STEP', attempts: 1 })
      expect((await hf.get(job.id))?.lastFailure?.message).toContain('a unique name')
    })

    it('a retried step does not enqueue a job again that retention has removed', async () => {
      const hf = await harness().connect({ keepCompleted: 0 })
      const job = await hf.enqueue(task, 1)
      const child = defineJob<string>('child', { queue: 'children' })
      const runs: string[] = []
      const ids = new Set<string>()
      const seen: unknown[] = []
      await runAll(hf, async (context) => {
        const fanOut = async (): Promise<void> => {
          ids.add((await context.enqueue(child, 'derived key')).id)
          ids.add((await context.enqueue(child, 'own key', { idempotencyKey: 'mine' })).id)
          await hf.runUntilEmpty({ handlers: [handle(child, (input) => runs.push(input))] })
          if (context.attempt < 3) throw new Error('once more')
        }
        await context.step('fan out', fanOut).catch(() => context.step('fan out', fanOut))
        seen.push(
          (await hf.steps(job.id)).map(({ name }) => name),
          (await hf.explain(job.id))?.steps?.done,
        )
      })
      expect(runs.sort()).toEqual(['derived key', 'own key'])
      expect([ids.size, ...seen]).toEqual([2, ['fan out'], 1])
    })

    it('allows the name of a failed step to be reused in the same run', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      let calls = 0
      const work = (): number => {
        calls += 1
        if (calls < 3) throw new Error('again')
        return calls
      }
      await runAll(hf, async (context) => {
        for (;;) {
          try {
            return await context.step('flaky', work)
          } catch {
            // The loop retries the step.
          }
        }
      })
      expect(await job.result()).toBe(3)
      expect((await hf.get(job.id))?.attempts).toBe(1)
    })

    it('rejects steps, sleeps and waits nested inside a step', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const reasons: unknown[] = []
      const reasonOf = (work: Promise<unknown>): Promise<unknown> =>
        work.catch((error) => reasons.push([error.code, error.details.reason]))
      await runAll(hf, (context) =>
        context.step('outer', async () => {
          await reasonOf(context.step('inner', () => 1))
          await reasonOf(context.sleep('nap', 1))
          await reasonOf(context.waitFor('go', { timeout: 1 }))
        }),
      )
      expect(reasons).toEqual([1, 2, 3].map(() => ['BAD_STEP', 'nested']))
      expect(await hf.get(job.id)).toMatchObject({ state: 'completed' })
    })

    // Guarantees: M3.
    it('returns equal values on the first run and on later runs', async () => {
      const hf = await connect()
      await hf.enqueue(task, 1)
      const value = { at: new Date(5), big: 12n, bytes: new Uint8Array([1, 2]), zero: -0, list: [undefined, null] }
      const seen: unknown[] = []
      await runAll(hf, async (context) => {
        seen.push(await context.step('value', () => value), await context.step('nothing', () => undefined))
        if (context.attempt === 1) throw new Error('once more')
      })
      expect(seen).toEqual([value, undefined, value, undefined])
      expect(seen[0]).not.toBe(value)
      expect(Object.is((seen[2] as typeof value).zero, -0)).toBe(true)
    })

    // Guarantees: M3.
    it('resolves a race between steps the same way in every run', async () => {
      const hf = await connect()
      const winners: string[][] = []
      const count = 20
      for (let index = 0; index < count; index += 1) await hf.enqueue(task, index)
      await hf.runUntilEmpty({
        concurrency: 1,
        handlers: [
          handle(task, async (input, context) => {
            const order = ['a', 'b', 'c'].map((name, place) => ({ name, turns: ((input as number) * (place + 3)) % 7 }))
            const winner = await Promise.race(
              order.map(({ name, turns }) =>
                context.step(name, async () => {
                  for (let turn = 0; turn < turns; turn += 1) await new Promise(setImmediate)
                  return name
                }),
              ),
            )
            winners[input as number] = [...(winners[input as number] ?? []), winner]
            await context.step(`after ${winner}`, () => 1)
            if (context.attempt < 3) throw new Error('once more')
          }),
        ],
      })
      expect(winners.length).toBe(count)
      for (const each of winners) expect([each.length, new Set(each).size]).toEqual([3, 1])
    })

    it('checkpoints a step that runs in parallel with a failing step', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const calls = new Calls()
      let failures = 0
      await runAll(hf, (context) =>
        Promise.all([
          context.step('fails', () => {
            failures += 1
            if (failures === 1) throw new Error('at once')
          }),
          context.step('slow', async () => {
            calls.names.push('slow')
            for (let turn = 0; turn < 20; turn += 1) await new Promise(setImmediate)
            return 'done'
          }),
        ]),
      )
      expect(await job.result()).toEqual([undefined, 'done'])
      expect(calls.names).toEqual(['slow'])
    })

    // Guarantees: M3.
    it('matches checkpoints by name when the code changes between runs', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const calls = new Calls()
      await runAll(hf, async (context) => {
        const names = context.attempt === 1 ? ['a', 'b', 'c'] : ['c', 'new', 'a']
        const results: string[] = []
        for (const name of names) results.push(await calls.step(context, name, `${name}${context.attempt}`))
        if (context.attempt === 1) throw new Error('deploy')
        return results
      })
      expect(await job.result()).toEqual(['c1', 'new2', 'a1'])
      expect(calls.names).toEqual(['a', 'b', 'c', 'new'])
    })

    it('rejects a sleep that reuses the name of a stored step', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      await runAll(hf, async (context) => {
        if (context.attempt > 1) return context.sleep('x', 1)
        await context.step('x', () => 1)
        throw new Error('deploy')
      })
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'BAD_STEP' }, attempts: 2 })
    })

    it('stores the running step and starts no further step when the job is cancelled', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const [begun, cancelled] = [gate(), gate()]
      const codes: unknown[] = []
      const worker = await harness().worker(
        hf,
        running(async (context) => {
          await context.step('first', async () => {
            begun.open()
            await cancelled.passed
          })
          await context
            .step('second', () => 1)
            .catch((error) => codes.push(error.code))
            .finally(() => context.signal.throwIfAborted())
        }),
      )
      await begun.passed
      expect(await hf.cancel(job.id)).toBe('requested')
      cancelled.open()
      expect(await codeOf(job.result())).toBe('JOB_CANCELLED')
      await worker.stop()
      expect(codes).toEqual(['JOB_CANCELLED'])
      expect((await hf.steps(job.id)).map(({ name }) => name)).toEqual(['first'])
    })

    it('retries a step within the attempt, and dead-letters the job on its last failure', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const attempts: number[] = []
      await runAll(hf, (context) =>
        context.step(
          'charge',
          ({ attempt }) => {
            attempts.push(attempt)
            throw new Error('card declined')
          },
          { retry: retry.fixed(3, 1) },
        ),
      )
      expect(attempts).toEqual([1, 2, 3])
      const failure = { code: 'STEP_FAILED', message: expect.stringContaining('card declined') }
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', attempts: 1, lastFailure: failure })
    })

    it('rethrows a stored step failure on the next run without calling the step', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const errors: Error[] = []
      let calls = 0
      const work = (): never => {
        calls += 1
        throw new TypeError('never')
      }
      await runAll(hf, async (context) => {
        await context.step('charge', work, { retry: retry.none() }).catch((error) => errors.push(error))
        if (context.attempt === 1) throw new Error('once more')
        return context.step('refund', () => 'refunded')
      })
      expect(await job.result()).toBe('refunded')
      expect(calls).toBe(1)
      const [first, second] = errors
      expect(first).toMatchObject({ code: 'STEP_FAILED', details: { step: 'charge' }, cause: { message: 'never' } })
      expect({ ...second, cause: second?.cause }).toEqual({ ...first, cause: first?.cause })
    })

    it('starts no new step on a stopping worker, and releases the job without using an attempt', async () => {
      const hf = await connect()
      const job = await hf.enqueue(task, 1)
      const calls = new Calls()
      const [begun, stopping] = [gate(), gate()]
      const handler: Run = async (context) => {
        for (let index = 0; index < 5; index += 1)
          await context.step(`item:${index}`, async () => {
            calls.names.push(`${index}`)
            if (index !== 2) return
            begun.open()
            await stopping.passed
          })
        return context.attempt
      }
      const worker = await harness().worker(hf, running(handler))
      await begun.passed
      const stopped = worker.stop()
      stopping.open()
      await within(stopped, 'the stop')
      expect(calls.names).toEqual(['0', '1', '2'])
      expect(await hf.get(job.id)).toMatchObject({ state: 'queued', attempts: 0 })
      await runAll(hf, handler)
      expect(await job.result()).toBe(1)
      expect(calls.names).toEqual(['0', '1', '2', '3', '4'])
    })

    it('replays from a given step and copies the checkpoints before it', async () => {
      const hf = await connect()
      const source = await hf.enqueue(task, 1)
      const calls = new Calls()
      const handler: Run = async (context) => {
        const values: unknown[] = []
        for (const name of ['a', 'b', 'c']) values.push(await calls.step(context, name, { at: new Date(5), name }))
        return values
      }
      await runAll(hf, handler)
      const replay = await hf.replay(source.id, { fromStep: 'b', queue: 'other' })
      expect((await hf.steps(replay.id)).map(({ name }) => name)).toEqual(['a'])
      await hf.runUntilEmpty({ ...running(handler), queues: ['other'] })
      expect(await replay.result()).toEqual(await source.result())
      expect(calls.names).toEqual(['a', 'b', 'c', 'b', 'c'])
      const refused = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('it has a, b, c') }
      await expect(hf.replay(source.id, { fromStep: 'd' })).rejects.toMatchObject(refused)
      expect(await codeOf(hf.replay(source.id, { fromStep: 'a', resume: true }))).toBe('INVALID_ARGUMENT')
    })

    it('runs only failed and remaining steps on a replay with resume', async () => {
      const hf = await connect()
      const source = await hf.enqueue(task, 1)
      const calls = new Calls()
      let isDown = true
      const handler: Run = async (context) => {
        await calls.step(context, 'a', 1)
        const charge = (): string => {
          calls.names.push('charge')
          if (isDown) throw new Error('the bank is down')
          return 'charged'
        }
        const charged = await context.step('charge', charge, { retry: retry.none() })
        return [charged, await calls.step(context, 'b', 2)]
      }
      await runAll(hf, handler)
      expect((await hf.get(source.id))?.state).toBe('dlq')
      isDown = false
      const replay = await hf.replay(source.id, { resume: true })
      await runAll(hf, handler)
      expect(await replay.result()).toEqual(['charged', 2])
      expect(calls.names).toEqual(['a', 'charge', 'charge', 'b'])
    })

    it('sends and stores no step data for a job without steps, even on retry', async () => {
      const sent: string[] = []
      const wrap = (backend: Backend): Backend => {
        const call: Backend['call'] = (type, request) => {
          sent.push(`${type} ${JSON.stringify(request)}`)
          return backend.call(type, request)
        }
        return Object.assign(Object.create(backend), { call })
      }
      const hf = await harness().connect({ wrap })
      const job = await hf.enqueue(task, 1)
      await runAll(hf, ({ attempt }) => (attempt === 1 ? Promise.reject(new Error('once more')) : attempt))
      expect(await job.result()).toBe(2)
      expect(sent.filter((text) => /^job\.(note|steps|signal)|"(note|steps|awaits)":/.test(text))).toEqual([])
      expect(await hf.steps(job.id)).toEqual([])
    })

    it('dead-letters a job whose step result is too large, naming the step and the fix', async () => {
      const hf = await harness().connect({ payloadBytesMax: 2_000 })
      const job = await hf.enqueue(task, 1)
      await runAll(hf, (context) => context.step('list', () => 'x'.repeat(3_000)))
      const { lastFailure, state } = (await hf.get(job.id)) ?? {}
      expect([state, lastFailure?.code]).toEqual(['dlq', 'BAD_OUTPUT'])
      expect(lastFailure?.message).toMatch(/^the result of step 'list' \(3002 bytes\).*store it elsewhere/)
      expect(await hf.steps(job.id)).toEqual([])
    })
  })
}
