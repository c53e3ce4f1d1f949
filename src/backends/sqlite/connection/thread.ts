/**
 * The main thread's handle on one store thread. It numbers the calls, tracks the pending ones, and rejects them all if
 * the thread dies. The thread keeps the process alive only while calls are pending.
 */

import { HoldfastError } from '../../../core/errors.ts'
import { isError } from '../../../core/values/type-checks.ts'
import type { MessageType, Reply } from '../../protocol/index.ts'
import type { MigrationPlan } from '../migration-plan.ts'
import type { ConnectionOptions } from './connection.ts'
import { fromWire } from './errors.ts'
import { decode, encode } from './frames.ts'
import type { Call } from './group-commit.ts'
import { absolutePath } from './mode.ts'
import type { FromServer, Task, ToServer, ToThread, WatchPurpose } from './thread-messages.ts'
import { type StartData, startThread, type ThreadPort } from './thread-start.ts'

interface PendingCall {
  resolve(reply: Reply<MessageType>): void
  reject(error: Error): void
}

export interface ThreadEvents {
  /** Another connection has committed. */
  changed(purpose: WatchPurpose): void
  /** The WAL cannot be truncated and has grown to this size. */
  logPinned(bytes: number): void
  /** The thread has exited or failed, and accepts no more calls. */
  ended(): void
}

export class StoreThread {
  /** Resolves when the store is open, and rejects if it cannot be opened. */
  readonly opened: Promise<MigrationPlan | null>
  private readonly worker: ThreadPort
  private readonly path: string
  private readonly pending = new Map<number, PendingCall>()
  private readonly opening: { resolve(plan: MigrationPlan | null): void; reject(error: Error): void }
  private readonly exited: Promise<void>
  private lastId = 0
  private isClosing = false
  /** The error with which pending calls are rejected when the thread ends. */
  private endError: HoldfastError | null = null

  constructor(
    data: StartData,
    private readonly events: ThreadEvents,
  ) {
    this.path = data.store.path
    let opening = { resolve: (_plan: MigrationPlan | null): void => {}, reject: (_error: Error): void => {} }
    this.opened = new Promise((resolve, reject) => {
      opening = { resolve, reject }
    })
    this.opened.catch(() => {}) // Prevents an unhandled rejection if no caller awaits `opened`.
    this.opening = opening
    let markExited = (): void => {}
    this.exited = new Promise((resolve) => {
      markExited = resolve
    })
    this.worker = startThread(data, {
      onError: (error) => this.fail(this.exitError(error)),
      onExit: () => {
        this.fail(this.exitError())
        markExited()
      },
    })
    this.worker.on('message', (message) => {
      for (const each of 'kind' in message ? [message] : decode<FromServer[]>(message)) this.receive(each)
    })
  }

  call(call: Call): Promise<Reply<MessageType>> {
    return new Promise((resolve, reject) => {
      this.lastId += 1
      this.send({ kind: 'call', id: this.lastId, ...call })
      if (this.pending.size === 0) this.worker.ref()
      this.pending.set(this.lastId, { resolve, reject })
    })
  }

  /** Throws, without sending anything, if the message contains a value that cannot be cloned. */
  private send(message: ToServer & { readonly kind: 'call' }): void {
    try {
      this.post({ kind: 'call', id: message.id, bytes: encode(message) })
    } catch (cause) {
      const problem = isError(cause) ? cause.message : String(cause)
      const details = { path: this.path, outcome: 'refused' }
      throw new HoldfastError('INVALID_ARGUMENT', `a value cannot be sent to the store: ${problem}`, { details, cause })
    }
  }

  watch(purpose: WatchPurpose, isWatching: boolean): void {
    this.post({ kind: 'watch', purpose, isWatching })
  }

  /** Stops the thread after it has finished all calls sent so far. */
  close(): Promise<void> {
    this.isClosing = true
    this.worker.ref()
    this.post({ kind: 'close' })
    return this.exited
  }

  post(message: ToThread): void {
    this.worker.postMessage(message)
  }

  private receive(message: FromServer): void {
    switch (message.kind) {
      case 'opened':
        if (this.pending.size === 0 && !this.isClosing) this.worker.unref()
        this.opening.resolve(message.plan)
        break
      case 'openFailed':
        this.fail(fromWire(message.error))
        break
      case 'reply':
        this.takePending(message.id)?.resolve(message.reply)
        break
      case 'error':
        this.takePending(message.id)?.reject(fromWire(message.error))
        break
      case 'changed':
        this.events.changed(message.purpose)
        break
      case 'logPinned':
        if (message.bytes !== null) this.events.logPinned(message.bytes)
        break
      default:
        message satisfies never
    }
  }

  private takePending(id: number): PendingCall | undefined {
    const pending = this.pending.get(id)
    this.pending.delete(id)
    if (this.pending.size === 0 && !this.isClosing) this.worker.unref()
    return pending
  }

  private exitError(cause?: unknown): HoldfastError {
    return new HoldfastError('STORE_UNAVAILABLE', `the thread of the SQLite store ${this.path} exited`, {
      details: { path: this.path, outcome: 'unknown' },
      cause,
    })
  }

  private fail(error: HoldfastError): void {
    this.endError ??= error
    this.opening.reject(this.endError)
    for (const { reject } of this.pending.values()) reject(this.endError)
    this.pending.clear()
    this.events.ended()
  }
}

/** Runs a part of `migrate()`, which must not open the file in the application's process either. */
function runTask(task: Task, options: ConnectionOptions): Promise<MigrationPlan | null> {
  const events = { changed: () => {}, logPinned: () => {}, ended: () => {} }
  const store = { ...options, path: absolutePath(options.path), namespace: '' }
  const thread = new StoreThread({ store, task, leaseTables: [], originMs: 0 }, events)
  return thread.opened.finally(() => thread.close())
}

export const planInThread = (path: string): Promise<MigrationPlan> =>
  runTask('plan', { path }) as Promise<MigrationPlan>

export const upgradeInThread = (options: ConnectionOptions): Promise<unknown> => runTask('upgrade', options)
