// A worker whose inline handler inserts a row in a transaction, and kills the process at the point set by its input.
import books, { transaction } from '../handlers/steps/books.mjs'
import { args, connect, holdfast } from './store.mjs'

const context = {}
const handlers = [holdfast.handle(holdfast.defineJob('task'), books)]
const hf = await connect()
await hf.worker({
  handlers,
  context,
  transaction: (work) => transaction(work, context),
  lease: Number(args[0]),
  poll: 20,
})
