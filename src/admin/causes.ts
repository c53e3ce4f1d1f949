/**
 * Groups dead letters by cause. Two failures have the same cause if their code, error name, step and first application
 * stack frame are equal, and their messages differ only in IDs, and in quoted strings and numbers other than codes.
 * The UI calls a cause an "error group".
 */
import { createHash } from 'node:crypto'
import type { Failure, JobRecord } from '../core/job.ts'

export interface Cause {
  readonly id: string
  readonly code: string
  readonly text: string
  /** The first application frame of the stack trace. */
  readonly frame: string | null
  /** The step that failed, with placeholders for the index or ID in its name. */
  readonly step?: string
}

/** Messages are truncated, because the tail of a long message usually contains job-specific data. */
const MESSAGE_CHARS = 300
const CAUSE_ID_CHARS = 16

const WORD = /[\p{L}\p{N}_@.:/\\#%+~$-]+/gu
const QUOTED_TEXT = /(?<![\p{L}\p{N}])(?:'[^']*'|"[^"]*"|`[^`]*`|“[^”]*”|«[^»]*»)(?![\p{L}\p{N}])/gu
/** Technical terms that contain digits but must not be replaced like numbers. */
const TERMS_WITH_DIGITS =
  /^(?:s3|ec2|k8s|http[123]|h2|ipv[46]|utf-?(?:8|16)|sha-?\d+|md5|base64|x509|oauth2|i18n|postgres\d*)$/i

/**
 * Any number in the range of the HTTP and SMTP errors counts as a status code, unless its neighbours show that it is an
 * ID or an amount. A wrong guess only splits a group, while a missed code would put two problems under one Redrive.
 */
const ERROR_STATUS = /^[45]\d\d$/
const BEFORE_ID = /\b(?:id|user|customer|account|tenant|order|invoice|item|record|row|line|page|job|port|of)[\s:=]*$/i
const UNIT = /^\s*(?:ms|s|(?:milli)?seconds|bytes|[kmg]i?b|characters|items|rows|of)\b/i
const BEFORE_CODE = /(?:status|code)[\s:=]*$/i

const isStatusCode = (number: string, before: string, after: string): boolean =>
  BEFORE_CODE.test(before)
    ? /^\d{1,5}$/.test(number)
    : ERROR_STATUS.test(number) && !BEFORE_ID.test(before) && !UNIT.test(after)

/** A quoted word such as `card_declined` counts as an error code, unless it follows a word that announces an ID. */
const QUOTED_CODE = /^.(?:[a-z]+(?:_[a-z]+)+|[A-Z]+(?:_[A-Z]+)+).$/

const maskQuoted = (quoted: string, at: number, line: string): string =>
  QUOTED_CODE.test(quoted) && !BEFORE_ID.test(line.slice(0, at)) && !line.endsWith('step ', at) ? quoted : '‹…›'

/** The parts of a step's name that differ between the turns of a loop, as in `page-7` or `send:<uuid>`. */
const VARIABLE_IN_STEP =
  /(?<![\p{L}\p{N}])(?:[\w.+-]+@[\w.-]+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+|(?=[a-z]*\d)[a-z\d]{12,})(?![\p{L}\p{N}])/giu

/** Returns the first line of a message, with placeholders for the parts that vary between jobs. */
export function normalizeMessage(message: string): string {
  const masked = firstLine(message).replace(QUOTED_TEXT, maskQuoted).replace(WORD, maskWord)
  return masked.replace(/\s+/g, ' ').trim()
}

const firstLine = (message: string): string => (message.trim().split('\n', 1)[0] ?? '').slice(0, MESSAGE_CHARS)

function maskWord(word: string, at: number, line: string): string {
  const trailingPunctuation = /[.:/]*$/.exec(word)?.[0] ?? ''
  const body = word.slice(0, word.length - trailingPunctuation.length)
  if (/.@./.test(body)) return `‹…›${trailingPunctuation}`
  // The code can be joined to its name, as in `status:503` or `HTTP_503`.
  const [, name = '', number = ''] = /^([a-z]+[:_-])?(\d+)$/i.exec(body) ?? []
  if (number !== '' && isStatusCode(number, line.slice(0, at) + name, line.slice(at + word.length))) return word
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
 * Returns the first line unchanged. Used if all jobs of a cause have the same message, because its numbers are
 * informative.
 */
export const exactMessage = ({ name = '', message }: Failure): string => prefixErrorName(firstLine(message), name)

export function causeOf({ code, name = '', message, stack, step: stepName }: Failure): Cause {
  const step = stepName?.slice(0, MESSAGE_CHARS).replace(VARIABLE_IN_STEP, '‹n›')
  const pattern = normalizeMessage(message)
  const text = prefixErrorName(
    step === undefined ? pattern : pattern.replace('the step ‹…›', () => `the step '${step}'`),
    name,
  )
  const frame = applicationFrame(stack)
  const id = createHash('sha256')
    .update(JSON.stringify([code, name, pattern, frame, ...(step === undefined ? [] : [step])]))
    .digest('hex')
    .slice(0, CAUSE_ID_CHARS)
  return { id, code, text, frame, ...(step !== undefined && { step }) }
}

/** Returns null if the job is not a dead letter. */
export function causeOfJob({ state, lastFailure, dlqCode }: Pick<JobRecord, 'state' | 'lastFailure' | 'dlqCode'>) {
  if (state !== 'dlq') return null
  return causeOf(lastFailure ?? { code: dlqCode ?? 'UNKNOWN', message: '' })
}
