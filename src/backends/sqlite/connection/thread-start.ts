/**
 * Starts store threads, and closes their stores when the program exits.
 *
 * Only the thread that has started a process can collect its exit status, and terminating a thread also terminates the
 * threads that it has started. A handler thread therefore asks its worker for a store thread. That thread outlives the
 * handler thread, closes the store, and leaves no zombie.
 */
import { MessageChannel, type Worker } from 'node:worker_threads'
import { START_STORE_THREAD } from '../../../core/programs/start-helper.ts'
import { startStoreThread, workerFile } from '../../../worker-file.ts'
import { usesProcess } from './mode.ts'
import type { FromThread, StoreThreadRequest, ThreadData, ToThread } from './thread-messages.ts'

/** Longer than a call waits for the write lock. */
const EXIT_WAIT_MS = 3_000

export type StartData = Omit<ThreadData, 'isOpen'>

/** Leads to a store thread. */
export interface ThreadPort {
  postMessage(message: ToThread): void
  on(event: 'message', listener: (message: FromThread) => void): void
  ref(): void
  unref(): void
}

export interface ThreadListener {
  onError(error: Error): void
  onExit(): void
}

const running = new Map<Worker, Int32Array>()

/** The command that follows this program can then copy or replace the file. */
function closeAtExit(): void {
  for (const worker of running.keys()) worker.postMessage({ kind: 'close' } satisfies ToThread)
  for (const isOpen of running.values()) Atomics.wait(isOpen, 0, 1, EXIT_WAIT_MS)
}

function startOwnThread(data: StartData, listener: ThreadListener, file?: string): Worker {
  const isOpen = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  const options = { file, transferList: data.port === undefined ? [] : [data.port] }
  const { worker } = startStoreThread('sqlite-store', { ...data, isOpen }, listener.onError, options)
  // A connection in the thread is closed when the thread is stopped.
  if (usesProcess(data.store.path)) {
    if (running.size === 0) process.on('exit', closeAtExit)
    running.set(worker, isOpen)
  }
  return worker.once('exit', () => {
    if (running.delete(worker) && running.size === 0) process.off('exit', closeAtExit)
    listener.onExit()
  })
}

export function startThread(data: StartData, listener: ThreadListener): ThreadPort {
  const askWorker: ((request: StoreThreadRequest) => void) | undefined = Reflect.get(globalThis, START_STORE_THREAD)
  if (askWorker === undefined || !usesProcess(data.store.path)) return startOwnThread(data, listener)
  const { port1, port2 } = new MessageChannel()
  askWorker({ type: 'startStoreThread', file: workerFile(), data: { ...data, port: port2 } })
  return port1.once('close', listener.onExit)
}

/** Starts the store thread of a client in a handler thread. That client learns of a failure when its port closes. */
export function startRequestedThread({ file, data }: StoreThreadRequest): void {
  try {
    startOwnThread(data, { onError: () => {}, onExit: () => {} }, file).unref()
  } catch {
    data.port.close()
  }
}
