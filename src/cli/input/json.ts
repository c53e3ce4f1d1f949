/**
 * Converts JSON to job values. This is the inverse of `toJson`, so the output of `job ID --json` can be used as input.
 * Integers that would lose precision as a number become bigints.
 */
import { isDeepStrictEqual } from 'node:util'
import { JSON_INPUT_BYTES_MAX } from '../../core/heap.ts'
import { DUPLICATE_KEY, describeChange, isExactNumber, isIntegerText, scanJson } from '../../core/values/json-text.ts'
import { isPlain, reviveKind, toDate, toJson } from '../../core/values/json-value.ts'
import { isMasked, maskUrls } from '../output/text.ts'
import { UsageError } from './arguments.ts'

/** Matches a string or a number in valid JSON. Strings are matched so that digits inside them are skipped. */
const TOKEN = /"(?:[^"\\]+|\\.)*"|-?\d[\d.eE+-]*/g
/** An integer can only lose precision if the text matches this. */
const MAY_NOT_FIT = /\d{16}/

/**
 * Parses JSON and wraps integers that would lose precision as `$bigint`, which `revive` converts later. Calls `onBigInteger`
 * with the first such integer. Rejects any other number that would change, and duplicate keys. `hint` ends the
 * message of a syntax error.
 */
export function parseJson(text: string, subject: string, onBigInteger: (digits: string) => void, hint = ''): unknown {
  // Strip the byte order mark that Windows files can start with.
  const json = text.replace(/^\ufeff/, '')
  const { exceeded, changedNumber, duplicateKey } = scanJson(json, {
    depth: Number.POSITIVE_INFINITY,
    heapBytes: JSON_INPUT_BYTES_MAX,
    acceptsNumber: (number) => isIntegerText(number) || isExactNumber(number),
  })
  if (exceeded !== null)
    throw new UsageError(
      `${subject}: parsing it would take more than ${JSON_INPUT_BYTES_MAX} bytes of memory; store the data elsewhere and pass a reference`,
    )
  const value = parseText(json, subject, hint)
  if (duplicateKey !== null) throw new UsageError(`${subject}: ${duplicateKey}: ${DUPLICATE_KEY}`)
  if (changedNumber !== null)
    throw new UsageError([subject, changedNumber.path, describeChange(changedNumber.text)].filter(Boolean).join(': '))
  if (!MAY_NOT_FIT.test(json)) return value
  const bigIntegers: string[] = []
  const exact = json.replace(TOKEN, (token) => {
    if (!needsBigInt(token)) return token
    bigIntegers.push(token)
    return `{"$bigint":"${token}"}`
  })
  if (bigIntegers[0] !== undefined) onBigInteger(bigIntegers[0])
  return JSON.parse(exact)
}

function parseText(json: string, subject: string, hint: string): unknown {
  try {
    return JSON.parse(json)
  } catch (error) {
    throw new UsageError(
      `${subject}: not valid JSON: ${error instanceof Error ? error.message : ''}${syntaxHint(json)}${hint}`,
    )
  }
}

/** An integer fits if JavaScript prints it back unchanged, even if it is beyond the safe integer range. */
const needsBigInt = (token: string): boolean =>
  isIntegerText(token) && token !== '-0' && String(Number(token)) !== token

function syntaxHint(json: string): string {
  if (json.trim() === '') return '; the input is empty'
  if (/^[\p{L}\p{N}][^"{}[\]:]*$/u.test(json))
    return `; convert CSV or another format to JSON, or quote a string: '${JSON.stringify(json.split(/[\r\n]/, 1)[0])}'`
  if (/^[{[]\s*'/.test(json)) return '; JSON needs double quotes'
  return /^'|^[{[]\s*[\p{L}_]/u.test(json)
    ? '; the shell may have removed the quotes: put the JSON in a file and pass @FILE'
    : ''
}

type Path = readonly (string | number)[]

const pathText = (path: Path): string =>
  path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${part}`)).join('')

/** Deeper than the library allows, so the library rejects anything beyond this depth. */
export const DEPTH_MAX = 100

/** Called for each string that `maskUrls` has redacted. */
type OnMasked = (location: string) => void

/**
 * Restores the values that `toJson` writes as `$bigint`, `$bytes` and so on. Other objects with such a key are
 * unchanged.
 */
export function revive(value: unknown, onMasked: OnMasked = refuseMasked, path: Path = []): unknown {
  if (typeof value === 'string') return checkMasked(value, onMasked, path)
  if (typeof value !== 'object' || value === null || value instanceof Date || path.length > DEPTH_MAX) return value
  if (Array.isArray(value)) return value.map((item, index) => revive(item, onMasked, [...path, index]))
  const entries = Object.entries(value).map(
    ([key, item]) => [checkMasked(key, onMasked, path), revive(item, onMasked, [...path, key])] as const,
  )
  const [[name, payload] = ['', null]] = entries
  return (entries.length === 1 ? reviveKind(name, payload) : undefined) ?? Object.fromEntries(entries)
}

function checkMasked(text: string, onMasked: OnMasked, path: Path): string {
  if (isMasked(text)) onMasked(`input${pathText(path)}`)
  return text
}

function refuseMasked(location: string): never {
  throw new UsageError(`${location}: contains *** in place of a redacted user or password; pass the full value`)
}

/** Returns the paths of all dates in a value. `toJson` writes dates as ordinary strings. */
export function datePaths(value: unknown, path: Path = []): readonly Path[] {
  if (value instanceof Date) return [path]
  if (Array.isArray(value)) return value.flatMap((item, index) => datePaths(item, [...path, index]))
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, item]) => datePaths(item, [...path, key]))
}

/** Converts the strings at these paths back to dates. */
export function restoreDates(value: unknown, paths: unknown): void {
  for (const path of Array.isArray(paths) ? paths : []) {
    if (!Array.isArray(path)) continue
    const lastKey = path.at(-1) as PropertyKey
    const parent = path.slice(0, -1).reduce((object, key) => Object(object)[key], value)
    if (typeof parent === 'object' && parent !== null && Object.hasOwn(parent, lastKey))
      Reflect.set(parent, lastKey, toDate(Reflect.get(parent, lastKey)))
  }
}

/**
 * Like `revive`, but with the original value that the JSON was printed from. Unchanged parts are taken from the
 * original, which restores dates and redacted passwords. A string that replaces a date becomes a date.
 */
export function reviveWithSource(value: unknown, source: unknown, path: Path = []): unknown {
  if (path.length > DEPTH_MAX) return value
  // Only an existing array item is printed as null when it is `undefined`. Any other null was typed by the user.
  if (value === null) return null
  if (isDeepStrictEqual(value, JSON.parse(maskUrls(toJson(source))))) return source
  if (source instanceof Date) return toDate(value)
  if (Array.isArray(value) && Array.isArray(source))
    return value.map((item, index) =>
      item === null && index < source.length && source[index] === undefined
        ? undefined
        : reviveWithSource(item, source[index], [...path, index]),
    )
  if (!isPlain(value) || !isPlain(source)) return revive(value, refuseMasked, path)
  const entries = Object.entries(value)
  if (entries.length === 1 && entries[0]?.[0].startsWith('$')) return revive(value, refuseMasked, path)
  return Object.fromEntries(entries.map(([key, item]) => [key, reviveWithSource(item, source[key], [...path, key])]))
}
