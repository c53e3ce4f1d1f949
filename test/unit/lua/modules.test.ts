/** Checks the names in every Lua file. Lua itself reports an unknown name only when that line runs. */
import { readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { loadDependencyCatalog, loadTopicCatalog, SCRIPT_NAMES } from '#dist/src/lua/catalog.js'
import { Variant as VARIANT_FIELDS } from '#dist/src/lua/key-map/codes.js'
import { loadScript, type Variant } from '#dist/src/lua/loader.js'
import { KEY_MAP } from '#dist/src/lua/substitute.js'
import { findReferences, type References, reachableFrom } from './references.ts'

const REDIS_GLOBALS = 'redis KEYS ARGV string table math error ipairs next pairs pcall tonumber tostring type unpack'

const folder = fileURLToPath(new URL('../../../src/lua/', import.meta.url))
/** By path without the extension, such as `jobs/ack/finish`. */
const texts = new Map(
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.lua'))
    .map((file) => [file.replaceAll('\\', '/').slice(0, -'.lua'.length), readFileSync(folder + file, 'utf8')]),
)
const paths = [...texts.keys()]
const scripts = paths.filter((path) => /^--!/m.test(texts.get(path) ?? ''))
const modules = paths.filter((path) => !scripts.includes(path))
const fileOf = (part: string): string => part.replace(/[.#].*/, '')
const argumentsOf = (path: string): readonly string[] =>
  loadScript(basename(path)).args.filter((name) => !name.startsWith('...'))

const parsed = new Map<string, References>()

/** Without a variant, this covers the code of all variants. */
function parse(path: string, variant?: Variant): References {
  const text = texts.get(path) ?? ''
  const constants = Object.entries(VARIANT_FIELDS)
    .map(([name, field]) => [`Variant.${name}`, Boolean(variant?.[field])] as const)
    .filter(([name]) => variant !== undefined && text.includes(name))
  const label = `${path} ${constants}`
  const references = parsed.get(label) ?? findReferences(path, text, new Map(constants))
  parsed.set(label, references)
  return references
}

const namesIn = (path: string): readonly string[] => [...parse(path).values()].flatMap((names) => [...names])
const isDefined = (part: string): boolean => texts.has(fileOf(part)) && parse(fileOf(part)).has(part)
const reachedBy = (path: string, variant?: Variant): readonly string[] => [
  ...reachableFrom(path, (part) => parse(fileOf(part), variant).get(part) ?? []),
]

describe('the parser', () => {
  test.each([
    ['local a = a', ['a']],
    ['do local a end a = 1', ['a']],
    ['for i, v in f(i) do g(v, { k = v.m }) end', ['f', 'i', 'g']],
    ['function f(a) return a end', ['f']],
    ["do local m = require('a/b') m.f(Key.runs) end", ['a/b', 'a/b.f', 'Key.runs']],
    ['require(name)', ['require', 'name']],
    ['do if not Variant.TOPIC then return a end b() end', ['Variant.TOPIC', 'a']],
    ["do local m = Variant.TOPIC and require('a/b') m.f() end", ['Variant.TOPIC', 'not/loaded.f']],
  ])('finds the references of: %s', (text, names) => {
    expect(findReferences('my/file', text, new Map([['Variant.TOPIC', false]])).get('my/file')).toEqual(new Set(names))
  })
})

test.each(paths)('%s has no free name, and uses only what modules export', (path) => {
  const allowed = REDIS_GLOBALS.split(' ').concat(scripts.includes(path) ? ['args_read', ...argumentsOf(path)] : [])
  expect(namesIn(path).filter((name) => !(allowed.includes(name) || KEY_MAP.has(name) || isDefined(name)))).toEqual([])
})

test('every module, export, top-level local and argument is used', () => {
  const used = new Set(scripts.flatMap((path) => [path, ...reachedBy(path)]))
  const parts = paths.flatMap((path) => [...parse(path).keys()])
  expect(parts.filter((part) => !used.has(part) && !part.endsWith('#_'))).toEqual([])
  for (const path of scripts) expect(namesIn(path), path).toEqual(expect.arrayContaining([...argumentsOf(path)]))
})

test('modules have no cycles, and no script is required', () => {
  const requiredBy = (path: string): readonly string[] => namesIn(path).filter((name) => texts.has(name))
  expect(modules.filter((path) => reachableFrom(path, requiredBy).has(path))).toEqual([])
  expect(paths.flatMap(requiredBy).filter((path) => scripts.includes(path))).toEqual([])
})

// A module can be required after the script's first write, when a failed command would leave the queue half changed.
test('only the clock and the feed send commands when they load', () => {
  const sending = modules.filter((path) =>
    /^(?!--| |local function|function).*(?:redis\.|AssertType\.)/m.test(texts.get(path) ?? ''),
  )
  expect(sending.sort()).toEqual(['lib/clock', 'streams/feed_writer'])
})

test('no line is longer than 120 columns', () => {
  expect(paths.filter((path) => /^.{121}/m.test(texts.get(path) ?? ''))).toEqual([])
})

function variantsOf(name: (typeof SCRIPT_NAMES)[number]): readonly Variant[] {
  const optional = (variants: readonly Variant[], feature: Variant): readonly Variant[] =>
    variants.flatMap((variant) => [variant, { ...variant, ...feature }])
  if (name === 'dependency_notify') return optional([{ dependencies: 'finish' }], { topic: true })
  if (name.endsWith('_enqueue'))
    return optional(optional([{}, { ordered: 'client' }], { deduplication: true }), { dependencies: 'enqueue' })
  const variants = loadTopicCatalog().has(name) ? [{}, { topic: true }] : [{}]
  return loadDependencyCatalog(false).ending.has(name) ? optional(variants, { dependencies: 'finish' }) : variants
}

describe.each(SCRIPT_NAMES)('%s', (name) => {
  const path = scripts.find((each) => basename(each) === name) ?? ''
  const keysReached = (variant: Variant): readonly unknown[] =>
    reachedBy(path, variant)
      .filter((each) => each.startsWith('Key.'))
      .map((key) => KEY_MAP.get(key))
  const keysDeclared = (variant: Variant): readonly unknown[] =>
    loadScript(name, variant)
      .keys.filter((key) => !key.startsWith('...'))
      .concat(loadScript(name).optionalKey ?? [])

  test.each(variantsOf(name))('reaches only declared keys and loaded modules in the variant %j', (variant) => {
    const declared = keysDeclared(variant)
    expect(keysReached(variant).filter((key) => !declared.includes(key))).toEqual([])
    expect(reachedBy(path, variant).filter((part) => part.includes('/') && !isDefined(part))).toEqual([])
  })

  test('uses every key that it declares', () => {
    const reached = variantsOf(name).flatMap(keysReached)
    expect(
      variantsOf(name)
        .flatMap(keysDeclared)
        .filter((key) => !reached.includes(key)),
    ).toEqual([])
  })
})
