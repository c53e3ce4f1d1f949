/** The key map, and how the loader substitutes its names. */
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { Key, Meta } from '#dist/src/lua/key-map/keys.js'
import { parseScript } from '#dist/src/lua/loader.js'
import { KEY_MAP, substitute } from '#dist/src/lua/substitute.js'

function readAll(path: string, ending: string): string {
  const folder = fileURLToPath(new URL(`../../../src/${path}/`, import.meta.url))
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith(ending))
  return files.map((file) => readFileSync(folder + file, 'utf8')).join('\n')
}

const lua = readAll('lua', '.lua')
const namesIn = (text: string): readonly string[] => text.match(/\b[A-Z][a-z]\w*\.\w+/g) ?? []

test.each([
  ['RunState.RUNNING', "'R'"],
  ['Sequence.RATE_LIMITER_FLAG', '1000000000000000'],
  ['Key.runs', 'Key.runs'],
  ["TypeLabel.PREFIX .. '2' .. id", String.raw`'\0012' .. id`],
  ["Entry.id(Parked.entry(first({ 1, 2 }, '),')))", "string.sub(string.sub(first({ 1, 2 }, '),'), 51), 28)"],
  ["not Entry.has_job(entry or '')", "not (#(entry or '') > 27)"],
  ["f('No.such', ' .. ') -- the job's No.such", "f('No.such', ' .. ') -- the job's No.such"],
])('%s becomes %s', (source, expected) => {
  expect(substitute('mine', source)).toBe(expected)
})

test.each([
  ['RunState.RUNING', 'RunState.RUNING is not in the key map'],
  ['RunSate.RUNNING', 'RunSate.RUNNING is not in the key map'],
  ['Entry.id', 'Entry.id takes 1 argument(s)'],
  ['Entry.id()', 'Entry.id takes 1 argument(s)'],
  ['Entry.id(a, b)', 'Entry.id takes 1 argument(s)'],
])('rejects %s', (source, problem) => {
  expect(() => substitute('mine', source)).toThrow(`mine.lua: ${problem}`)
})

test('rejects a header with an unknown key', () => {
  expect(() => parseScript('mine', '--! keys: defs\n--! returns: 1\n')).toThrow('Key.defs is not in the key map')
})

test('comments name only existing members, and every key and accessor is used', () => {
  expect(namesIn(lua).filter((name) => !KEY_MAP.has(name))).toEqual([])
  const used = new Set(namesIn(lua + readAll('backends/redis', '.ts')))
  expect([...KEY_MAP.keys()].filter((name) => /\.[a-z]/.test(name) && !used.has(name))).toEqual([])
})

test('no two keys or fields share a stored name', () => {
  for (const names of [Object.values(Key), Object.values(Meta)]) expect(names).toEqual([...new Set<string>(names)])
})

test('every key is described with its Redis type', () => {
  const described = readAll('lua/key-map', 'keys.ts').match(
    /\w+(?=: '.+', \/\/ (?:hash|list|sorted set|stream|string): )/g,
  )
  expect(described).toEqual(Object.keys(Key))
})
