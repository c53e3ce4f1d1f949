/** The ages that workers have recorded for their job types (see `retention-messages.ts`). */
import type { Clock } from '../../../core/clock.ts'
import {
  OTHER_TYPES,
  OWNER_ACTIVE_MS,
  OWNER_RETENTION_MS,
  type QueueType,
  type Reply,
  type Request,
  type StoredOwner,
} from '../../protocol/index.ts'
import { atLeastOwnerAge, type UnattendedFinish } from '../../shared/retention.ts'
import type { JobRow } from '../jobs/row.ts'

const keyOf = ({ queue, type }: QueueType): string => `${queue}/${type}`

export class RetentionOwners {
  readonly #owners = new Map<string, StoredOwner>()

  constructor(private readonly clock: Pick<Clock, 'now'>) {}

  record({ owners }: Request<'retention.record'>): Reply<'retention.record'> {
    const now = this.clock.now()
    for (const [key, { expiresAt }] of this.#owners) if (expiresAt <= now) this.#owners.delete(key)
    const expiresAt = now + OWNER_RETENTION_MS
    for (const owner of owners) {
      const stored = this.#owners.get(keyOf(owner))
      const isActive = stored !== undefined && Math.abs(expiresAt - stored.expiresAt) < OWNER_ACTIVE_MS
      const keepsSetAge =
        isActive && !owner.isCancelledSet && (stored.cancelledMs ?? Infinity) > (owner.cancelledMs ?? Infinity)
      this.#owners.set(keyOf(owner), keepsSetAge ? { ...stored, deadMs: owner.deadMs } : { ...owner, expiresAt })
    }
    return {}
  }

  raise({ definition: { queue, type } }: JobRow, finish: UnattendedFinish, ageMs: number | null): number | null {
    return atLeastOwnerAge(this.#find({ queue, type }) ?? this.#find({ queue, type: OTHER_TYPES }), finish, ageMs)
  }

  #find(pair: QueueType): StoredOwner | undefined {
    const owner = this.#owners.get(keyOf(pair))
    return owner !== undefined && owner.expiresAt > this.clock.now() ? owner : undefined
  }
}
