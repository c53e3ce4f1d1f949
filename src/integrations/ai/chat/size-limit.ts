/** The limit on the size of a chat's history. */
import { HoldfastError } from '../../../core/errors.ts'

/** The rest of the payload limit is reserved for the answer. */
const HISTORY_SHARE = 0.75

export const historyLimit = (payloadBytesMax: number): number => Math.floor(HISTORY_SHARE * payloadBytesMax)

export function chatTooLarge(payloadBytesMax: number): HoldfastError {
  const limit = historyLimit(payloadBytesMax)
  const problem = `The chat would exceed ${limit} bytes. Send smaller files, remove messages, or start a new chat.`
  return new HoldfastError('PAYLOAD_TOO_LARGE', problem, { details: { field: 'messages', limit } })
}

/** Returns a lower bound of the size of a value's own JSON, without that of its members. */
function ownBytes(value: unknown): number {
  if (typeof value === 'string') return value.length + 1
  if (typeof value !== 'object' || value === null) return 1
  if (ArrayBuffer.isView(value)) return value.byteLength / 8
  // The `toJSON` of a Buffer creates an array with an item for each byte, before a replacer sees it.
  const bufferBytes = (member: unknown): number => (Buffer.isBuffer(member) ? member.length : 0)
  return Object.values(value).reduce((bytes: number, member) => bytes + bufferBytes(member), 1)
}

/** Returns a lower bound of the size of the JSON. It stops above `bytesMax`, so it needs little memory for any value. */
export function measureJson(root: unknown, bytesMax: number): number {
  let bytes = 0
  function measure(this: unknown, key: string, value: unknown): unknown {
    const isOmitted = value === undefined || typeof value === 'function' || typeof value === 'symbol'
    if (Array.isArray(this)) bytes += ownBytes(value)
    else if (!isOmitted) bytes += key.length + ownBytes(value)
    if (bytes > bytesMax) throw new RangeError('too large')
    return typeof value === 'object' || isOmitted ? value : 0
  }
  try {
    JSON.stringify(root, measure)
  } catch {
    // The validation of the messages reports any other error, with its field.
  }
  return bytes
}

/** The codec would refuse some valid messages. */
export function refuseOversized(messages: unknown, payloadBytesMax: number): void {
  if (measureJson(messages, payloadBytesMax) > payloadBytesMax) throw chatTooLarge(payloadBytesMax)
}
