/**
 * Assigns the partitions of a topic to its live workers. The assignment is only a preference and ordering never depends
 * on it, so two processes may disagree for a while.
 */
import type { ChooseOwner } from './rendezvous.ts'

export interface Member {
  readonly id: string
  readonly concurrency: number
}

/** The number of slots that count as one share in the ranking. It equals the default concurrency. */
const SLOTS_PER_SHARE = 6
const SHARES_MAX = 4

/** Rendezvous hashing has no weights, so a member is entered once per share. Ids never contain `#`. */
function sharesOf({ id, concurrency }: Member): readonly string[] {
  const shares = Math.min(SHARES_MAX, Math.max(1, Math.round(concurrency / SLOTS_PER_SHARE)))
  return Array.from({ length: shares }, (_, share) => `${id}#${share}`)
}

/** The owners of the partitions of one topic. They are cached, so that a membership change needs little hashing. */
export class PartitionOwners {
  private shares: ReadonlySet<string> = new Set()
  private readonly winningShares: (string | null)[] = []

  constructor(
    private readonly topic: string,
    private readonly choose: ChooseOwner,
  ) {}

  /** Returns the owner's id for each partition, or null if there are no members. */
  among(members: readonly Member[], count: number): readonly (string | null)[] {
    const shares = new Set(members.flatMap(sharesOf))
    const added = [...shares].filter((share) => !this.shares.has(share))
    for (let partition = 0; partition < count; partition += 1) {
      const previousOwner = this.winningShares[partition]
      // The previous owner already outranked the existing shares, so it only competes with the new ones.
      const isStillMember = previousOwner !== undefined && previousOwner !== null && shares.has(previousOwner)
      if (isStillMember && added.length === 0) continue
      this.winningShares[partition] = this.choose(
        `${this.topic}/${partition}`,
        isStillMember ? [previousOwner, ...added] : [...shares],
      )
    }
    // Drop the cached owners beyond `count`: they were not compared with the current members.
    this.winningShares.length = count
    this.shares = shares
    return this.winningShares.map((share) => (share === null ? null : share.slice(0, share.lastIndexOf('#'))))
  }
}
