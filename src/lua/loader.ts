/**
 * Makes the Lua scripts of their texts: parses their headers, puts includes in, and names keys and arguments.
 * A header line `--! keys: meta defs` becomes locals of those names, so it cannot drift from what the script uses, and a call
 * with another number of keys or arguments is refused before anything runs. `...3` stands for any number of groups of three,
 * `wake?` at the end of the keys for one that may be left out and is nil then.
 */
import { createHash } from 'node:crypto'
import { HoldfastError } from '../core/errors.ts'
import type { LuaScript } from './script.ts'
import { TEXTS } from './texts.js'

const HEADER = /^--! (keys|args|flags|returns): *(.*)$/gm
const INCLUDE = /^--@include (\w+)$/gm

function broken(name: string, problem: string): HoldfastError {
  return new HoldfastError('INTERNAL', `${name}.lua: ${problem}`)
}

function textOf(folder: 'include' | 'script', name: string): string {
  const text = TEXTS[`${folder}/${name}.lua`]
  if (text === undefined) throw broken(name, `there is no such ${folder}`)
  return text
}

const words = (text: string | undefined): readonly string[] => (text ?? '').split(/\s+/).filter((word) => word !== '')

function headerOf(text: string): ReadonlyMap<string, string> {
  return new Map([...text.matchAll(HEADER)].map(([, field = '', value = '']) => [field, value]))
}

type Substitutes = ReadonlyMap<string, string>

/** What a script of ordinary queues takes in place of its includes when it is made for a topic. A substitute may include what it stands for. */
export const FOR_TOPICS: Substitutes = new Map([
  ['due', 'topic_due'],
  ['finish', 'topic_finish'],
  ['link_ready', 'topic_ready'],
  ['turn', 'topic_claim'],
  ['type_label', 'topic_label'],
  ['unplace', 'topic_unplace'],
  ['waiting', 'topic_waiting'],
])
/** What a script tries on a topic before anything else. It may return an answer; what it names is unknown behind it. */
export const TOPIC_FIRST: Substitutes = new Map([['job_ack_and_claim', 'topic_next']])
/** What is around such a script, and the keys of a topic beside those of every queue. */
export const TOPIC_FRAME = 'topic_frame'
const TOPIC_KEYS = ['line', 'heads', 'places']

/** The same where jobs have links. One that stores jobs has a frame of its own, since links come with them. */
export const FOR_LINKS: Substitutes = new Map([
  ['drop_outputs', 'link_outputs'],
  ['due', 'feed_due'],
  ['finish', 'link_finish'],
  ['grant', 'feed_grant'],
  ['remove', 'link_remove'],
  ['settle_kept', 'link_settle'],
  ['surplus', 'link_surplus'],
  ['unlinked', 'linked'],
  ['waiting', 'feed_waiting'],
])
export const LINK_FRAMES = { ends: 'link_frame', stores: 'link_enqueue' } as const
const LINK_KEYS = ['parents', 'children', 'untold', 'leaving', 'waits', 'open_parents', 'questions', 'released']
const ENDING_KEYS = [...LINK_KEYS, 'feed']

/** For which queues a script is made. */
export interface Form {
  readonly isForTopic?: boolean
  /** What the script does to jobs that have links. */
  readonly links?: keyof typeof LINK_FRAMES
}

/** How many substitutes of an include stand around a text already, by its name. */
type Around = ReadonlyMap<string, number>

/**
 * The text with each include put in where it is first named; an include may name others. Of several substitutes the first stands around the next, and the
 * include itself is put in only where a substitute names it.
 */
function withIncludes(
  text: string,
  seen: Set<string>,
  substitutes: readonly Substitutes[],
  around: Around = new Map(),
): string {
  return text.replace(INCLUDE, (_line, named: string) => {
    const depth = around.get(named) ?? 0
    const name = [...substitutes.flatMap((each) => each.get(named) ?? []), named][depth] ?? named
    if (seen.has(name)) return ''
    seen.add(name)
    return withIncludes(textOf('include', name), seen, substitutes, new Map(around).set(named, depth + 1))
  })
}

/** The names of a header line and the Lua condition of a wrong number; `...` at the end stands for any more of them, `name?` for one or none. */
function counted(listed: readonly string[], count: string): readonly [names: readonly string[], wrong: string] {
  const last = listed.at(-1) ?? ''
  if (last.endsWith('?'))
    return [
      [...listed.slice(0, -1), last.slice(0, -1)],
      `${count} < ${listed.length - 1} or ${count} > ${listed.length}`,
    ]
  const open = /^\.\.\.(\d*)$/.exec(last)
  if (open === null) return [listed, `${count} ~= ${listed.length}`]
  const names = listed.slice(0, -1)
  const isUneven = open[1] === '' ? '' : ` or (${count} - ${names.length}) % ${open[1]} ~= 0`
  return [names, `${count} < ${names.length}${isUneven}`]
}

