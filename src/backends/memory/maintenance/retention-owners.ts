/** The ages that workers have recorded for their job types (see `retention-messages.ts`). */
import type { Clock } from '../../../core/clock.ts'
import { OWNER_RETENTION_MS, type QueueType, type Reply, type Request, type StoredOwner } from '../../protocol/index.ts'
import { atLeastOwnerAge, type UnattendedFinish } from '../../shared/retention.ts'
import type { JobRow } from '../jobs/row.ts'

const keyOf = ({ queue, type }: QueueType): string => `${queue}/${type}`

export class RetentionOwners {
  readonly #owners = new Map<string, StoredOwner>()

  constructor(private readonly clock: Pick<Clock, 'now'>) {}

  record({ owners }: Request<'retention.record'>): Reply<'retention.record'> {
    const now = this.clock.now()
    for (const [key, { expiresAt }] of this.#owners) if (expiresAt <= now) this.#owners.delete(key)
    for (const owner of owners) this.#owners.set(keyOf(owner), { ...owner, expiresAt: now + OWNER_RETENTION_MS })
    return {}
  }

  raise({ definition }: JobRow, finish: UnattendedFinish, ageMs: number | null): number | null {
    const owner = this.#owners.get(keyOf(definition))
    return owner !== undefined && owner.expiresAt > this.clock.now() ? atLeastOwnerAge(owner, finish, ageMs) : ageMs
  }
}
