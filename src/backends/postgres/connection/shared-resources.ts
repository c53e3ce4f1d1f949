/** Reference-counted resources, shared by all stores in this process that use the same pool. */
import type { Pool } from 'pg'

interface Entry<T> {
  readonly value: T
  users: number
}

export interface Share<T> {
  readonly value: T
  /** Returns true for the last user, which must then close the resource. */
  leave(): boolean
}

export class SharedByPool<T> {
  private readonly pools = new WeakMap<Pool, Map<string, Entry<T>>>()

  /** Returns the pool's resource with this name, and creates it for the first user. */
  join(pool: Pool, name: string, make: () => T): Share<T> {
    const entries = this.pools.get(pool) ?? new Map<string, Entry<T>>()
    this.pools.set(pool, entries)
    const entry = entries.get(name) ?? { value: make(), users: 0 }
    entries.set(name, entry)
    entry.users += 1
    const leave = (): boolean => {
      entry.users -= 1
      return entry.users === 0 && entries.delete(name)
    }
    return { value: entry.value, leave }
  }
}
