/** Tests the checks that the build makes when it lists the SQL statements. */
import { expect, test } from 'vitest'
import { statementNames } from '../../../../scripts/statement-names.mjs'

const LIST = '-- name: list\n--! reversible\nSELECT 1\n'

test('lists shared statements apart from those of one dialect, and omits fragments', () => {
  expect(statementNames(`${LIST}-- name: grant (SQLite only)\n`, `${LIST}-- fragment: by_id\n`)).toEqual({
    SHARED_STATEMENTS: ['list', 'list_ascending'],
    SQLITE_STATEMENTS: ['grant'],
    POSTGRES_STATEMENTS: [],
  })
})

test('rejects a shared statement that one dialect lacks', () => {
  expect(() => statementNames(LIST, '')).toThrow('PostgreSQL lacks the shared statements list')
  expect(() => statementNames('', LIST)).toThrow('SQLite lacks the shared statements list')
})

test('rejects two sections with the same name', () => {
  expect(() => statementNames(LIST, `${LIST}-- fragment: list\n`)).toThrow('PostgreSQL has two sections named list')
})
