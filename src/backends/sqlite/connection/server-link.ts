/**
 * The store thread's link to the server. If the store's process has ended, the next batch starts another one. The main
 * thread takes no part in that, so the leases of a blocked worker are still renewed.
 */
import { type Clock, delay, type Timers } from '../../../core/clock.ts'
import { importWithoutPool } from '../../../worker-file.ts'
import { countDescriptors } from './descriptors.ts'
import type { WireError } from './errors.ts'
import { decode, encode } from './frames.ts'
import { usesProcess } from './mode.ts'
import { type ProcessEnd, StoreProcess } from './store-process.ts'
import type { OpenResult, ThreadData, ToServer, WatchMessage, WatchPurpose } from './thread-messages.ts'

/** A process can ignore signals only once it has loaded, and a system may refuse a process for a moment. */
const RESTART = { withinMs: 5_000, pauseMs: 50 }

type Server = Pick<StoreProcess, 'end' | 'run' | 'stop'>

export interface ServerLinkOptions extends Pick<ThreadData, 'store' | 'task'> {
  readonly clock: Pick<Clock, 'monotonic'>
  readonly timers: Timers
  readonly onEvent: (messages: Uint8Array) => void
}

export const encodeForServer: (message: ToServer) => Uint8Array = encode

/** The caller must await each method before it calls the next. */
export class ServerLink {
  private server: Server | null = null
  private readonly watches = new Map<WatchPurpose, Uint8Array>()

  constructor(private readonly options: ServerLinkOptions) {}

  /** Returns the message for the server, and remembers it for the next server. */
  watch(message: WatchMessage): Uint8Array {
    const bytes = encodeForServer(message)
    this.watches.set(message.purpose, bytes)
    return bytes
  }

  async open(): Promise<OpenResult> {
    const { clock, timers } = this.options
    const deadline = clock.monotonic() + RESTART.withinMs
    for (;;) {
      const answer = await this.start()
      if (answer instanceof Uint8Array) {
        const [result] = decode<[OpenResult]>(answer)
        if (result.kind === 'openFailed') await this.close()
        return result
      }
      if (!answer.isExternal || clock.monotonic() >= deadline)
        return { kind: 'openFailed', error: this.toError(answer, 'notDone') }
      await delay(RESTART.pauseMs, timers)
    }
  }

  private async start(): Promise<Uint8Array | ProcessEnd> {
    const { store, task, timers, onEvent } = this.options
    const hasProcess = usesProcess(store.path)
    this.server = hasProcess ? new StoreProcess(timers, onEvent) : await serveInThread(onEvent)
    const application = hasProcess && { application: { pid: process.pid, descriptors: countDescriptors(store.path) } }
    const open = encodeForServer({ kind: 'open', store: { ...store, ...application }, task })
    return this.server.run([open, ...this.watches.values()])
  }

  /** Returns the server's encoded messages, or the error of every call in the batch. */
  async run(batch: readonly Uint8Array[]): Promise<Uint8Array | WireError> {
    if (this.server?.end !== null) {
      const result = await this.open()
      if (result.kind === 'openFailed') return result.error
    }
    const answer = await (this.server as Server).run(batch)
    return answer instanceof Uint8Array ? answer : this.toError(answer, 'unknown')
  }

  async close(): Promise<void> {
    await this.server?.run([encodeForServer({ kind: 'close' })])
    await this.server?.stop()
    this.server = null
  }

  private toError({ problem }: ProcessEnd, outcome: 'notDone' | 'unknown'): WireError {
    const { path } = this.options.store
    const message = `the process of the SQLite store ${path} ${problem}`
    return { code: 'STORE_UNAVAILABLE', message, details: { path, outcome }, cause: null }
  }
}

async function serveInThread(onEvent: (messages: Uint8Array) => void): Promise<Server> {
  const { StoreServer } = await importWithoutPool(() => import('./server.ts'))
  const server = new StoreServer(onEvent)
  return { end: null, run: async (batch) => server.run(batch), stop: async () => {} }
}
