// A consumer whose handler kills the process at the value `crash`, and blocks the event loop at the value `block`.
import { existsSync, writeSync } from 'node:fs'
import { args, connectWithLeaseThread } from '../store.mjs'

const { unblockFile, ...options } = JSON.parse(args[0])
const print = (line) => writeSync(1, `${line}\n`)
const sleeper = new Int32Array(new SharedArrayBuffer(4))

const { hf, threadReady } = await connectWithLeaseThread()
const handler = (events) => {
  print(`handling ${events.map(({ value }) => value).join(',')}`)
  if (events.some(({ value }) => value === 'crash')) process.kill(process.pid, 'SIGKILL')
  if (events.some(({ value }) => value === 'block')) while (!existsSync(unblockFile)) Atomics.wait(sleeper, 0, 0, 10)
}
await hf.stream('orders').consume('billing', handler, { poll: 50, ...options })
await threadReady()
print('ready')
