/**
 * The main thread's ends of the ports of all handler threads. It sends aborts and dispatches incoming messages.
 * Messages are not trusted: one is dropped if its shape is unknown, its run is not in flight, or it arrives on a
 * different port than the run's first message. Log lines are acknowledged after a delay, which throttles the thread and
 * leaves the event loop time for other work. `thread-host.ts` owns the channels.
 */

import { types } from 'node:util'
import { MessagePort, receiveMessageOnPort } from 'node:worker_threads'
import type { TimerHandle, Timers } from '../../core/clock.ts'
import { RUNTIME } from '../../core/runtime.ts'
import { isThreadMessage, serveMessage } from './module-calls.ts'
import type { PoolRun } from './thread-run.ts'

/**
 * The most messages to read from a dead thread, which may have flooded its port. It exceeds the number of log lines
 * that a thread can have in flight and buffered.
 */
const DRAIN_MAX = 2_000
/**
 * The delay before log lines are acknowledged. With the window of `workers/log-window.ts`, a thread that logs endlessly
 * takes a sixth of the event loop, 10 ms at a time (November 2026).
 */
const ACKNOWLEDGE_AFTER_MS = 50

/** The log lines of one thread: the shared counter of acknowledged lines, and the number not yet acknowledged. */
interface LogCounters {
  readonly acknowledged: Int32Array | null
  unacknowledged: number
}

export class ThreadChannels {
  readonly #ports = new Map<MessagePort, LogCounters>()
  readonly #runs: ReadonlyMap<number, PoolRun>
  readonly #timers: Timers
  readonly #onPort: () => void
  #timer: TimerHandle = null

  constructor(runs: ReadonlyMap<number, PoolRun>, timers: Timers, onPort: () => void) {
    this.#runs = runs
    this.#timers = timers
    this.#onPort = onPort
  }

  get count(): number {
    return this.#ports.size
  }

  /** Registers the port that a thread posts to its parent. Other messages come from handler code and are ignored. */
  accept(message: unknown): void {
    if (typeof message !== 'object' || message === null || !('type' in message) || !('port' in message)) return
    const { type, port } = message
    if (type !== 'holdfast.port' || !(port instanceof MessagePort)) return
    const acknowledged =
      'consumedLines' in message && isSharedCounter(message.consumedLines) ? message.consumedLines : null
    this.#ports.set(port, { acknowledged, unacknowledged: 0 })
    listen(
      port,
      (incoming) => this.#receive(port, incoming),
      () => this.#ports.delete(port),
    )
    // Only a task in flight should keep the process alive, and piscina's own port takes care of that.
    port.unref()
    for (const run of this.#runs.values()) {
      if (run.abortReason !== null && run.thread.port === null) this.#postAbort(port, run)
    }
    this.#onPort()
  }

  /**
   * Sends the abort to the run's thread, or to all threads if its port is not known yet. The other threads ignore it.
   */
  abort(run: PoolRun): void {
    for (const port of this.#portsOf(run)) this.#postAbort(port, run)
  }

  /** Tells all threads to discard the abort of a finished run, which they store in case the run reaches them later. */
  forget(run: PoolRun): void {
    for (const port of this.#ports.keys()) port.postMessage({ type: 'forget', task: run.parts.number })
  }

  /**
   * Handles the messages that the thread sent before its outcome. They travel on different ports, so the outcome may
   * arrive first. `sentMessages` is the number of messages, or null if the thread has died.
   */
  drain(run: PoolRun, sentMessages: number | null): void {
    if (run.thread.received !== sentMessages) this.#receiveRemaining(run, sentMessages)
    // The next attempt in this thread starts with the whole log window.
    const counters = run.thread.port === null ? undefined : this.#ports.get(run.thread.port)
    if (counters !== undefined && counters.unacknowledged > 0) acknowledgeLines(counters)
  }

  #receiveRemaining(run: PoolRun, sentMessages: number | null): void {
    for (const port of this.#portsOf(run)) {
      const readsMax = sentMessages === null ? DRAIN_MAX : Number.POSITIVE_INFINITY
      for (let count = 0; count < readsMax && run.thread.received !== sentMessages; count += 1) {
        const entry = receiveMessageOnPort(port)
        if (entry === undefined) break
        this.#receive(port, entry.message)
      }
    }
  }

  close(): void {
    for (const port of this.#ports.keys()) port.close()
    this.#ports.clear()
    this.#timers.clear(this.#timer)
  }

  #portsOf(run: PoolRun): Iterable<MessagePort> {
    return run.thread.port === null ? this.#ports.keys() : [run.thread.port]
  }

  #postAbort(port: MessagePort, run: PoolRun): void {
    if (run.abortReason !== null) port.postMessage({ type: 'abort', task: run.parts.number, reason: run.abortReason })
  }

  #receive(port: MessagePort, message: unknown): void {
    if (!isThreadMessage(message)) return
    if (message.type === 'log') this.#countLogLine(port)
    const run = this.#runs.get(message.task)
    if (run === undefined) return
    run.thread.port ??= port
    if (run.thread.port !== port) return
    run.thread.received += 1
    serveMessage(run, message, (reply) => port.postMessage(reply))
  }

  /** Lines of finished runs count too, because the thread's window reopens only when they are acknowledged. */
  #countLogLine(port: MessagePort): void {
    const counters = this.#ports.get(port)
    if (counters === undefined) return
    counters.unacknowledged += 1
    this.#timer ??= this.#timers.set(() => this.#acknowledgeLines(), ACKNOWLEDGE_AFTER_MS, true)
  }

  #acknowledgeLines(): void {
    this.#timer = null
    for (const counters of this.#ports.values()) acknowledgeLines(counters)
  }
}

/** In Deno, a transferred port has only the web API. Node's `on` is faster, because it creates no event objects. */
function listen(port: MessagePort, onMessage: (message: unknown) => void, onClose: () => void): void {
  if (RUNTIME !== 'Deno') {
    port.on('message', onMessage).on('close', onClose)
    return
  }
  port.addEventListener('message', (event) => onMessage(Reflect.get(event, 'data')))
  port.addEventListener('close', onClose)
  port.start()
}

function acknowledgeLines(counters: LogCounters): void {
  if (counters.acknowledged !== null) Atomics.add(counters.acknowledged, 0, counters.unacknowledged)
  counters.unacknowledged = 0
}

const isSharedCounter = (value: unknown): value is Int32Array =>
  types.isInt32Array(value) && types.isSharedArrayBuffer(value.buffer) && value.length > 0
