/**
 * The stored form of a value that is in a blob store: `PREFIX`, followed by a `BlobRef` as JSON. It starts like a
 * codec's envelope. Code that has not loaded the blob therefore treats it as a value that it can copy but not read.
 * This format is stored, and must stay readable.
 */
import type { Payload } from '../../core/job.ts'
import { ENVELOPE_VERSION, FORMAT_MARKER } from './kind.ts'

export interface BlobRef {
  readonly key: string
  /** The size of the value before the codec. */
  readonly bytes: number
  /** The digest of the blob, in base64. */
  readonly sha256: string
  readonly form: 'text' | 'binary' | 'envelope'
  /** The encryption key of an envelope, so that a key rotation can count blobs without reading them. */
  readonly keyId?: string
}

const PREFIX = Buffer.concat([Uint8Array.of(FORMAT_MARKER, ENVELOPE_VERSION, 0xff), Buffer.from('holdfast-blob')])

export const encodeBlobRef = (ref: BlobRef): Uint8Array =>
  new Uint8Array(Buffer.concat([PREFIX, Buffer.from(JSON.stringify(ref))]))

export const isBlobRef = (payload: Payload | null): boolean =>
  typeof payload !== 'string' && payload?.[0] === FORMAT_MARKER && PREFIX.equals(payload.subarray(0, PREFIX.length))

/** Returns null for any other payload, and for a damaged reference. */
export function blobRefOf(payload: Payload | null): BlobRef | null {
  if (!isBlobRef(payload)) return null
  try {
    return JSON.parse(Buffer.from(payload as Uint8Array).toString('utf8', PREFIX.length)) as BlobRef
  } catch {
    return null
  }
}

/** The approximate size of a value once it is loaded. */
export const loadedLength = (payload: Payload): number => blobRefOf(payload)?.bytes ?? payload.length
