// The orders of a shop, in the shapes that a redrive treats differently. Each handler is correct by the manual.
// A `ledger` stands for the external services. It has `append(record)`, and `read(number)` for the records of one order.

export const QUEUES = { order: 'shop', payment: 'shop-payments', hook: 'shop-hooks', parcel: 'shop-parcels' }
const FAILING_CALLS = ['charge', 'invoice', 'express', 'ship', 'refund', 'void', 'withdraw', 'apology', 'mail']

/** Chooses the shape of an order, and how its first calls fail. `random` returns a number from 0 to below 1. */
export function planOrder(number, random) {
  const pick = (...choices) => choices[Math.floor(random() * choices.length)]
  const faults = () => Array.from({ length: pick(0, 0, 0, 1, 2, 2, 3, 4) }, () => pick('down', 'reply lost'))
  const shipping = pick('step', 'step', 'race', 'child')
  return {
    number,
    shipping,
    payment: pick('step', 'job id', 'fallback', 'sub-job', 'sub-job with fallback'),
    onDead: pick('none', 'alert', 'refund'),
    hasBug: pick(false, false, true),
    refundsInCatch: pick(false, true),
    isWorkflow: pick(true, true, false),
    // A customer who cancels only the parcel collects the order in person.
    cancels: pick('nothing', 'order', shipping === 'child' ? 'parcel' : pick('nothing', 'order')),
    repeatsWebhook: pick(false, true),
    faults: Object.fromEntries(FAILING_CALLS.map((call) => [call, faults()])),
  }
}

export function defineShop({ defineJob, retry }) {
  const job = (type, queue, more) => defineJob(type, { queue, retry: retry.fixed(2, 20), ...more })
  const hooks = { alert: job('shop.alert', QUEUES.hook), refund: job('shop.refund', QUEUES.hook) }
  const orders = new Map()
  for (const workflow of [true, false])
    for (const name of ['none', 'alert', 'refund']) {
      const settings = { workflow, onDead: hooks[name], onCancelled: hooks.refund }
      orders.set(`${workflow} ${name}`, job(`shop.order-${orders.size}`, QUEUES.order, settings))
    }
  return {
    ...hooks,
    orders: [...orders.values()],
    jobOf: ({ isWorkflow, onDead }) => orders.get(`${isWorkflow} ${onDead}`),
    payment: job('shop.payment', QUEUES.payment, { workflow: true }),
    parcel: job('shop.parcel', QUEUES.parcel, { workflow: true }),
  }
}

export const keyOf = ({ number }) => `shop-${number}`

/** The shop's webhook, which can be repeated. Returns the first ids of the order and of its parcel. */
export async function placeOrder(hf, shop, plan) {
  const options = { idempotencyKey: keyOf(plan) }
  if (plan.shipping !== 'child') return { order: (await hf.enqueue(shop.jobOf(plan), plan, options)).id }
  const [order, parcel] = await hf.enqueueMany([
    { job: shop.jobOf(plan), input: plan, as: 'order', options },
    { job: shop.parcel, input: plan, options: { ...options, after: ['order'] } },
  ])
  return { order: order.id, parcel: parcel.id }
}

/** The customer calls once, whatever the state of the order. The hooks must do everything else. */
export async function cancelOrder(hf, { number, cancels }, ids, ledger) {
  const answer = await hf.cancel(ids[cancels]).catch((error) => {
    if (error.code !== 'JOB_NOT_FOUND') throw error
    return 'already_terminal'
  })
  ledger.append({ number, call: 'cancel', key: answer })
}

/** `latency` returns a promise for the time that a reply takes. */
export function shopHandlers(holdfast, ledger, latency) {
  const { handle, retry, PermanentError } = holdfast
  const shop = defineShop(holdfast)
  const TRIES = { retry: retry.fixed(2, 20) }
  /** These outlast the planned faults. */
  const SLOW_TRIES = { retry: retry.fixed(5, 150) }

  /** Writes the call to the ledger, and returns its planned fault. */
  function record({ number, faults }, call, key, more) {
    const fault = faults[call][ledger.read(number).filter((each) => each.call === call).length]
    ledger.append({ number, call, key, fault, ...more })
    return fault
  }

  async function send(plan, call, key, more) {
    const fault = record(plan, call, key, more)
    await latency()
    if (fault !== undefined) throw new Error(`${call}: ${fault}`)
  }

  const step = (plan, ctx, call, options = TRIES) => ctx.step(call, ({ key }) => send(plan, call, key), options)

  async function pay(plan, ctx) {
    if (plan.payment === 'job id') return ctx.step('charge', () => send(plan, 'charge', ctx.jobId))
    const charge = plan.payment.startsWith('sub-job')
      ? ctx.invoke('charge', shop.payment, plan)
      : step(plan, ctx, 'charge')
    if (!plan.payment.endsWith('fallback')) return charge
    return charge.catch(async (error) => {
      if (!hasFailed(error)) throw error
      await step(plan, ctx, 'void')
      await step(plan, ctx, 'invoice')
    })
  }

  async function ship(plan, ctx) {
    if (plan.shipping === 'child') return
    if (plan.shipping === 'race') {
      const express = ctx.step('express', ({ key }) => send(plan, 'express', key).then(() => true), SLOW_TRIES)
      if ((await Promise.race([express, ctx.sleep('patience', 200)])) === true) return
      await step(plan, ctx, 'withdraw')
    }
    await step(plan, ctx, 'ship')
  }

  /** The bug is outside of the steps. It is fixed after the first job that has hit it. */
  function hitsBug({ number, hasBug }, { recordId }) {
    if (!hasBug) return false
    ledger.append({ number, call: 'bug', key: recordId })
    return ledger.read(number).find(({ call }) => call === 'bug').key === recordId
  }

  async function fulfil(plan, ctx) {
    await pay(plan, ctx)
    try {
      if (hitsBug(plan, ctx)) throw new PermanentError(`order ${plan.number} hit a bug`)
      await ship(plan, ctx)
    } catch (error) {
      const isOwn = error instanceof PermanentError
      if (!plan.refundsInCatch || !(isOwn || hasFailed(error))) throw error
      // After an error that is not stored, a redrive can see a refund only if its step has finished.
      await step(plan, ctx, 'refund', isOwn ? SLOW_TRIES : TRIES)
      await step(plan, ctx, 'apology')
      throw error
    }
    await step(plan, ctx, 'mail')
  }

  return [
    ...shop.orders.map((order) => handle(order, fulfil)),
    handle(shop.payment, (plan, ctx) => step(plan, ctx, 'charge')),
    handle(shop.parcel, (plan, ctx) => step(plan, ctx, 'ship')),
    handle(shop.refund, ({ id, input }, ctx) => send(input, 'refund', ctx.jobId, { hookOf: id })),
    handle(shop.alert, ({ id, input: { number } }, ctx) => {
      ledger.append({ number, call: 'alert', key: ctx.jobId, hookOf: id })
    }),
  ]
}

const hasFailed = ({ code }) => code === 'STEP_FAILED' || code === 'INVOKE_FAILED'
