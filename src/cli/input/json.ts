/**
 * From JSON to the values of a job: the other way round of `toJson`, so that what `job ID --json` prints goes back in. Whole numbers that a
 * number would round become bigints. Pure.
 */
import { isDeepStrictEqual } from 'node:util'
import { isPlain, reviveKind, toDate, toJson } from '../../core/values/json-value.ts'
import { isMasked, maskUrls } from '../output/text.ts'
import { UsageError } from './arguments.ts'

/** A string, which is left alone, or a number; of valid JSON. */
const TOKEN = /"(?:[^"\\]+|\\.)*"|-?\d[\d.eE+-]*/g
/** Without these no number in the text can be a problem. */
const MAY_NOT_FIT = /\d{16}|[eE]\+?\d{3}/

/**
 * The JSON, with `$bigint` for whole numbers that a number would round, of which `onLong` is told the first; `revive` makes values of it.
 */
export function parseJson(text: string, what: string, onLong: (digits: string) => void): unknown {
  // Files of Windows begin with it.
  const json = text.replace(/^\ufeff/, '')
  const value = parseText(json, what)
  if (!MAY_NOT_FIT.test(json)) return value
  const long: string[] = []
  const exact = json.replace(TOKEN, (token) => {
    if (fits(token, what)) return token
    long.push(token)
    return `{"$bigint":"${token}"}`
  })
  if (long[0] !== undefined) onLong(long[0])
  return JSON.parse(exact)
}

function parseText(json: string, what: string): unknown {
  try {
    return JSON.parse(json)
  } catch (error) {
    throw new UsageError(`${what}: not valid JSON: ${error instanceof Error ? error.message : ''}${adviceOn(json)}`)
  }
}

function fits(token: string, what: string): boolean {
  if (token.startsWith('"')) return true
  const value = Number(token)
  if (!Number.isFinite(value)) throw new UsageError(`${what}: ${token} is beyond what a number holds`)
  // What JavaScript writes for a number is that number, also where not all of its digits count.
  return /[.eE]/.test(token) || token === '-0' || String(value) === token
}

function adviceOn(json: string): string {
  if (json.trim() === '') return '; nothing was given'
  if (/^[\p{L}\p{N}][^"{}[\]:]*$/u.test(json)) return `; text has quotes of its own: '${JSON.stringify(json)}'`
  if (/^[{[]\s*'/.test(json)) return '; JSON has double quotes'
  return /^'|^[{[]\s*[\p{L}_]/u.test(json) ? '; the shell took its quotes: put it into a file and give @FILE' : ''
}

type Path = readonly (string | number)[]

const pathText = (path: Path): string =>
  path.map((part) => (typeof part === 'number' ? `[${part}]` : `.${part}`)).join('')

/** Deeper than any value that is kept, which the library says. */
const DEPTH_MAX = 100

/** Told of each text from which `maskUrls` took something out. */
type OnMasked = (place: string) => void

/** The values that `toJson` writes as `$bigint`, `$bytes` and so on; other objects with such a key are what they are. */
export function revive(value: unknown, onMasked: OnMasked = refuseMasked, path: Path = []): unknown {
  if (typeof value === 'string') return lookAt(value, onMasked, path)
  if (typeof value !== 'object' || value === null || value instanceof Date || path.length > DEPTH_MAX) return value
  if (Array.isArray(value)) return value.map((item, index) => revive(item, onMasked, [...path, index]))
  const entries = Object.entries(value).map(
    ([key, item]) => [lookAt(key, onMasked, path), revive(item, onMasked, [...path, key])] as const,
  )
  const [[name, held] = ['', null]] = entries
  return (entries.length === 1 ? reviveKind(name, held) : undefined) ?? Object.fromEntries(entries)
}

function lookAt(text: string, onMasked: OnMasked, path: Path): string {
  if (isMasked(text)) onMasked(`input${pathText(path)}`)
  return text
}

function refuseMasked(place: string): never {
  throw new UsageError(`${place}: holds *** where a user or password was taken out before it was shown; give it whole`)
}

/** Where dates are in what `toJson` writes of a value, which shows them as text like any other. */
export function datePaths(value: unknown, path: Path = []): readonly Path[] {
  if (value instanceof Date) return [path]
  if (Array.isArray(value)) return value.flatMap((item, index) => datePaths(item, [...path, index]))
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, item]) => datePaths(item, [...path, key]))
}

/** Makes dates again of the texts at these places. */
export function putDates(value: unknown, paths: unknown): void {
  for (const path of Array.isArray(paths) ? paths : []) {
    if (!Array.isArray(path)) continue
    const last = path.at(-1) as PropertyKey
    const holder = path.slice(0, -1).reduce((inside, key) => Object(inside)[key], value)
    if (typeof holder === 'object' && holder !== null && Object.hasOwn(holder, last))
      Reflect.set(holder, last, toDate(Reflect.get(holder, last)))
  }
}

/**
 * The same beside the value that it was printed from: what was left as it was shown is that value itself, dates and hidden passwords
 * included, and a text in place of a date is one.
 */
export function reviveBeside(value: unknown, source: unknown, path: Path = []): unknown {
  if (path.length > DEPTH_MAX) return value
  // Only an existing array item is printed as null when it is `undefined`. Any other null was typed by the user.
  if (value === null) return null
  if (isDeepStrictEqual(value, JSON.parse(maskUrls(toJson(source))))) return source
  if (source instanceof Date) return toDate(value)
  if (Array.isArray(value) && Array.isArray(source))
    return value.map((item, index) =>
      item === null && index < source.length && source[index] === undefined
        ? undefined
        : reviveBeside(item, source[index], [...path, index]),
    )
  if (!isPlain(value) || !isPlain(source)) return revive(value, refuseMasked, path)
  const entries = Object.entries(value)
  if (entries.length === 1 && entries[0]?.[0].startsWith('$')) return revive(value, refuseMasked, path)
  return Object.fromEntries(entries.map(([key, item]) => [key, reviveBeside(item, source[key], [...path, key])]))
}
