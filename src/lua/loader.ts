/**
 * Builds runnable Lua programs from the `.lua` files. `node scripts/print-lua.mjs NAME` prints the result.
 *
 * A script is a file with `--!` header lines. Every other file is an include. The header generates code, so it cannot
 * drift: a call with the wrong number of keys or arguments is rejected before anything runs.
 * - `--! keys: meta runs` declares `Key.meta` and `Key.runs`. A final `wake?` is optional, and nil when it is omitted.
 * - `--! args:` has a line per argument, with its name and meaning. Each becomes a local, and `args_read` counts them.
 * - `--! args per job:` and `--! keys per queue:` name a group that follows any number of times. `--! more args:`
 *   describes a tail of any other shape.
 * - A header value continues on lines that start with `--!` and three spaces.
 * - Names such as `RunState.RUNNING` and `Entry.id(entry)` come from `key-map/`. See `substitute.ts`.
 * - `--@include lib/now jobs/ack/finish` inserts each file where it is first named.
 * - `--@if topic`, `--@if dependencies`, `--@if deduplication` (or `--@if not …`), `--@else` and `--@end` select the
 *   lines of a variant. The loader resolves them, so a queue pays nothing for features that it does not use. They do
 *   not nest.
 * - The topic and dependency variants run inside a wrapper file, in place of the wrapper's `--@script` line.
 * - `--! deduplication_keys: dedupe` names the keys that only the deduplication variant of an enqueue script takes.
 * - `--! topic_fast_path: FILE` names code that the topic variant tries first, and that may return the reply.
 */
import { createHash } from 'node:crypto'
import { JOB_KEYS } from './key-map/keys.ts'
import type { LuaScript } from './script.ts'
import { keyLocal, loaderError, lookUp, substitute } from './substitute.ts'
import { TEXTS } from './texts.js'

const HEADER =
  /^--! (keys|keys per|deduplication_keys|args|args per|more args|flags|returns|topic_fast_path)(?:(?<=per) [\w ]+)?: *(.*(?:\r?\n--! {3}.*)*)$/gm
const INCLUDE = /^--@include (.+)$/gm
const CONDITIONAL =
  /^--@if (not )?(topic|dependencies|deduplication)\r?\n([\s\S]*?)(?:^--@else\r?\n([\s\S]*?))?^--@end\r?\n/gm

export const WRAPPERS = {
  topic: 'topics/topic_wrapper',
  finish: 'dependencies/finish_wrapper',
  enqueue: 'dependencies/enqueue_wrapper',
} as const

/** The keys that each variant takes after the script's own keys. */
const TOPIC_KEYS = ['partition_queues', 'heads', 'placements']
const PARENT_KEYS = ['parents', 'children', 'pending_notifications', 'pinned_parents']
const GRAPH_KEYS = [...PARENT_KEYS, 'blocked_children', 'pending_parents', 'parent_polls', 'released_children']
const DEPENDENCY_KEYS = { enqueue: GRAPH_KEYS, finish: [...GRAPH_KEYS, 'feed'] }

/** The kind of queue that a program is built for. */
export interface Variant {
  readonly topic?: boolean
  /** Set for queues in which jobs have dependencies: whether the script enqueues or finishes such jobs. */
  readonly dependencies?: 'enqueue' | 'finish'
  /** Set to enqueue a batch in which some jobs are unique or debounced. */
  readonly deduplication?: boolean
}

/** Most includes are part of many programs, so their names are substituted only once. */
const substitutedIncludes = new Map<string, string>()

function includeText(path: string): string {
  const source = TEXTS[`${path}.lua`]
  if (source === undefined) throw loaderError(path, 'there is no such include')
  const text = substitutedIncludes.get(path) ?? substitute(path, source)
  substitutedIncludes.set(path, text)
  return text
}

/** Splits a header value into words, without the `--!` of its continuation lines. */
const words = (text: string | undefined): readonly string[] =>
  (text ?? '').split(/\s+/).filter((word) => word !== '' && word !== '--!')

/** Returns the first word of each line. A line that is indented further continues a description. */
const argumentNamesIn = (text = ''): readonly string[] => text.match(/(?<=^--! {3})\w+/gm) ?? []

/** Returns `...3` for a repeated group of three, `...` for a group of one, and nothing for an empty group. */
const repetition = ({ length }: readonly string[]): readonly string[] =>
  length === 0 ? [] : [`...${length === 1 ? '' : length}`]

/** Resolves conditionals, then inserts each include that is not yet in `included`. Includes may name other includes. */
function expand(text: string, variant: Variant, included: Set<string>): string {
  const include = (path: string): string => {
    if (included.has(path)) return ''
    included.add(path)
    return expand(includeText(path), variant, included)
  }
  return text
    .replace(CONDITIONAL, (_block, not: string | undefined, feature: keyof Variant, then: string, otherwise = '') =>
      Boolean(variant[feature]) === (not === undefined) ? then : otherwise,
    )
    .replace(INCLUDE, (_line, paths: string) => words(paths).map(include).join('\n'))
}

