/**
 * A thread in a handler process that kills the process when its parent has died. The process's main thread cannot
 * notice that while a handler is in an endless loop or a native call. Where process groups exist, the programs that
 * handlers started are killed too. `handler-process.ts` starts it.
 */
import { parentPort, workerData } from 'node:worker_threads'
import { endDetachedPrograms, endGroup, type RunningAttempt } from './process-group.ts'

const POLL_MS = 500

const { parent } = workerData as { readonly parent: number }
let attempt: RunningAttempt | null = null
parentPort?.once('message', (message: RunningAttempt) => {
  attempt = message
})

setInterval(() => {
  if (process.ppid === parent) return
  endDetachedPrograms(attempt)
  if (!endGroup()) process.kill(process.pid, 'SIGKILL')
}, POLL_MS)
