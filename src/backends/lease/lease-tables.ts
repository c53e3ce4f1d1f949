/**
 * Registers the lease tables of a store's workers with the lease thread, and remembers them for a replacement thread.
 */
import type { LeaseKeeping } from '../backend.ts'
import type { LeaseTerms } from './lease-policy.ts'
import type { LeaseTableMessage, ToStandIn } from './lease-thread-messages.ts'

export interface BoardsOptions {
  /** Posts a message to the current thread, if one is running. */
  readonly post: (message: ToStandIn) => void
  readonly isReady: () => boolean
}

export class LeaseTables {
  private readonly options: BoardsOptions
  private readonly boards = new Map<number, LeaseTableMessage & { readonly pages: SharedArrayBuffer[] }>()
  private lastId = 0

  constructor(options: BoardsOptions) {
    this.options = options
  }

  get size(): number {
    return this.boards.size
  }

  /** Returns all tables, for a newly started thread. */
  list(): readonly LeaseTableMessage[] {
    return [...this.boards.values()].map((board) => ({ ...board, pages: [...board.pages] }))
  }

  open(terms: LeaseTerms, scope = 0): LeaseKeeping {
    const { post, isReady } = this.options
    this.lastId += 1
    const id = this.lastId
    const pages: SharedArrayBuffer[] = []
    const board = { kind: 'board', id, terms, pages, scope } as const
    this.boards.set(id, board)
    post({ ...board, pages: [] })
    return {
      get isReady() {
        return isReady()
      },
      addPage: (memory) => {
        pages.push(memory)
        post({ kind: 'page', id, memory })
      },
      stop: () => {
        if (this.boards.delete(id)) post({ kind: 'end', id })
      },
    }
  }
}