/** Returns the names in a header line, and a Lua condition that is true when `count` does not match them. */
function parseNames(listed: readonly string[], count: string): readonly [names: readonly string[], mismatch: string] {
  const last = listed.at(-1) ?? ''
  if (last.endsWith('?'))
    return [
      [...listed.slice(0, -1), last.slice(0, -1)],
      `${count} < ${listed.length - 1} or ${count} > ${listed.length}`,
    ]
  const variadic = /^\.\.\.(\d*)$/.exec(last)
  if (variadic === null) return [listed, `${count} ~= ${listed.length}`]
  const names = listed.slice(0, -1)
  const isUneven = variadic[1] === '' ? '' : ` or (${count} - ${names.length}) % ${variadic[1]} ~= 0`
  return [names, `${count} < ${names.length}${isUneven}`]
}

const rejectIf = (name: string, mismatch: string): string =>
  `if ${mismatch} then return redis.error_reply('HOLDFAST_ARGUMENTS ${name}') end`

function locals(keys: readonly string[], args: readonly string[]): string {
  const [argumentNames] = parseNames(args, '')
  const [keyNames] = parseNames(keys, '')
  return [
    ...keyNames.map((key, index) => `local ${keyLocal(key)} = KEYS[${index + 1}]`),
    ...argumentNames.map((arg, index) => `local ${arg} = ARGV[${index + 1}]`),
    `local args_read = ${argumentNames.length}`,
  ].join('\n')
}

/** Rejects a call with the wrong number of keys or arguments, and declares a local for each name. */
function preamble(name: string, keys: readonly string[], args: readonly string[]): string {
  const [, keysWrong] = parseNames(keys, '#KEYS')
  const [, argsWrong] = parseNames(args, '#ARGV')
  return `${rejectIf(name, `${keysWrong} or ${argsWrong}`)}\n${locals(keys, args)}`
}

const wrap = (wrapper: keyof typeof WRAPPERS, text: string): string =>
  includeText(WRAPPERS[wrapper]).replace('--@script', () => text)

/** The fast path gets its own block, so that its locals are not visible to the script that follows. */
function fastPath(path: string, included: Set<string>): string {
  const now = expand('--@include lib/now', {}, included)
  return `${now}\ndo\n${expand(includeText(path), {}, new Set(included))}end\n`
}

/** Loads a script by its file name, from whichever folder holds it. Throws INTERNAL if there is no such file. */
export function loadScript(name: string, variant: Variant = {}): LuaScript {
  const text = Object.entries(TEXTS).find(([path]) => path.endsWith(`/${name}.lua`))?.[1]
  if (text === undefined) throw loaderError(name, 'there is no such script')
  return parseScript(name, text, variant)
}

/** Throws INTERNAL if the header is incomplete, or if an include or a name of the key map does not exist. */
export function parseScript(name: string, text: string, variant: Variant = {}): LuaScript {
  const { topic = false, dependencies } = variant
  const header = new Map([...text.matchAll(HEADER)].map(([, field = '', value = '']) => [field, value]))
  if (!header.has('keys') && !header.has('keys per')) throw loaderError(name, "no 'keys' in the header")
  if (!header.has('returns')) throw loaderError(name, "no 'returns' in the header")
  const storedName = (key: string): string => (key.startsWith('...') ? key : String(lookUp(name, `Key.${key}`)))
  const declared = [
    ...words(variant.deduplication ? header.get('deduplication_keys') : ''),
    ...words(header.get('keys')?.replace('JOB_KEYS', JOB_KEYS)),
    ...repetition(words(header.get('keys per'))),
  ]
  const args = [
    ...argumentNamesIn(header.get('args')),
    ...(header.has('more args') ? ['...'] : repetition(argumentNamesIn(header.get('args per')))),
  ]
  const flags = words(header.get('flags'))
  const required = declared.filter((role) => !role.endsWith('?'))
  const optionalKey = declared.find((role) => role.endsWith('?'))?.slice(0, -1) ?? null

  let keys = [...(dependencies === undefined ? declared : required), ...(topic ? TOPIC_KEYS : [])]
  let body = substitute(name, text.replace(HEADER, ''))
  if (dependencies !== undefined) {
    keys = [...keys, ...DEPENDENCY_KEYS[dependencies]]
    // A Lua function has at most 60 upvalues, so keys and arguments are declared again inside the wrapper.
    // The wrapper's keys take the position of an optional key, which is therefore always nil.
    const omitted = optionalKey === null ? '' : `local ${keyLocal(optionalKey)} = nil\n`
    body = `${rejectIf(name, parseNames(args, '#ARGV')[1])}\n${locals(required, args)}\n${omitted}${body}`
  }
  if (topic) body = wrap('topic', body)
  if (dependencies !== undefined) body = wrap(dependencies, body)

  const included = new Set<string>()
  const fastPathFile = topic && dependencies === undefined ? header.get('topic_fast_path') : undefined
  const source = [
    `#!lua${flags.length === 0 ? '' : ` flags=${flags.join(',')}`}`,
    preamble(name, keys, dependencies === undefined ? args : ['...']),
    (fastPathFile === undefined ? '' : fastPath(fastPathFile, included)) + expand(body, variant, included),
  ].join('\n')
  return {
    name,
    source,
    sha1: createHash('sha1').update(source).digest('hex'),
    keys: keys.filter((role) => !role.endsWith('?')).map(storedName),
    optionalKey: dependencies === undefined && optionalKey !== null ? storedName(optionalKey) : null,
    args,
    isWriting: !flags.includes('no-writes'),
  }
}
