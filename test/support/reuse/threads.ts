/**
 * Lets the stores of a test process reuse their threads. Starting a SQLite store thread or a lease thread and loading
 * its modules costs more CPU than most tests do. A reused thread runs the same entry module again, with new
 * `workerData` and a new `parentPort`. It also keeps the process of its SQLite store (see
 * store-process.mjs). Handler threads and handler processes are never reused.
 */
import { EventEmitter } from 'node:events'
import { syncBuiltinESMExports } from 'node:module'
import { pathToFileURL } from 'node:url'
import threads, { MessageChannel, type MessagePort, type Worker, type WorkerOptions } from 'node:worker_threads'

const ROLES: readonly unknown[] = ['sqlite-store', 'lease-keeper']
/** A process evaluates this module once for each test file, but must install it only once. */
const IS_INSTALLED = Symbol.for('holdfast.test.reusesThreads')
const RealWorker = threads.Worker
const idle: Worker[] = []

function startHost(): Worker {
  const host = new RealWorker(new URL('./thread-host.mjs', import.meta.url))
  host.once('exit', () => {
    if (idle.includes(host)) idle.splice(idle.indexOf(host), 1)
  })
  return host
}

/** The part of `Worker` that the stores use. */
class BorrowedThread extends EventEmitter {
  #host: Worker | null
  readonly #port: MessagePort

  constructor(entry: URL, data: unknown) {
    super()
    const host = idle.pop() ?? startHost()
    const { port1, port2 } = new MessageChannel()
    this.#host = host
    this.#port = port1
    const onError = (error: Error): void => void this.emit('error', error)
    const onMessage = (message: unknown): void => void this.emit('message', message)
    const finish = (): void => {
      host.off('error', onError).off('exit', finish).off('message', release).unref()
      this.#host = null
      // Like a real thread, this one delivers its last messages before it reports its exit.
      for (let last = threads.receiveMessageOnPort(port1); last; last = threads.receiveMessageOnPort(port1))
        onMessage(last.message)
      port1.close()
      this.emit('exit', 0)
    }
    const release = (): void => {
      idle.push(host)
      finish()
    }
    host.on('error', onError).on('exit', finish).on('message', release).ref()
    port1.on('message', onMessage).unref()
    host.postMessage({ entry: entry.href, data, port: port2 }, [port2])
  }

  postMessage(message: unknown): void {
    this.#port.postMessage(message)
  }

  ref(): void {
    this.#host?.ref()
  }

  unref(): void {
    this.#host?.unref()
  }

  async terminate(): Promise<void> {
    await this.#host?.terminate()
  }
}

/** Applies to every store that this process opens from now on. */
export function reuseStoreThreads(): void {
  if (IS_INSTALLED in threads) return
  Object.assign(threads, { [IS_INSTALLED]: true })
  threads.Worker = new Proxy(RealWorker, {
    construct(target, [file, options]: [string, WorkerOptions?], newTarget) {
      const role = options?.argv?.[0]
      // A thread that serves a handler thread gets a port of its own.
      if (!ROLES.includes(role) || options?.transferList?.length)
        return Reflect.construct(target, [file, options], newTarget)
      const entry = String(options?.argv?.[1] ?? file)
      return new BorrowedThread(new URL(`../workers/${role}.js`, pathToFileURL(entry)), options?.workerData)
    },
  })
  syncBuiltinESMExports()
}
