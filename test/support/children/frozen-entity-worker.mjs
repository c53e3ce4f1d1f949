// Handles a message, and freezes itself just before it sends the ack. The worker has made its own lease checks by then,
// so only the store can refuse the write. After SIGCONT, it prints the store's result.
import { connectTo, holdfast, openRaw, receivedLine, say } from './store.mjs'

const backend = await openRaw()
const call = backend.call.bind(backend)

async function freezeBeforeAck(type, request) {
  if (type !== 'job.ackAndClaim' || request.acks[0]?.effects === undefined) return call(type, request)
  say('freezing')
  process.kill(process.pid, 'SIGSTOP')
  const reply = await call(type, request)
  say('ack', reply.ackResults[0])
  return reply
}

// A process that froze during another call could hold SQLite's write lock, so calls run one at a time.
let previousCall = Promise.resolve()
backend.call = (type, request) => {
  const reply = previousCall.then(() => freezeBeforeAck(type, request))
  previousCall = reply.catch(() => {})
  return reply
}

const guestBook = holdfast.defineEntity('guest-book', { initial: () => [] })
const handler = holdfast.handleEntity(guestBook, {
  sign: (_, ctx) => {
    ctx.state.push('frozen worker')
    ctx.send(guestBook, 'other', 'sign', null)
    ctx.setTimer('again', '1h', 'sign', null)
  },
})
await connectTo(backend).worker({ handlers: [handler], lease: 1_000, maxBlocked: 0 })
await receivedLine('stop')
