/** What the stores of this process have in common that were given the same pool: it is made for the first of them and left by the last. */
import type { Pool } from 'pg'

interface Entry<T> {
  readonly value: T
  users: number
}

export interface Share<T> {
  readonly value: T
  /** True for the last one: whatever was shared is its to end. */
  leave(): boolean
}

export class SharedByPool<T> {
  private readonly pools = new WeakMap<Pool, Map<string, Entry<T>>>()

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
