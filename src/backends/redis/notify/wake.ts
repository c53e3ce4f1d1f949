/**
 * Wakes one idle worker, not all. A queue that became ready leaves one token in its wake list; of all processes that wait there, one
 * takes it. A worker that leaves work behind passes a token on. Everything here is a hint: a lost token costs the time of a poll.
 * States: `idle` (no worker wants hints), `waiting` (one blocking pop for all wanted queues), `backing off` (the pop failed).
 */
import type { Clock, TimerHandle, Timers } from '../../../core/clock.ts'
import { nonce, type Random } from '../../../core/random.ts'
import type { LuaScript } from '../../../lua/script.ts'
import type { HintListener, HintSubscription } from '../../backend.ts'
import { nudgeKey, queueOfWakeKey, wakeKey } from '../key.ts'
import { numberOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'
import type { QueueListener } from './queue-listener.ts'

/** One blocking pop; long enough to cost nothing, short enough that a wait which died unseen is replaced. */
const WAIT_MS = 25_000
/** Pause between two pops, for the worker that the first one woke. */
const REARM_MS = 1
const BACKOFF_CAP_MS = 1_000
const BACKOFF_BASE_MS = 50
/** Tokens that may lie in one list: one worker wakes the next while there is work. */
const TOKENS_MAX = 1
/** How many processes are told of a type that was not there before, or of a job that one of them alone takes. */
const STRANGE_WAKES = 16
/** So many tokens lie in a list only when nobody waits there. */
const UNTAKEN = 2
/** How often a busy worker passes on that there is more. */
const PASS_ON_MS = 20
/** Whoever has more queues than this takes all their tokens at once, after so many one by one. */
const TOKENS_ONE_BY_ONE = 32

interface Subscriber {
  readonly queues: ReadonlySet<string>
  readonly lists: readonly string[]
  readonly listener: HintListener
  isWanted: boolean
  /** Tokens that were popped for it. */
  tokens: number
}

export interface WakeOptions {
  readonly session: RedisSession
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
}

export class Wake implements QueueListener {
  private readonly options: WakeOptions
  private readonly subscribers = new Set<Subscriber>()
  private readonly passedAt = new Map<string, number>()
  /** Topics of which all are being told; true: again after that. */
  private readonly telling = new Map<string, boolean>()
  /** For whom the pop under way is; null: none is. */
  private popping: readonly Subscriber[] | null = null
  private isNudged = false
  private readonly nudge: string
  /** A write that no replica needs to have. */
  private readonly hint: LuaScript
  private isClosed = false
  private failures = 0
  private timer: TimerHandle = null

  constructor(options: WakeOptions) {
    this.options = options
    this.hint = { ...options.session.scripts.wake_push, isWriting: false }
    this.nudge = nudgeKey(options.session.namespace, nonce(options.random))
  }

  /** The namespace's keys are in another slot than the queue's, so in a Cluster no script can reach both. */
  listFor(queue: string): string | null {
    const { namespace, servers } = this.options.session
    if (this.options.session.isTopic(queue)) return null
    return servers.facts().isCluster || this.hasIdle(queue) ? null : wakeKey(namespace, queue)
  }

  /** A job of a topic is taken by one worker alone, and nobody here knows by which. */
  ready(queue: string): void {
    const isWoken = this.wakeOwn(queue)
    if (this.options.session.isTopic(queue)) void this.tellAll(queue)
    else if (!isWoken) this.push(queue)
  }

  /** Whoever has just settled is not idle before this turn of the event loop is over. */
  soon(queue: string): void {
    this.options.timers.defer(() => this.wakeOwn(queue))
  }

  private async tellAll(queue: string): Promise<void> {
    const isTelling = this.telling.has(queue)
    this.telling.set(queue, isTelling)
    if (isTelling) return
    const { namespace, servers } = this.options.session
    try {
      for (let woken = 0; woken < STRANGE_WAKES; woken += 1) {
        const tokens = numberOf(await servers.run(this.hint, [wakeKey(namespace, queue)], [UNTAKEN]))
        if (tokens >= UNTAKEN) break
      }
    } catch {
      // As for one token: a poll finds the work.
    }
    const isAgain = this.telling.get(queue) === true
    this.telling.delete(queue)
    if (isAgain && !this.isClosed) await this.tellAll(queue)
  }

  left(queue: string, isClaimed: boolean): void {
    const now = this.options.clock.monotonic()
    if (isClaimed && now - (this.passedAt.get(queue) ?? Number.NEGATIVE_INFINITY) < PASS_ON_MS) return
    this.passedAt.set(queue, now)
    this.push(queue)
  }

  /** The next one that is woken may have no handler either, so several are. */
  strange(queue: string): void {
    for (const { isWanted, queues, listener } of [...this.subscribers])
      if (isWanted && queues.has(queue)) listener(queue)
    for (let woken = 0; woken < STRANGE_WAKES; woken += 1) this.push(queue)
  }

  private hasIdle(queue: string): boolean {
    return [...this.subscribers].some(({ isWanted, queues }) => isWanted && queues.has(queue))
  }

  /** An idle worker of this process needs no token. */
  private wakeOwn(queue: string): boolean {
    const idle = [...this.subscribers].filter(({ isWanted, queues }) => isWanted && queues.has(queue))
    const woken = this.options.session.isTopic(queue) ? idle : idle.slice(0, 1)
    for (const { listener } of woken) listener(queue)
    return woken.length > 0
  }

  private push(queue: string): void {
    const { session } = this.options
    session.servers.run(this.hint, [wakeKey(session.namespace, queue)], [TOKENS_MAX]).catch(() => {
      // The poll of whoever is idle finds the work.
    })
  }

  subscribe(queues: readonly string[], listener: HintListener): HintSubscription {
    const lists = queues.map((queue) => wakeKey(this.options.session.namespace, queue))
    const subscriber: Subscriber = { queues: new Set(queues), lists, listener, isWanted: false, tokens: 0 }
    this.subscribers.add(subscriber)
    const { servers } = this.options.session
    return {
      want: (isWanted) => {
        subscriber.isWanted = isWanted
        if (isWanted) this.wait()
      },
      get isReliable() {
        return servers.isWaiting
      },
      stop: () => this.subscribers.delete(subscriber),
    }
  }

  /** Starts the blocking pop; one that stands and lacks a queue is interrupted. */
  private wait(): void {
    if (this.isClosed || this.timer !== null) return
    const idle = [...this.subscribers].filter(({ isWanted, queues }) => isWanted && queues.size > 0)
    if (idle.length === 0) return
    if (this.popping !== null) {
      const { popping } = this
      const isAwaited = (queue: string): boolean => popping.some(({ queues }) => queues.has(queue))
      if (!idle.every((each) => popping.includes(each) || [...each.queues].every(isAwaited))) this.interrupt()
      return
    }
    this.popping = idle
    const { session } = this.options
    const all = [this.nudge].concat(...idle.map((each) => each.lists))
    const lists = idle.length === 1 ? all : [...new Set(all)]
    session.servers.pop(lists, WAIT_MS).then(
      (popped) => this.popped(popped === null || popped.list === this.nudge ? null : queueOfWakeKey(popped.list)),
      () => this.failed(),
    )
  }

  private interrupt(): void {
    if (this.isNudged) return
    this.isNudged = true
    const { servers } = this.options.session
    Promise.all([
      servers.run(this.hint, [this.nudge], [TOKENS_MAX]),
      servers.command('PEXPIRE', this.nudge, [this.nudge, 2 * WAIT_MS]),
    ]).catch(() => {
      // The pop ends by itself within its time.
    })
  }

  private popped(queue: string | null): void {
    this.popping = null
    this.isNudged = false
    this.failures = 0
    if (queue !== null) this.takeAllTokens(queue)
    // Whoever wanted it is busy by now: somebody else may be idle.
    if (queue !== null && !this.wakeOwn(queue)) this.push(queue)
    // The woken worker claims first; it is probably busy then and wants no more of this.
    if (queue === null) this.wait()
    else this.timer = this.options.timers.set(() => this.waitAgain(), REARM_MS, true)
  }

  /**
   * While all were busy, a token may have been left in each of thousands of lists, and every pop names them all to take one. Now and then they
   * go together, and their worker looks at all its queues. Those of topics may be for somebody else.
   */
  private takeAllTokens(queue: string): void {
    const taker = [...this.subscribers].find(({ isWanted, queues }) => isWanted && queues.has(queue))
    if (taker === undefined || taker.queues.size <= TOKENS_ONE_BY_ONE) return
    taker.tokens += 1
    if (taker.tokens % TOKENS_ONE_BY_ONE !== 0) return
    const { session } = this.options
    const lists = taker.lists.filter((list) => !session.isTopic(queueOfWakeKey(list)))
    const look = (): void => taker.listener(null)
    if (lists.length > 0) session.servers.command('DEL', this.nudge, lists).then(look, look)
  }

  private failed(): void {
    this.popping = null
    this.isNudged = false
    if (this.isClosed) return
    const { random, timers } = this.options
    const waitMs = random.next() * Math.min(BACKOFF_CAP_MS, BACKOFF_BASE_MS * 2 ** Math.min(this.failures, 10))
    this.failures += 1
    this.timer = timers.set(() => this.waitAgain(), waitMs, true)
  }

  private waitAgain(): void {
    this.timer = null
    this.wait()
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
  }
}
