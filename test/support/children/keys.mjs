// Enqueues many jobs concurrently with a few idempotency keys, and prints the id returned for each key.
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const [count, keys] = args.map(Number)
const task = holdfast.defineJob('task')
const hf = await connect()
say('ready')
await receivedLine('go')
const answers = await Promise.all(
  Array.from({ length: count }, async (_, index) => {
    const key = `k${index % keys}`
    const { id } = await hf.enqueue(task, index, { idempotencyKey: key })
    return [key, id]
  }),
)
say('answers', JSON.stringify([...new Set(answers.map((pair) => pair.join(' ')))]))
await hf.close()
process.exit()
