/**
 * Registers lease tables (the shared memory in which each worker lists its leases) with the lease thread. It also
 * remembers them, so that a restarted thread can take them over.
 */
import type { LeaseTracking } from '../backend.ts'
import type { LeaseTerms } from './lease-policy.ts'
import type { LeaseTableMessage, RenewerMessage } from './lease-thread-messages.ts'

export interface LeaseTablesOptions {
  /** Posts a message to the current thread, if one is running. */
  readonly post: (message: RenewerMessage) => void
  readonly isReady: () => boolean
}

export class LeaseTables {
  private readonly tables = new Map<number, LeaseTableMessage & { readonly pages: SharedArrayBuffer[] }>()
  private lastId = 0

  constructor(private readonly options: LeaseTablesOptions) {}

  get size(): number {
    return this.tables.size
  }

  /** Returns all tables, for a newly started thread. */
  list(): readonly LeaseTableMessage[] {
    return [...this.tables.values()].map((table) => ({ ...table, pages: [...table.pages] }))
  }

  /** Registers an empty table, and returns the handle through which its worker adds pages or removes the table. */
  open(terms: LeaseTerms, scope = 0): LeaseTracking {
    const { post, isReady } = this.options
    this.lastId += 1
    const id = this.lastId
    const pages: SharedArrayBuffer[] = []
    const table = { kind: 'table', id, terms, pages, scope } as const
    this.tables.set(id, table)
    post({ ...table, pages: [] })
    return {
      get isReady() {
        return isReady()
      },
      addPage: (memory) => {
        pages.push(memory)
        post({ kind: 'page', id, memory })
      },
      stop: () => {
        if (this.tables.delete(id)) post({ kind: 'end', id })
      },
    }
  }
}
