/** The header that names the key of an encrypted value. `integrations/encryption/` describes the whole format. */

const VERSION = 1
export const NONCE_BYTES = 12
export const TAG_BYTES = 16

/** An id is shorter than any key in text form, so a message can show a valid id. */
export const isKeyId = (id: string): boolean => /^[\w.-]{1,32}$/.test(id)

export const keyHeader = (id: string): Uint8Array => Buffer.concat([Uint8Array.of(VERSION, id.length), Buffer.from(id)])

/** Returns null if the bytes do not start with a header. */
export function keyIdOf(encrypted: Uint8Array): string | null {
  const id = Buffer.from(encrypted.subarray(2, 2 + (encrypted[1] ?? 0))).toString('latin1')
  return encrypted[0] === VERSION && isKeyId(id) ? id : null
}

export const missingKeyMessage = (id: string): string =>
  `the key '${id}' is missing; add it to the keys of encryption()`
