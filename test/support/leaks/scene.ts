/** A store in which the hidden queue is linked to the visible one in every way, and every private text has a mark. */
import {
  defineEntity,
  defineJob,
  type Holdfast,
  handle,
  handleEntity,
  type JobContext,
  type JobId,
  retry,
} from 'holdfast'
import { defineMachine, durableActor, handleMachine } from 'holdfast/xstate'
import { createMachine, fromPromise } from 'xstate'
import { eventually } from '../event.ts'
import { announce, heartbeatOf } from '../protocol.ts'
import type { Harness } from '../suites/harness.ts'

/** In every name, key, value and error of the hidden queues. It has no digit, which an error group would mask. */
export const HIDDEN_MARK = 'classified'
/** In the values of the job types in `REDACTED_TYPES`. */
export const REDACTED_MARK = 'cardnumber'
/** In inputs, outputs and the paths of URLs. */
export const INPUT_MARK = 'confidential'
export const REDACTED_TYPES = ['pay', 'wallet', 'payment']
export const VISIBLE_QUEUES = ['orders', 'shipments', 'events']
export const HIDDEN_QUEUE = `${HIDDEN_MARK}-queue`

const H = HIDDEN_MARK
const WEBHOOK_ERROR = `POST https://hooks.example/services/${INPUT_MARK} failed`
const visible = { queue: 'orders', retry: retry.none() }
const hidden = { queue: HIDDEN_QUEUE, retry: retry.none() }
const marked = (mark: string, name: string) => ({
  label: mark,
  metadata: { note: mark },
  idempotencyKey: `${mark}-${name}`,
  concurrencyKey: mark,
})
const failWith = (message: string) => (): never => {
  throw new Error(message, { cause: new Error(message) })
}

const hiddenHook = defineJob<unknown>(`${H}-hook`, hidden)
const visibleHook = defineJob<unknown>('refund', visible)
const hiddenFailing = defineJob<unknown>(`${H}-failing`, { ...hidden, onDead: visibleHook })
const hiddenUnhandled = defineJob<unknown>(`${H}-unhandled`, hidden)
const hiddenCaller = defineJob<string>(`${H}-caller`, hidden)
const hiddenEntity = defineEntity<null, { ask: null }>(`${H}-entity`, { ...hidden, initial: () => null })
const failing = defineJob<unknown>('post', visible)
const succeeding = defineJob<unknown>('pack', visible)
const mail = defineJob<null>('mail', visible)
const hooked = defineJob<unknown>('reserve', { ...visible, onDead: hiddenHook })
const caller = defineJob<string>('checkout', visible)
const retried = defineJob<string>('retried', { queue: 'orders', retry: retry.fixed(2, '1h') })
const pay = defineJob<unknown>('pay', { ...visible, onDead: visibleHook })
const wallet = defineEntity<{ card: string }, { add: string }>('wallet', { ...visible, initial: () => ({ card: '' }) })
const paying = { invoke: { src: fromPromise(async () => failWith(`${REDACTED_MARK} ${WEBHOOK_ERROR}`)()) } }
const payment = defineMachine(
  'payment',
  createMachine({ id: 'payment', initial: 'paying', states: { paying } }),
  visible,
)

function handlersFor(hf: Holdfast, failedId: () => JobId) {
  const calls: Readonly<Record<string, (ctx: JobContext) => Promise<unknown>>> = {
    invoke: (ctx) => ctx.invoke('call', hiddenFailing, H),
    many: (ctx) => ctx.invokeMany('call', hiddenFailing, [H, H, H, H, H, H, H]),
    nested: (ctx) => ctx.invoke('call', caller, 'invoke'),
    wrapped: (ctx) => ctx.invoke('call', hiddenFailing, H).catch((cause) => Promise.reject(new Error('no', { cause }))),
    ask: (ctx) => ctx.ask('call', hiddenEntity, H, 'ask', null),
    result: (ctx) => ctx.step('read', () => hf.result(failedId()), { retry: retry.none() }),
    open: (ctx) => ctx.invoke('call', hiddenUnhandled, H, { concurrencyKey: H }),
    nestedOpen: (ctx) => ctx.invoke('call', caller, 'open'),
  }
  const call = (name: string, ctx: JobContext) => calls[name]?.(ctx)
  const report = async (ctx: JobContext, mark: string): Promise<void> => {
    await ctx.step('load', () => mark)
    await ctx.emit(mark)
  }
  const failLoudly = (mark: string) => async (_input: unknown, ctx: JobContext) => {
    await report(ctx, mark)
    ctx.log.info({ mark }, mark)
    await ctx.progress(mark)
    failWith(mark)()
  }
  const handlers = [
    handle(caller, call),
    handle(mail, (_input, ctx) => ctx.step('send', failWith(WEBHOOK_ERROR), { retry: retry.fixed(2, '1h') })),
    handle(retried, (_input, ctx) =>
      hf.result(failedId()).catch((error: unknown) => {
        ctx.log.warn({ url: WEBHOOK_ERROR }, WEBHOOK_ERROR)
        throw error
      }),
    ),
    handle(failing, failWith(WEBHOOK_ERROR)),
    handle(succeeding, (_input, ctx) => report(ctx, INPUT_MARK).then(() => INPUT_MARK)),
    handle(hooked, (_input, ctx) => report(ctx, 'reserved').then(failWith('out of stock'))),
    handle(visibleHook, () => {}),
    handle(pay, failLoudly(REDACTED_MARK)),
    handleEntity(wallet, { add: (card, ctx) => void Object.assign(ctx.state, { card }) }),
    handleMachine(payment),
    handle(hiddenFailing, failLoudly(H)),
    handle(hiddenHook, failWith(H)),
    handle(hiddenCaller, (type, ctx) => ctx.invokeMany(H, type, [1, 2], { queue: 'orders', concurrency: 1 })),
    handleEntity(hiddenEntity, { ask: failWith(H) }),
  ]
  return { handlers, callNames: Object.keys(calls) }
}

