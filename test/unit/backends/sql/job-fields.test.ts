/** The compiler cannot read SQL, so this test checks that the enqueue statements take every field of the job field table. */
import { expect, it } from 'vitest'
import { Statements } from '#dist/src/backends/postgres/statement.js'
import { JOB_FIELD_LIST } from '#dist/src/backends/protocol/index.js'
import { statementsOf } from '#dist/src/backends/sqlite/statement.js'

const fields = JOB_FIELD_LIST.flatMap(([, { sql, bulk }]) => (sql === 'separate' ? [] : [{ param: sql.param, bulk }]))
const params = fields.map(({ param }) => param)
const postgres = new Statements('holdfast')
const namesOf = (columns: readonly { readonly name: string }[]): string[] => columns.map(({ name }) => name).sort()

it.each(['job_enqueue', 'topic_enqueue', 'job_enqueue_one'] as const)('%s takes every field on PostgreSQL', (name) => {
  const { args, rows } = postgres.get(name)
  expect(namesOf([...args, ...rows])).toEqual(expect.arrayContaining(params))
})

it.each(['job_enqueue', 'topic_enqueue'] as const)('%s takes every field on SQLite', (name) => {
  const bound = statementsOf(name).flatMap(({ bind, text }) => bind ?? text.match(/(?<=:)\w+/g) ?? [])
  expect(bound).toEqual(expect.arrayContaining(params))
})

it('the bulk insert of PostgreSQL takes exactly the fields that the table assigns to it', () => {
  const { args, rows } = postgres.get('job_enqueue_bulk')
  const paramsWith = (bulk: string): string[] =>
    fields.flatMap((each) => (each.bulk === bulk ? [each.param] : [])).sort()
  expect([namesOf(args), namesOf(rows)]).toEqual([paramsWith('batch'), [...paramsWith('job'), 'payload_bytes']])
})
