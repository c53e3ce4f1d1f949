/** Fills a store with large values in every place that can hold one, and in jobs of every state. */
import { randomBytes } from 'node:crypto'
import {
  defineEntity,
  defineEvent,
  defineJob,
  type Holdfast,
  handle,
  handleEntity,
  type JobContext,
  PermanentError,
  retry,
} from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { createMachine } from 'xstate'
import type { Backend } from '#dist/src/backends/backend.js'
import { claimOne } from './protocol.ts'

export const VALUE_BYTES = 400_000
/** Random text, which the archive of Redis cannot compress by much. */
export const LARGE = randomBytes((VALUE_BYTES * 3) / 4).toString('base64')

/** No job becomes due while a test advances the clock. */
const NEVER = '300d'
export const TOPICS = { orders: { partitions: 1 } }
export const STREAM = 'payments'

const event = defineEvent<string>('paid')
const hook = defineJob('hook', { queue: 'unserved' })
const part = defineJob<string, string>('part')
const unserved = defineJob<string, string>('unserved', { queue: 'unserved' })
/** Its input is the name of one of `ENDINGS`, and a large value. */
const workflow = defineJob<readonly [keyof typeof ENDINGS, string], unknown>('workflow', {
  workflow: true,
  retry: retry.fixed(2, NEVER),
  retention: { completed: { count: 1_000 }, dead: { count: 1_000 } },
  onDead: hook,
  onCancelled: hook,
})
const ordered = defineJob<string, unknown>('ordered', { workflow: true, topic: 'orders', key: () => 'customer' })
const failing = defineJob<string>('failing', { retry: retry.fixed(2, NEVER) })
const cart = defineEntity<{ text: string }, { set: string }>('cart', {
  queue: 'carts',
  idle: NEVER,
  initial: () => ({ text: '' }),
})
const machine = defineMachine(
  'reminder',
  createMachine({
    context: { text: LARGE },
    initial: 'waiting',
    states: { waiting: { after: { 25000000000: 'done' } }, done: {} },
  }),
)

function fail(error = new Error('unavailable')): never {
  throw error
}

const ENDINGS = {
  completes: () => LARGE,
  fails: () => fail(new PermanentError('refused')),
  sleeps: (ctx: JobContext) => ctx.sleep('sleep', NEVER),
  waitsForSignal: (ctx: JobContext) => ctx.waitFor('approval', { timeout: NEVER }),
  waitsForEvent: (ctx: JobContext) => ctx.waitForEvent(event, 'unpaid', { timeout: NEVER }),
  // The large result follows the failed try.
  retriesStep: (ctx: JobContext) =>
    Promise.all([
      ctx.step('call', () => fail(), { retry: retry.fixed(2, NEVER) }),
      ctx.step('first', () => 1).then(() => ctx.step('second', () => LARGE)),
    ]),
  invokes: async (ctx: JobContext) => {
    await ctx.invoke('finished', part, LARGE)
    await ctx.invokeMany('open', unserved, [LARGE, LARGE], { concurrency: 1 })
  },
  failsBesideSubJob: (ctx: JobContext) => ctx.invokeMany('failed', part, [LARGE, 'fail']),
}

async function storeValues(ctx: JobContext): Promise<void> {
  await ctx.emit(LARGE)
  await ctx.step('extract', () => LARGE)
}

export const handlers = [
  handle(workflow, ([ending], ctx) => storeValues(ctx).then(() => ENDINGS[ending](ctx))),
  handle(ordered, (_, ctx) => storeValues(ctx).then(() => ctx.sleep('sleep', NEVER))),
  handle(part, (input) => (input === 'fail' ? fail(new PermanentError('refused')) : LARGE)),
  handle(failing, () => fail()),
  handleEntity(cart, { set: (text, ctx) => Object.assign(ctx.state, { text }).text }),
  handleMachine(machine),
]
export const QUEUES = ['default', 'orders', 'carts']

/** Leaves no job that a worker with `handlers` could run. */
export async function storeLargeValues(hf: Holdfast, raw: Backend): Promise<void> {
  const start = (ending: keyof typeof ENDINGS) => hf.enqueue(workflow, [ending, LARGE])
  const endings = Object.keys(ENDINGS) as (keyof typeof ENDINGS)[]
  const jobs = Object.fromEntries(await Promise.all(endings.map(async (name) => [name, (await start(name)).id])))
  const cancelled = await start('invokes')
  // A job that was enqueued by name has none of the hooks of its definition.
  await hf.cancel((await hf.enqueue('workflow', ['completes', LARGE])).id)
  await hf.enqueue(part, LARGE, { after: jobs.sleeps })
  await hf.enqueue(unserved, LARGE, { after: jobs.completes })
  await hf.enqueue(part, LARGE, { delay: NEVER })
  await hf.enqueue(unserved, LARGE, { deadline: Date.now() + 3_600_000 })
  for (const _position of ['head', 'behind']) {
    await hf.enqueue(failing, LARGE, { sequence: 'account' })
    await hf.enqueue(ordered, LARGE)
  }
  await hf.entity(cart, 'customer').send('set', LARGE)
  await durableActor(hf, machine, 'customer').start()
  // The input is small, because findings read whole schedules.
  await hf.schedule('hourly', unserved, 'small', { cron: '0 * * * *', overlap: 'skip' })
  await hf.sendEvent(event, 'settled', LARGE)
  await hf.stream<{ paid: string }>(STREAM).publish('paid', LARGE)
  await hf.runUntilEmpty({ handlers, queues: QUEUES })
  await hf.signal(jobs.sleeps, 'unread', LARGE)
  await hf.cancel(cancelled.id)
  // The worker of one job is busy, and that of the other has died.
  for (const leaseMs of [30 * 86_400_000, 1_000]) {
    await hf.enqueue(unserved, LARGE, { queue: 'abandoned' })
    await claimOne(raw, { queues: ['abandoned'], leaseMs })
  }
}
