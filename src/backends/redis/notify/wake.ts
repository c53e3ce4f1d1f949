/**
 * Wakes one idle worker instead of all. When a queue becomes ready, one token is pushed to its wake list, and one of
 * the processes that block on the list pops it. A worker that leaves work behind pushes another token. Tokens are only
 * hints: a lost token delays a job until the next poll.
 *
 * Each group of peers has a list too. Its tokens reach only workers that can run every job of that group.
 *
 * States: inactive (no worker is idle), waiting (one blocking pop for the queues of idle workers), and backing off
 * (the pop failed).
 */
import { succeedsWithin, type TimerHandle } from '../../../core/clock.ts'
import { nonce, type TimeAndRandom } from '../../../core/random.ts'
import type { LuaScript } from '../../../lua/script.ts'
import type { HintListener, HintSubscription, PeerGroup } from '../../backend.ts'
import { replyWordOf } from '../connection/errors.ts'
import { KEYS_AND_ARGUMENTS_MAX } from '../connection/packed-arguments.ts'
import { backOffMs } from '../connection/wiring.ts'
import { partitionWakeKey, queueOfWakeKey, wakeKey, wakeSignalKey } from '../key.ts'
import { numberOf } from '../reply.ts'
import { chunksOf, type RedisSession } from '../session.ts'
import { RedisLookout } from './lookout.ts'
import { OwnerWake } from './owner-wake.ts'

/**
 * The timeout of one blocking pop. It is long enough to be cheap, and short enough to replace a pop that died silently.
 */
const WAIT_MS = 25_000
/** The pause between two pops, which lets the woken worker claim first. */
const REARM_MS = 1
/** The maximum number of tokens in a list. One is enough, because each worker wakes the next while there is work. */
const TOKENS_MAX = 1
/** The number of processes to wake for a job that only some workers can run: a new job type, or a job in a topic. */
const BROADCAST_WAKES = 16
/** A list reaches this many tokens only if no process is blocked on it. */
const NO_WAITER_TOKENS = 2
/** The minimum interval at which a busy worker signals that more work remains. */
const PUSH_INTERVAL_MS = 20
/** A worker with more queues than this clears all their tokens at once after popping this many individually. */
const BULK_CLEAR_THRESHOLD = 32
const FLUSH_MS = 1_000

interface Subscriber {
  readonly queues: ReadonlySet<string>
  readonly lists: readonly string[]
  readonly listener: HintListener
  isIdle: boolean
  /** The number of tokens popped for this subscriber. */
  tokens: number
  group?: PeerGroup
  lookout?: RedisLookout
  /** The wake lists of the topic partitions that the worker owns. */
  partitionLists?: readonly string[]
}

export interface WakeOptions extends TimeAndRandom {
  readonly session: RedisSession
}

export class Wake implements QueueListener {
  private readonly subscribers = new Set<Subscriber>()
  private readonly lastPushAt = new Map<string, number>()
  /** The topics for which a broadcast is in progress. True means that another must follow. */
  private readonly broadcasts = new Map<string, boolean>()
  /** The subscribers that the current pop serves, or null if no pop is in flight. */
  private popSubscribers: readonly Subscriber[] | null = null
  /** The lists of groups in the current pop. */
  private popGroupLists: readonly string[] = []
  private isWakeSignalled = false
  private readonly wakeSignal: string
  /** Pushes a token. The script is flagged as not writing, so that it does not wait for replicas. */
  private readonly pushScript: LuaScript
  private readonly owners: OwnerWake
  /** The queues whose last wake-up reached only this process, although it may concern the jobs of another service. */
  private readonly unshared = new Set<string>()
  private readonly pendingPushes = new Set<Promise<unknown>>()
  private pop: Promise<void> | undefined
  private hasHandedOver = false
  private isClosed = false
  private failures = 0
  /** Set once a hosted server has refused a pop with too many lists. Polls then cover the remaining queues. */
  private limitsLists = false
  private timer: TimerHandle = null

  constructor(private readonly options: WakeOptions) {
    this.pushScript = { ...options.session.scripts.wake_push, isWriting: false }
    this.wakeSignal = wakeSignalKey(options.session.namespace, nonce(options.random))
    this.owners = new OwnerWake({
      session: options.session,
      wakeOne: (topic) => this.push(topic),
      wakeMany: (topic) => this.ready(topic),
    })
  }

  /**
   * Returns null for a topic, which needs a broadcast, and if a local worker is idle, which needs no token. Also
   * returns null in a Cluster, where the enqueue script cannot reach the slot of the wake list.
   */
  listFor(queue: string): string | null {
    const { namespace, servers } = this.options.session
    if (this.options.session.isTopic(queue)) return null
    return servers.facts().isCluster || this.idleIn(queue).length > 0 ? null : wakeKey(namespace, queue)
  }

