// Handlers that meet an error tracker, a semaphore or a callback that outlives them. A worker runs them in one thread.
import { setImmediate } from 'node:timers/promises'
import { defineEntity, defineEvent, defineLimit, PermanentError, retry } from 'holdfast'

export const quota = defineLimit('quota', [{ limit: 100, per: '1h' }])
const spare = defineLimit('spare', [{ limit: 100, per: '1h' }])
export const paid = defineEvent('paid')
export const counter = defineEntity('counter', { initial: () => ({ count: 0 }) })

const mail = (ctx, text) => ctx.enqueue('mail', text, { queue: 'mail' })
const fail = () => {
  throw new PermanentError('bounced')
}

function gate() {
  let open
  const passed = new Promise((resolve) => {
    open = resolve
  })
  return { open, passed }
}

/** Like `p-limit`, it frees a place when the promise of the task settles. */
function limiter(places) {
  let free = places
  const waiting = []
  return async (task) => {
    if (free-- <= 0) await new Promise((resolve) => waiting.push(resolve))
    try {
      return await task()
    } finally {
      free += 1
      waiting.shift()?.()
    }
  }
}

const limit = limiter(1)
const callbacks = []
let tries = 0

/** Runs `work` when the job `runsCallbacks` runs. Nobody holds the promise. */
async function later(work) {
  const [started, ended] = [gate(), gate()]
  callbacks.push({ started, ended })
  await started.passed
  try {
    await work()
  } finally {
    ended.open()
  }
}

const writeLater = (ctx) => [later(() => mail(ctx, 'late')), later(() => ctx.publish('orders', 'late', null))]

const BEFORE_TAKE = {
  step: (ctx) => ctx.step('a', () => 1),
  take: (ctx) => ctx.take(spare),
  steps: (ctx) => Promise.all([ctx.step('a', () => 1), ctx.step('b', () => 2)]),
  caught: (ctx) => ctx.step('a', fail).catch(() => null),
  chained: (ctx) =>
    ctx
      .step('a', () => 1)
      .then(() => ctx.step('b', () => 2))
      .finally(() => null),
  race: (ctx) => ctx.race([() => ctx.step('a', () => 1), () => ctx.sleep('b', '1h')]),
  takes: (ctx) => Promise.all([ctx.take(spare), ctx.take(spare, { key: 'other' })]),
}

