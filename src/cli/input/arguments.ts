/**
 * Reads the command line: finds the command, parses its flags strictly, and turns flag text into values.
 * Everything wrong is a `UsageError` of one line; ranges and names are left to the library, which knows its limits.
 */
import { type ParseArgsConfig, parseArgs } from 'node:util'
import { nearest } from '../../core/options/nearest.ts'
import { type JobState, parseDuration } from '../../index.ts'

/** What the user typed cannot be done; shown as one line, exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

export type OptionTable = NonNullable<ParseArgsConfig['options']>

/** A flag of one command. */
interface FlagRule {
  readonly type: 'string' | 'boolean'
  readonly multiple?: true
  /** What `holdfast help COMMAND` says of it, in one line. */
  readonly meaning: string
}
export type FlagValues = Readonly<Record<string, string | boolean | undefined>>

/** What every command takes. */
const GLOBAL_OPTIONS = {
  url: { type: 'string' },
  namespace: { type: 'string' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const satisfies OptionTable

const FRONT_OPTIONS: OptionTable = { ...GLOBAL_OPTIONS, version: { type: 'boolean', short: 'v' } }

export interface FoundCommand {
  /** null: none was given. */
  readonly name: string | null
  readonly rest: readonly string[]
  readonly wantsVersion: boolean
  readonly wantsHelp: boolean
}

/** The first word that is not a flag is the command; flags may stand before it. */
export function findCommand(argv: readonly string[]): FoundCommand {
  const { tokens, values } = parseArgs({
    args: [...argv],
    options: FRONT_OPTIONS,
    strict: false,
    allowPositionals: true,
    tokens: true,
  })
  const wantsHelp = values.help === true
  const wantsVersion = values.version === true
  const token = tokens.find(({ kind }) => kind === 'positional')
  if (token === undefined) return { name: null, rest: argv, wantsHelp, wantsVersion }
  const rest = [...argv.slice(0, token.index), ...argv.slice(token.index + 1)]
  return { name: argv[token.index] ?? null, rest, wantsHelp, wantsVersion: false }
}

export interface ArgumentRule {
  readonly usage: string
  readonly options: Readonly<Record<string, FlagRule>>
  /** How many words besides the flags. */
  readonly words: readonly [min: number, max: number]
  /** The one word may be given as this flag too, which other commands have. */
  readonly wordFlag?: 'queue' | 'id'
}

export interface ParsedArguments {
  readonly flags: FlagValues
  readonly words: readonly string[]
}

export function parseArguments(args: readonly string[], rule: ArgumentRule): ParsedArguments {
  const { wordFlag } = rule
  const word: OptionTable = wordFlag === undefined ? {} : { [wordFlag]: { type: 'string' } }
  const { values, positionals } = parseStrictly(args, { ...GLOBAL_OPTIONS, ...rule.options, ...word }, rule.usage)
  // A list may be given piece by piece.
  const flags = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, Array.isArray(value) ? value.join(',') : value]),
  )
  const flagged = wordFlag === undefined ? undefined : flags[wordFlag]
  if (typeof flagged === 'string') positionals.push(flagged)
  if (flags.help === true) return { flags, words: positionals }
  const [min, max] = rule.words
  if (positionals.length < min) throw missing(rule)
  if (positionals.length > max) {
    const advice = positionals.some((word) => /^[{[]/.test(word)) ? "; JSON stands in quotes: '{…}'" : ''
    throw new UsageError(`unexpected argument '${positionals[max] ?? ''}'${advice}; usage: holdfast ${rule.usage}`)
  }
  return { flags, words: positionals }
}

export const missing = ({ usage }: Pick<ArgumentRule, 'usage'>): UsageError =>
  new UsageError(`something is missing; usage: holdfast ${usage}`)

function parseStrictly(args: readonly string[], options: OptionTable, usage: string) {
  const end = args.indexOf('--')
  const known = args.map((arg, index) => (end >= 0 && index > end ? arg : toKnownName(arg, options)))
  try {
    return parseArgs({ args: joinNegative(known, options), options, strict: true, allowPositionals: true })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    const first = message.split(/\n|\. /, 1)[0] ?? ''
    const near = nearest(/^Unknown option '--([^']+)'/.exec(first)?.[1] ?? '', Object.keys(options))
    const advice = near === null ? '' : `; did you mean --${near}?`
    throw new UsageError(`${first.replace(/\.$/, '')}${advice}; usage: holdfast ${usage}`)
  }
}

/** What the same thing is called in other commands and in the library. */
const SAME_FLAGS = [
  ['queue', 'lane', 'lanes', 'queues'],
  ['key', 'idempotency-key'],
  ['state', 'states'],
  ['meta', 'metadata'],
] as const

