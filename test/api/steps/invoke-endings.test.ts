/** Tests sub-job calls that are still in progress when their attempt is aborted or their handler returns. */
import { connect, defineJob, type HoldfastError, handle, inThread, type JobContext } from 'holdfast'
import { pino } from 'pino'
import { describe, expect, onTestFinished, test } from 'vitest'
import { delay } from '#dist/src/core/clock.js'
import { gate } from '../../support/event.ts'
import { beforeCalls } from '../../support/live-output.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const caller = defineJob<null>('caller')
const PARTS = { queue: 'parts' } as const
const LIMIT_MS = 500

/** Each stage of a call is the nth store call of a type. */
const STAGES = [
  ['the checkpoints are read', 'job.steps', 1],
  ['the start is stored', 'job.update', 1],
  ['the trigger is registered', 'dependency.create', 1],
  ['the sub-jobs are enqueued', 'job.enqueue', 1],
  ['the marker is stored', 'job.update', 2],
  ['the group is checked', 'job.states', 1],
  ['the outputs are read', 'job.states', 1],
] as const

describe.each(STAGES)('while %s', (stage, stalledType, stalledCall) => {
  const isAfterEnqueue = stage === 'the outputs are read'

  /** Runs one caller in virtual time until its store call stalls. */
  async function stall(run: (ctx: JobContext) => unknown, limit: 'timeout' | 'deadline' | null) {
    const [isStalled, mayContinue] = [gate(), gate()]
    let calls = 0
    let hasStarted = false
    const { client, world, process, store, warnings } = virtualClient((store) => ({
      call: beforeCalls((type, request) => {
        if (isAfterEnqueue && Object(request).withOutputs !== true) return undefined
        if (!hasStarted || type !== stalledType || ++calls !== stalledCall) return undefined
        isStalled.open()
        return mayContinue.passed
      })(store).call,
    }))
    const settle = <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
    const limits = { timeout: { timeout: LIMIT_MS }, deadline: { deadline: new Date(process.now() + LIMIT_MS) } }
    const { id } = await settle(client.enqueue(caller, null, { maxAttempts: 1, ...(limit && limits[limit]) }))
    const handler = handle(caller, (_, ctx) => {
      hasStarted = true
      return run(ctx)
    })
    const worker = await settle(client.worker({ handlers: [handler], killGrace: 100 }))
    if (isAfterEnqueue) await settle(client.worker({ handlers: [handle(defineJob('part', PARTS), () => 1)] }))
    await settle(isStalled.passed)
    const finish = async () => {
      await settle(delay(2 * LIMIT_MS, process))
      mayContinue.open()
      await settle(delay(LIMIT_MS, process))
      expect(warnings.filter(({ msg }) => msg.includes('slot is lost'))).toEqual([])
      return (await settle(client.get(id)))?.state
    }
    /** The worker learns of the loss from its next renewal. */
    const loseLease = async () => {
      await settle(store.call('job.cancel', { ids: [id], force: true, retentionMs: 3_600_000 }))
      await settle(delay(15_000, process))
    }
    return { client, id, worker, finish, loseLease }
  }

  test.each([
    ['timeout', 'TIMEOUT', 'dlq'],
    ['deadline', 'DEADLINE_EXCEEDED', 'dlq'],
    ['cancellation', 'JOB_CANCELLED', 'cancelled'],
    ['lost lease', 'LEASE_LOST', 'cancelled'],
    ['shutdown', undefined, 'queued'],
  ] as const)('a %s ends the call without losing the slot', async (cause, code, state) => {
    let thrown: HoldfastError | undefined
    const run = (ctx: JobContext) =>
      ctx.invokeMany('all', 'part', [1, 2], { concurrency: 1, ...PARTS }).catch((error: HoldfastError) => {
        thrown = error
        throw error
      })
    const { client, id, worker, finish, loseLease } = await stall(
      run,
      cause === 'timeout' || cause === 'deadline' ? cause : null,
    )
    if (cause === 'cancellation') void client.cancel(id)
    if (cause === 'lost lease') await loseLease()
    if (cause === 'shutdown') void worker.stop({ deadline: 0 })
    expect([await finish(), thrown?.code]).toEqual([state, code])
  })

  if (!isAfterEnqueue)
    test('a timeout fails a handler that has returned without awaiting a detached call', async () => {
      const options = { concurrency: 1, detached: true, ...PARTS }
      const { finish } = await stall((ctx) => void ctx.invokeMany('all', 'part', [1, 2], options), 'timeout')
      expect(await finish()).toBe('dlq')
    })
})

describe('calls that the handler does not await', () => {
  const MODULE = new URL('../../support/handlers/unawaited-sub-jobs.mjs', import.meta.url)

  async function open() {
    const warnings: { code?: string; steps?: string[] }[] = []
    const logger = pino({ level: 'warn' }, { write: (line: string) => warnings.push(JSON.parse(line)) })
    const hf = await connect('memory:', { logger })
    onTestFinished(() => hf.close({ deadline: 0 }))
    const countParts = async () => (await hf.list(PARTS)).jobs.filter(({ state }) => state !== 'cancelled').length
    return { hf, warnings, countParts, job: await hf.enqueue(caller, null) }
  }

  test.each(['inline', 'thread', 'process'] as const)(
    'stores detached sub-jobs and warns of a failed call: %s',
    async (isolation) => {
      const { hf, job, warnings, countParts } = await open()
      const handler =
        isolation === 'inline'
          ? handle(caller, (await import(MODULE.href)).default)
          : inThread(caller, MODULE, { isolation })
      await hf.runUntilEmpty({ handlers: [handler], queues: ['default'], concurrency: 1 })
      expect([await job.result(), await countParts()]).toEqual(['returned', 3])
      expect(warnings.find(({ code }) => code === 'STEPS_NOT_AWAITED')?.steps).toEqual(['invalid'])
    },
  )

  test('suspends the caller until the enqueue rate limit accepts its detached sub-jobs', async () => {
    const { hf, job, countParts } = await open()
    await hf.setPolicy(PARTS.queue, { enqueueRate: { limit: 2, per: '1h' } })
    const handlers = [
      handle(caller, (_, ctx) => void ctx.invokeMany('all', 'part', [1, 2, 3], { detached: true, ...PARTS })),
    ]
    await hf.runUntilEmpty({ handlers })
    expect([(await hf.get(job.id))?.state, await countParts()]).toEqual(['scheduled', 2])
    await hf.setPolicy(PARTS.queue, { enqueueRate: null })
    await hf.retryNow(job.id)
    await hf.runUntilEmpty({ handlers })
    expect([(await hf.get(job.id))?.state, await countParts()]).toEqual(['completed', 3])
  })
})
