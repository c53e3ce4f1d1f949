/**
 * The source of randomness that is injected into the engine, and the ids generated from it. Injection lets a seed
 * reproduce a run. Only this file takes randomness from `node:crypto`.
 */
import { randomBytes } from 'node:crypto'
import type { Clock, Timers } from './clock.ts'

export interface Random {
  /** A number in [0, 1). */
  next(): number
  /** `count` random bytes. */
  bytes(count: number): Uint8Array
}

/** The sources of time and randomness. Simulations replace them to run deterministically. */
export interface TimeAndRandom {
  readonly clock: Clock
  readonly timers: Timers
  readonly random: Random
}

const POOL_BYTES = 4096

function createSystemRandom(): Random {
  let pool = randomBytes(POOL_BYTES)
  let used = 0
  const bytes = (count: number): Uint8Array => {
    if (count > POOL_BYTES) return randomBytes(count)
    if (used + count > POOL_BYTES) {
      pool = randomBytes(POOL_BYTES)
      used = 0
    }
    used += count
    return pool.subarray(used - count, used)
  }
  const next = (): number => {
    return bytes(6).reduce((value, byte) => value * 256 + byte, 0) / 2 ** 48
  }
  return { next, bytes }
}

export const systemRandom: Random = createSystemRandom()

/** Crockford's base 32, as the ULID specification uses it: https://github.com/ulid/spec */
const CROCKFORD = Buffer.from('0123456789ABCDEFGHJKMNPQRSTVWXYZ', 'latin1')
const TIME_CHARS = 10
const RANDOM_CHARS = 16

/** Returns 96 random bits as 24 hexadecimal characters. The nonce makes a lease token unique to one claim. */
export function nonce(random: Random): string {
  return Buffer.from(random.bytes(12)).toString('hex')
}

/** Builds a deterministic ULID from a time and the first ten bytes of a hash. */
export function ulidOf(timeMs: number, hash: Uint8Array): string {
  const text = Buffer.alloc(TIME_CHARS + RANDOM_CHARS)
  writeTime(text, timeMs)
  for (let index = 0; index < RANDOM_CHARS; index += 1) {
    // Each character takes the next five bits, which may span two bytes.
    const bit = index * 5
    const twoBytes = ((hash[bit >> 3] ?? 0) << 8) | (hash[(bit >> 3) + 1] ?? 0)
    text[TIME_CHARS + index] = CROCKFORD[(twoBytes >> (11 - (bit & 7))) & 31] ?? 0
  }
  return text.toString('latin1')
}

/** Returns the time of the ULID that ends `id`, in epoch milliseconds. */
export function readUlidTime(id: string): number {
  const start = id.length - TIME_CHARS - RANDOM_CHARS
  let timeMs = 0
  for (let index = start; index < start + TIME_CHARS; index += 1)
    timeMs = timeMs * 32 + CROCKFORD.indexOf(id.charCodeAt(index))
  return timeMs
}

/**
 * Derives a second id from an id that ends in a generated ULID. Its time is at least `timeMs`. It sets the top random
 * bit, which the generator leaves clear, so it equals no generated id.
 */
export function companionId(id: string, timeMs: number): string {
  const text = Buffer.from(id.slice(-TIME_CHARS - RANDOM_CHARS), 'latin1')
  writeTime(text, Math.max(readUlidTime(id), Math.floor(timeMs)))
  text[TIME_CHARS] = CROCKFORD[CROCKFORD.indexOf(text[TIME_CHARS] ?? 0) ^ 16] ?? 0
  return id.slice(0, -text.length) + text.toString('latin1')
}

function writeTime(text: Uint8Array, timeMs: number): void {
  for (
    let index = TIME_CHARS - 1, remainingMs = Math.max(0, timeMs);
    index >= 0;
    index -= 1, remainingMs = Math.floor(remainingMs / 32)
  ) {
    text[index] = CROCKFORD[remainingMs % 32] ?? 0
  }
}

/**
 * Returns a generator of monotonic ULIDs. They sort in creation order, even within one millisecond or when the clock
 * is set back: the time part never decreases, and the random part is incremented while the time part stays the same.
 */
export function createUlidFactory(clock: Clock, random: Random): () => string {
  const digits = new Uint8Array(RANDOM_CHARS)
  // Decoding a buffer gives a flat string. Concatenating characters would leave a rope of 26 pieces in every id.
  const text = Buffer.alloc(TIME_CHARS + RANDOM_CHARS)
  let lastMs = -1

  const setDigit = (index: number, digit: number): void => {
    digits[index] = digit
    text[TIME_CHARS + index] = CROCKFORD[digit] ?? 0
  }

  const refill = (timeMs: number): void => {
    lastMs = timeMs
    writeTime(text, timeMs)
    const bytes = random.bytes(RANDOM_CHARS)
    // A first digit below 16 leaves 2^79 increments before the random part can overflow.
    for (let index = 0; index < RANDOM_CHARS; index += 1) setDigit(index, (bytes[index] ?? 0) & (index === 0 ? 15 : 31))
  }

  const increment = (): void => {
    for (let index = RANDOM_CHARS - 1; index >= 0; index -= 1) {
      const digit = digits[index] ?? 0
      if (digit < 31) {
        setDigit(index, digit + 1)
        return
      }
      setDigit(index, 0)
    }
  }

  return () => {
    const timeMs = Math.max(0, Math.floor(clock.now()))
    if (timeMs > lastMs) refill(timeMs)
    else increment()
    return text.toString('latin1')
  }
}
