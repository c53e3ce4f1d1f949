/** Memory limits, derived from the heap size, for data that is encoded but not yet stored. */
import { getHeapStatistics } from 'node:v8'
import { numericFlag } from './node-flags.ts'

/** Each buffer may take a quarter of the heap, which leaves room for the caller's values and for requests in flight. */
const HEAP_DIVISOR = 4

/** `heap_size_limit` includes the young generation (48 to 192 MB), which overstates what a small heap can retain. */
function oldSpaceBytes(): number {
  const megabytes = numericFlag('--max-old-space-size')
  return Math.min(megabytes * 2 ** 20 || Number.POSITIVE_INFINITY, getHeapStatistics().heap_size_limit)
}

/**
 * The maximum size of the encoded payloads that wait to be sent to the store. On Node 24, a quarter of a small heap can be
 * all of its old space.
 */
export const UNSENT_BYTES_MAX = Math.floor(
  Math.min(getHeapStatistics().heap_size_limit / HEAP_DIVISOR, oldSpaceBytes() / 2),
)

/** The payloads of one bulk call and its bookkeeping together. The rest of the heap is left for the caller's own data. */
export const BULK_CALL_BYTES_MAX = Math.floor(oldSpaceBytes() * 0.6)

/** How much memory one parsed JSON input may take, such as that of a command. */
export const JSON_INPUT_BYTES_MAX = Math.floor(oldSpaceBytes() / HEAP_DIVISOR)

/**
 * How much memory the bodies of all HTTP requests may take, including their temporary copies. The fixed limit keeps a
 * parsed array below the length at which V8 ends the process.
 */
export const REQUEST_BYTES_MAX = Math.min(Math.floor(oldSpaceBytes() * 0.75), 3 * 2 ** 30)

/** How much memory the results of `ctx.parents()` may take, for all running jobs together. */
export const PARENT_OUTPUT_BYTES_MAX = Math.floor(oldSpaceBytes() / HEAP_DIVISOR)

/** How many calls one inline handler may have pending. A call takes up to 3 kB, and all may take half of the heap. */
export const PENDING_CALLS_MAX = Math.min(100_000, Math.floor(oldSpaceBytes() / 2 / 3_000))

/** Upper estimates of what V8 allocates for an object and for each of its entries. */
const OBJECT_BYTES = 96
const ENTRY_BYTES = 24

/** Estimates the heap size of a decoded value. Many small objects take twenty times the size of their JSON. */
export function heapBytesOf(value: unknown): number {
  if (typeof value === 'string') return ENTRY_BYTES + Buffer.byteLength(value)
  if (typeof value !== 'object' || value === null) return ENTRY_BYTES
  let bytes = OBJECT_BYTES
  // The contents of buffers are outside the heap.
  if (ArrayBuffer.isView(value)) return 2 * bytes
  if (Symbol.iterator in value) for (const item of value as Iterable<unknown>) bytes += heapBytesOf(item)
  else for (const [key, item] of Object.entries(value)) bytes += key.length + ENTRY_BYTES + heapBytesOf(item)
  return bytes
}
