/**
 * Formats one log line of a job for storage, as at most 2 kB of JSON. It never runs getters or other code of the logged
 * values. A line that is too long is shortened and marked as `truncated`.
 */
import { toFailure } from '../../core/failure.ts'
import type { LogLevel } from '../../core/telemetry.ts'
import { asRecord, isError } from '../../core/values/log-fields.ts'
import { boundedBytes, toPlain } from '../../core/values/plain-data.ts'

const LINE_BYTES_MAX = 2_048
const MESSAGE_BYTES_MAX = 1_024
const FIELDS = { depth: 4, parts: 100, chars: 512 }
const STACK_LINES_MAX = 6

export interface LineSource {
  readonly at: number
  readonly level: LogLevel
  readonly attempt: number
  /** `fields` and `message` are the handler's arguments, unchecked. */
  readonly fields: unknown
  readonly message: unknown
}

/** Returns the JSON text to store. */
export function lineText({ at, level, attempt, fields, message }: LineSource): string {
  const head = { at, level, attempt }
  const { rawFields, defaultMessage } = splitFirstArgument(fields)
  const logged = message ?? defaultMessage()
  const whole = typeof logged === 'string' ? logged : shownValue(logged)
  const msg = boundedBytes(whole, MESSAGE_BYTES_MAX)
  const kept = asRecord(toPlain(rawFields, FIELDS, shownError))
  const text = JSON.stringify({ ...head, msg, fields: kept })
  // The length is checked first, so that a long message is never scanned.
  const isCut = whole.length > MESSAGE_BYTES_MAX || msg !== whole.toWellFormed()
  return fits(text) && !isCut ? text : shortened({ ...head, msg }, Object.entries(kept))
}

/** The first argument of a log call is an error, an object of fields, or the message. */
function splitFirstArgument(first: unknown): { rawFields: unknown; defaultMessage: () => unknown } {
  if (isError(first)) return { rawFields: { err: first }, defaultMessage: () => toFailure(first).message }
  if (typeof first === 'object') return { rawFields: first, defaultMessage: () => '' }
  return { rawFields: {}, defaultMessage: () => first }
}

/** Formats a message that is not a string. */
function shownValue(value: unknown): string {
  const plain = toPlain(value, FIELDS, shownError)
  return typeof plain === 'object' ? JSON.stringify(plain) : String(plain ?? '')
}

/** A UTF-16 code unit takes at most three bytes in UTF-8, so short lines need no exact count. */
const fits = (text: string): boolean => text.length * 3 <= LINE_BYTES_MAX || Buffer.byteLength(text) <= LINE_BYTES_MAX

/** Keeps as many fields as fit, in their original order. */
function shortened(head: object, entries: readonly (readonly [string, unknown])[]): string {
  const kept: (readonly [string, unknown])[] = []
  const textOf = (): string => JSON.stringify({ ...head, fields: Object.fromEntries(kept), truncated: true })
  for (const entry of entries) {
    kept.push(entry)
    if (!fits(textOf())) kept.pop()
  }
  const text = textOf()
  // The message alone can be too long, because a control character takes six bytes in JSON.
  return fits(text) ? text : JSON.stringify({ ...head, msg: '[too long]', fields: {}, truncated: true })
}

function shownError(error: Error): unknown {
  const { name, code, message, stack } = toFailure(error)
  const short = stack?.split('\n', STACK_LINES_MAX + 1).join('\n')
  return { name, code, message, ...(short === undefined ? {} : { stack: short }) }
}
