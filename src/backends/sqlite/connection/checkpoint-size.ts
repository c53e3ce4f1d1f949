/** Chooses the WAL size that triggers a checkpoint. Each commit is synced, so this size does not affect durability. */
import { statfsSync } from 'node:fs'
import type Database from 'better-sqlite3'

/**
 * The usual size, in pages. While the WAL file is still growing, each commit also waits for
 * the file system's journal: 350 µs instead of 200 µs per insert. Measured with 1,000 and 4,000 pages
 * (medians of two rounds): awaited enqueues 2.7 k/s and 1.6 k/s, processing with 100 slots 40 k/s and 32 k/s,
 * processing with history 18 k/s and 15 k/s.
 */
export const CHECKPOINT_PAGES = 1_000

const MIB = 1024 * 1024
/**
 * A claim and an ack each rewrite the job's input, so large inputs would start a checkpoint at almost every commit. The
 * jobs reuse each other's pages, and a later checkpoint copies each page only once.
 */
const LARGE_WAL_BYTES = 32 * MIB
const LARGE_INPUT_BYTES = 128 * 1024
/** A bigger claim could take the WAL beyond the size at which it is truncated. */
const CLAIM_BYTES_MAX = 4 * MIB
/** The larger WAL must never be what fills a disk. */
const FREE_BYTES_MIN = 1024 * MIB

export class CheckpointSize {
  private isLarge = false

  constructor(private readonly database: Database.Database) {}

  /** Never throws, because the claim has been committed. */
  adaptTo(claimed: readonly { readonly payload: ArrayLike<unknown> }[]): void {
    const bytes = claimed.reduce((sum, { payload }) => sum + payload.length, 0)
    try {
      const isLarge = bytes > claimed.length * LARGE_INPUT_BYTES && bytes <= CLAIM_BYTES_MAX && this.hasSpace()
      if (isLarge === this.isLarge) return
      const pageBytes = Number(this.database.pragma('page_size', { simple: true }))
      this.database.pragma(`wal_autocheckpoint = ${isLarge ? LARGE_WAL_BYTES / pageBytes : CHECKPOINT_PAGES}`)
      this.isLarge = isLarge
    } catch {
      // The current size remains. The next call reports any problem with the file.
    }
  }

  private hasSpace(): boolean {
    if (this.database.memory) return false
    const { bavail, bsize } = statfsSync(this.database.name)
    return bavail * bsize >= FREE_BYTES_MIN
  }
}
