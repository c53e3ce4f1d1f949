/**
 * The input of a new job as it was typed, piped in, or printed by `job ID --json`. The whole record of a job of the same type stands for its
 * input: no handler is meant to get a record of its own kind.
 */
import { existsSync } from 'node:fs'
import type { Holdfast, JobDetail } from '../../index.ts'
import type { CommandContext } from '../command.ts'
import { UsageError } from './arguments.ts'
import { parseJson, putDates, revive, reviveBeside } from './json.ts'
import { readStandardInput, readTextFile } from './read-text.ts'

/** `-` reads standard input, `@FILE` a file. What is wrong with the JSON is told before a store is opened. */
export async function readJson({ warn }: CommandContext, typed: string, what: string): Promise<unknown> {
  const onLong = (digits: string): void => warn(`${digits} is kept as a bigint, since a number would round it`)
  if (typed === '-') return parseJson(await readStandardInput(), 'standard input', onLong)
  const path = typed.replace(/^@/, '')
  if (path !== typed) return parseJson(await readTextFile(path), path, onLong)
  if (typed.includes('\ufffd')) warn(`${what}: some letters came in garbled; the terminal is not set to UTF-8`)
  try {
    return parseJson(typed, what, onLong)
  } catch (error) {
    throw existsSync(typed) ? new UsageError(`${what}: not valid JSON; @${typed} reads the file`) : error
  }
}

/** What `job ID --json` prints, as far as it counts here. */
interface PrintedJob {
  readonly id: string
  readonly input?: unknown
  /** Where the dates are. */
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
  given: unknown,
): Promise<unknown> {
  if (isPrintedJob(given, type)) return inputBeside(await read(store, given.id), given)
  return revive(given, (place) => warn(`${place} holds ***, which is stored as it is`))
}

/** Input for a job in place of the one with this id. */
export async function inputInstead(store: Holdfast, id: string, given: unknown): Promise<unknown> {
  const source = await read(store, id)
  return inputBeside(source, source !== null && isPrintedJob(given, source.type) ? given : { input: given })
}

/** Of a job whose own input is damaged nothing can be told, which is no reason not to replace it. */
const read = (store: Holdfast, id: string): Promise<JobDetail | null> => store.get(id).catch(() => null)

function inputBeside(source: JobDetail | null, printed: Omit<PrintedJob, 'id'>): unknown {
  if (source !== null) return reviveBeside(printed.input, source.input)
  putDates(printed, printed.dates)
  return revive(printed.input)
}
