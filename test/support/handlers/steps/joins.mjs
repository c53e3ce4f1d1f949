// Enqueues, publishes and sends an event inside `ctx.transaction`, without awaiting the calls.
import { defineEvent } from 'holdfast'
import { transaction as inTransaction } from './books.mjs'

export { setup } from './books.mjs'

export const paid = defineEvent('paid')

/** better-sqlite3 is synchronous, so it is wrapped as the asynchronous libraries wrap it. */
export function transaction(work, context) {
  const wrap = (db) => ({ dialect: 'sqlite', execute: async (text, values) => db.prepare(text).all(values) })
  return inTransaction((db) => work(db.exec && !context.isSynchronous ? wrap(db) : db), context)
}

export default ({ url, isSynchronous, isMany, failsOnce, failure }, ctx) => {
  Object.assign(ctx.context, { url, isSynchronous })
  let calls = 0
  return ctx.transaction('book', () => {
    calls += 1
    const options = { queue: 'shipping' }
    if (isMany) void ctx.enqueueMany([1, 2].map(() => ({ job: 'ship', input: 'order', options })))
    else void ctx.enqueue('ship', 'order', options)
    void ctx.sendEvent(paid, 'order', 100)
    // The stream does not exist yet.
    if (calls > 1 || !failsOnce) void ctx.publish('orders', 'placed', 'order')
    if (failure === 'invalid call') void ctx.enqueue('ship', 'order', { delay: 'never' })
    if (failure === 'throws' || (failsOnce && calls === 1)) throw new Error('declined')
  })
}
