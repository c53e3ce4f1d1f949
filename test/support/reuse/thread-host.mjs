/**
 * A thread that runs one entry module after another (see threads.ts). A run ends when its module closes `parentPort` or
 * calls `process.exit()`. The thread then tells its parent that it is idle.
 */
import { syncBuiltinESMExports } from 'node:module'
import threads from 'node:worker_threads'
import { reuseStoreProcess } from './store-process.mjs'

const parent = threads.parentPort
const exitThread = process.exit.bind(process)
const realSetTimeout = globalThis.setTimeout
let runs = 0
const timers = new Set()
let hasTimerFired = false

// Installed once for all runs, because Holdfast keeps the function that it finds when it loads.
globalThis.setTimeout = (callback, ...rest) => {
  const timer = realSetTimeout(
    (...args) => {
      hasTimerFired = true
      timers.delete(timer)
      callback(...args)
    },
    ...rest,
  )
  timers.add(timer)
  return timer
}

reuseStoreProcess()

parent.on('message', async ({ entry, data, port }) => {
  timers.clear()
  hasTimerFired = false
  let isConnected = false
  const post = port.postMessage.bind(port)
  port.postMessage = (message) => {
    isConnected ||= message.kind === 'ready'
    post(message)
  }
  process.exit = () => {
    // A lease thread connects after a timer. It relies on its exit to stop an attempt that is still in progress.
    if (hasTimerFired && !isConnected) exitThread()
    for (const timer of timers) clearTimeout(timer)
    port.close()
  }
  port.once('close', () => {
    for (const timer of timers) clearTimeout(timer)
    parent.postMessage('idle')
  })
  Object.assign(threads, { parentPort: port, workerData: data })
  syncBuiltinESMExports()
  runs += 1
  // The query makes Node evaluate the entry module again. The modules that it imports stay loaded.
  await import(`${entry}?run=${runs}`)
})
