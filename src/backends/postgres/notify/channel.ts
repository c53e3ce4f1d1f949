/**
 * Encodes and decodes a namespace's NOTIFY channel and payloads. Queues are identified by marks, which are short hashes
 * of their names.
 *
 * - `MARK,MARK`: these queues may have ready jobs. An empty list means any queue.
 * - `+MARKS;-MARKS`: a client awaits results in these queues (`+`), or jobs have finished in them (`-`).
 * - `!`: a running job may have been cancelled.
 * - `?NONCE`: a probe that tests whether LISTEN works.
 */
import { createHash } from 'node:crypto'

const MARK_CHARS = 8
/** Keeps payloads far below 8,000 bytes, the size at which NOTIFY fails the transaction. */
const MARKS_MAX = 100
const PROBE = '?'
/** Announces that a running job may have been cancelled. */
export const CANCELLED = '!'

/** Hashes the schema and namespace, because PostgreSQL silently truncates channel names longer than 63 bytes. */
export function channelOf(schema: string, namespace: string): string {
  return `holdfast_${hash(`${schema}\0${namespace}`, 32)}`
}

export const markOf = (queue: string): string => hash(queue, MARK_CHARS)

function hash(text: string, chars: number): string {
  return createHash('sha1').update(text).digest('hex').slice(0, chars)
}

/** Encodes that these queues may have ready jobs. null means any queue. */
export function payloadOf(queues: ReadonlySet<string | null>): string {
  const marks = [...queues].flatMap((queue) => (queue === null ? [] : [markOf(queue)]))
  return marks.length < queues.size || marks.length > MARKS_MAX ? '' : marks.join(',')
}

export const probeOf = (nonce: string): string => PROBE + nonce

/** The prefixes for "results are awaited" and "jobs have finished". */
export const WAITING = '+'
export const FINISHED = '-'

/** Encodes a set of marks, each prefixed with `WAITING` or `FINISHED`. */
export function finishPayloadOf(entries: ReadonlySet<string | null>): string {
  const prefixedMarks = [...entries].flatMap((entry) => entry ?? [])
  const parts = [WAITING, FINISHED].flatMap((prefix) => {
    const marks = prefixedMarks.filter((entry) => entry.startsWith(prefix)).map((entry) => entry.slice(prefix.length))
    return marks.length === 0 ? [] : [prefix + (marks.length > MARKS_MAX ? '' : marks.join(','))]
  })
  return parts.join(';')
}

/** null means any queue. */
export type Marks = readonly string[] | null

/** A decoded payload. */
export type ChannelMessage =
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'probe'; readonly nonce: string }
  | { readonly kind: 'ready'; readonly marks: Marks }
  | { readonly kind: 'ends'; readonly waiting: Marks; readonly ended: Marks }

/** Decodes a payload. Any session can notify the channel, so an unknown payload is treated as a hint for any queue. */
export function parsePayload(payload: string): ChannelMessage {
  if (payload.startsWith(PROBE)) return { kind: 'probe', nonce: payload.slice(PROBE.length) }
  if (payload === CANCELLED) return { kind: 'cancelled' }
  if (FINISH_PAYLOAD.test(payload)) {
    const parts = payload.split(';')
    return { kind: 'ends', waiting: marksAfter(WAITING, parts), ended: marksAfter(FINISHED, parts) }
  }
  return { kind: 'ready', marks: parseMarks(payload) }
}

const FINISH_PAYLOAD = /^[+-][0-9a-f,]*(?:;-[0-9a-f,]*)?$/

function parseMarks(text: string): Marks {
  const marks = text.split(',')
  return marks.every((mark) => mark.length === MARK_CHARS) ? marks : null
}

function marksAfter(prefix: string, parts: readonly string[]): Marks {
  const part = parts.find((candidate) => candidate.startsWith(prefix))
  return part === undefined ? [] : parseMarks(part.slice(prefix.length))
}
