/** Tests how fragments are inserted into SQL statements. */
import { expect, test } from 'vitest'
import { statementsIn } from '#dist/src/backends/sql/sql-texts.js'

const FRAGMENTS =
  '-- fragment: rows(table, condition)\nSELECT @one FROM {table} WHERE {condition}\n\n-- fragment: one\n1\n'
const load = (sql: string) => statementsIn({ 'a.sql': `-- name: list\n${sql}\n`, 'b.sql': FRAGMENTS })

test('inserts nested fragments with their arguments, and drops comments', () => {
  expect(load("-- Not @this.\n--@include rows(job, state IN ('a', 'b') AND tags @> '{}')")).toEqual({
    list: "SELECT 1 FROM job WHERE state IN ('a', 'b') AND tags @> '{}'",
  })
})

test.each(['@unknown', '@rows(job)', '@one(job)', '@list'])('rejects %s', (use) => {
  expect(() => load(use)).toThrow(`${use}: no SQL fragment`)
})
