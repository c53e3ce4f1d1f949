// A worker that dead-letters a job, and kills itself just before the store call that the argument names.
import { args, connect, holdfast } from './store.mjs'

const [fatalCall] = args
const { defineJob, handle, PermanentError } = holdfast
const hf = await connect((type) => {
  if (type === fatalCall) process.kill(process.pid, 'SIGKILL')
})
const handler = handle(defineJob('charge'), () => {
  throw new PermanentError('card declined')
})
await hf.worker({ handlers: [handler], poll: 20, reap: '1h' })
