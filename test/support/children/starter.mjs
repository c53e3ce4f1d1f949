// Opens the store, prints a line, enqueues one job, and runs jobs until it is stopped.
import { connect, holdfast, receivedLine, say } from './store.mjs'

const hf = await connect()
say('opened')
await receivedLine('go')
const { id } = await hf.enqueue('task', null)
say('enqueued', id)
const handler = holdfast.handle(holdfast.defineJob('task'), (_, { jobId }) => say('ran', jobId))
const worker = await hf.worker({ handlers: [handler], poll: 50 })
await receivedLine('stop')
await worker.stop()
await hf.close()
say('stopped')
process.exit()