/** A worker of both queues, whose heartbeat has every field that names a queue or a job type. */
const sharedWorker = (hiddenId: JobId) => {
  const types = ['pack', 'post', hiddenFailing.type]
  const shortage = { resource: 'gpu', reservedFor: hiddenFailing.type, heldBy: [hiddenId] }
  const error = { code: H.toUpperCase(), message: H }
  return heartbeatOf('shared', {
    queues: ['orders', HIDDEN_QUEUE],
    topics: [`${H}-topic`],
    types,
    queueTypes: [{ queue: HIDDEN_QUEUE, type: `${H}-twin` }],
    unreadableTypes: [hiddenFailing.type],
    blobErrors: [{ type: hiddenFailing.type, message: H, isPostponed: true }],
    pools: [{ types, kind: 'thread', size: 1, running: 0, limit: 1 }],
    limitedHandlers: types.map((type) => ({ type, running: 0, needs: { gpu: 1 }, shortage })),
    problems: [
      { kind: 'type_skipped', type: hiddenFailing.type, text: `leaves ${hiddenFailing.type} jobs`, error },
      { kind: 'load_failed', type: hiddenFailing.type, text: `failed to load ${hiddenFailing.type}`, error },
      { kind: 'unhealthy', text: 'fails its health check', error },
      {
        kind: 'load_failed',
        type: 'post',
        text: 'failed to load post',
        error: { code: 'DOWN', message: WEBHOOK_ERROR },
      },
    ],
  })
}

export async function buildScene(harness: Harness): Promise<Holdfast> {
  const hf = await harness.connect({ topics: { [`${H}-topic`]: { partitions: 1 }, shipments: { partitions: 1 } } })
  const { id: failedId } = await hf.enqueue(hiddenFailing, H, marked(H, 'first'))
  const { handlers, callNames } = handlersFor(hf, () => failedId)
  const { id: pendingId } = await hf.enqueue(hiddenUnhandled, H, marked(H, 'pending'))
  const { id: postId } = await hf.enqueue(failing, INPUT_MARK)
  const { id: packId } = await hf.enqueue(succeeding, INPUT_MARK)
  await Promise.all([
    ...callNames.map((name) => hf.enqueue(caller, name)),
    ...['post', 'unhandled'].map((type) => hf.enqueue(hiddenCaller, type)),
    hf.enqueue(retried, ''),
    hf.enqueue(hooked, null),
    hf.enqueue(mail, null),
    hf.enqueue(pay, REDACTED_MARK, marked(REDACTED_MARK, 'pay')),
    hf.enqueue(succeeding, null, { after: failedId }),
    hf.enqueue(succeeding, null, { after: pendingId }),
    hf.enqueue(hiddenUnhandled, H, { after: packId }),
    hf.entity(wallet, REDACTED_MARK).send('add', `${REDACTED_MARK} ${INPUT_MARK}`),
    durableActor(hf, payment, 'first').start(undefined),
    hf.enqueue(`${H}-ordered`, H, { topic: `${H}-topic`, key: H }),
    hf.enqueue('ship', INPUT_MARK, { topic: 'shipments', key: 'a' }),
    hf.schedule(`${H}-schedule`, hiddenUnhandled, H, { every: '1d' }),
    hf.schedule('nightly', succeeding, INPUT_MARK, { every: '1d' }),
    hf.pause(HIDDEN_QUEUE, { key: `${H}-paused`, reason: H }),
    ...[`${H}-stream`, 'events'].map((name) => hf.stream(name).publish('placed', INPUT_MARK)),
  ])
  await hf.runUntilEmpty({ handlers })
  await hf.replay(postId, { queue: HIDDEN_QUEUE })
  const { id: movedId } = await hf.enqueue('moved', null, { queue: HIDDEN_QUEUE })
  await hf.cancel(movedId)
  await hf.replay(movedId, { queue: 'orders' })
  await hf.enqueue(succeeding, null)
  await hf.stream(`${H}-stream`).consume(H, failWith(H), { retry: retry.none() })
  await hf.stream('events').consume('mailer', failWith(WEBHOOK_ERROR), { retry: retry.none() })
  const hasProblems = async () => (await hf.workers()).filter(({ problems }) => problems).length === 2
  await eventually(hasProblems, 'both consumers report their errors')
  await announce(await harness.raw(), [sharedWorker(failedId)])
  return hf
}
