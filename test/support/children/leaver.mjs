// Uses a store, closes it, and must then exit by itself. Prints any uncaught error.
import { importBuilt } from './built.mjs'

const { connect, defineJob, handle, inThread } = await importBuilt('index')
const [, , url, namespace, how] = process.argv
const say = (...words) => process.stdout.write(`${words.join(' ')}\n`)

process.on('unhandledRejection', (error) => say('unhandled', error))
process.on('uncaughtException', (error) => say('unhandled', error))

const task = defineJob('task')
/** Waits for several poll intervals without keeping the process alive. */
const unseenWait = () =>
  new Promise((resolve) => {
    setTimeout(resolve, 300).unref()
  })

/** Closes when the handler that `start` is given has waited. */
async function busy(start) {
  const hf = await connect(url, { namespace })
  await new Promise((resolve, reject) => {
    start(hf, () => unseenWait().then(resolve)).catch(reject)
  })
  await hf.close()
}

const ways = {
  'busy worker': () =>
    busy(async (hf, handler) => {
      await hf.enqueue(task, null)
      await hf.worker({ handlers: [handle(task, handler)], concurrency: 1, poll: 20 })
    }),
  'busy consumer': () =>
    busy(async (hf, handler) => {
      await hf.stream('orders').publish('made', null)
      await hf.stream('orders').consume('billing', handler, { from: 'start' })
    }),
  /** The server is absent or responds too late. */
  absent: () =>
    connect(url, { namespace, callDeadline: 700 }).then(
      () => say('connected'),
      ({ code, retryable, message }) => say('rejected', code, retryable, message),
    ),
  producer: async () => {
    const hf = await connect(url, { namespace })
    const { id } = await hf.enqueue(task, null)
    await hf.close()
    say('enqueued', id)
  },
  /** A worker that has run handlers in every isolation mode. It is restarted once before its final stop. */
  everywhere: async () => {
    const hf = await connect(url, { namespace })
    const module = new URL('../handlers/conformance.mjs', import.meta.url)
    const handlers = [
      handle(task, ({ value }) => value),
      inThread(defineJob('thread'), module),
      inThread(defineJob('process'), module, { isolation: 'process' }),
      inThread(defineJob('passing'), module, { isolation: 'process', idleTimeout: 20, maxJobsPerThread: 1 }),
    ]
    for (const round of [1, 2]) {
      const worker = await hf.worker({ handlers, concurrency: 2 })
      for (const type of ['task', 'thread', 'process', 'passing']) {
        const job = await hf.enqueue(type, { act: 'echo', value: `${type} ${round}` })
        say(await job.result())
      }
      await worker.stop()
    }
    await hf.close()
  },
  /** A worker that stops on command. */
  worker: async () => {
    const hf = await connect(url, { namespace })
    const worker = await hf.worker({ handlers: [handle(task, () => say('ran'))] })
    const stop = new Promise((resolve) => {
      process.stdin.once('data', resolve)
    })
    say('ready')
    await stop
    process.stdin.destroy()
    const before = performance.now()
    await worker.stop({ deadline: 2_000 })
    say('stopped', performance.now() - before)
    await hf.close()
  },
}
await ways[how]()
say('closed', performance.now())
process.on('exit', () => say('exit', performance.now()))
