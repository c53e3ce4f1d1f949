/**
 * Groups dead letters by cause. Two failures have the same cause if their code, error name and first application stack
 * frame are equal, and their messages differ only in numbers, IDs and quoted strings. The UI calls a cause an "error
 * group".
 */
import { createHash } from 'node:crypto'
import type { Failure, JobRecord } from '../core/job.ts'

export interface Cause {
  readonly id: string
  readonly code: string
  readonly text: string
  /** The first application frame of the stack trace. */
  readonly frame: string | null
}

/** Messages are truncated, because the tail of a long message usually contains job-specific data. */
const MESSAGE_CHARS = 300
const CAUSE_ID_CHARS = 16

const WORD = /[\p{L}\p{N}_@.:/\\#%+~$-]+/gu
const QUOTED_TEXT = /(?<![\p{L}\p{N}])(?:'[^']*'|"[^"]*"|`[^`]*`|“[^”]*”|«[^»]*»)(?![\p{L}\p{N}])/gu
/** Technical terms that contain digits but must not be replaced like numbers. */
const TERMS_WITH_DIGITS =
  /^(?:s3|ec2|k8s|http[123]|h2|ipv[46]|utf-?(?:8|16)|sha-?\d+|md5|base64|x509|oauth2|i18n|postgres\d*)$/i

/** Returns the first line of a message, with placeholders for the parts that vary between jobs. */
export function normalizeMessage(message: string): string {
  const masked = firstLine(message).replace(QUOTED_TEXT, '‹…›').replace(WORD, maskWord)
  return masked.replace(/\s+/g, ' ').trim()
}

const firstLine = (message: string): string => (message.trim().split('\n', 1)[0] ?? '').slice(0, MESSAGE_CHARS)

function maskWord(word: string): string {
  const trailingPunctuation = /[.:/]*$/.exec(word)?.[0] ?? ''
  const body = word.slice(0, word.length - trailingPunctuation.length)
  if (/.@./.test(body)) return `‹…›${trailingPunctuation}`
  return /\p{N}/u.test(body) && !TERMS_WITH_DIGITS.test(body) ? `‹n›${trailingPunctuation}` : word
}

/** Matches `at function (file:line:column)`, and captures the function and the file. */
const STACK_FRAME = /^\s*at (?:(?:async )?(.*?) \()?(.*?)(?::\d+)?(?::\d+)?\)?$/
const FRAME_CHARS = 400
const LIBRARY_FRAME = /node_modules|^node:|^native$|<anonymous>|^internal\//
/** The content hash that bundlers add to file names. */
const HASH_IN_NAME = /[-.](?=[A-Za-z0-9_]*\d)[A-Za-z0-9_]{6,}(?=\.\w+$)/

/**
 * Returns the function and file of the first application frame. The line number is omitted, because it changes between
 * releases.
 */
export function applicationFrame(stack: string | undefined): string | null {
  for (const line of stack?.split('\n') ?? []) {
    const [, functionName, file] = STACK_FRAME.exec(line.slice(0, FRAME_CHARS)) ?? []
    if (file === undefined || LIBRARY_FRAME.test(file)) continue
    const name = (file.split(/[/\\]/).at(-1) ?? file).replace(HASH_IN_NAME, '')
    return functionName === undefined || functionName === '' ? name : `${functionName} (${name})`
  }
  return null
}

const GENERIC_ERROR_NAMES = new Set(['', 'Error'])

const prefixErrorName = (line: string, name: string): string =>
  GENERIC_ERROR_NAMES.has(name) || line.startsWith(name) ? line : `${name}: ${line}`

/**
 * Returns the first line unchanged. Used if all jobs of a cause have the same message, because numbers such as status
 * codes are informative.
 */
export const exactMessage = ({ name = '', message }: Failure): string => prefixErrorName(firstLine(message), name)

export function causeOf({ code, name = '', message, stack }: Failure): Cause {
  const pattern = normalizeMessage(message)
  const text = prefixErrorName(pattern, name)
  const frame = applicationFrame(stack)
  const id = createHash('sha256')
    .update(JSON.stringify([code, name, pattern, frame]))
    .digest('hex')
    .slice(0, CAUSE_ID_CHARS)
  return { id, code, text, frame }
}

/** Returns null if the job is not a dead letter. */
export function causeOfJob({ state, lastFailure, dlqCode }: Pick<JobRecord, 'state' | 'lastFailure' | 'dlqCode'>) {
  if (state !== 'dlq') return null
  return causeOf(lastFailure ?? { code: dlqCode ?? 'UNKNOWN', message: '' })
}
