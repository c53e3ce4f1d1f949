/**
 * The thread of the SQLite store. It groups the pending calls into batches for the server, and renews leases while the
 * main thread is blocked. `src/backends/sqlite/connection/thread-start.ts` starts it.
 */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { BackgroundRenewer } from '../src/backends/lease/background-renewer.ts'
import type { MessageType, Reply, Request } from '../src/backends/protocol/index.ts'
import { decode } from '../src/backends/sqlite/connection/frames.ts'
import type { Call } from '../src/backends/sqlite/connection/group-commit.ts'
import { encodeForServer, ServerLink } from '../src/backends/sqlite/connection/server-link.ts'
import type { FromServer, FromThread, ThreadData, ToThread } from '../src/backends/sqlite/connection/thread-messages.ts'
import { sharedMonotonic, systemTimers } from '../src/core/clock.ts'
import { RUNTIME } from '../src/core/runtime.ts'

/**
 * The maximum number of messages in one transaction. Measured on 2026-11-29 with 256 single enqueues in flight on a
 * busy 2-core machine: a limit of 1 gave 390/s, 8 gave 2.8 k/s, 64 gave 14 k/s, and 256 gave 15-22 k/s.
 */
const GROUP_MAX = 256

/** A message for the server. Only a call has an id. */
interface Pending {
  readonly id?: number
  readonly bytes: Uint8Array
}

class StoreWorker {
  private readonly client: MessagePort
  private readonly link: ServerLink
  private readonly backgroundRenewer: BackgroundRenewer
  private readonly pending: Pending[] = []
  private readonly renewals: (() => Promise<void>)[] = []
  private isClosing = false
  /** Ends the wait of `serve` for more work. Null while it has work. */
  private wake: (() => void) | null = null

  constructor(
    private readonly parent: MessagePort,
    private readonly data: ThreadData,
  ) {
    const { store, task, leaseTables, originMs, port } = data
    const clock = { monotonic: () => sharedMonotonic() - originMs }
    this.client = port ?? parent
    this.link = new ServerLink({ store, task, clock, timers: systemTimers, onEvent: (bytes) => this.post(bytes) })
    this.backgroundRenewer = new BackgroundRenewer({
      clock,
      timers: systemTimers,
      renew: (request) => this.renew('lease.renew', request),
      renewPartitions: (request) => this.renew('stream.group', request),
    })
    for (const { id, terms, pages } of leaseTables) this.backgroundRenewer.add(id, terms, pages)
    const handle = (message: ToThread): void => this.handle(message)
    parent.on('message', handle)
    port?.on('message', handle).on('close', () => handle({ kind: 'close' }))
  }

  async run(): Promise<void> {
    const { isOpen } = this.data
    const result = await this.link.open()
    Atomics.store(isOpen, 0, 1)
    this.post(result)
    if (result.kind === 'opened') await this.serve()
    this.backgroundRenewer.stop()
    await this.link.close()
    Atomics.store(isOpen, 0, 0)
    Atomics.notify(isOpen, 0)
    // Deno's `parentPort` cannot be closed.
    if (RUNTIME === 'Deno') process.exit()
    this.client.close()
    this.parent.close()
  }

  /**
   * One batch runs at a time, and the next one grows meanwhile. Lease renewals run first, and calls that arrived before
   * `close` still complete.
   */
  private async serve(): Promise<void> {
    while (this.pending.length > 0 || !this.isClosing) {
      this.backgroundRenewer.renewIfPaused()
      const renewal = this.renewals.shift()
      if (renewal !== undefined) await renewal()
      else if (this.pending.length > 0) await this.runBatch(this.pending.splice(0, GROUP_MAX))
      else
        await new Promise<void>((resolve) => {
          this.wake = resolve
        })
    }
  }

  private async runBatch(batch: readonly Pending[]): Promise<void> {
    const answer = await this.link.run(batch.map(({ bytes }) => bytes))
    if (answer instanceof Uint8Array) this.post(answer)
    else for (const { id } of batch) if (id !== undefined) this.post({ kind: 'error', id, error: answer })
  }

  private handle(message: ToThread): void {
    switch (message.kind) {
      case 'call':
        this.pending.push(message)
        break
      case 'watch':
        this.pending.push({ bytes: this.link.watch(message) })
        break
      case 'close':
        this.isClosing = true
        break
      case 'table':
        this.backgroundRenewer.add(message.id, message.terms, message.pages)
        break
      case 'page':
        this.backgroundRenewer.addPage(message.id, message.memory)
        break
      case 'end':
        this.backgroundRenewer.remove(message.id)
        break
      default:
        message satisfies never
    }
    this.wakeSoon()
  }

  /** The messages that arrive in the same turn of the event loop join one batch. */
  private wakeSoon(): void {
    if (this.wake !== null) systemTimers.defer(this.wake)
    this.wake = null
  }

  /** A renewal is a batch of its own, so that the thread decodes no other replies. */
  private renew<Type extends MessageType>(type: Type, request: Request<Type>): Promise<Reply<Type>> {
    const bytes = encodeForServer({ kind: 'call', id: 0, ...({ type, request, nowMs: null } as Call) })
    return new Promise((resolve, reject) => {
      this.renewals.push(async () => {
        const answer = await this.link.run([bytes])
        const [result] = answer instanceof Uint8Array ? decode<FromServer[]>(answer) : []
        if (result?.kind === 'reply') resolve(result.reply as Reply<Type>)
        else reject(new Error('the store did not renew the leases'))
      })
      this.wakeSoon()
    })
  }

  private post(message: FromThread): void {
    this.client.postMessage(message)
  }
}

if (parentPort === null) throw new Error('this file runs as a worker thread only')
// A rejection is a bug. It ends the thread, and the next call starts a new one.
void new StoreWorker(parentPort, workerData as ThreadData).run()
