/** Splits a list into batches or groups. */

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

/** Returns batches of at most `size` items, in order. */
export const batchesOf = <T>(items: readonly T[], size: number): readonly (readonly T[])[] =>
  chunksOf(items, () => 1, { size })

/** Groups items by key, in order of first appearance. `Map.groupBy` is not available on Node 20. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T) => K): ReadonlyMap<K, readonly [T, ...T[]]> {
  const groups = new Map<K, [T, ...T[]]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [item])
    else group.push(item)
  }
  return groups
}
