/** One run of a handler in a rehearsal. It stands between the handler and its `ctx`, so that it knows when only time has to pass, and can die. */

import { systemTimers } from '../core/clock.ts'
import { Awaited, outcomeOf } from '../core/steps/awaited.ts'
import type { JobContext } from '../definitions/job-definition.ts'
import type { StepInfo, StepOptions } from '../definitions/step.ts'
import type { SkippingTime } from './skipping-time.ts'

export interface RunWatcher {
  readonly time: SkippingTime
  readonly queue: string
  /** Those that the handler has waited for. */
  readonly signals: Set<string>
  named(name: string, isTransaction: boolean): void
  /** In place of the function of a step. */
  call(name: string, run: () => unknown): Promise<unknown>
  transact(name: string, run: (transaction: never) => unknown): Promise<unknown>
  /** A job or an event was made. */
  made(what: string): void
}

const forever = (): Promise<never> => new Promise(() => undefined)

export class WatchedRun {
  readonly context: JobContext<unknown>
  isKilled = false
  readonly #watcher: RunWatcher
  readonly #real: JobContext<unknown>
  /** Calls that the handler waits for, and functions of steps that run. */
  readonly #awaited = new Set<object>()
  readonly #working = new Set<StepInfo>()
  #isOver = false
  #isSkipping = false
  #die: () => void = () => undefined

  constructor(real: JobContext<unknown>, watcher: RunWatcher) {
    this.#real = real
    this.#watcher = watcher
    const own = this.#members()
    this.context = new Proxy(real, { get: (_, key) => Reflect.get(Object.hasOwn(own, key) ? own : real, key) })
  }

  /** Settles as the handler does, or when it is killed. */
  outcomeOf(handler: () => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#die = () => resolve(undefined)
      Promise.resolve(handler()).then(resolve, reject)
    }).then((output) => {
      this.end()
      return output
    })
  }

  /** Stops skipping time. After a failure the pass calls this, because the handler's other steps finish first. */
  end(): void {
    this.#isOver = true
  }

  /** As with a process that died, no `catch` and no `finally` of the handler runs. */
  kill(): void {
    this.isKilled = true
    this.#die()
  }

  #members(): Partial<JobContext<unknown>> {
    const [real, watcher] = [this.#real, this.#watcher]
    return {
      queue: watcher.queue,
      lane: watcher.queue,
      step: (name, run, options) => this.#step(name, run, options),
      transaction: (name, run) => {
        if (!this.isKilled) watcher.named(name, true)
        return this.#step(name, () => watcher.transact(name, run))
      },
      sleep: (name, until) => this.#ask(name, () => real.sleep(name, until)),
      waitFor: (name, options) => {
        watcher.signals.add(options?.signal ?? name)
        return this.#ask(name, () => real.waitFor(name, options))
      },
      enqueue: async (job, input, options) => {
        const made = await this.#alive(() => real.enqueue(job, input, options))
        if (!made.deduplicated) watcher.made(`a job '${typeof job === 'string' ? job : job.type}' was enqueued`)
        return made
      },
      publish: (stream, type, value, options) => {
        // In a step that was cut short it may be published twice, which no handler can help.
        if (this.#working.size === 0 && !this.isKilled) watcher.made(`an event '${type}' was published`)
        return this.#alive(() => real.publish(stream, type, value, options))
      },
    }
  }

  #alive<T>(call: () => Promise<T>): Promise<T> {
    return this.isKilled ? forever() : call()
  }

  #step(name: string, run: (info: StepInfo) => unknown, options?: StepOptions): Promise<never> {
    const watched = (info: StepInfo): Promise<unknown> => {
      const ended = (): void => {
        this.#working.delete(info)
        this.#skip()
      }
      this.#working.add(info)
      if (options?.timeout !== undefined) info.signal.addEventListener('abort', ended)
      return this.#alive(() => this.#watcher.call(name, () => run(info))).finally(ended)
    }
    return this.#ask(name, () => this.#real.step(name, typeof run === 'function' ? watched : run, options))
  }

  /** A wait counts from when it is awaited, so that is passed on. */
  #ask(name: string, call: () => Promise<unknown>): Promise<never> {
    if (!this.isKilled) this.#watcher.named(name, false)
    const asked = this.#alive(call)
    let isAnswered = false
    const answer = outcomeOf(asked).finally(() => {
      isAnswered = true
      this.#awaited.delete(asked)
      return this.isKilled ? forever() : undefined
    })
    return Awaited.of(answer as Promise<never>, (interest, isNew) => {
      if (isAnswered) return
      Awaited.relay(asked, interest, isNew)
      if (interest === 'awaited' || interest === 'racing') this.#awaited.add(asked)
      else this.#awaited.delete(asked)
      this.#skip()
    })
  }

  #skip(): void {
    if (this.#isSkipping) return
    this.#isSkipping = true
    systemTimers.defer(() => {
      this.#isSkipping = false
      if (this.#isOver || this.#real.signal.aborted || this.#awaited.size === 0 || this.#working.size > 0) return
      this.#watcher.time.skipToNext()
      this.#skip()
    })
  }
}
