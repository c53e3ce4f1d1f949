/** An async iterator that a `JobPoller` serves. It is polled only while a call of `next()` is pending. */
import type { JobPoller, Subscriber } from './job-poller.ts'

type Next = IteratorResult<unknown, void>

const DONE: IteratorReturnResult<void> = { done: true, value: undefined }

export abstract class PolledIterator implements Subscriber {
  abstract readonly id: string
  abstract dueAt: number
  abstract backoffMs: number
  private pendingNext: { resolve(next: Next): void; reject(error: unknown): void } | null = null
  private lastNextCall: Promise<unknown> = Promise.resolve()
  private hasEnded = false

  constructor(private readonly poller: Pick<JobPoller<PolledIterator>, 'add' | 'remove'>) {}

  get isWaiting(): boolean {
    return this.pendingNext !== null
  }

  /** Concurrent calls are answered in order. */
  next(): Promise<Next> {
    const next = (): Promise<Next> =>
      this.hasEnded
        ? Promise.resolve(DONE)
        : new Promise((resolve, reject) => {
            this.pendingNext = { resolve, reject }
            try {
              this.poller.add(this)
            } catch (error) {
              this.fail(error)
            }
          })
    const reply = this.lastNextCall.then(next, next)
    this.lastNextCall = reply
    return reply
  }

  return(): Promise<IteratorReturnResult<void>> {
    this.end()
    return Promise.resolve(DONE)
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  fail(error: unknown): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.end()
    pendingNext?.reject(error)
  }

  protected end(): void {
    this.hasEnded = true
    this.resolvePending(DONE)
  }

  protected resolvePending(next: Next): void {
    const { pendingNext } = this
    this.pendingNext = null
    this.poller.remove(this)
    pendingNext?.resolve(next)
  }
}