  /** Wakes one worker, preferably a local one. For a topic it broadcasts, because the partition's owner is unknown. */
  ready(queue: string): void {
    const isWoken = this.wakeLocal(queue)
    if (this.options.session.isTopic(queue)) this.track(this.broadcast(queue))
    else if (!isWoken) this.push(queue)
  }

  partitionsReady(topic: string, partitions: readonly number[]): void {
    // An idle worker may have only one free slot, so it stands for only one partition.
    const local = partitions.find((partition) => this.wakeLocalOwner(topic, partition))
    const others = partitions.filter((partition) => partition !== local)
    this.track(this.owners.wake(topic, others))
  }

  private wakeLocalOwner(topic: string, partition: number): boolean {
    const list = partitionWakeKey(this.options.session.namespace, topic, partition)
    const owner = this.idleIn(topic).find(({ partitionLists }) => partitionLists?.includes(list))
    owner?.listener(topic)
    return owner !== undefined
  }

  /** Wakes a local worker after this event loop tick, by when a worker that has just acknowledged a job is idle. */
  soon(queue: string): void {
    this.options.timers.defer(() => this.wakeLocal(queue))
  }

  private async broadcast(queue: string): Promise<void> {
    const isBroadcasting = this.broadcasts.has(queue)
    this.broadcasts.set(queue, isBroadcasting)
    if (isBroadcasting) return
    const { namespace, servers } = this.options.session
    try {
      for (let woken = 0; woken < BROADCAST_WAKES; woken += 1) {
        const tokens = numberOf(await servers.run(this.pushScript, [wakeKey(namespace, queue)], [NO_WAITER_TOKENS]))
        if (tokens >= NO_WAITER_TOKENS) break
      }
    } catch {
      // Polling finds the work if the tokens are lost.
    }
    const mustRepeat = this.broadcasts.get(queue) === true
    this.broadcasts.delete(queue)
    if (mustRepeat && !this.isClosed) await this.broadcast(queue)
  }

  workRemains(queue: string, isClaimed: boolean, hasToken = false): void {
    const now = this.options.clock.monotonic()
    if (isClaimed && now - (this.lastPushAt.get(queue) ?? Number.NEGATIVE_INFINITY) < PUSH_INTERVAL_MS) return
    this.lastPushAt.set(queue, now)
    if (!hasToken) this.push(queue)
    // A worker of another group may pop that token. It cannot run the remaining jobs, and would not pass the token on.
    for (const { queues, group } of this.subscribers)
      if (group !== undefined && queues.has(queue) && group.size() > 1 && group.othersIn(queue)?.length !== 0)
        this.pushExpiring(this.listOfGroup(group.name), 1)
  }

  /** Wakes one worker of each other group. If those are unknown, it wakes several, because any may lack the handler. */
  wakeOthers(queue: string): void {
    for (const { listener } of this.idleIn(queue)) listener(queue)
    const [only, ...more] = [...this.subscribers].filter(({ queues }) => queues.has(queue))
    const isKnown = more.length === 0 && !this.options.session.isTopic(queue)
    const others = isKnown ? (only?.group?.othersIn(queue) ?? []) : []
    this.wakeGroups(others)
    this.unshared.delete(queue)
    // The worker may have the handler, but no resources for it.
    if (only?.group?.canStandIn() === false) this.pushExpiring(this.listOfGroup(only.group.name), 1)
    if (others.length === 0) for (let woken = 0; woken < BROADCAST_WAKES; woken += 1) this.push(queue)
  }

  otherTypesWait(queue: string, hasFreedLimit: boolean): void {
    if (!this.unshared.delete(queue) && !hasFreedLimit) return
    const serving = [...this.subscribers].filter(({ queues }) => queues.has(queue))
    this.wakeGroups(serving.flatMap(({ group }) => group?.knownOthersIn(queue) ?? []))
  }

  /** The worker's own group gets a token even if it seems empty, because a peer may have just started. */
  private handOver({ group, queues }: Subscriber): void {
    this.hasHandedOver = true
    if (group !== undefined)
      this.wakeGroups([group.name, ...[...queues].flatMap((queue) => group.knownOthersIn(queue))])
  }

  private wakeGroups(names: readonly string[]): void {
    for (const name of new Set(names)) this.pushExpiring(this.listOfGroup(name), 1)
  }

  private listOfGroup(name: string): string {
    return wakeSignalKey(this.options.session.namespace, name)
  }

