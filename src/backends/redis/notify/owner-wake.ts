/**
 * Wakes the owners of topic partitions. An idle owner blocks on one wake list for each of its partitions. A token that
 * is not popped at once shows that the owner is busy or gone, so other workers are woken.
 */
import { partitionWakeKey } from '../key.ts'
import { numberOf } from '../reply.ts'
import type { RedisSession } from '../session.ts'

export interface OwnerWakeOptions {
  readonly session: RedisSession
  readonly wakeOne: (topic: string) => void
  readonly wakeMany: (topic: string) => void
}

export class OwnerWake {
  /** For each topic with tokens in flight, the partitions that have become ready since. */
  private readonly pending = new Map<string, Set<number>>()

  constructor(private readonly options: OwnerWakeOptions) {}

  /** Never rejects. */
  async wake(topic: string, partitions: readonly number[]): Promise<void> {
    const pending = this.pending.get(topic) ?? new Set()
    for (const partition of partitions) pending.add(partition)
    if (this.pending.has(topic)) return
    this.pending.set(topic, pending)
    while (pending.size > 0) {
      const offer = this.offerTokens(topic, [...pending])
      pending.clear()
      // A frozen owner also pops its token, so one more worker stands by to steal the job.
      this.options.wakeOne(topic)
      if (!(await offer.catch(() => false))) this.options.wakeMany(topic)
    }
    this.pending.delete(topic)
  }

  /** Returns true if every token was popped. Redis serves a blocked client before it runs the next command. */
  private async offerTokens(topic: string, partitions: readonly number[]): Promise<boolean> {
    const { namespace, servers } = this.options.session
    const lists = partitions.map((partition) => partitionWakeKey(namespace, topic, partition))
    const pushes = lists.map((list) => servers.command('RPUSH', list, [list, '1']))
    const [remaining] = await Promise.all([servers.command('DEL', lists[0] ?? '', lists), ...pushes])
    return numberOf(remaining) === 0
  }
}
