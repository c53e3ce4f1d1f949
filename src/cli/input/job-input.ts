/**
 * Reads the input of a new job from an argument, standard input or a file. If the JSON is a whole job record of the
 * same type, as printed by `job ID --json`, the record's input is used.
 */
import { isUtf8 } from 'node:buffer'
import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { buffer } from 'node:stream/consumers'
import { decodeUnicode } from '../../core/values/unicode-text.ts'
import { BlobReference, EncryptedValue, type Holdfast, type JobDetail } from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { shorten } from '../output/text.ts'
import { UsageError } from './arguments.ts'
import { parseJson, restoreDates, revive, reviveWithSource } from './json.ts'

/** Node replaces the bytes of an argument that are not UTF-8, so a value would be garbled and two keys could collide. */
export function requireUtf8Arguments({ words, flags }: CommandContext): void {
  const garbled = [...words, ...Object.values(flags)].find((value) => String(value).includes('\ufffd'))
  if (garbled === undefined) return
  throw new UsageError(
    `the argument ${shorten(String(garbled), 60)} contains invalid characters; set the terminal to UTF-8, or put the JSON in a file and pass @FILE`,
  )
}

/**
 * `-` reads standard input and `@FILE` reads a file. Invalid JSON is reported before the store is opened. `fileHint`
 * ends the message of a syntax error in those two.
 */
export async function readJson(
  { warn }: CommandContext,
  argument: string,
  subject: string,
  fileHint?: string,
): Promise<unknown> {
  const onBigInteger = (digits: string): void =>
    warn(`${digits} is stored as a bigint, because a number would lose precision`)
  if (argument === '-') return parseJson(await readStandardInput(), 'standard input', onBigInteger, fileHint)
  const path = argument.replace(/^@/, '')
  if (path !== argument) return parseJson(await readTextFile(path), path, onBigInteger, fileHint)
  try {
    return parseJson(argument, subject, onBigInteger)
  } catch (error) {
    throw existsSync(argument) ? new UsageError(`${subject}: not valid JSON; use @${argument} to read the file`) : error
  }
}

export interface JsonLine {
  /** The file and the line number, for messages. */
  readonly location: string
  readonly number: number
  readonly value: unknown
}

/** Parses a whole JSON Lines file, or standard input for `-`. Blank lines are skipped. */
export async function readJsonLines({ warn }: CommandContext, argument: string): Promise<readonly JsonLine[]> {
  const subject = argument === '-' ? 'standard input' : argument.replace(/^@/, '')
  const text = await (argument === '-' ? readStandardInput() : readTextFile(subject))
  let bigInteger: string | undefined
  const lines = text.split(/\r*\n|\r/).flatMap((line, index) => {
    if (line.trim() === '') return []
    const location = `${subject}, line ${index + 1}`
    if (/^\s*[[{]\s*$/.test(line))
      throw new UsageError(`${location}: expected a whole JSON value on each line; convert the file with jq -c`)
    const value = parseJson(line, location, (digits) => {
      bigInteger ??= `${location}: ${digits}`
    })
    return { location, number: index + 1, value }
  })
  // An exported array would silently become one job.
  if (lines.length === 1 && Array.isArray(lines[0]?.value))
    throw new UsageError(
      `${subject}: the only line is an array; for a job per item, convert it with jq -c '.[]', or for one job, pass it without --jsonl`,
    )
  if (bigInteger !== undefined)
    warn(`${bigInteger} is stored as a bigint, like every integer that a number cannot hold`)
  return lines
}

/** The fields of `job ID --json` that are needed here. */
interface PrintedJob {
  readonly id: string
  readonly input?: unknown
  /** The paths of the values that are dates. */
  readonly dates?: unknown
}

function isPrintedJob(value: unknown, type: string): value is PrintedJob {
  if (typeof value !== 'object' || value === null) return false
  const record: Partial<Record<keyof JobDetail | 'history', unknown>> = value
  return record.type === type && typeof record.id === 'string' && Array.isArray(record.history) && 'hasOutput' in record
}

/** Input for a new job of `type`. */
export async function inputFor(
  { warn }: CommandContext,
  store: Holdfast,
  type: string,
  rawValue: unknown,
): Promise<unknown> {
  if (isPrintedJob(rawValue, type)) return inputFromSource(await tryGetJob(store, rawValue.id), rawValue)
  return revive(rawValue, (path) => warn(`${path} contains ***, which is stored literally`))
}

/** Input for a replay of the job with this ID. */
export async function replacementInput(store: Holdfast, id: string, rawValue: unknown): Promise<unknown> {
  const source = await tryGetJob(store, id)
  return inputFromSource(
    source,
    source !== null && isPrintedJob(rawValue, source.type) ? rawValue : { input: rawValue },
  )
}

/** Returns null if the job cannot be read, because a corrupt input must still be replaceable. */
const tryGetJob = (store: Holdfast, id: string): Promise<JobDetail | null> => store.get(id).catch(() => null)

function inputFromSource(source: JobDetail | null, printed: Omit<PrintedJob, 'id'>): unknown {
  if (source?.input instanceof BlobReference)
    throw new UsageError(`the input of ${source.id} is in a blob store; pass --blobs MODULE to copy or replace it`)
  if (source?.input instanceof EncryptedValue)
    throw new UsageError(`the input of ${source.id} is encrypted; pass --codec MODULE to copy or replace it`)
  if (source !== null) return reviveWithSource(printed.input, source.input)
  restoreDates(printed, printed.dates)
  return revive(printed.input)
}

const readStandardInput = async (): Promise<string> => decodeText(await buffer(process.stdin), 'standard input')

async function readTextFile(path: string): Promise<string> {
  const bytes = await readFile(path).catch((error: Error) => {
    throw new UsageError(`${path}: the file cannot be read: ${error.message}`)
  })
  return decodeText(bytes, path)
}

/**
 * Accepts UTF-8 and UTF-16, which PowerShell writes, with or without a byte order mark. Other encodings are rejected
 * rather than decoded incorrectly.
 */
export function decodeText(bytes: Buffer, subject: string): string {
  const text = decodeUnicode(bytes)
  if (text !== null) return text
  throw new UsageError(
    `${subject}, line ${firstInvalidLine(bytes)}: the text is neither UTF-8 nor UTF-16; save such lines as UTF-8, or unpack the file if it is compressed`,
  )
}

function firstInvalidLine(bytes: Buffer): number {
  for (let line = 1, start = 0; ; line += 1) {
    const end = bytes.indexOf('\n', start)
    if (end === -1 || !isUtf8(bytes.subarray(start, end))) return line
    start = end + 1
  }
}