  /** Returns the list of the worker's group, unless the worker could not use a token from it. */
  private awaitedGroupList({ isIdle, group }: Subscriber): string | undefined {
    return isIdle && group?.canStandIn() === true ? this.listOfGroup(group.name) : undefined
  }

  private idleIn(queue: string): readonly Subscriber[] {
    return [...this.subscribers].filter(({ isIdle, queues }) => isIdle && queues.has(queue))
  }

  /** Wakes an idle worker in this process, which needs no token. */
  private wakeLocal(queue: string): boolean {
    const idle = this.idleIn(queue)
    const woken = this.options.session.isTopic(queue) ? idle : idle.slice(0, 1)
    if (woken.length > 0) this.unshared.add(queue)
    for (const { listener } of woken) listener(queue)
    return woken.length > 0
  }

  private push(queue: string): void {
    const { session } = this.options
    this.track(session.servers.run(this.pushScript, [wakeKey(session.namespace, queue)], [TOKENS_MAX]))
  }

  /** Errors are ignored, because pops end at their timeout, and workers poll. */
  private track(push: Promise<unknown>): void {
    const forget = (): boolean => this.pendingPushes.delete(push)
    this.pendingPushes.add(push)
    push.then(forget, forget)
  }

  subscribe(queues: readonly string[], listener: HintListener): HintSubscription {
    const lists = queues.map((queue) => wakeKey(this.options.session.namespace, queue))
    const subscriber: Subscriber = { queues: new Set(queues), lists, listener, isIdle: false, tokens: 0 }
    this.subscribers.add(subscriber)
    const { servers } = this.options.session
    const isRearming = (): boolean => this.timer !== null && this.failures === 0
    return {
      want: (isIdle) => {
        subscriber.isIdle = isIdle
        if (isIdle) this.wait()
      },
      watchPartitions: (partitions) => {
        const { namespace } = this.options.session
        const owned = partitions.filter(({ isOwner }) => isOwner)
        subscriber.partitionLists = owned.map(({ topic, partition }) => partitionWakeKey(namespace, topic, partition))
        if (this.popSubscribers !== null) this.interrupt()
      },
      announcesEveryJob: queues.length < KEYS_AND_ARGUMENTS_MAX,
      joinGroup: (group) => {
        subscriber.group = group
        subscriber.lookout = new RedisLookout(
          servers,
          this.listOfGroup(`${group.name}-lookout`),
          nonce(this.options.random),
        )
        return (count) => this.pushExpiring(this.listOfGroup(group.name), count)
      },
      get lookout() {
        return subscriber.lookout
      },
      handOver: () => this.handOver(subscriber),
      get isReliable() {
        return servers.isWaiting || isRearming()
      },
      stop: () => this.subscribers.delete(subscriber),
    }
  }

  /** Starts the blocking pop, or interrupts the current one if it misses a queue of an idle worker. */
  private wait(): void {
    if (this.isClosed || this.timer !== null) return
    const idle = [...this.subscribers].filter(({ isIdle, queues }) => isIdle && queues.size > 0)
    if (idle.length === 0) return
    const groupLists = idle.flatMap((subscriber) => this.awaitedGroupList(subscriber) ?? [])
    if (this.popSubscribers !== null) {
      if (groupLists.some((list) => !this.popGroupLists.includes(list))) this.interrupt()
      const { popSubscribers } = this
      const isAwaited = (queue: string): boolean => popSubscribers.some(({ queues }) => queues.has(queue))
      if (!idle.every((subscriber) => popSubscribers.includes(subscriber) || [...subscriber.queues].every(isAwaited)))
        this.interrupt()
      return
    }
    this.popSubscribers = idle
    this.popGroupLists = groupLists
    const { session } = this.options
    const allLists = [this.wakeSignal, ...groupLists].concat(
      ...idle.flatMap(({ lists, partitionLists = [] }) => [lists, partitionLists]),
    )
    const lists = idle.length === 1 ? allLists : [...new Set(allLists)]
    this.pop = session.servers.pop(this.limitsLists ? lists.slice(0, KEYS_AND_ARGUMENTS_MAX) : lists, WAIT_MS).then(
      (popped) => this.onPopped(popped === null || popped.list === this.wakeSignal ? null : popped.list),
      (error: unknown) => {
        this.limitsLists ||= lists.length > KEYS_AND_ARGUMENTS_MAX && replyWordOf(error) === 'ERR'
        this.onPopFailed()
      },
    )
  }

  private interrupt(): void {
    if (this.isWakeSignalled) return
    this.isWakeSignalled = true
    this.pushExpiring(this.wakeSignal, 1)
  }

