/**
 * The thread of the SQLite store. It takes all pending messages, runs them in one transaction and replies, so neither a
 * slow disk nor a locked file blocks the main event loop. This is the only file in `workers/` that may import
 * `src/backends/sqlite`.
 */

import { type MessagePort, parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads'
import { BackgroundRenewer } from '../src/backends/lease/background-renewer.ts'
import { CommitWatch } from '../src/backends/sqlite/connection/commit-watch.ts'
import { storeError, toWire } from '../src/backends/sqlite/connection/errors.ts'
import { type NumberedCall, StoreHost } from '../src/backends/sqlite/connection/host.ts'
import type { FromThread, ThreadData, ToThread } from '../src/backends/sqlite/connection/thread-messages.ts'
import { sharedMonotonic, systemClock, systemTimers } from '../src/core/clock.ts'
import { systemRandom } from '../src/core/random.ts'
import { RUNTIME } from '../src/core/runtime.ts'

/**
 * The maximum number of messages in one transaction. Measured on 2026-11-29 with 256 single enqueues in flight on a
 * busy 2-core machine: a limit of 1 gave 390/s, 8 gave 2.8 k/s, 64 gave 14 k/s, and 256 gave 15-22 k/s.
 */
const GROUP_MAX = 256

/** Nothing ever notifies this cell, so `Atomics.wait` on it is a synchronous sleep. */
const sleeper = new Int32Array(new SharedArrayBuffer(4))
const environment = {
  clock: systemClock,
  random: systemRandom,
  pause: (durationMs: number): void => {
    Atomics.wait(sleeper, 0, 0, durationMs)
  },
}

function endThread(port: MessagePort): void {
  // Deno's `parentPort` cannot be closed.
  if (RUNTIME === 'Deno') process.exit()
  port.close()
}

class StoreWorker {
  private readonly port: MessagePort
  private readonly host: StoreHost
  private readonly backgroundRenewer: BackgroundRenewer
  private readonly commitWatch: CommitWatch

  constructor(port: MessagePort, { store, leaseTables, originMs }: ThreadData) {
    this.port = port
    this.host = new StoreHost(store, environment, (message: FromThread) => port.postMessage(message))
    this.commitWatch = new CommitWatch(this.host, systemTimers, systemRandom)
    this.backgroundRenewer = new BackgroundRenewer({
      clock: { monotonic: () => sharedMonotonic() - originMs },
      timers: systemTimers,
      renew: async (request) => this.host.renew('lease.renew', request),
      renewPartitions: async (request) => this.host.renew('stream.group', request),
    })
    for (const { id, terms, pages } of leaseTables) this.backgroundRenewer.add(id, terms, pages)
  }

  listen(): void {
    this.port.postMessage({ kind: 'opened' } satisfies FromThread)
    if (RUNTIME === 'Deno') this.collectMessages()
    else this.port.on('message', (first: ToThread) => this.runAll(this.takePendingMessages(first)))
  }

  /** Deno cannot read `parentPort` synchronously, so a group is the messages that arrive in one event loop tick. */
  private collectMessages(): void {
    const pending: ToThread[] = []
    const runPending = (): void => {
      while (pending.length > 0) this.runAll(pending.splice(0, GROUP_MAX))
    }
    this.port.on('message', (message: ToThread) => {
      if (pending.push(message) === 1) systemTimers.defer(runPending)
    })
  }

  private takePendingMessages(first: ToThread): readonly ToThread[] {
    const batch = [first]
    while (batch.length < GROUP_MAX) {
      const next: { readonly message: ToThread } | undefined = receiveMessageOnPort(this.port)
      if (next === undefined) break
      batch.push(next.message)
    }
    return batch
  }

  /**
   * Runs the messages in order, so calls that arrived before `close` still complete. After a stall, overdue lease
   * renewals run first.
   */
  private runAll(batch: readonly ToThread[]): void {
    this.backgroundRenewer.renewIfPaused()
    let calls: NumberedCall[] = []
    for (const message of batch) {
      if (message.kind === 'call') {
        calls.push(message)
        continue
      }
      this.host.run(calls)
      calls = []
      if (message.kind === 'close') {
        this.close()
        return
      }
      this.handle(message)
    }
    this.host.run(calls)
  }

  private handle(message: Exclude<ToThread, { readonly kind: 'call' | 'close' }>): void {
    switch (message.kind) {
      case 'watch':
        this.commitWatch.set(message.purpose, message.isWatching)
        return
      case 'table':
        this.backgroundRenewer.add(message.id, message.terms, message.pages)
        return
      case 'page':
        this.backgroundRenewer.addPage(message.id, message.memory)
        return
      case 'end':
        this.backgroundRenewer.remove(message.id)
        return
      default:
        message satisfies never
    }
  }

  private close(): void {
    this.commitWatch.stop()
    this.backgroundRenewer.stop()
    this.host.close()
    endThread(this.port)
  }
}

const port = parentPort
if (port === null) throw new Error('this file runs as a worker thread only')
try {
  new StoreWorker(port, workerData as ThreadData).listen()
} catch (error) {
  const { path } = (workerData as ThreadData).store
  port.postMessage({ kind: 'openFailed', error: toWire(storeError(error, path, 'open')) } satisfies FromThread)
  endThread(port)
}
