/**
 * Lets the SQLite stores of a reused thread share one process, one after the other. A store's process accepts another
 * `open` after `close`, and ends only with its input.
 */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'

const { spawn } = childProcess
let idle = null

/** Returns the part of `ChildProcess` that the store uses. Ending its input gives the process back. */
function borrow(child) {
  const borrowed = new EventEmitter()
  const { pid, stdin, stdout, stderr } = child
  const onClose = (...status) => borrowed.emit('close', ...status)
  child.on('close', onClose)
  const end = () => {
    child.off('close', onClose)
    for (const output of [stdout, stderr]) output.removeAllListeners('data')
    idle = child
    onClose(0, null)
  }
  return Object.assign(borrowed, { pid, stdout, stderr, stdin: { on() {}, write: (bytes) => stdin.write(bytes), end } })
}

export function reuseStoreProcess() {
  childProcess.spawn = (command, args, options) => {
    if (!args.includes('sqlite-process')) return spawn(command, args, options)
    const isAlive = idle?.exitCode === null && idle.signalCode === null
    const child = isAlive ? idle : spawn(command, args, options)
    idle = null
    if (!isAlive) child.stdin.on('error', () => {})
    return borrow(child)
  }
  syncBuiltinESMExports()
}