/** Locals for the names of a header, and the refusal of a wrong call. */
function preamble(name: string, keys: readonly string[], args: readonly string[]): string {
  const [, keysWrong] = counted(keys, '#KEYS')
  const [, argsWrong] = counted(args, '#ARGV')
  return `${refusal(name, `${keysWrong} or ${argsWrong}`)}\n${locals(keys, args)}`
}

const refusal = (name: string, wrong: string): string =>
  `if ${wrong} then return redis.error_reply('HOLDFAST_ARGUMENTS ${name}') end`

function locals(keys: readonly string[], args: readonly string[]): string {
  const [named] = counted(args, '')
  const [roles] = counted(keys, '')
  return [
    ...roles.map((key, index) => `local ${key} = KEYS[${index + 1}]`),
    ...named.map((arg, index) => `local ${arg} = ARGV[${index + 1}]`),
    `local args_read = ${named.length}`,
  ].join('\n')
}

/** Throws INTERNAL when there is no such file. */
export const loadScript = (name: string, form: Form = {}): LuaScript => parseScript(name, textOf('script', name), form)

/**
 * The script within its frames. A function of Lua reaches for 60 locals around it at most, so within the frame of links keys and arguments are named
 * once more.
 */
function framed(name: string, own: string, { header, form }: { header: Header; form: Form }): string {
  const { isForTopic = false, links } = form
  const inFrame = (frame: string, text: string): string => textOf('include', frame).replace('--@script', () => text)
  const [, argsWrong] = counted(header.args, '#ARGV')
  const named = links === undefined ? own : `${refusal(name, argsWrong)}\n${locals(header.keys, header.args)}\n${own}`
  const ordered = isForTopic ? inFrame(TOPIC_FRAME, named) : named
  return links === undefined ? ordered : inFrame(LINK_FRAMES[links], ordered)
}

interface Header {
  readonly keys: readonly string[]
  readonly args: readonly string[]
}

/** The keys that must be given, and the others as locals that are nothing. */
function withoutOptional(keys: readonly string[]): readonly [own: readonly string[], optional: readonly string[]] {
  const isOptional = (role: string): boolean => role.endsWith('?')
  const optional = keys.filter(isOptional).map((role) => `local ${role.slice(0, -1)} = nil`)
  return [keys.filter((role) => !isOptional(role)), optional]
}

/** What comes before the frame of a topic. */
function firstTried(name: string, seen: Set<string>): string {
  const first = TOPIC_FIRST.get(name)
  if (first === undefined) return ''
  const now = withIncludes('--@include now', seen, [])
  return `${now}\ndo\n${withIncludes(textOf('include', first), new Set(seen), [])}end\n`
}

function linkKeysOf(links: Form['links']): readonly string[] {
  if (links === undefined) return []
  return links === 'ends' ? ENDING_KEYS : LINK_KEYS
}

/** Throws INTERNAL when the text has no header or names an include that is not there. */
export function parseScript(name: string, text: string, form: Form = {}): LuaScript {
  const { isForTopic = false, links } = form
  const header = headerOf(text)
  for (const field of ['keys', 'args', 'returns'])
    if (!header.has(field)) throw broken(name, `no '${field}' in the header`)
  const declared = words(header.get('keys'))
  const [own, optional] = links === undefined ? [declared, []] : withoutOptional(declared)
  const keys = [...own, ...(isForTopic ? TOPIC_KEYS : []), ...linkKeysOf(links)]
  const args = words(header.get('args'))
  const flags = words(header.get('flags'))
  const shebang = `#!lua${flags.length === 0 ? '' : ` flags=${flags.join(',')}`}`
  const script = framed(name, [...optional, text.replace(HEADER, '')].join('\n'), { header: { keys: own, args }, form })
  const substitutes = [...(links === undefined ? [] : [FOR_LINKS]), ...(isForTopic ? [FOR_TOPICS] : [])]
  const seen = new Set<string>()
  const tried = isForTopic && links === undefined ? firstTried(name, seen) : ''
  const body = tried + withIncludes(script, seen, substitutes)
  const source = `${shebang}\n${preamble(name, keys, links === undefined ? args : ['...'])}\n${body}`
  return {
    name,
    source,
    sha1: createHash('sha1').update(source).digest('hex'),
    keys: keys.filter((role) => !role.endsWith('?')),
    optionalKey: keys.find((role) => role.endsWith('?'))?.slice(0, -1) ?? null,
    args,
    isWriting: !flags.includes('no-writes'),
  }
}
