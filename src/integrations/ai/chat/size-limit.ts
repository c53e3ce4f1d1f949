/** The limit on the size of a chat's history. */
import { HoldfastError } from '../../../core/errors.ts'
import { isStepStart } from './close-answer.ts'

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

/** Deeper values are not counted, which also ends a cycle. */
const DEPTH_MAX = 16

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null || 'toJSON' in value) return false
  return Array.isArray(value) || Object.getPrototypeOf(value) === Object.prototype
}

/** Returns a lower bound of a value's size in both JSON and MessagePack. It stops above `bytesMax`. */
function storedBytes(value: unknown, bytesMax: number, depth = 0): number {
  if (typeof value === 'string') return value.length + 1
  if (typeof value === 'number' || typeof value === 'boolean' || value === null) return 1
  if (depth > DEPTH_MAX || !isPlain(value)) return 0
  let bytes = 1
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    const member = storedBytes(value[key], bytesMax - bytes, depth + 1)
    if (typeof key === 'number') bytes += member || 1
    else if (member > 0) bytes += key.length + 1 + member
    if (bytes > bytesMax) break
  }
  return bytes
}

const FINISHED_STATES = new Set<unknown>([undefined, 'done', 'output-available', 'output-error', 'output-denied'])

function isFinishedPart(part: unknown): boolean {
  if (!isPlain(part) || part.preliminary || !FINISHED_STATES.has(part.state)) return false
  return part.toolCallId === undefined || String(part.state).startsWith('output-')
}

/** A write drops empty messages, and shortens unfinished answers. */
function isStoredWhole(message: unknown): boolean {
  if (!isPlain(message)) return false
  const { parts } = message
  if (!isPlain(parts) || !Array.isArray(parts)) return false
  return parts.findIndex((part) => !isFinishedPart(part)) < 0 && !parts.every(isStepStart)
}

/** Refuses unvalidated messages that cannot fit into any history. Validating many small messages takes seconds. */
export function refuseOverfull(messages: unknown, payloadBytesMax: number): void {
  let room = historyLimit(payloadBytesMax)
  for (const message of Array.isArray(messages) ? messages : []) {
    // The validation reports this item.
    if (message === undefined) return
    if (isStoredWhole(message)) room -= storedBytes(message, room)
    if (room < 0) throw chatTooLarge(payloadBytesMax)
  }
}
