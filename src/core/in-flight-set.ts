/**
 * A set whose members store their own array index, so that adding and removing take constant time without a hash table.
 * A `Set` rebuilds its table every few hundred removals. Once such a table is promoted to the old generation, it keeps
 * all later tables alive until the next full collection. On the memory store with 100 slots: with a `Set`,
 * half of the young generation survived each scavenge after the first full collection. With this class, almost nothing
 * survives.
 */
export interface Member {
  /** The member's index, maintained by the set, or -1 if it is in none. A member can be in only one set at a time. */
  setIndex: number
}

export class InFlightSet<T extends Member> {
  private readonly members: T[] = []

  get size(): number {
    return this.members.length
  }

  has(member: T): boolean {
    // V8 treats -1 as a property name rather than an index, which would deoptimize every lookup here.
    return member.setIndex !== -1 && this.members[member.setIndex] === member
  }

  add(member: T): void {
    if (this.has(member)) return
    member.setIndex = this.members.length
    this.members.push(member)
  }

  delete(member: T): void {
    if (!this.has(member)) return
    const last = this.members.pop()
    if (last !== undefined && last !== member) {
      last.setIndex = member.setIndex
      this.members[member.setIndex] = last
    }
    member.setIndex = -1
  }

  clear(): void {
    for (const member of this.members) member.setIndex = -1
    this.members.length = 0
  }

  /** Returns a copy of the members in unspecified order. */
  list(): T[] {
    return [...this.members]
  }
}
