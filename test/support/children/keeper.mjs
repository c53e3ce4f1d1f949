// A worker whose handler blocks the event loop on command: `spin` for a duration, or `spinUntil` a file exists. `wait`
// waits for a line and then tries to write, and `held` waits for the command to block.
// The last argument is the optional lease of the job type. Prints the store calls of the main thread, and the events
// of the worker and the abort signal. The line `freeze` stops the process until it receives SIGCONT.
import { existsSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { block, blockUntil } from '../block.mjs'
import { args, connect, holdfast, receivedLine, say } from './store.mjs'

const { defineJob, handle } = holdfast
const [how, detail, options, isHeld, lease] = args
const threads = []
process.on('worker', (thread) => {
  threads.push(thread)
  thread.once('exit', () => threads.splice(threads.indexOf(thread), 1))
})

const codeOf = (work) =>
  work.then(
    () => 'done',
    ({ code }) => code,
  )
const ways = {
  spin: () => block(Number(detail)),
  spinUntil: () => blockUntil(() => existsSync(detail)),
  wait: async (ctx) => {
    ctx.signal.addEventListener('abort', () => say('signal', ctx.signal.reason.code))
    await receivedLine('write')
    say('progress', await codeOf(ctx.progress('of the child')))
    say('enqueue', await codeOf(ctx.enqueue('other', null)))
  },
}

let callsInFlight = 0
const hf = await connect((type) => {
  // The heartbeat has its own timer, which may be the first to fire after a freeze. It touches no job.
  if (type !== 'worker.heartbeat') say('call', type)
  callsInFlight += 1
  return () => {
    callsInFlight -= 1
  }
})

// A SIGSTOP from outside can land between a clock check and the call that follows it, which no check can prevent. It can
// also land in a write that locks the store. So the process freezes itself, when no call is in flight or about to start.
void receivedLine('freeze').then(async () => {
  while (callsInFlight > 0 || process.getActiveResourcesInfo().includes('Immediate')) await setTimeout(1)
  process.kill(process.pid, 'SIGSTOP')
  say('resumed')
})

const handler = handle(defineJob('task', lease === undefined ? {} : { lease: Number(lease) }), async (_input, ctx) => {
  say('started', ctx.jobId)
  if (isHeld === 'held') await receivedLine('block')
  await ways[how](ctx)
  return 'of the child'
})
const worker = await hf.worker({ handlers: [handler], poll: 20, reap: 40, killGrace: 50, ...JSON.parse(options) })
worker.on('blocked', ({ blockedMs }) => say('blocked', blockedMs))
worker.on('lost', ({ jobId }) => say('lost', jobId))
worker.on('completed', ({ jobId }) => say('completed', jobId))
const keeperIs = async (who) => {
  while ((await hf.health()).leases.keeper !== who) await setTimeout(5)
  say('keeper', who)
}
await keeperIs(JSON.parse(options).maxBlocked === 0 ? 'main' : 'thread')
say('ready')
void receivedLine('terminate').then(async () => {
  await threads[0].terminate()
  await keeperIs('main')
  await keeperIs('thread')
  say('replaced')
})
void receivedLine('exit').then(() => process.exit())
await receivedLine('stop')
await worker.stop()
await hf.close()
say('threads', threads.length)
