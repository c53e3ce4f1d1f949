/** The options of `encryption()`. No error here shows a rejected value, because it may be a key in the wrong place. */
import { createSecretKey, type KeyObject } from 'node:crypto'
import { types } from 'node:util'
import { invalidArgument } from '../../core/errors.ts'
import { isKeyId } from '../../core/values/key-header.ts'

/** A 32-byte key: a `Buffer` or `Uint8Array`, a secret `KeyObject` of `node:crypto`, or base64 or hex text. */
export type EncryptionKey =
  Uint8Array | string | { readonly type: string; readonly symmetricKeySize?: number | undefined }

/** Options of `encryption`. */
export interface EncryptionOptions {
  /** The id of the key that encrypts new values. It must be in `keys`. */
  readonly current: string
  /**
   * All keys by id. An id has 1 to 32 letters, digits, dots, hyphens or underscores, and is stored in plain text with
   * each value. An undefined key is rejected, so you can pass an environment variable directly.
   */
  readonly keys: Readonly<Record<string, EncryptionKey | undefined>>
}

interface ParsedKeys {
  readonly currentId: string
  readonly currentKey: KeyObject
  readonly keys: ReadonlyMap<string, KeyObject>
}

const KEY_BYTES = 32
const HEX_KEY = /^[0-9a-f]{64}$/i
const BASE64_KEY = /^[\w+/-]{43}=?$/

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Object.prototype.toString.call(value) === '[object Object]'

export function parseKeys(options: unknown): ParsedKeys {
  if (!isRecord(options) || Object.keys(options).some((name) => name !== 'current' && name !== 'keys'))
    throw invalidArgument('options', "expected only current and keys, such as { current: 'k1', keys: { k1: key } }")
  const { current, keys: rawKeys } = options
  if (!isRecord(rawKeys) || Object.keys(rawKeys).length === 0)
    throw invalidArgument('keys', 'expected an object with at least one key by id, such as { k1: key }')
  const keys = new Map(Object.entries(rawKeys).map(([id, key]) => [id, parseKey(id, key)]))
  const currentKey = typeof current === 'string' ? keys.get(current) : undefined
  if (currentKey === undefined)
    throw invalidArgument('current', `expected the id of one of the keys: ${[...keys.keys()].join(', ')}`)
  return { currentId: current as string, currentKey, keys }
}

function parseKey(id: string, value: unknown): KeyObject {
  if (!isKeyId(id))
    throw invalidArgument('keys', 'a key id must have 1 to 32 letters, digits, dots, hyphens or underscores')
  const key = toKeyObject(value)
  if (key?.symmetricKeySize === KEY_BYTES) return key
  const problem = value === undefined || value === '' ? 'the key is not set; expected' : 'expected'
  throw invalidArgument(
    `keys.${id}`,
    `${problem} ${KEY_BYTES} bytes as a Buffer, a secret KeyObject, or base64 or hex text. Create a key with: openssl rand -base64 32`,
  )
}

function toKeyObject(value: unknown): KeyObject | null {
  if (types.isKeyObject(value)) return value
  if (types.isUint8Array(value)) return value.length === KEY_BYTES ? createSecretKey(value) : null
  // A key that was read from a file usually ends with a line break.
  const text = typeof value === 'string' ? value.trim() : ''
  if (HEX_KEY.test(text)) return createSecretKey(text, 'hex')
  return BASE64_KEY.test(text) ? createSecretKey(text, 'base64') : null
}
