/**
 * The stored form of a value that has passed through the application's codec: `FORMAT_MARKER`, `ENVELOPE_VERSION`, and
 * then the codec's output. The codec's input is one byte that tells text from binary, followed by the payload. A
 * payload that cannot be unwrapped stays in its envelope, so any process can copy it without the key.
 */
import { types } from 'node:util'
import { HoldfastError, isHoldfastError } from '../../core/errors.ts'
import { toFailure } from '../../core/failure.ts'
import type { Payload } from '../../core/job.ts'
import type { Codec } from '../../core/values/codec.ts'
import { isBlobRef } from './blob-ref.ts'
import { ENVELOPE_VERSION, FORMAT_MARKER } from './kind.ts'

const TEXT = 0
const BINARY = 1

/** The codec's error message for each payload that it has failed to decode. */
const decodeErrors = new WeakMap<Uint8Array, string>()

/** True if the payload is in an envelope. After `unwrapPayload`, that means that this process cannot decode it. */
export const isWrapped = (payload: Payload | null): boolean =>
  typeof payload !== 'string' && payload?.[0] === FORMAT_MARKER && payload[1] === ENVELOPE_VERSION

/** Throws INVALID_PAYLOAD if the codec fails. */
export function wrapPayload(payload: Payload, codec: Codec): Payload {
  if (isWrapped(payload)) return payload
  const plain = typeof payload === 'string' ? withPrefix([TEXT], Buffer.from(payload)) : withPrefix([BINARY], payload)
  try {
    return withPrefix([FORMAT_MARKER, ENVELOPE_VERSION], requireBytes(codec.encode(plain), 'encode'))
  } catch (cause) {
    const message = `codec: could not encode a value: ${toFailure(cause).message}`
    throw new HoldfastError('INVALID_PAYLOAD', message, { details: { field: 'codec', outcome: 'refused' }, cause })
  }
}

/** Returns the payload unchanged if it is plain or cannot be decoded. Never throws. */
export function unwrapPayload(payload: Payload, codec: Codec): Payload {
  if (typeof payload === 'string' || !isWrapped(payload) || isBlobRef(payload)) return payload
  try {
    // The codec gets a copy, because the memory store returns the bytes that it holds.
    const plain = requireBytes(codec.decode(new Uint8Array(payload.subarray(2))), 'decode')
    if (plain[0] === TEXT) return Buffer.from(plain.buffer, plain.byteOffset + 1, plain.length - 1).toString()
    if (plain[0] === BINARY) return new Uint8Array(plain.subarray(1))
    throw new Error('decode() did not return the bytes that encode() received')
  } catch (error) {
    // A copy keeps the message apart from those of other clients that share a memory store.
    const unreadable = new Uint8Array(payload)
    decodeErrors.set(unreadable, toFailure(error).message)
    return unreadable
  }
}

const loadErrors = new WeakMap<Uint8Array, HoldfastError>()

/** Returns a copy of a blob reference that throws `error` when it is decoded. */
export function withLoadError(ref: Uint8Array, error: HoldfastError): Uint8Array {
  const copy = new Uint8Array(ref)
  loadErrors.set(copy, error)
  decodeErrors.set(copy, error.message)
  return copy
}

/** True if an outage of the blob store kept the value from being loaded. */
export const isUnavailable = (payload: Payload | null): boolean =>
  loadErrors.get(payload as Uint8Array)?.retryable === true

/** Says why a wrapped payload could not be decoded. */
export const unreadableReason = (payload: Payload): string =>
  decodeErrors.get(payload as Uint8Array) ??
  (isBlobRef(payload)
    ? 'it is in a blob store and was not loaded; pass the blobs option to connect()'
    : 'this process has no codec; pass the codec option to connect()')

export function unreadableError(payload: Payload): HoldfastError {
  const reason = unreadableReason(payload)
  const problem = isBlobRef(payload) ? 'cannot be read' : 'is encrypted or encoded, and cannot be decoded'
  const message = `a stored value ${problem}: ${reason}`
  return (
    loadErrors.get(payload as Uint8Array) ?? new HoldfastError('VALUE_UNREADABLE', message, { details: { reason } })
  )
}

/** Throws VALUE_UNREADABLE if the payload is still wrapped. */
export function requireReadable(payload: Payload): void {
  if (isWrapped(payload)) throw unreadableError(payload)
}

export const isUnreadableError = (error: unknown): error is HoldfastError =>
  isHoldfastError(error) && (error.code === 'VALUE_UNREADABLE' || error.code === 'BLOB_UNAVAILABLE')

function withPrefix(prefix: readonly number[], bytes: Uint8Array): Uint8Array {
  const joined = new Uint8Array(prefix.length + bytes.length)
  joined.set(prefix)
  joined.set(bytes, prefix.length)
  return joined
}

function requireBytes(result: unknown, method: keyof Codec): Uint8Array {
  if (types.isUint8Array(result)) return result
  // The promise of an async codec is discarded, and must not cause an unhandled rejection.
  if (types.isPromise(result)) result.catch(() => undefined)
  throw new TypeError(`${method}() must return a Uint8Array synchronously`)
}
