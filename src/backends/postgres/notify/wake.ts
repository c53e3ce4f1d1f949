/**
 * Wakes idle workers of this process and of others. A job for which this process has an idle worker is told to nobody else; a claim that
 * left work behind tells the others that there is more. Everything here is a hint: a poll stands behind it.
 */
import type { Clock } from '../../../core/clock.ts'
import type { CancelListener, HintListener, HintSubscription } from '../../backend.ts'
import { markOf } from './channel.ts'

/** How often workers that are busy pass on that there is more. */
const PASS_ON_MS = 50

interface Subscriber {
  /** By the marks that others give them. */
  readonly queues: ReadonlyMap<string, string>
  readonly listener: HintListener
  readonly onCancel: CancelListener | undefined
  isWanted: boolean
  /** Something was said while it was busy, perhaps after its last look. */
  hasMissed: boolean
}

export interface WakeOptions {
  readonly clock: Clock
  /** Tells other processes; null: they are not told. */
  readonly notifier: { tell(queue: string | null): void; tellCancelled(): void; close(): void } | null
  /** Hears other processes; null: they are not heard. */
  readonly listener: { readonly isReliable: boolean; start(): void; close(): Promise<void> } | null
}

export class Wake {
  private readonly options: WakeOptions
  private readonly subscribers = new Set<Subscriber>()
  private readonly passedAt = new Map<string, number>()
  /** Queues whose partitions the workers share: one alone takes a job there, and nobody here knows which, so all are told. */
  private readonly topics = new Set<string>()

  constructor(options: WakeOptions) {
    this.options = options
  }

  subscribe(queues: readonly string[], listener: HintListener, onCancel?: CancelListener): HintSubscription {
    const { options, subscribers } = this
    const marks = new Map(queues.map((queue) => [markOf(queue), queue]))
    const subscriber: Subscriber = { queues: marks, listener, onCancel, isWanted: false, hasMissed: false }
    subscribers.add(subscriber)
    options.listener?.start()
    return {
      want: (isWanted) => {
        subscriber.isWanted = isWanted
        if (!isWanted || !subscriber.hasMissed) return
        subscriber.hasMissed = false
        listener(null)
      },
      // Who does not tell does not know that others do.
      get isReliable() {
        return options.listener?.isReliable === true && options.notifier !== null
      },
      get hearsCancels() {
        return options.listener?.isReliable === true && options.notifier !== null
      },
      stop: () => void subscribers.delete(subscriber),
    }
  }

  /** Jobs of this process became ready; null stands for some queue. */
  ready(queue: string | null): void {
    const mark = queue === null ? null : markOf(queue)
    const isForOne = queue === null ? this.topics.size > 0 : this.topics.has(queue)
    const isIdle = ({ isWanted, queues }: Subscriber) => isWanted && (mark === null || queues.has(mark))
    const idle = isForOne ? undefined : [...this.subscribers].find(isIdle)
    if (idle !== undefined) {
      idle.listener(queue)
      return
    }
    this.wakeAll(mark === null ? null : [mark])
    this.options.notifier?.tell(queue)
  }

  /** A worker of this process claims from these topics. */
  shares(topics: readonly string[]): void {
    for (const topic of topics) this.topics.add(topic)
  }

  /** A claim of this process met jobs for workers with other handlers: the one that was woken for them may have been the wrong one. */
  passedOver(queue: string): void {
    this.wakeAll([markOf(queue)])
    this.options.notifier?.tell(queue)
  }

  /** A claim of this process left work behind, which others may take. */
  left(queue: string): void {
    const now = this.options.clock.monotonic()
    if (now - (this.passedAt.get(queue) ?? Number.NEGATIVE_INFINITY) < PASS_ON_MS) return
    this.passedAt.set(queue, now)
    this.options.notifier?.tell(queue)
  }

  /** This process cancelled what runs somewhere. */
  cancelled(): void {
    this.options.notifier?.tellCancelled()
  }

  heardCancelled(): void {
    for (const { onCancel } of this.subscribers) onCancel?.()
  }

  /** Other processes said so; their marks stand for queues. */
  heard(marks: readonly string[] | null): void {
    this.wakeAll(marks)
  }

  async close(): Promise<void> {
    this.options.notifier?.close()
    await this.options.listener?.close()
  }

  private wakeAll(marks: readonly string[] | null): void {
    for (const subscriber of this.subscribers) {
      const queues = marks?.flatMap((mark) => subscriber.queues.get(mark) ?? []) ?? [null]
      if (queues.length === 0) continue
      if (subscriber.isWanted) for (const queue of queues) subscriber.listener(queue)
      else subscriber.hasMissed = true
    }
  }
}
