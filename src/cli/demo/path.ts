/**
 * Helpers for file paths, which are bytes and need not be valid UTF-8. Threads load this file, so it imports only Node
 * modules.
 */
import { isUtf8 } from 'node:buffer'
import { sep } from 'node:path'

const SEPARATOR = Buffer.from(sep)

/** Joins `folder` and `relative`. A path given as bytes is returned as bytes. */
export function absolutePath(folder: string, relative: string | Uint8Array): string | Buffer {
  if (typeof relative === 'string') return folder.endsWith(sep) ? folder + relative : folder + sep + relative
  return Buffer.concat([Buffer.from(folder), SEPARATOR, relative])
}

/** Returns the path as text, plus its raw bytes if it is not valid UTF-8. */
export function readablePath(bytes: Buffer): { readonly path: string; readonly raw: Uint8Array | null } {
  return isUtf8(bytes) ? { path: bytes.toString(), raw: null } : { path: bytes.toString(), raw: Uint8Array.from(bytes) }
}