  /** The list expires, because its process or group may be gone. */
  private pushExpiring(list: string, count: number): void {
    const { servers } = this.options.session
    const pushes = Array.from({ length: count }, () => servers.run(this.pushScript, [list], [count]))
    this.track(Promise.all([...pushes, servers.command('PEXPIRE', list, [list, 2 * WAIT_MS])]))
  }

  private onGroupToken(list: string): void {
    const subscriber = [...this.subscribers].find((each) => this.awaitedGroupList(each) === list)
    if (subscriber === undefined) this.pushExpiring(list, 1)
    else subscriber.listener(null)
  }

  private onPopped(list: string | null): void {
    this.popSubscribers = null
    this.isWakeSignalled = false
    this.failures = 0
    if (list !== null && this.popGroupLists.includes(list)) this.onGroupToken(list)
    else if (list !== null) this.onToken(queueOfWakeKey(list))
    // Let the woken worker claim first. It will probably be busy afterwards and no longer want hints.
    if (list === null) this.wait()
    else this.timer = this.options.timers.set(() => this.waitAgain(), REARM_MS, true)
  }

  /** If the worker that wanted the token is busy by now, the token is passed on to processes that may be idle. */
  private onToken(name: string): void {
    const [queue = '', partition] = name.split('/')
    if (partition === undefined) {
      this.takeAllTokens(queue)
      if (!this.wakeLocal(queue)) this.push(queue)
    } else if (!this.wakeLocalOwner(queue, Number(partition))) this.ready(queue)
  }

  /**
   * While all workers were busy, thousands of lists may each have received a token, and every pop sends all list names
   * to take just one. So the tokens are periodically deleted together, and the worker checks all its queues. The tokens
   * of topics are left alone, because they may be meant for another worker.
   */
  private takeAllTokens(queue: string): void {
    const [subscriber] = this.idleIn(queue)
    if (subscriber === undefined || subscriber.queues.size <= BULK_CLEAR_THRESHOLD) return
    subscriber.tokens += 1
    if (subscriber.tokens % BULK_CLEAR_THRESHOLD !== 0) return
    const { session } = this.options
    const lists = subscriber.lists.filter((list) => !session.isTopic(queueOfWakeKey(list)))
    const checkAll = (): void => subscriber.listener(null)
    const deletions = chunksOf(lists, KEYS_AND_ARGUMENTS_MAX).map((chunk) =>
      session.servers.command('DEL', this.wakeSignal, chunk),
    )
    if (lists.length > 0) Promise.all(deletions).then(checkAll, checkAll)
  }

  private onPopFailed(): void {
    this.popSubscribers = null
    this.isWakeSignalled = false
    if (this.isClosed) return
    const { random, timers } = this.options
    const waitMs = backOffMs(this.failures, random)
    this.failures += 1
    this.timer = timers.set(() => this.waitAgain(), waitMs, true)
  }

  private waitAgain(): void {
    this.timer = null
    this.wait()
  }

  /** Waits for the tokens that closing the connections would lose: those being pushed, and one that the pop may take. */
  async flush(): Promise<void> {
    const { session, timers } = this.options
    const endsPop = this.hasHandedOver && this.popSubscribers !== null && session.servers.isWaiting
    if (endsPop) this.interrupt()
    else if (this.pendingPushes.size === 0) return
    const drain = async (): Promise<void> => {
      if (endsPop) await this.pop
      while (this.pendingPushes.size > 0) await Promise.allSettled(this.pendingPushes)
    }
    await succeedsWithin(drain(), FLUSH_MS, timers)
  }

  close(): void {
    this.isClosed = true
    this.options.timers.clear(this.timer)
  }
}

/** Receives events about queues that have work, in order to wake workers. */
export interface QueueListener {
  /**
   * Returns the wake list that the enqueue script may push to directly. If null, the caller must call `ready`
   * afterwards.
   */
  listFor(queue: string): string | null
  /** A job in the queue can start sooner than before. */
  ready(queue: string): void
  /** These partitions of the topic have a new first job. */
  partitionsReady(topic: string, partitions: readonly number[]): void
  /**
   * A call that may make a job ready was sent. An idle local worker can pipeline a claim without waiting for the reply.
   */
  soon(queue: string): void
  /**
   * Work remains after an ack-and-claim. `isClaimed` is true if the call claimed as much as it could. `hasToken` is
   * true if the script saw a token in the queue's wake list, so that a push at that moment would have added nothing.
   */
  workRemains(queue: string, isClaimed: boolean, hasToken?: boolean): void
  /** The worker that was woken cannot run the job, but other workers may be able to. */
  wakeOthers(queue: string): void
  /** A claim saw parked job types. `hasFreedLimit` is true if the call also ended attempts under a limit. */
  otherTypesWait?(queue: string, hasFreedLimit: boolean): void
}
