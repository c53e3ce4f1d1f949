/**
 * Which worker runs which partition of a topic: pure, from the live workers that take it. It is a preference and never a condition of order,
 * so two processes may differ for a while.
 */
import type { Choose } from './rendezvous.ts'

export interface Member {
  readonly id: string
  readonly concurrency: number
}

/** So many slots count as one entry in the ranking, as many as a worker has by default. */
const SLOTS_OF_SHARE = 6
const SHARES_MAX = 4

/** The ranking knows no weights, so a member enters once for each share. `#` is in no id. */
function sharesOf({ id, concurrency }: Member): readonly string[] {
  const shares = Math.min(SHARES_MAX, Math.max(1, Math.round(concurrency / SLOTS_OF_SHARE)))
  return Array.from({ length: shares }, (_, share) => `${id}#${share}`)
}

/** The winners of the partitions of one topic. They are kept with their shares, so that a change of members asks for little. */
export class Winners {
  private readonly topic: string
  private readonly choose: Choose
  private shares: ReadonlySet<string> = new Set()
  private readonly best: (string | null)[] = []

  constructor(topic: string, choose: Choose) {
    this.topic = topic
    this.choose = choose
  }

  /** The id of each winner, by partition; null: there is no member. */
  among(members: readonly Member[], count: number): readonly (string | null)[] {
    const shares = new Set(members.flatMap(sharesOf))
    const added = [...shares].filter((share) => !this.shares.has(share))
    for (let partition = 0; partition < count; partition += 1) {
      const before = this.best[partition]
      // Who won against all that were there has only the new ones to win against.
      const isThere = before !== undefined && before !== null && shares.has(before)
      if (isThere && added.length === 0) continue
      this.best[partition] = this.choose(`${this.topic}/${partition}`, isThere ? [before, ...added] : [...shares])
    }
    // A partition beyond the count was not looked at, and knows nothing of the members of now.
    this.best.length = count
    this.shares = shares
    return this.best.map((share) => (share === null ? null : share.slice(0, share.lastIndexOf('#'))))
  }
}
