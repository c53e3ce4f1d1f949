/**
 * Predicts from a sample that bytes would not shrink, as media and encrypted values do not. Deflate saves space if some
 * bytes are more frequent than others, or if sequences repeat. A wrong answer costs only time or memory.
 */
const SAMPLE_BYTES = { min: 256, max: 1_024 } as const
/** Two random bytes are equal once in 256 times. Up to this rate, shorter codes would save less than 5%. */
const EQUAL_PAIR_RATE_MAX = 1.3 / 256
const SEQUENCES = { count: 4, bytes: 6 } as const

const counts = new Uint16Array(256)

export const looksRandom = (bytes: Buffer): boolean =>
  bytes.length >= SAMPLE_BYTES.min && !hasFrequentBytes(bytes) && !hasRepeats(bytes)

function hasFrequentBytes(bytes: Buffer): boolean {
  const size = Math.min(bytes.length, SAMPLE_BYTES.max)
  const step = Math.floor(bytes.length / size)
  const equalPairsMax = ((size * (size - 1)) / 2) * EQUAL_PAIR_RATE_MAX
  let equalPairs = 0
  counts.fill(0)
  for (let index = 0; index < size && equalPairs <= equalPairsMax; index += 1) {
    // Evenly spaced samples could all hit the same byte of the numbers in a typed array.
    const byte = bytes[Math.floor((index * bytes.length) / size) + ((index >> 3) % step)] as number
    const count = counts[byte] as number
    equalPairs += count
    counts[byte] = count + 1
  }
  return equalPairs > equalPairsMax
}

function hasRepeats(bytes: Buffer): boolean {
  for (let number = 1; number <= SEQUENCES.count; number += 1) {
    const start = Math.floor((number * bytes.length) / (SEQUENCES.count + 1))
    if (bytes.indexOf(bytes.subarray(start, start + SEQUENCES.bytes)) < start) return true
  }
  return false
}
