/**
 * Lets the SQLite stores of a reused thread share one process, one after the other. A store's process accepts another
 * `open` after `close`, and ends only with its input.
 */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'

const CHANNEL = 3
const { spawn } = childProcess
let idle = null

/** Returns the part of `ChildProcess` that the store uses. Ending its input gives the process back. */
function borrow(child) {
  const borrowed = new EventEmitter()
  const { pid, stderr } = child
  const channel = child.stdio[CHANNEL]
  const onClose = (...status) => borrowed.emit('close', ...status)
  child.on('close', onClose)
  const end = () => {
    child.off('close', onClose)
    for (const output of [channel, stderr]) output.removeAllListeners('data')
    idle = child
    onClose(0, null)
  }
  const lent = {
    on(event, listener) {
      if (event === 'data') channel.on(event, listener)
      return lent
    },
    write: (bytes) => channel.write(bytes),
    end,
  }
  return Object.assign(borrowed, { pid, stderr, stdio: { [CHANNEL]: lent }, kill: (signal) => child.kill(signal) })
}

export function reuseStoreProcess() {
  childProcess.spawn = (command, args, options) => {
    // The process of release 2.0.0 has no channel, and is not reused.
    if (!args.includes('sqlite-process') || options.stdio?.[CHANNEL] === undefined) return spawn(command, args, options)
    const isAlive = idle?.exitCode === null && idle.signalCode === null
    const child = isAlive ? idle : spawn(command, args, options)
    idle = null
    if (!isAlive) child.stdio[CHANNEL].on('error', () => {})
    return borrow(child)
  }
  syncBuiltinESMExports()
}
