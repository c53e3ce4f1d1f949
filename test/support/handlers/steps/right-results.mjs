// Handlers whose effects would go wrong in a later run. They run the same inline and in a thread, so they keep their
// effects in a file. The input names the handler and the file.
import { once } from 'node:events'
import { appendFileSync, readFileSync } from 'node:fs'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { PermanentError, Snooze } from 'holdfast'

export const effectsIn = (file) => readFileSync(file, 'utf8').split('\n').slice(0, -1)

const NO_RETRY = { retry: { kind: 'fixed', attempts: 1, baseMs: 1, capMs: 1, jitter: 0 } }

function shopOf(ctx, file) {
  const note = (effect) => appendFileSync(file, `${effect}\n`)
  const isFirst = (effect) => {
    const hasHappened = effectsIn(file).includes(effect)
    if (!hasHappened) note(effect)
    return !hasHappened
  }
  const step = (name) => ctx.step(name, () => note(name))
  /** Fails the first time that it is called. */
  const flaky = (name, error = Object.assign(new Error('unavailable'), { status: 503 })) =>
    ctx.step(name, () => {
      if (isFirst(`${name} failed`)) throw error
      note(name)
      return name
    })
  const hangs = (name, options) =>
    ctx.step(
      name,
      async ({ signal }) => {
        await ctx.progress('started')
        await setTimeout(60_000, null, { signal })
      },
      options,
    )
  return { note, isFirst, step, flaky, hangs }
}

const compensating =
  (error) =>
  async (_, { step, flaky }) => {
    try {
      await flaky('charge', error)
    } catch (caught) {
      await step('release')
      throw caught
    }
    await step('ship')
  }

/** The card step or sub-job loses, the order falls back to an invoice, and its first shipment fails. */
const fallingBack = (race) => async (ctx, shop) => {
  await race(ctx, shop)
  await shop.step('invoice')
  await shop.flaky('ship', new PermanentError('no carrier'))
}

const fanningOut =
  (later) =>
  async (ctx, { isFirst }) => {
    const inputs = isFirst('listed') ? ['ann', 'bob', 'cyd'] : later
    const results = await ctx.invokeMany('render', 'render', inputs)
    return results.join()
  }

/** The step outlives the handler, and its callback awaits I/O before it throws. */
const abandoning =
  (rethrown) =>
  async (ctx, { note }) => {
    await ctx.step('fails', () => Promise.reject(new PermanentError('no'))).catch(() => null)
    void (async () => {
      try {
        await ctx.step('slow', ({ signal }) => setTimeout(60_000, null, { signal }))
      } catch (error) {
        await setImmediate()
        // Node reports the rejection before this note is written.
        void setImmediate().then(() => note('survived'))
        throw rethrown(error)
      }
    })()
    await ctx.step('done', () => null)
  }

