// Starts and controls child processes that run child.mjs. The run fails if a child exits early.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'

const CHILD = fileURLToPath(new URL('./child.mjs', import.meta.url))
const STOP_WITHIN_MS = 15_000

export class Child {
  constructor(process_) {
    this.process = process_
    this.stopping = false
    /** The number of handlers that the process has run. */
    this.done = 0
    this.failed = once(process_, 'exit').then(([code]) => {
      if (!this.stopping) throw new Error(`a benchmark child process exited unexpectedly with code ${code}`)
    })
    this.failed.catch(() => {})
    process_.on('message', (message) => {
      if (message.done === undefined) return
      this.done = message.done
    })
  }

  static async start(role, moduleName, options) {
    const { url, scenario, concurrency, payloadBytes, keepCompleted } = options
    const plain = JSON.stringify({ url, scenario, concurrency, payloadBytes, keepCompleted })
    // Linux divides the CPU between sessions before it divides it between their processes, and every PostgreSQL
    // connection is a session. Workers in one session would share the CPU time of one connection, and stall for seconds.
    const child = new Child(fork(CHILD, [role, moduleName, plain], { detached: true }))
    await Promise.race([once(child.process, 'message'), child.failed])
    return child
  }

  send(message) {
    this.process.send(message)
  }

  async stop() {
    this.stopping = true
    if (this.process.exitCode !== null) return
    const timer = setTimeout(() => this.process.kill('SIGKILL'), STOP_WITHIN_MS)
    const exited = once(this.process, 'exit')
    this.send({ type: 'stop' })
    await exited
    clearTimeout(timer)
  }
}

/** Starts one process per worker, a few at a time because startup is CPU-heavy. */
export async function startWorkers(count, moduleName, options) {
  const workers = []
  while (workers.length < count) {
    const some = Math.min(4, count - workers.length)
    workers.push(...(await Promise.all(Array.from({ length: some }, () => Child.start('worker', moduleName, options)))))
  }
  return workers
}

export const anyFailed = (children) => Promise.race(children.map(({ failed }) => failed))
