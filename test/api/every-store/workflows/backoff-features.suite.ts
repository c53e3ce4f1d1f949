/** Tests the durable retries of steps together with the other features that a step can use. */
import { randomBytes } from 'node:crypto'
import {
  defineEntity,
  defineJob,
  defineLimit,
  type Holdfast,
  handle,
  handleEntity,
  type JobContext,
  type ReplayOptions,
  retry,
  Snooze,
  type StepInfo,
} from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { describe, expect, it } from 'vitest'
import { HOUR_MS, HOURLY, hourly, outage, runThroughBackoffs, succeedsIn } from '../../../support/backoffs.ts'
import { BlobFolder, large } from '../../../support/suites/blobs/blob-folder.ts'
import type { HarnessConnectOptions, SuiteContext } from '../../../support/suites/harness.ts'

export function backoffFeaturesSuite({ harness }: SuiteContext): void {
  /** Runs a workflow until its first backoff. */
  async function start(run: (ctx: JobContext) => unknown, options: HarnessConnectOptions = {}) {
    const hf = await harness().connect(options)
    const handlers = [handle(hourly, (_, ctx) => run(ctx))]
    const job = await hf.enqueue(hourly, null)
    await hf.runUntilEmpty({ handlers })
    return { hf, job, handlers, finish: (client = hf) => runThroughBackoffs(harness(), client, { handlers }) }
  }

  describe('live output', () => {
    const entriesOf = async (hf: Holdfast, id: string) =>
      (await hf.liveOutput(id, { withdrawals: true })).entries.map(({ attempt, value, withdrawn }) =>
        withdrawn === undefined ? `${attempt}: ${value}` : `${attempt}: without ${withdrawn}`,
      )
    const emitting = (ctx: JobContext, name: string, tries: number) =>
      ctx.step(name, async (step) => {
        await ctx.emit(`${name}${step.attempt}`)
        return succeedsIn(tries)(step)
      })

    it('withdraws the values of a failed try before its backoff', async () => {
      const { hf, job } = await start((ctx) => emitting(ctx, 'a', 2))
      expect(await entriesOf(hf, job.id)).toEqual(['1: a1', '1: without a'])
    })

    it('repeats no value outside steps after a backoff', async () => {
      const { hf, job, finish } = await start(async (ctx) => {
        await ctx.emit('start')
        await emitting(ctx, 'a', 2)
        await ctx.emit('middle')
        await ctx.step('silent', succeedsIn(3))
        await ctx.emit('end')
      })
      await finish()
      expect(await entriesOf(hf, job.id)).toEqual(['1: start', '1: a1', '1: without a', '1: a2', '1: middle', '1: end'])
    })

    it('repeats no value outside steps while a step polls with Snooze', async () => {
      let polls = 0
      const { hf, job, finish } = await start(async (ctx) => {
        await ctx.emit('start')
        await ctx.step('submit', () => null)
        await ctx.step('poll', async () => {
          await ctx.emit(`poll${++polls}`)
          if (polls < 3) throw new Snooze(HOUR_MS)
        })
        await ctx.emit('end')
      })
      await finish()
      const polled = ['1: poll1', '1: without poll', '1: poll2', '1: without poll', '1: poll3']
      expect(await entriesOf(hf, job.id)).toEqual(['1: start', ...polled, '1: end'])
    })

    it('keeps the values of a branch that continues beside a backoff', async () => {
      const branch = async (ctx: JobContext, name: string, tries: number) => {
        await ctx.emit(`before ${name}`)
        await ctx.step(name, succeedsIn(tries))
        await ctx.emit(`after ${name}`)
      }
      const { hf, job, finish } = await start((ctx) => Promise.all([1, 2, 3].map((n) => branch(ctx, `s${n}`, n))))
      await finish()
      const expected = ['before', 'after'].flatMap((when) => [1, 2, 3].map((n) => `1: ${when} s${n}`))
      expect(await entriesOf(hf, job.id)).toEqual(expected)
    })
  })

  describe('an enqueue in a step', () => {
    const mail = defineJob<number>('mail', { queue: 'mail' })

    it('creates its job once, even if that job is removed during the backoff', async () => {
      const ids: string[] = []
      const { hf, finish } = await start((ctx) =>
        ctx.step('send', async (step) => {
          ids.push((await ctx.enqueue(mail, 1)).id)
          return succeedsIn(3)(step)
        }),
      )
      await hf.purge('mail', { state: 'queued' })
      await finish()
      expect(ids).toEqual([ids[0], ids[0], ids[0]])
      expect((await hf.stats('mail')).total).toBe(0)
    })

    it('is not repeated by a redrive', async () => {
      let isDown = true
      const { hf, job, finish } = await start((ctx) =>
        ctx.step('send', async () => {
          await ctx.enqueue(mail, 1)
          if (isDown) outage()
        }),
      )
      await hf.purge('mail', { state: 'queued' })
      await finish()
      isDown = false
      await hf.redrive(job.id)
      await finish()
      expect((await hf.stats()).counts).toMatchObject({ completed: 1, queued: 0 })
    })
  })

  describe('a named limit in a step', () => {
    const api = defineLimit('api', [{ limit: 1, per: 2.5 * HOUR_MS }])
    const taking = (ctx: JobContext, name: string, tries: string[], lastTry: number) =>
      ctx.step(name, async (step) => {
        await ctx.take(api)
        tries.push(`${name}${step.attempt}`)
        return succeedsIn(lastTry)(step)
      })

    it('is taken by each try, and its wait neither uses a try nor resets the count', async () => {
      const tries: string[] = []
      const startedAt = harness().now()
      const { hf, job, finish } = await start((ctx) => taking(ctx, 'a', tries, 9))
      await finish()
      expect(tries).toEqual(['a1', 'a2', 'a3'])
      expect(harness().now() - startedAt).toBeGreaterThanOrEqual(5 * HOUR_MS)
      expect(await hf.get(job.id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'STEP_FAILED' } })
    })

    it('frees the slot beside the backoff of another step that has used the limit', async () => {
      const tries: string[] = []
      const { job, finish } = await start((ctx) => Promise.all(['a', 'b'].map((name) => taking(ctx, name, tries, 2))))
      await finish()
      expect([await job.result(), tries.sort()]).toEqual([
        [2, 2],
        ['a1', 'a2', 'b1', 'b2'],
      ])
    })
  })

  describe('an entity', () => {
    const cart = defineEntity('cart', { initial: (): unknown[] => [], ...HOURLY })
    const handlers = [
      handleEntity(cart, {
        add: async (tries: number, ctx) => {
          ctx.state.push('asked')
          ctx.state.push(await ctx.step('price', succeedsIn(tries)))
        },
      }),
    ]

    async function stateAfter(...messages: number[]) {
      const hf = await harness().connect()
      const entity = hf.entity(cart, 'k')
      for (const tries of messages) await entity.send('add', tries)
      await runThroughBackoffs(harness(), hf, { handlers })
      return entity.state()
    }

    it('changes its state once, and handles the next message only after the backoffs', async () => {
      expect(await stateAfter(3, 1)).toEqual(['asked', 3, 'asked', 1])
    })

    it('keeps its state if a step fails for good', async () => {
      expect(await stateAfter(1, 9, 2)).toEqual(['asked', 1, 'asked', 2])
    })
  })

  describe('stored values', () => {
    const keys = { old: randomBytes(32), next: randomBytes(32) }
    const codec = encryption({ current: 'old', keys })

    it('shows the error of a failed try only to a client with the codec', async () => {
      const { hf, job } = await start((ctx) => ctx.step('a', outage), { codec })
      const stored = await (await harness().raw()).call('job.steps', { queries: [{ id: job.id, after: 0 }] })
      expect(stored.jobs[0]?.steps).toHaveLength(1)
      expect(JSON.stringify(stored)).not.toContain('is down')
      expect(await hf.steps(job.id)).toMatchObject([{ failure: { message: 'the service is down' } }])
    })

    it('keeps the tries and the backoff through a key rotation', async () => {
      const { job, handlers, finish } = await start((ctx) => ctx.step('a', succeedsIn(2)), { codec })
      const rotating = await harness().connect({ codec: encryption({ current: 'next', keys }) })
      expect(await rotating.reencrypt('old')).toMatchObject({ remaining: 0, unreadable: [] })
      const hf = await harness().connect({ codec: encryption({ current: 'next', keys: { next: keys.next } }) })
      await hf.runUntilEmpty({ handlers })
      expect(await hf.steps(job.id)).toMatchObject([{ outcome: 'open', failure: { message: 'the service is down' } }])
      await finish(hf)
      expect(await hf.result(job.id)).toBe(2)
    })

    it('keeps the blobs of a job through maintenance during its backoffs', async () => {
      const { blobs } = new BlobFolder()
      const { hf, job, finish } = await start(
        async (ctx) => [
          await ctx.step('a', () => large('a')),
          await ctx.step('b', (step) => large(`b${succeedsIn(3)(step)}`)),
        ],
        { blobs, codec },
      )
      await hf.maintain()
      await harness().advance(HOUR_MS)
      await hf.maintain()
      await finish()
      expect(await job.result()).toEqual([large('a'), large('b3')])
    })
  })

  describe('a dead letter', () => {
    async function deadLetter() {
      const tries: StepInfo[] = []
      const started = await start(async (ctx) => {
        await ctx.step('reserve', succeedsIn(2))
        return ctx.step('charge', (step) => (tries.push(step) < 6 ? outage() : 'charged'))
      })
      await started.finish()
      return { ...started, tries }
    }

    it('gives its failed step new tries and the same key in a redrive', async () => {
      const { hf, job, finish, tries } = await deadLetter()
      await hf.redrive(job.id)
      await finish()
      expect(tries.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 1, 2, 3])
      expect(new Set(tries.map(({ key }) => key)).size).toBe(1)
      expect((await hf.stats()).counts.completed).toBe(1)
    })

    it.each<ReplayOptions>([{ resume: false }, { resume: true }, { fromStep: 'charge' }])(
      'gives its failed step new tries in a replay with %j',
      async (options) => {
        const { hf, job, finish, tries } = await deadLetter()
        const replay = await hf.replay(job.id, options)
        await finish()
        expect([await replay.result(), tries.map(({ attempt }) => attempt)]).toEqual(['charged', [1, 2, 3, 1, 2, 3]])
      },
    )

    it.each<ReplayOptions>([{ resume: true }, { fromStep: 'ship' }])(
      'passes no backoff of a parallel step on to a replay with %j',
      async (options) => {
        const { hf, job } = await start((ctx) =>
          Promise.all([
            ctx.step('charge', outage),
            ctx.step('pack', () => 1).then(() => ctx.step('ship', outage, { retry: retry.none() })),
          ]),
        )
        expect(await hf.steps(job.id)).toContainEqual(expect.objectContaining({ name: 'charge', outcome: 'open' }))
        const replay = await hf.replay(job.id, options)
        expect(await hf.steps(replay.id)).toMatchObject([{ name: 'pack' }])
      },
    )

    it('keeps the tries that its enqueue has set in a redrive', async () => {
      const hf = await harness().connect()
      const flow = defineJob('flow', { workflow: true })
      const tries: number[] = []
      const handlers = [handle(flow, (_, ctx) => ctx.step('charge', ({ attempt }) => tries.push(attempt) && outage()))]
      const { id } = await hf.enqueue(flow, null, { maxAttempts: 2 })
      await runThroughBackoffs(harness(), hf, { handlers })
      await hf.redrive(id)
      await runThroughBackoffs(harness(), hf, { handlers })
      expect(tries).toEqual([1, 2, 1, 2])
    })

    it('gives the failed step of its sub-job new tries and the same key in a redrive', async () => {
      const hf = await harness().connect()
      const caller = defineJob('caller', HOURLY)
      const tries: StepInfo[] = []
      const handlers = [
        handle(caller, (_, ctx) => ctx.invoke('pay', hourly, null)),
        handle(hourly, (_, ctx) => ctx.step('charge', (step) => (tries.push(step) < 5 ? outage() : 'charged'))),
      ]
      const { id } = await hf.enqueue(caller, null)
      await runThroughBackoffs(harness(), hf, { handlers })
      await hf.redrive(id)
      await runThroughBackoffs(harness(), hf, { handlers })
      expect(tries.map(({ attempt }) => attempt)).toEqual([1, 2, 3, 1, 2])
      expect(new Set(tries.map(({ key }) => key)).size).toBe(1)
    })
  })

  it('a worker without the option continues after retryNow, and the next wait gets its signal', async () => {
    const run = async (ctx: JobContext) => [
      await ctx.step('charge', succeedsIn(2)),
      await ctx.waitFor('approved', { timeout: '1d' }),
    ]
    const { hf, job } = await start(run)
    const handlers = [handle(defineJob(hourly.type), (_, ctx) => run(ctx))]
    await hf.retryNow(job.id)
    await hf.runUntilEmpty({ handlers })
    await hf.signal(job.id, 'approved', 'yes')
    await hf.runUntilEmpty({ handlers })
    expect(await job.result()).toEqual([2, 'yes'])
  })

  it('a step in a backoff has passed a new guard before it, but not one after it', async () => {
    const { hf, job } = await start((ctx) => ctx.step('charge', succeedsIn(2)))
    const guarded = handle(hourly, async (_, ctx) => [
      await ctx.patched('before'),
      await ctx.step('charge', succeedsIn(2)),
      await ctx.patched('after'),
    ])
    await runThroughBackoffs(harness(), hf, { handlers: [guarded] })
    expect(await job.result()).toEqual([false, 2, true])
  })
}
