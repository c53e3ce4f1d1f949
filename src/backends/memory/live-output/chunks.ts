/** Stores and reads the live output of a job in the memory store. */
import { OUTPUT_PAGE_BYTES, OUTPUT_PAGE_CHUNKS, type OutputChunk, type OutputPage } from '../../protocol/index.ts'
import type { JobRow } from '../jobs/row.ts'

/** A chunk's `end` is the number of its last value. It only grows, so a resent chunk is skipped. */
export function appendChunks({ run }: JobRow, chunks: readonly OutputChunk[]): void {
  run.emitted ??= []
  for (const chunk of chunks) if (chunk.end > (run.emitted.at(-1)?.end ?? 0)) run.emitted.push(chunk)
}

/** Returns one page of the chunks that end after value number `after`, or null if the job does not exist. */
export function readOutputPage(row: JobRow | undefined, after: number): OutputPage | null {
  if (row === undefined) return null
  const stored = row.view.emitted ?? []
  // Most viewers have nearly caught up, so the search starts at the end.
  const first = stored.findLastIndex(({ end }) => end <= after) + 1
  const chunks: OutputChunk[] = []
  let bytes = 0
  for (const chunk of stored.slice(first, first + OUTPUT_PAGE_CHUNKS)) {
    chunks.push(chunk)
    bytes += chunk.data.length
    if (bytes >= OUTPUT_PAGE_BYTES) break
  }
  return { state: row.state, last: stored.at(-1)?.end ?? 0, chunks }
}