/** `--queues` where the command says `--queue`, `--runAt` where it says `--run-at`. */
function toKnownName(arg: string, options: OptionTable): string {
  const [, typed = '', value = ''] = /^--([A-Za-z-]+)(=.*)?$/s.exec(arg) ?? []
  if (typed === '' || Object.hasOwn(options, typed)) return arg
  const name = typed.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
  const names = [name, ...(SAME_FLAGS.find((group) => group.some((each) => each === name)) ?? [])]
  const known = names.find((each) => Object.hasOwn(options, each))
  return known === undefined ? arg : `--${known}${value}`
}

/** `--priority -5` reads as two flags to the parser, so a negative number is joined to the flag before it. */
function joinNegative(args: readonly string[], options: OptionTable): string[] {
  const joined: string[] = []
  for (const arg of args) {
    const before = joined.at(-1)
    const takesText = before?.startsWith('--') === true && options[before.slice(2)]?.type === 'string'
    if (takesText && /^-\d/.test(arg)) joined[joined.length - 1] = `${before}=${arg}`
    else joined.push(arg)
  }
  return joined
}

export function textFlag(flags: FlagValues, name: string): string | undefined {
  const value = flags[name]
  return typeof value === 'string' ? value : undefined
}

/** Of a queue or namespace, in which no spaces can be. */
export const nameFlag = (flags: FlagValues, name: string): string | undefined => textFlag(flags, name)?.trim()

export function numberFlag(flags: FlagValues, name: string): number | undefined {
  const text = textFlag(flags, name)
  if (text === undefined) return undefined
  if (!/^-?\d+(\.\d+)?$/.test(text)) throw new UsageError(`--${name}: expected a number; got ${JSON.stringify(text)}`)
  return Number(text)
}

const BARE_NUMBER = /^\d+(\.\d+)?$/

export function durationFlag(flags: FlagValues, name: string): number | undefined {
  const text = textFlag(flags, name)
  return text === undefined ? undefined : readDuration(text, `--${name}`)
}

/** Milliseconds; digits alone are that. */
export const readDuration = (text: string, field: string): number =>
  parseDuration(BARE_NUMBER.test(text) ? Number(text) : text, field)

/** Flags that hold a duration; where it stands. */
const DURATIONS = {
  delay: /^(.*)$/,
  over: /^(.*)$/,
  'older-than': /^(.*)$/,
  timeout: /^(.*)$/,
  lease: /^(.*)$/,
  'stop-deadline': /^(.*)$/,
  rate: /^\d+\/([^/]*)/,
  'enqueue-rate': /^\d+\/([^/]*)/,
}

/** What to say of durations without a unit, which most people mean in seconds; null: nothing. */
export function adviceOnDurations(flags: FlagValues): string | null {
  const bare = Object.entries(DURATIONS).flatMap(([name, place]) => {
    const text = place.exec(textFlag(flags, name) ?? '')?.[1] ?? ''
    return BARE_NUMBER.test(text) && Number(text) > 0 ? [{ name, text }] : []
  })
  const [first] = bare
  if (first === undefined) return null
  const names = bare.map(({ name }) => `--${name}`).join(', ')
  return `${names}: digits alone are milliseconds; for seconds write ${first.text}s`
}

/** Digits alone are epoch milliseconds; a duration counts from now; the library checks the rest. */
export const instantFlag = (flags: FlagValues, name: string): string | number | undefined =>
  readInstant(textFlag(flags, name), (text) => Date.now() + parseDuration(text.replace(/^(?:in |\+)/, '')))

/** The same, a duration being so long ago. */
export const pastFlag = (flags: FlagValues, name: string): string | number | undefined =>
  readInstant(textFlag(flags, name), (text) => Date.now() - parseDuration(text.replace(/^-| ago$/g, '')))

function readInstant(typed: string | undefined, fromDuration: (text: string) => number): string | number | undefined {
  const text = typed?.trim()
  if (text === undefined) return undefined
  if (/^-?\d+$/.test(text)) return Number(text)
  try {
    return fromDuration(text)
  } catch {
    return text
  }
}

export function listFlag(flags: FlagValues, name: string): readonly string[] | undefined {
  return textFlag(flags, name)
    ?.replace(/,\s*$/, '')
    .split(',')
    .map((item) => item.trim())
}

/** States as people type them; the library checks the names. */
export const statesFlag = (flags: FlagValues, name: string): readonly JobState[] | undefined =>
  listFlag(flags, name)?.map((state) => state.toLowerCase().replaceAll('-', '_') as JobState)

/** Leaves out what is undefined, as `exactOptionalPropertyTypes` wants it. */
export function defined<T extends object>(values: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: Exclude<T[K], undefined>
  }
}
