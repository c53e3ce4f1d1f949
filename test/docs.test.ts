/** Pages that are made from the code are up to date; pages that name tests name ones that exist. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { loadCatalog } from '#dist/src/lua/catalog.js'

const root = fileURLToPath(new URL('..', import.meta.url))

test('generated pages are up to date', () => {
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'scripts/generate-docs.mjs'), '--check'], {
    encoding: 'utf8',
  })
  expect(stderr).toBe('')
  expect(status).toBe(0)
})

test('every guarantee in docs/reference/guarantees.md cites test files and titles that exist', () => {
  const text = readFileSync(join(root, 'docs/reference/guarantees.md'), 'utf8')
  const cited = [...text.matchAll(/`(test\/[^`]+?\.(?:ts|mjs))`(?:: ("[^"]+"(?:, "[^"]+")*))?/g)]
  expect(cited.filter(([, , titles]) => titles !== undefined).length).toBeGreaterThan(20)
  const missing = cited.flatMap(([, file = '', titles = '']) => {
    if (!existsSync(join(root, file))) return [file]
    const source = readFileSync(join(root, file), 'utf8').replaceAll("\\'", "'")
    return (titles.match(/"[^"]+"/g) ?? []).filter((title) => !source.includes(title.slice(1, -1)))
  })
  expect(missing).toEqual([])
})

/** The headings of a page as links name them. */
const anchors = (path: string): string[] =>
  [...readFileSync(path, 'utf8').matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  )

test('links between pages lead somewhere', () => {
  const pages = [
    'README.md',
    'CHANGELOG.md',
    'CONTRIBUTING.md',
    ...readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.md'))
      .map((name) => join('docs', name)),
  ]
  const broken = pages.flatMap((page) =>
    [...readFileSync(join(root, page), 'utf8').matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)]
      .filter(([, target = '', heading]) => {
        const path = target === '' ? join(root, page) : join(root, page, '..', target)
        return !existsSync(path) || (heading !== undefined && !anchors(path).includes(heading))
      })
      .map(([link]) => `${page}: ${link}`),
  )
  expect(broken).toEqual([])
})

test('docs/reference/redis-keys.md describes every key that the scripts are given, and no other', () => {
  const text = readFileSync(join(root, 'docs/reference/redis-keys.md'), 'utf8')
  const table = text.slice(text.indexOf('## Keys of a queue'), text.indexOf('<!-- keys'))
  const described = [...table.matchAll(/^\| `(\w+)` \| (hash|list|sorted set|stream) \|/gm)].map(([, role]) => role)
  const ofSchedules = ['schedules', 'schedule_ids', 'schedule_looks', 'schedule_jobs']
  const ofSeries = ['series', 'series_names']
  const ofNamespace = ['lanes', 'wake', 'keyspace', 'lock', 'workers', 'beats', 'streams', ...ofSchedules, ...ofSeries]
  const used = Object.values(loadCatalog())
    .flatMap(({ keys }) => keys)
    .map((role) => role.replace(/^topic_/, ''))
    .filter((role) => !role.startsWith('...') && !ofNamespace.includes(role))
  expect(described).toEqual([...new Set(described)])
  expect([...described].sort()).toEqual([...new Set(used)].sort())
  for (const role of ofNamespace) expect(text).toMatch(new RegExp(`\`hf:\\{NS\\}:(keyspace:)?${role}\\b`))
})
