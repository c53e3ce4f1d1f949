/**
 * The `holdfast/encryption` entry point: a codec that encrypts values with AES-256-GCM. An encrypted value consists of
 * a header (format version, length of the key id, key id), a random nonce, the ciphertext and the authentication tag.
 * The tag also covers the header. This format is stored, and must stay readable.
 */
import { createCipheriv, createDecipheriv, type KeyObject, randomBytes } from 'node:crypto'
import type { Codec } from '../../core/values/codec.ts'
import { keyHeader, keyIdOf, missingKeyMessage, NONCE_BYTES, TAG_BYTES } from '../../core/values/key-header.ts'
import { type EncryptionOptions, parseKeys } from './keys.ts'

export type { EncryptionKey, EncryptionOptions } from './keys.ts'

const ALGORITHM = 'aes-256-gcm'

/**
 * Returns a codec for `connect()` that encrypts values with AES-256-GCM. It encrypts with the `current` key, and
 * decrypts with any of the `keys`. Throws INVALID_ARGUMENT if a key or key id is invalid. Each value grows by 33 bytes
 * plus the length of its key id. `payloadBytesMax` applies to the size before that.
 */
export function encryption(options: EncryptionOptions): Codec {
  const { currentId, currentKey, keys } = parseKeys(options)
  const header = keyHeader(currentId)
  return Object.freeze({
    encode: (bytes: Uint8Array) => encrypt(bytes, header, currentKey),
    decode: (bytes: Uint8Array) => decrypt(bytes, keys),
  })
}

function encrypt(plain: Uint8Array, header: Uint8Array, key: KeyObject): Uint8Array {
  const nonce = randomBytes(NONCE_BYTES)
  const cipher = createCipheriv(ALGORITHM, key, nonce, { authTagLength: TAG_BYTES })
  cipher.setAAD(header)
  return Buffer.concat([header, nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()])
}

function decrypt(stored: Uint8Array, keys: ReadonlyMap<string, KeyObject>): Uint8Array {
  const nonceStart = 2 + (stored[1] ?? 0)
  const textStart = nonceStart + NONCE_BYTES
  const tagStart = stored.length - TAG_BYTES
  const id = keyIdOf(stored)
  if (id === null || tagStart < textStart) throw new Error('the value is damaged, or was written by another codec')
  const key = keys.get(id)
  if (key === undefined) throw new Error(missingKeyMessage(id))
  const decipher = createDecipheriv(ALGORITHM, key, stored.subarray(nonceStart, textStart), {
    authTagLength: TAG_BYTES,
  })
  decipher.setAAD(stored.subarray(0, nonceStart))
  decipher.setAuthTag(stored.subarray(tagStart))
  try {
    return Buffer.concat([decipher.update(stored.subarray(textStart, tagStart)), decipher.final()])
  } catch (cause) {
    throw new Error(
      `authentication failed: the value was modified, or the key '${id}' is not the one that encrypted it`,
      {
        cause,
      },
    )
  }
}