const handlers = {
  compensates: compensating(),
  compensatesSnooze: compensating(new Snooze(1)),
  async fallsBack(ctx, { step, flaky }) {
    const paid = await flaky('card').catch((error) => step('invoice').then(() => error.cause?.status))
    await ctx.sleep('rest', '1h')
    return paid
  },
  async losesByFailing(ctx, { flaky, step }) {
    const failed = flaky('card')
    const slow = ctx.step('slow', () => Promise.allSettled([failed]).then(() => 'slow'))
    const winner = await Promise.race([failed, slow]).catch(() => 'failure')
    await slow
    await step('next')
    await ctx.sleep('rest', '1h')
    return winner
  },
  async awaitsEarlierWait(ctx, { flaky }) {
    const rest = ctx.sleep('rest', '1h')
    const paid = await flaky('card').catch(() => 'unpaid')
    await rest
    return paid
  },
  async triesAgain(ctx, { flaky }) {
    return flaky('card').catch(() => ctx.sleep('pause', '1h').then(() => flaky('card')))
  },
  async all(_, { step, flaky }) {
    await Promise.all([flaky('card'), step('mail')])
    return 'retried'
  },
  async awaitsLater(_, { step, flaky }) {
    const card = flaky('card')
    for (const name of ['mail', 'log']) await step(name)
    return card
  },
  async interrupted(_, { hangs, note }) {
    try {
      return await hangs('upload', NO_RETRY)
    } catch {
      return 'skipped'
    } finally {
      note('finally')
    }
  },

  stepLoses: fallingBack((ctx, { flaky }) => Promise.race([flaky('card'), ctx.sleep('patience', '1m')])),
  branchLoses: fallingBack((ctx, { flaky, step }) =>
    ctx.race([() => flaky('card').then(() => step('capture')), () => ctx.sleep('patience', '1m')]),
  ),
  subJobLoses: fallingBack((ctx) =>
    Promise.race([ctx.invoke('card', 'card', null, { queue: 'unserved' }), ctx.sleep('patience', '1m')]),
  ),
  async loserIsInterrupted(ctx, { isFirst, note }) {
    const charge = ({ signal }) => (isFirst('card began') ? setTimeout(60_000, null, { signal }) : note('card'))
    const card = ctx.step('card', charge)
    await Promise.race([card, ctx.step('cash', () => null)])
    if (ctx.attempt === 1) throw new Error('crash')
    await ctx.step('receipt', () => note('receipt'))
    await card
  },
  async loserGoesOn(ctx, { step }) {
    const cash = step('cash')
    const authorized = ctx.step('authorize', () => cash)
    await ctx.race([() => authorized.then(() => step('capture')), () => cash])
    await authorized
    await step('receipt')
  },
  async loserIsAwaitedAgain(ctx, { step }) {
    const cash = step('cash')
    const authorized = ctx.step('authorize', () => cash)
    let card
    const pay = () => {
      card = (async () => {
        await authorized
        await step('capture')
      })()
      return card
    }
    await ctx.race([pay, () => cash])
    card.catch(() => undefined)
    await authorized
    await step('receipt')
    await card
  },

  forEach(ctx, { note, isFirst }) {
    const mail = (name) =>
      ctx.step(name, () => (name === 'bounces' && isFirst('bounced') ? Promise.reject(new Error('no')) : note(name)))
    if (!isFirst('bug')) return Promise.all(['ann', 'bounces'].map(mail))
    return ctx
      .step('list', () => ['ann', 'bounces'])
      .then((names) => names.forEach(async (name) => void (await mail(name))))
  },
  async missingAwait(_, { step }) {
    void step('mail')
  },
  async failedUnseen(ctx, { step }) {
    void ctx.step('mail', () => Promise.reject(new PermanentError('bounced')))
    for (const name of ['log', 'count']) await step(name)
  },
  async subJob(ctx) {
    ctx.invoke('mail', 'mail', null, { queue: 'unserved' }).catch(() => undefined)
  },
  async forEachAfterWait(ctx, { step }) {
    await Promise.race([ctx.sleep('rest', '1h'), ctx.invoke('job', 'job', null, { queue: 'unserved' })])
    for (const name of ['mail']) void (async () => await step(name))()
  },
  plainTimer: (ctx) => Promise.race([ctx.step('mail', () => setTimeout(20)), Promise.resolve()]),
  async leavesWait(ctx) {
    void ctx.waitFor('stop', { timeout: '1d' })
  },
  leavesLoser: (ctx, { hangs, step }) =>
    Promise.race([hangs('slow'), step('fast'), ctx.invoke('job', 'job', null, { queue: 'unserved' })]),
  leavesSibling: (ctx, { hangs }) =>
    Promise.all([hangs('slow'), ctx.step('fails', () => Promise.reject(new PermanentError('no')))]).catch(() => null),
  /** A rejection of the step would be an unhandled one, which fails the test run. */
  async forEachAfterCatch(ctx, { hangs, step }) {
    await ctx.step('fails', () => Promise.reject(new PermanentError('no'))).catch(() => null)
    void (async () => await hangs('slow'))()
    await step('done')
  },
  async forEachBesideWait(ctx, { hangs }) {
    void (async () => await hangs('slow'))()
    await ctx.race([() => ctx.step('done', () => null)])
  },
  async forEachCallsLate(ctx, { hangs, note }) {
    await ctx.step('fails', () => Promise.reject(new PermanentError('no'))).catch(() => null)
    void (async () => {
      await setImmediate()
      note('late')
      await hangs('slow')
    })()
  },
  forEachCleansUpSlowly: abandoning((error) => error),
  forEachWrapsError: abandoning((cause) => new Error('upload failed', { cause })),
  async siblingCleansUp(ctx, { hangs, note }) {
    const upload = async () => {
      try {
        await hangs('slow')
      } finally {
        note('finally')
      }
    }
    await Promise.all([upload(), ctx.step('fails', () => Promise.reject(new PermanentError('no')))]).catch(() => null)
  },
  /** Holdfast cannot see the error, so this looks like a `Promise.all` that nobody awaits. */
  catchesOwnError: (_, { step }) => Promise.all([step('mail'), Promise.reject(new Error('own'))]).catch(() => null),
  settlesOwnError: (_, { step }) =>
    Promise.allSettled([step('mail'), Promise.reject(new Error('own'))]).then(() => null),
  leavesEarlierLoser(ctx, { step }) {
    const booking = (async () => void (await ctx.invoke('job', 'job', null, { queue: 'unserved' })))()
    return ctx.race([() => booking, () => step('fast')])
  },
  leavesSiblingOfTimeout(ctx) {
    const approve = async () => (await ctx.waitFor('approved', { timeout: '1d' })) ?? Promise.reject(new Error('late'))
    return Promise.all([approve(), ctx.invoke('job', 'job', null, { queue: 'unserved' })]).catch(() => null)
  },

  inputsMoved: fanningOut(['bob', 'cyd', 'dan']),
  inputsFewer: fanningOut(['ann', 'bob']),
  inputsChanged: fanningOut(['ann (eu)', 'bob (eu)', 'cyd']),

  async timedName(ctx, { step }) {
    await step(`charge ${Date.now()}`)
    await ctx.sleep('rest', '1h')
  },
  async storedTime(ctx, { isFirst }) {
    const lanes = isFirst('ordered') ? ['a', 'b'] : ['b', 'a']
    for (const lane of lanes) {
      await ctx.step(`poll ${await ctx.step(`now ${lane}`, () => Date.now())}`, () => null)
      await ctx.sleep(`rest ${lane}`, '1h')
    }
  },

  async returnsLate(ctx, { step, isFirst }) {
    const stopped = async () => (await ctx.waitFor('stop', { timeout: '7d' })) ?? 'timed out'
    const winner = await Promise.race([stopped(), step('work').then(() => 'saved')])
    if (isFirst('saving')) await once(ctx.signal, 'abort')
    await setTimeout(150)
    return winner
  },
}

export default ({ name, file }, ctx) => handlers[name](ctx, shopOf(ctx, file))
