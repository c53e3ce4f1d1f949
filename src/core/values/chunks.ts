/** Cutting lists into calls. */

/** Parts in their order of at most `count` items and, all together, `size`; an item that is larger goes alone. */
export function chunksOf<T>(
  items: readonly T[],
  sizeOf: (item: T) => number,
  { size, count = Number.POSITIVE_INFINITY }: { readonly size: number; readonly count?: number },
): readonly (readonly T[])[] {
  const chunks: T[][] = []
  let current: T[] = []
  let taken = 0
  for (const item of items) {
    const own = sizeOf(item)
    if (current.length > 0 && (current.length >= count || taken + own > size)) {
      chunks.push(current)
      current = []
      taken = 0
    }
    current.push(item)
    taken += own
  }
  if (current.length > 0) chunks.push(current)
  return chunks
}
