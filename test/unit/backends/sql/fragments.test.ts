/** Keeps SQL readable as written: a fragment must be shared, and must not hide a chain of other fragments. */
import { describe, expect, test } from 'vitest'
import { TEXTS as POSTGRES } from '#dist/src/backends/postgres/texts.js'
import { sectionsIn, type Texts } from '#dist/src/backends/sql/sql-texts.js'
import { TEXTS as SQLITE } from '#dist/src/backends/sqlite/texts.js'

/** The fragments that a text uses, including those in the arguments of another. */
const usesIn = (text: string): readonly string[] => text.match(/(?<=--@include |(?<!--)@)\w+/g) ?? []

function violationsIn(texts: Texts): Record<'unshared' | 'constants' | 'tooDeep', readonly string[]> {
  const sections = sectionsIn(texts)
  const textOf = (name: string): string => sections.get(name)?.text ?? ''
  const depthOf = (name: string): number => 1 + Math.max(0, ...usesIn(textOf(name)).map(depthOf))
  const uses = [...sections.values()].flatMap(({ text }) => usesIn(text))
  const fragments = [...sections].flatMap(([name, { isFragment }]) => (isFragment ? name : []))
  return {
    unshared: fragments.filter((name) => uses.filter((use) => use === name).length < 2),
    constants: fragments.filter((name) => /^(-?[\d.]+|E?'[^']*')$/.test(textOf(name))),
    tooDeep: fragments.filter((name) => depthOf(name) > 2),
  }
}

describe('every fragment is used at least twice, is not a constant, and nests at most two deep', () => {
  test.each([
    ['SQLite', SQLITE],
    ['PostgreSQL', POSTGRES],
  ])('on %s', (_dialect, texts) => {
    expect(violationsIn(texts)).toEqual({ unshared: [], constants: [], tooDeep: [] })
  })

  test('the check finds each violation', () => {
    const sections = [
      '-- name: list\n-- A comment does not use @once.\n--@include outer\n@outer @once(@middle)',
      '-- fragment: outer\n@middle',
      '-- fragment: middle\n@hundred + @hundred',
      '-- fragment: hundred\n100',
      '-- fragment: once(value)\n{value}',
      '-- fragment: never\nid',
    ]
    expect(violationsIn({ 'a.sql': sections.join('\n') })).toEqual({
      unshared: ['once', 'never'],
      constants: ['hundred'],
      tooDeep: ['outer'],
    })
  })
})
