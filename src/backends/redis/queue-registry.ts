/**
 * The queues of a namespace, by when they were last said to be in use. A producer notes a queue before its first job in it and again
 * every hour, so that one nobody has noted for two days and that is empty can be dropped. Lives in the namespace's own slot: a crash
 * between note and job leaves a queue without jobs, never a job in a queue that nobody knows.
 */
import type { Clock } from '../../core/clock.ts'
import type { RedisReply } from './connection/servers.ts'
import { feedKey, linkedKey, registryKey, topicsKey } from './key.ts'
import { listOf, numberOf, textOf } from './reply.ts'
import type { RedisSession } from './session.ts'

const NOTED_MS = 3_600_000
/** What was noted this lately cannot have been dropped. */
const FRESH_MS = 60_000
const DROPPED_AFTER_MS = 48 * 3_600_000

const FEED_ON = 'on'
const FEED_MOVES = 'moves'

const isName = (_: string, index: number): boolean => index % 2 === 0

export class QueueRegistry {
  private readonly session: RedisSession
  private readonly clock: Clock
  private readonly key: string
  /** When this process noted each queue, by the monotonic clock. */
  private readonly noted = new Map<string, number>()
  /** The last list that was read for a look at all queues, and what tells whether it still is the list. */
  remembered: { readonly queues: readonly string[]; readonly mark: string } | null = null

  /** The queues and their times when the topics were read last. */
  private seen = ''
  private names: readonly string[] = []
  private linked: readonly string[] = []
  /** When this process noted queues in which jobs have links. */
  private readonly notedLinks = new Map<string, number>()

  constructor(session: RedisSession, clock: Clock) {
    this.session = session
    this.clock = clock
    this.key = registryKey(session.namespace)
  }

  /** Resolves when the queue is known to all. Null: it is already. */
  note(queue: string): Promise<void> | null {
    const at = this.noted.get(queue)
    return at !== undefined && this.clock.monotonic() - at < NOTED_MS ? null : this.write(queue)
  }

  private async write(queue: string): Promise<void> {
    const at = this.clock.monotonic()
    // Whoever turns the feed on looks for queues after that was noted: so a new queue is known there, or this is seen here.
    const fed = numberOf(await this.register(this.key, queue))
    if (fed > 0) await this.session.run('queue_feed', queue, [1, fed === 2 ? 1 : '-'])
    this.noted.set(queue, at)
  }

  private register(key: string, name: string): Promise<RedisReply> {
    const { servers, scripts, namespace } = this.session
    return servers.run(scripts.queue_register, [key, feedKey(namespace)], [name])
  }

  /**
   * Told that a job was the first of its queue. Where this process noted the queue long ago, the queue was dropped since (the server's clock
   * may have jumped), so it is noted again. A failure is made up for before the next job.
   */
  async isFirst(queue: string): Promise<void> {
    const at = this.noted.get(queue)
    if (at === undefined || this.clock.monotonic() - at < FRESH_MS) return
    this.noted.delete(queue)
    await this.write(queue).catch(() => {})
  }

  /** After a change of server nothing that was noted is sure. */
  forget(): void {
    this.noted.clear()
    this.notedLinks.clear()
    this.seen = ''
    this.remembered = null
  }

  /** In the list of topics first: whoever sees that the list of queues has changed looks there. */
  async noteTopic(topic: string): Promise<void> {
    await this.register(topicsKey(this.session.namespace), topic)
    await this.write(topic)
  }

  /** Notes for all who note a queue from now on whether its jobs tell the feed how they end, and how they move; undefined: as it was. */
  async feed(isOn: boolean, hasMoves: boolean | undefined): Promise<void> {
    if (hasMoves !== undefined) await this.markFeed(FEED_MOVES, hasMoves)
    await this.markFeed(FEED_ON, isOn)
  }

  private async markFeed(mark: string, isOn: boolean): Promise<void> {
    const { servers, scripts, namespace } = this.session
    const feed = feedKey(namespace)
    if (isOn) await this.register(feed, mark)
    else await servers.run(scripts.queue_forget, [feed], [mark, Number.MAX_SAFE_INTEGER])
  }

  /** As for topics: so every process finds the queue, and what is left over there. Null: it is noted already. */
  noteLinks(queue: string): Promise<void> | null {
    const at = this.clock.monotonic()
    return at - (this.notedLinks.get(queue) ?? Number.NEGATIVE_INFINITY) < NOTED_MS ? null : this.writeLinks(queue, at)
  }

  private async writeLinks(queue: string, at: number): Promise<void> {
    await this.register(linkedKey(this.session.namespace), queue)
    await this.write(queue)
    this.notedLinks.set(queue, at)
  }

  /** Queues in which jobs had links of late, as of the last list. */
  get dependencyQueues(): readonly string[] {
    return this.linked
  }

  /** All queues, sorted by name; which of them are topics is known then. */
  async list(): Promise<readonly string[]> {
    const queues = await this.read(this.key)
    const state = queues.join()
    if (state !== this.seen) {
      const names = (await this.read(topicsKey(this.session.namespace))).filter(isName)
      for (const topic of names) this.session.metTopic(topic)
      this.names = names.sort()
      this.linked = (await this.read(linkedKey(this.session.namespace))).filter(isName)
      this.seen = state
    }
    return queues.filter(isName).sort()
  }

  /** Names of all topics, sorted. */
  async topics(): Promise<readonly string[]> {
    await this.list()
    return this.names
  }

  /** Names and times in turn. */
  private async read(key: string): Promise<readonly string[]> {
    return listOf(await this.session.servers.command('ZRANGE', key, [key, 0, -1, 'WITHSCORES'])).map(textOf)
  }

  /** Drops queues that are empty and out of use. `nowMs` is the server's. */
  async dropUnused(nowMs: number): Promise<void> {
    const { servers, scripts, namespace } = this.session
    const before = nowMs - DROPPED_AFTER_MS
    const unused = await servers.command('ZRANGEBYSCORE', this.key, [this.key, '-inf', before, 'LIMIT', 0, 100])
    for (const queue of listOf(unused).map(textOf)) {
      const isDropped = numberOf(await this.session.run('queue_drop', queue, [])) === 1
      if (isDropped) await servers.run(scripts.queue_forget, [this.key], [queue, before])
    }
    for (const queue of this.linked) {
      const meta = this.session.keys(queue).key('meta')
      const hasDependencies = numberOf(await servers.command('HEXISTS', meta, [meta, 'linked'])) === 1
      if (!hasDependencies) await servers.run(scripts.queue_forget, [linkedKey(namespace)], [queue, before])
    }
  }
}
