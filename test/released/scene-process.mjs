// The shared parts of scenes that start themselves a second time, as a worker that is killed.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { importFrom } from './import-from.mjs'

const [, script, build, storeUrl, role] = process.argv
export const url = storeUrl
export const isWorker = role === 'worker'
export const importFromRelease = (path) => importFrom(`${build}/dist`, path)

// Stored stack traces would contain the paths of this machine.
Error.stackTraceLimit = 0

let blocked = 0

export function crashPoint() {
  blocked += 1
  return new Promise(() => {})
}

/** Resolves once `count` handlers are at a crash point, and `isStored` confirms their buffered writes. */
export async function untilBlocked(count, isStored = () => true) {
  while (blocked < count || !(await isStored())) await sleep(20)
}

export const crash = () => process.kill(process.pid, 'SIGKILL')

export async function runWorkerUntilKilled() {
  const [, signal] = await once(fork(script, [build, url, 'worker'], { timeout: 60_000 }), 'exit')
  if (signal !== 'SIGKILL') throw new Error('the worker did not reach its crash points')
}
