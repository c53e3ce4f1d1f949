/** The public types of the `codec` option. */
import { invalidArgument } from '../errors.ts'

/**
 * Transforms the bytes of every stored value, for example to encrypt or compress them. Both methods are synchronous,
 * and must not modify their argument.
 */
export interface Codec {
  /**
   * Returns the bytes to store. If it throws, the write fails with INVALID_PAYLOAD, but a job's error or log line is
   * stored without its text.
   */
  encode(bytes: Uint8Array): Uint8Array
  /**
   * Reverses `encode`. Throw an error if the bytes cannot be decoded, for example because a key is missing. Holdfast
   * then leaves the value unchanged in the store, and includes the error's message in its warnings.
   */
  decode(bytes: Uint8Array): Uint8Array
}

/**
 * Takes the place of a value that this process cannot decode, in the results of `get`, `list`, `steps`, `schedules` and
 * a stream's `read`. It cannot be stored, so it never replaces the real value.
 */
export class EncryptedValue {
  /** Why the value cannot be decoded, such as the id of a missing key. */
  readonly reason: string

  constructor(reason: string) {
    this.reason = reason
  }

  /** Returns the text `[encrypted]`. */
  toJSON(): string {
    return '[encrypted]'
  }
}

/** The error does not show the value, because a key may have been passed by mistake. */
export function parseCodec(value: unknown, field = 'codec'): Codec {
  const { encode, decode } = Object(value) as Partial<Codec>
  if (typeof encode === 'function' && typeof decode === 'function') return value as Codec
  throw invalidArgument(
    field,
    "expected an object with encode() and decode() methods, such as encryption({ current, keys }) from 'holdfast/encryption'",
  )
}
