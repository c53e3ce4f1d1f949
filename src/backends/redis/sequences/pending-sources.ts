/** Finds the outboxes that still hold jobs for a queue. It takes one round trip, unless a queue has gained an outbox. */
import { Key } from '../../../lua/key-map/keys.ts'
import type { EnqueueContext } from '../jobs/enqueue.ts'
import { effectQueuesKey } from '../key.ts'
import { numberOf } from '../reply.ts'
import { afterPrefix } from './member-groups.ts'

export class PendingSources {
  private listed: readonly string[] = []

  constructor(private readonly context: Pick<EnqueueContext, 'session' | 'registry'>) {}

  /** Skips a cluster primary that is down, because its outage must not stop the entities of the other primaries. */
  async find(target: string): Promise<readonly string[]> {
    const known = this.listed
    const [listed, pending] = await Promise.all([this.list(), this.withJobsFor(target, known)])
    this.listed = listed
    const added = listed.filter((source) => !known.includes(source))
    return [...pending, ...(await this.withJobsFor(target, added))]
  }

  private async list(): Promise<readonly string[]> {
    const { session, registry } = this.context
    const isDown = (): boolean => session.servers.isDown?.(effectQueuesKey(session.namespace)) === true
    try {
      if (!isDown()) return await registry.readEffectQueues()
    } catch (error) {
      if (!isDown()) throw error
    }
    return [...new Set([...this.listed, ...registry.effectQueues])]
  }

  private async withJobsFor(target: string, sources: readonly string[]): Promise<readonly string[]> {
    const { session } = this.context
    const count = async (source: string): Promise<number> => {
      const outbox = session.keys(source).key(Key.outbox)
      return numberOf(
        await session.servers.command('ZLEXCOUNT', outbox, [outbox, `[${target} `, afterPrefix(`${target} `)]),
      )
    }
    const counts = await Promise.all(sources.map((source) => session.unlessDown(source, () => count(source))))
    return sources.filter((_, index) => (counts[index] ?? 0) > 0)
  }
}
