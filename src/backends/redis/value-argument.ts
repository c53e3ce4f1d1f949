/** Encodes stored values as command arguments. `storedValue` in `reply.ts` decodes them. */
import type { Payload } from '../../core/job.ts'
import { Encoding } from '../../lua/key-map/records.ts'
import type { PrefixedBytes } from './connection/servers.ts'

/** Encodes a value as the prefix, a letter for its `Encoding`, and the data. */
export function valueArgument(value: Payload, prefix = ''): string | PrefixedBytes {
  if (typeof value === 'string') return value === '' ? prefix + Encoding.UNDEFINED : prefix + Encoding.JSON + value
  return { prefix: prefix + Encoding.BYTES, bytes: value, length: Buffer.byteLength(prefix) + 1 + value.length }
}
