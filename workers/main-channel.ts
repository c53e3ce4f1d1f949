/**
 * The line of a handler thread or process to the main thread: calls that await an answer, logs, and aborts coming in.
 * One line for life; one attempt at a time is current. An abort may arrive before its task does, since
 * the two travel on different ports: it is kept until that task begins or the main thread says to forget it.
 */

import type { AbortReason } from '../src/actors/pool/run-message.ts'
import { systemTimers } from '../src/core/clock.ts'
import { HoldfastError, PermanentError } from '../src/core/errors.ts'
import type { ErrorMessage, MainMessage, ThreadMessage } from './handler-protocol.ts'
import { type Line, LogWindow } from './log-window.ts'

/** Unanswered calls of one thread. A handler that never awaits `progress` learns here that it is too fast. */
const CALLS_MAX = 10_000

/** One attempt in this thread: its signal, whether it has ended, and how many messages it sent. */
export class TaskScope {
  readonly task: number
  sent = 0
  isEnded = false
  /** Sends what is still to be said. */
  onEnd: () => void = () => undefined
  /** The same, of its steps. */
  onStepsEnd: (() => void) | null = null
  /** Told that the job waits: whatever the handler still does, its attempt is over. */
  onLeave: (reason: HoldfastError) => void = () => undefined
  /** Told of the abort, before anybody can listen to the signal. */
  onAbort: () => void = () => undefined
  /** Waits for the steps that still run; null: the handler has used none. */
  lastWords: (() => Promise<unknown>) | null = null
  #reason: HoldfastError | null = null
  #controller: AbortController | null = null

  constructor(task: number) {
    this.task = task
  }

  /** Why the attempt is over; null while it is not. */
  get reason(): HoldfastError | null {
    return this.#reason
  }

  get signal(): AbortSignal {
    if (this.#controller === null) {
      this.#controller = new AbortController()
      if (this.#reason !== null) this.#controller.abort(this.#reason)
    }
    return this.#controller.signal
  }

  abort(reason: HoldfastError): void {
    if (this.isEnded || this.#reason !== null) return
    this.#reason = reason
    this.onAbort()
    this.#controller?.abort(reason)
    if (this.isLeft) this.onLeave(reason)
  }

  /** Its handler was left where it is, and gets no answers any more. */
  get isLeft(): boolean {
    return this.#reason?.code === 'SUSPENDED'
  }
}

/** A line to the main thread: the port of a thread, or the channel of a process. */
export interface MainPort {
  postMessage(message: ThreadMessage): void
  on(event: 'message', listener: (message: MainMessage) => void): unknown
  unref(): void
}

/** What is said of a call before it is answered. */
export type StepOrder = Extract<MainMessage, { type: 'step' | 'commit' | 'late' }>

interface Call {
  readonly task: number
  readonly told: ((order: StepOrder) => void) | undefined
  resolve(value: unknown): void
  reject(error: Error): void
}

export class MainChannel {
  readonly #port: MainPort
  readonly #calls = new Map<number, Call>()
  readonly #earlyAborts = new Map<number, AbortReason>()
  /** Null for a process: its channel is read no faster than the main loop can. */
  readonly #window: LogWindow | null
  #current: TaskScope | null = null
  #lastCall = 0

  /** `taken`: where the main thread counts the lines it took; null: their number has no limit. */
  constructor(port: MainPort, taken: Int32Array | null = null) {
    this.#port = port
    this.#window = taken === null ? null : new LogWindow(taken, (line) => this.#sendLine(line))
    port.on('message', (message: MainMessage) => this.#receive(message))
    port.unref()
  }

  begin(task: number, abort: AbortReason | null): TaskScope {
    const scope = new TaskScope(task)
    const reason = abort ?? this.#earlyAborts.get(task)
    if (reason !== undefined) scope.abort(new HoldfastError(reason.code, reason.message))
    this.#current = scope
    return scope
  }

  /** The handler is done: what it still has to say goes before its outcome. */
  conclude(scope: TaskScope): void {
    this.flush()
    scope.onEnd()
    scope.onStepsEnd?.()
  }

  /** Sends the lines that are held. */
  flush(): void {
    this.#window?.flush()
  }

  end(scope: TaskScope): void {
    scope.isEnded = true
    this.#current = null
    // Steps and waits that outlive their attempt may never be answered, and would count against CALLS_MAX forever.
    // They are dropped one attempt later, because a step that still runs must first receive its abort.
    for (const [id, { task, told }] of this.#calls)
      if (task === scope.task ? scope.isLeft : told !== undefined) this.#calls.delete(id)
  }

  /** `told` hears what is said of the call before it is answered. */
  call(scope: TaskScope, build: (call: number) => ThreadMessage, told?: (order: StepOrder) => void): Promise<unknown> {
    const promise = new Promise<unknown>((resolve, reject) => {
      if (scope.isLeft) return
      if (scope.isEnded) {
        reject(new HoldfastError('LEASE_LOST', 'the attempt that this context belongs to has ended'))
      } else if (this.#calls.size >= CALLS_MAX) {
        reject(new HoldfastError('OVERLOADED', `more than ${CALLS_MAX} calls of this thread wait for an answer`))
      } else {
        this.#lastCall += 1
        this.#send(scope, build(this.#lastCall))
        this.#calls.set(this.#lastCall, { task: scope.task, told, resolve, reject })
      }
    })
    // A handler may leave the promise alone; its rejection must not end the thread.
    promise.catch(() => undefined)
    return promise
  }

  /** Only the current attempt has lines: those of one that has ended are dropped. */
  log(scope: TaskScope, line: Line): void {
    if (scope !== this.#current) return
    if (this.#window === null) this.#sendLine(line)
    else this.#window.write(line)
  }

  /** Says something that needs no answer. */
  tell(scope: TaskScope, message: ThreadMessage): void {
    if (!scope.isEnded) this.#send(scope, message)
  }

  started(scope: TaskScope): void {
    this.#send(scope, { type: 'started', task: scope.task })
  }

  unbegun(scope: TaskScope): void {
    this.#send(scope, { type: 'unbegun', task: scope.task })
  }

  #sendLine({ level, fields, message }: Line): void {
    const scope = this.#current
    if (scope !== null) this.#send(scope, { type: 'log', task: scope.task, level, fields, message })
  }

  #send(scope: TaskScope, message: ThreadMessage): void {
    this.#port.postMessage(message)
    scope.sent += 1
  }

  #receive(message: MainMessage): void {
    switch (message.type) {
      case 'abort':
        if (this.#current?.task === message.task) {
          this.#current.abort(new HoldfastError(message.reason.code, message.reason.message))
        } else this.#earlyAborts.set(message.task, message.reason)
        return
      case 'forget':
        this.#earlyAborts.delete(message.task)
        return
      case 'turn':
        systemTimers.defer(() => {
          if (this.#current?.task === message.task) this.tell(this.#current, { type: 'turned', task: message.task })
        })
        return
      case 'commit':
      case 'step':
      case 'late':
        this.#calls.get(message.call)?.told?.(message)
        return
      case 'resolve':
        this.#take(message.call)?.resolve(message.value)
        return
      case 'reject':
        this.#take(message.call)?.reject(revive(message.error))
        return
      default:
        message satisfies never
    }
  }

  #take(id: number): Call | undefined {
    const call = this.#calls.get(id)
    this.#calls.delete(id)
    return call
  }
}

function revive({ code, message, details, cause, permanent }: ErrorMessage): Error {
  if (code === 'BAD_OUTPUT') return new PermanentError(message, { code })
  return Object.assign(new HoldfastError(code, message, { details, cause }), permanent && { permanent })
}
