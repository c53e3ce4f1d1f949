/**
 * Parses the command line: finds the command, parses its flags strictly and converts their values. Invalid input throws
 * a one-line `UsageError`. The library validates ranges and names, because it knows the limits.
 */
import { type ParseArgsConfig, parseArgs } from 'node:util'
import { nearest } from '../../core/options/nearest.ts'
import { type JobState, parseDuration } from '../../index.ts'

/** Invalid command-line input. It is shown as one line, with exit code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

export type OptionTable = NonNullable<ParseArgsConfig['options']>

/** A flag of one command. */
interface FlagRule {
  readonly type: 'string' | 'boolean'
  readonly multiple?: true
  /** The one-line description in `holdfast help COMMAND`. */
  readonly meaning: string
}
export type FlagValues = Readonly<Record<string, string | boolean | undefined>>

/** Flags that every command accepts. */
const GLOBAL_OPTIONS = {
  url: { type: 'string' },
  namespace: { type: 'string' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const satisfies OptionTable

const FRONT_OPTIONS: OptionTable = { ...GLOBAL_OPTIONS, version: { type: 'boolean', short: 'v' } }

export interface FoundCommand {
  /** Null if no command was given. */
  readonly name: string | null
  readonly rest: readonly string[]
  readonly wantsVersion: boolean
  readonly wantsHelp: boolean
}

/** The command is the first argument that is not a flag. Flags can come before it. */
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
  readonly options?: Readonly<Record<string, FlagRule>>
  /** The allowed number of positional arguments. The default is none. */
  readonly words?: readonly [min: number, max: number]
  /** A flag that can replace the single positional argument, for consistency with other commands. */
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
  // A list flag can be repeated. Its values are joined with commas.
  const flags = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, Array.isArray(value) ? value.join(',') : value]),
  )
  const flagged = wordFlag === undefined ? undefined : flags[wordFlag]
  if (typeof flagged === 'string') positionals.push(flagged)
  if (flags.help === true) return { flags, words: positionals }
  const [min, max] = rule.words ?? [0, 0]
  if (positionals.length < min) throw missing(rule)
  if (positionals.length > max) {
    const advice = positionals.some((word) => /^[{[]/.test(word)) ? "; put JSON in quotes: '{…}'" : ''
    throw new UsageError(`unexpected argument '${positionals[max] ?? ''}'${advice}; usage: holdfast ${rule.usage}`)
  }
  return { flags, words: positionals }
}

export const missing = ({ usage }: Pick<ArgumentRule, 'usage'>): UsageError =>
  new UsageError(`missing argument; usage: holdfast ${usage}`)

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

/** Groups of interchangeable flag names: the names used by other commands and the library, and deprecated names. */
const SAME_FLAGS = [
  ['queue', 'lane', 'lanes', 'queues'],
  ['key', 'idempotency-key'],
  ['state', 'states'],
  ['meta', 'metadata'],
] as const

/** Maps an alias to the command's own flag, such as `--queues` to `--queue` or `--runAt` to `--run-at`. */
function toKnownName(arg: string, options: OptionTable): string {
  const [, typed = '', value = ''] = /^--([A-Za-z-]+)(=.*)?$/s.exec(arg) ?? []
  if (typed === '' || Object.hasOwn(options, typed)) return arg
  const name = typed.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)
  const names = [name, ...(SAME_FLAGS.find((group) => group.some((each) => each === name)) ?? [])]
  const known = names.find((each) => Object.hasOwn(options, each))
  return known === undefined ? arg : `--${known}${value}`
}

/** The parser reads `--priority -5` as two flags, so a negative number is joined to the flag before it. */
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

/** Reads and trims a name, such as a queue or namespace, which cannot contain spaces. */
export const nameFlag = (flags: FlagValues, name: string): string | undefined => textFlag(flags, name)?.trim()

export function numberFlag(flags: FlagValues, name: string): number | undefined {
  const text = textFlag(flags, name)
  if (text === undefined) return undefined
  if (!/^-?\d+(\.\d+)?$/.test(text)) throw new UsageError(`--${name}: expected a number; got ${JSON.stringify(text)}`)
  return Number(text)
}

/** Throws if one of the flags `names` is given without the flag `needed`. */
export function requireFlag(flags: FlagValues, needed: string, names: readonly string[]): void {
  const given = names.find((name) => flags[name] !== undefined)
  if (given !== undefined && flags[needed] === undefined) throw new UsageError(`--${given} requires --${needed}`)
}

const BARE_NUMBER = /^\d+(\.\d+)?$/

export function durationFlag(flags: FlagValues, name: string): number | undefined {
  const text = textFlag(flags, name)
  return text === undefined ? undefined : readDuration(text, `--${name}`)
}

/** Parses a duration to milliseconds. A bare number is already in milliseconds. */
export const readDuration = (text: string, field: string): number =>
  parseDuration(BARE_NUMBER.test(text) ? Number(text) : text, field)

/** Flags that contain a duration, each with a pattern that extracts it. */
const DURATIONS = {
  delay: /^(.*)$/,
  over: /^(.*)$/,
  'older-than': /^(.*)$/,
  timeout: /^(.*)$/,
  lease: /^(.*)$/,
  for: /^(.*)$/,
  'unique-for': /^(.*)$/,
  'debounce-wait': /^(.*)$/,
  'debounce-max-wait': /^(.*)$/,
  'stop-deadline': /^(.*)$/,
  rate: /^\d+\/([^/]*)/,
  'rate-per-key': /^\d+\/([^/]*)/,
  'enqueue-rate': /^\d+\/([^/]*)/,
}

/** Returns a warning if a duration has no unit, because people usually mean seconds. Otherwise returns null. */
export function adviceOnDurations(flags: FlagValues): string | null {
  const bare = Object.entries(DURATIONS).flatMap(([name, place]) => {
    const text = place.exec(textFlag(flags, name) ?? '')?.[1] ?? ''
    return BARE_NUMBER.test(text) && Number(text) > 0 ? [{ name, text }] : []
  })
  const [first] = bare
  if (first === undefined) return null
  const names = bare.map(({ name }) => `--${name}`).join(', ')
  return `${names}: a number without a unit means milliseconds; for seconds, write ${first.text}s`
}

/**
 * Reads a time. A bare number is epoch milliseconds, a duration counts from now, and the library parses anything else.
 */
export const instantFlag = (flags: FlagValues, name: string): string | number | undefined =>
  readInstant(textFlag(flags, name), (text) => Date.now() + parseDuration(text.replace(/^(?:in |\+)/, '')))

/** Like `instantFlag`, but a duration counts back from now. */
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

/** Normalizes the case and hyphens of state names. The library validates them. */
export const statesFlag = (flags: FlagValues, name: string): readonly JobState[] | undefined =>
  listFlag(flags, name)?.map((state) => state.toLowerCase().replaceAll('-', '_') as JobState)

/** Drops undefined properties, as `exactOptionalPropertyTypes` requires. */
export function defined<T extends object>(values: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: Exclude<T[K], undefined>
  }
}
