// Publishes in a step and in a transaction. The input is the URL of the store.
export { setup, transaction } from './books.mjs'

export default async (url, ctx) => {
  ctx.context.url = url
  await ctx.step('plain', () => ctx.publish('orders', 'placed', 1))
  let published
  // SQLite cannot store the event until the transaction has ended.
  await ctx.transaction('book', () => {
    published = ctx.publish('orders', 'placed', 2)
  })
  await published
}
