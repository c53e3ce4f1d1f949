/** Splits a list into batches. */

/** Returns batches of at most `count` items and a total of `size`, in order. An oversized item gets its own batch. */
export function chunksOf<T>(
  items: readonly T[],
  sizeOf: (item: T) => number,
  { size, count = Number.POSITIVE_INFINITY }: { readonly size: number; readonly count?: number },
): readonly (readonly T[])[] {
  const chunks: T[][] = []
  let current: T[] = []
  let chunkSize = 0
  for (const item of items) {
    const itemSize = sizeOf(item)
    if (current.length > 0 && (current.length >= count || chunkSize + itemSize > size)) {
      chunks.push(current)
      current = []
      chunkSize = 0
    }
    current.push(item)
    chunkSize += itemSize
  }
  if (current.length > 0) chunks.push(current)
  return chunks
}
