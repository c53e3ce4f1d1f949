/**
 * Builds runnable Lua programs from the `.lua` files. `node scripts/print-lua.mjs NAME` prints the result.
 *
 * A script is a file with `--!` header lines. Every other file is a module. The header generates code, so it cannot
 * drift: a call with the wrong number of keys or arguments is rejected before anything runs.
 * - `--! keys: meta runs` declares `Key.meta` and `Key.runs`. A final `wake?` is optional, and nil when it is omitted.
 * - `--! args:` has a line per argument, with its name and meaning. Each becomes a local, and `args_read` counts them.
 * - `--! args per job:` and `--! keys per queue:` name a group that follows any number of times. `--! more args:`
 *   describes a tail of any other shape.
 * - A header value continues on lines that start with `--!` and three spaces.
 * - Names such as `RunState.RUNNING` and `Entry.id(entry)` come from `key-map/`. See `substitute.ts`.
 * - `require('jobs/ack/finish')` returns a module. See `link.ts`.
 * - A variant takes more keys, so that a queue pays nothing for features that it does not use. Lua tests for it with
 *   constants such as `Variant.TOPIC`.
 * - `--! deduplication_keys: dedupe` names the keys that only the deduplication variant of an enqueue script takes.
 *   `--! ordered_keys:` does the same for the ordered variant, which also takes more arguments (see send_order.lua).
 */
import { createHash } from 'node:crypto'
import { CLOSED_GUARD, needsGuard } from './closed-guard.ts'
import { Variant as VARIANT_FIELDS } from './key-map/codes.ts'
import { JOB_KEYS } from './key-map/keys.ts'
import { type Bindings, link } from './link.ts'
import type { LuaScript } from './script.ts'
import { KEY_MAP, loaderError, lookUp, substitute } from './substitute.ts'
import { TEXTS } from './texts.js'

const HEADER =
  /^--! (keys|keys per|deduplication_keys|ordered_keys|args|args per|more args|flags|returns)(?:(?<=per) [\w ]+)?: *(.*(?:\r?\n--! {3}.*)*)$/gm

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
  /**
   * Set to enqueue a batch that is numbered, or in which some jobs have a sequence. A relay only moves jobs out of an
   * outbox, so it also runs when memory is full.
   */
  readonly ordered?: 'client' | 'relay'
  /** Set for a call that must also work when memory is full. */
  readonly allowsOom?: boolean
}

/** Splits a header value into words, without the `--!` of its continuation lines. */
const words = (text: string | undefined): readonly string[] =>
  (text ?? '').split(/\s+/).filter((word) => word !== '' && word !== '--!')

/** Returns the first word of each line. A line that is indented further continues a description. */
const argumentNamesIn = (text = ''): readonly string[] => text.match(/(?<=^--! {3})\w+/gm) ?? []

/** The keys or the arguments that a script takes. */
interface Signature {
  readonly names: readonly string[]
  /** One more name that a call may omit. */
  readonly optional?: string | undefined
  /** The size of a group that may follow any number of times, or 0. */
  readonly groupSize: number
}

/** Lists the names, followed by `...3` for a repeated group of three, or by `...` for a group of one. */
const listed = ({ names, groupSize }: Signature): readonly string[] =>
  groupSize === 0 ? names : [...names, `...${groupSize === 1 ? '' : groupSize}`]

/** Returns a Lua condition that is true if `count` does not fit the signature. */
function mismatch(count: string, { names: { length }, optional, groupSize }: Signature): string {
  if (optional !== undefined) return `${count} < ${length} or ${count} > ${length + 1}`
  if (groupSize === 0) return `${count} ~= ${length}`
  return `${count} < ${length} or (${count} - ${length}) % ${groupSize} ~= 0`
}

const declareArguments = ({ names }: Signature): string =>
  [...names.map((arg, index) => `local ${arg} = ARGV[${index + 1}]`), `local args_read = ${names.length}`].join('\n')