const HANDLERS = {
  async leavesFailedStep(ctx) {
    const heard = gate()
    // It inspects the promise, which must not count as awaiting it.
    process.once('unhandledRejection', (_, promise) => heard.open(promise.constructor.name))
    void (async () => await ctx.step('mail', fail))()
    await heard.passed
  },

  async takes(ctx, { after, hasPermit }) {
    const before = BEFORE_TAKE[after](ctx)
    await before
    // A step that has finished in parallel is awaited in the same way.
    if (after === 'step') await before
    // A semaphore with a free permit needs neither I/O nor a timer.
    if (hasPermit) await Promise.resolve()
    try {
      await ctx.take(quota)
    } finally {
      await mail(ctx, hasPermit ? `released after ${after}` : 'not suspended')
    }
  },

  async takesWithPermit(ctx, { place }) {
    const acquire = async () => await Promise.resolve()
    if (place === 'race') await ctx.race([() => ctx.step('a', () => 1).then(acquire)])
    if (place === 'catch') await ctx.step('a', fail).catch(acquire)
    if (place === 'beside') {
      const loading = ctx.step('a', () => 1)
      await acquire()
      await loading
    }
    try {
      await ctx.take(quota)
    } finally {
      await mail(ctx, place)
    }
  },

  async announces(ctx) {
    const order = { id: 1 }
    const placed = ctx.publish('orders', 'placed', order, { key: 'a' })
    order.id = 2
    const places = [await placed]
    for (const key of ['a', 'a', 'b']) places.push(await ctx.publish('orders', 'placed', order, { key }))
    const { deduplicated } = await ctx.sendEvent(paid, 'a', null)
    const count = await ctx.ask('count', counter, 'a', 'add', null)
    await ctx.waitFor('go', { timeout: '1d' })
    const ship = async ({ attempt }) => {
      await ctx.publish('orders', 'shipping', null, { key: 'a' })
      await ctx.publish('orders', 'try', attempt, { key: 'a' })
      if (attempt < 2) throw new Error('the carrier is down')
    }
    await ctx.step('ship', ship, { retry: retry.fixed(2, 1) })
    return { places, deduplicated, count }
  },

  /** The callbacks of the first run finish in time, and those of the second run are late. */
  async repeatsLate(ctx) {
    let isFirstRun = false
    const write = () => Promise.all([mail(ctx, 'once'), ctx.publish('orders', 'once', null)])
    await ctx.step('a', () => {
      isFirstRun = true
    })
    await write()
    if (isFirstRun) await write()
    else for (let count = 0; count < 2; count += 1) void later(write)
    await ctx.waitFor('go', { timeout: '1d' })
  },

  returns: (ctx) => void writeLater(ctx),
  returnsFromStep: (ctx) => ctx.step('a', () => void writeLater(ctx)),
  async outrunsSleep(ctx) {
    await Promise.race([ctx.step('a', () => 1), ctx.sleep('b', '1h')])
    void writeLater(ctx)
  },
  throws(ctx) {
    void writeLater(ctx)
    fail()
  },
  catchesStep: (ctx) => ctx.step('a', () => HANDLERS.throws(ctx)).catch(() => null),
  winsRace: (ctx) => ctx.race([() => Promise.all(writeLater(ctx)), () => null]),
  async outrunsStep(ctx) {
    const [running, failing] = [gate(), gate()]
    const slow = ctx.step('slow', () => {
      running.open()
      return failing.passed
    })
    void writeLater(ctx)
    await Promise.race([slow, ctx.step('fast', () => running.passed)])
  },

  callsEverything(ctx) {
    const calls = [
      () => ctx.progress(1),
      () => ctx.emit(1),
      () => ctx.parents(),
      () => ctx.tempDir(),
      () => ctx.take(quota),
      () => ctx.patched('a'),
      () => ctx.enqueue('mail', null, { priority: 'no number' }),
    ]
    for (const call of calls) void later(call)
  },
  /** The call fails before the return, and Node reports the rejection after it. */
  async enqueuesNonsense(ctx) {
    void (async () => await ctx.enqueue('mail', null, { priority: 'no number' }))()
  },

  async runsCallbacks() {
    for (const { started, ended } of callbacks.splice(0)) {
      started.open()
      await ended.passed
    }
    await setImmediate()
    return 'alive'
  },

  firstSuccess: (ctx) =>
    Promise.any([ctx.step('a', fail), ctx.step('b', () => 'b'), ctx.step('c', () => gate().passed)]),

  sharesLimiter(ctx, { failsAt }) {
    const send = (index) => (index === failsAt ? fail() : index)
    return Promise.all([0, 1, 2].map((index) => ctx.step(`send:${index}`, () => limit(() => send(index)))))
  },

  async abandonsBranch(ctx) {
    const [reserving, failed] = [gate(), gate()]
    const order = async () => {
      await ctx.step('reserve', () => {
        reserving.open()
        return failed.passed
      })
      await ctx.step('ship', () => mail(ctx, 'shipped'))
    }
    const check = async () => {
      tries += 1
      if (tries % 2 === 0) return
      await reserving.passed
      void setImmediate()
        .then(() => setImmediate())
        .then(() => failed.open())
      throw new Error('503')
    }
    await Promise.all([check(), order().catch(() => mail(ctx, 'refund'))])
  },
}

/** A batch has one job. */
export default (input, ctx) => HANDLERS[input.name ?? input[0].input.name](ctx, input)
