/**
 * Narrows script replies to typed values. An unexpected shape throws INTERNAL here instead of causing a crash later.
 */

import { HoldfastError } from '../../core/errors.ts'
import type { Payload } from '../../core/job.ts'
import { compactBytes } from '../../core/values/byte-views.ts'
import { AckCode, ReplySuffix, StateCode } from '../../lua/key-map/codes.ts'
import { Encoding } from '../../lua/key-map/records.ts'
import type { RedisReply } from './connection/servers.ts'

function unexpected(subject: string, reply: RedisReply | undefined): HoldfastError {
  const actual = reply === undefined ? 'nothing' : Array.isArray(reply) ? 'a list' : typeof reply
  return new HoldfastError('INTERNAL', `a Redis script returned ${actual} instead of ${subject}`, {
    details: { outcome: 'unknown' },
  })
}

export function listOf(reply: RedisReply | undefined): readonly RedisReply[] {
  if (Array.isArray(reply)) return reply as readonly RedisReply[]
  throw unexpected('a list', reply)
}

export function bufferOf(reply: RedisReply | undefined): Buffer {
  if (Buffer.isBuffer(reply)) return reply
  throw unexpected('a string', reply)
}

export function textOf(reply: RedisReply | undefined): string {
  return bufferOf(reply).toString()
}

/** Returns a string, or null for nil. */
export function optionalText(reply: RedisReply | undefined): string | null {
  return reply === null || reply === undefined ? null : textOf(reply)
}

/** Accepts a RESP integer or a numeric string. */
export function numberOf(reply: RedisReply | undefined): number {
  if (typeof reply === 'number') return reply
  const value = Number(textOf(reply))
  if (Number.isNaN(value)) throw unexpected('a number', reply)
  return value
}

/** Decodes a value whose first letter gives its encoding. Returns null for nil. */
export function storedValue(reply: RedisReply | undefined): Payload | null {
  if (reply === null || reply === undefined) return null
  const bytes = bufferOf(reply)
  if (bytes.length === 0 || bytes[0] === Encoding.UNDEFINED.charCodeAt(0)) return ''
  return bytes[0] === Encoding.BYTES.charCodeAt(0) ? compactBytes(bytes.subarray(1)) : bytes.toString('utf8', 1)
}

/** Returns a number, or null for nil and the empty string. */
export function optionalNumber(reply: RedisReply | undefined): number | null {
  if (reply === null || reply === undefined) return null
  if (Buffer.isBuffer(reply) && reply.length === 0) return null
  return numberOf(reply)
}

/** Looks up the outcome that a script returned as a single letter. */
export function decodeLetter<T>(meanings: Readonly<Record<string, T>>, letter: string | undefined): T {
  const meaning = letter === undefined ? undefined : meanings[letter]
  if (meaning === undefined)
    throw new HoldfastError('INTERNAL', `a Redis script returned the unknown code '${String(letter)}'`)
  return meaning
}

/** For scripts that return one code per job. All of them use the same codes for a missing job. */
export const hasMissing = (reply: RedisReply): boolean => textOf(reply).includes(StateCode.NOT_FOUND)
export const hasGoneFlag = (reply: RedisReply): boolean => textOf(reply).includes(AckCode.GONE)
/** For scripts that finish jobs: whether a job which waited for a deduplication key can now run. */
export const hasReleased = (letters: string): boolean => letters.endsWith(ReplySuffix.FOLLOW_UP_RELEASED)
/** For scripts that return a list: a nil entry means that a job was not found. */
export const hasMissingEntry = (reply: RedisReply): boolean => listOf(reply).includes(null)