/** Loads a script by its file name, from whichever folder holds it. Throws INTERNAL if there is no such file. */
export function loadScript(name: string, variant: Variant = {}): LuaScript {
  const path = Object.keys(TEXTS).find((each) => each.endsWith(`/${name}.lua`))
  const text = path === undefined ? undefined : TEXTS[path]
  if (text === undefined) throw loaderError(name, 'there is no such script')
  return parseScript(name, text, variant)
}

type Header = ReadonlyMap<string, string>

function declaredKeys(header: Header, { deduplication, ordered }: Variant): Signature {
  const names = [
    ...words(deduplication ? header.get('deduplication_keys') : ''),
    ...words(ordered ? header.get('ordered_keys') : ''),
    ...words(header.get('keys')?.replace('JOB_KEYS', JOB_KEYS)),
  ]
  const optional = names.at(-1)?.endsWith('?') ? names.pop()?.slice(0, -1) : undefined
  return { names, optional, groupSize: words(header.get('keys per')).length }
}

const declaredArguments = (header: Header, { ordered, dependencies }: Variant): Signature => ({
  names: argumentNamesIn(header.get('args')),
  groupSize:
    header.has('more args') || ordered || dependencies === 'enqueue'
      ? 1
      : argumentNamesIn(header.get('args per')).length,
})

/** Adds the keys for topics and dependencies. Those for dependencies take the position of an optional key. */
function withVariantKeys(keys: Signature, { topic, dependencies }: Variant): Signature {
  const names = [...keys.names, ...(topic ? TOPIC_KEYS : []), ...(dependencies ? DEPENDENCY_KEYS[dependencies] : [])]
  return { ...keys, names, optional: dependencies ? undefined : keys.optional }
}

/** The optional key comes last, so it is nil in a call or a variant that omits it. */
function bindingsOf(keys: readonly string[], variant: Variant): Bindings {
  return new Map([
    ...keys.map((key, index) => [`Key.${key}`, `KEYS[${index + 1}]`] as const),
    ...Object.entries(VARIANT_FIELDS).map(
      ([name, field]) => [`Variant.${name}`, `${Boolean(variant[field])}`] as const,
    ),
  ])
}

/** Throws INTERNAL if the header is incomplete, or if a module or a name of the key map does not exist. */
export function parseScript(name: string, text: string, variant: Variant = {}): LuaScript {
  const header: Header = new Map([...text.matchAll(HEADER)].map(([, field = '', value = '']) => [field, value]))
  if (!header.has('keys') && !header.has('keys per')) throw loaderError(name, "no 'keys' in the header")
  if (!header.has('returns')) throw loaderError(name, "no 'returns' in the header")
  const ownKeys = declaredKeys(header, variant)
  const keys = withVariantKeys(ownKeys, variant)
  const args = declaredArguments(header, variant)
  const flags = variant.ordered === 'relay' || variant.allowsOom ? ['allow-oom'] : words(header.get('flags'))

  const keyNames = keys.names.concat(ownKeys.optional ?? [])
  const isInvalid = `${mismatch('#KEYS', keys)} or ${mismatch('#ARGV', args)}`
  const isWriting = !flags.includes('no-writes')
  const isGuarded = isWriting && needsGuard(name, header.get('keys') ?? '')
  const source = [
    `#!lua${flags.length === 0 ? '' : ` flags=${flags.join(',')}`}`,
    `-- KEYS: ${keyNames.map((key, index) => `${index + 1} ${key}`).join(', ')}`,
    `${isGuarded ? CLOSED_GUARD : ''}if ${isInvalid} then return redis.error_reply('HOLDFAST_ARGUMENTS ${name}') end`,
    link(`${declareArguments(args)}\n${substitute(name, text.replace(HEADER, ''))}`, bindingsOf(keyNames, variant)),
  ].join('\n')

  const storedName = (key: string): string => String(lookUp(name, `Key.${key}`))
  return {
    name,
    source,
    sha1: createHash('sha1').update(source).digest('hex'),
    keys: listed({ ...keys, names: keys.names.map(storedName) }),
    repeatedKeys: words(header.get('keys per')).map((key) => String(KEY_MAP.get(`Key.${key}`) ?? key)),
    optionalKey: keys.optional === undefined ? null : storedName(keys.optional),
    args: listed(args),
    isWriting,
    isGuarded,
  }
}
