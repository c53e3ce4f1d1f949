/**
 * Generates the lists of job option columns in the SQL files from `job-fields.ts`.
 *
 * `@each_option(job.{column})` repeats its argument for every option: `job.max_attempts, job.max_crashes, …`. On
 * PostgreSQL, `{column_type}` is the type of the column, and `{wire_type}` is its type in parameters and results.
 * `@each_required_option`, `@each_nullable_option` and `@each_bulk_option` cover only those options.
 */
import { JOB_FIELD_LIST } from '../../protocol/job-fields.ts'

const WIRE_TYPES: Readonly<Record<string, string>> = { boolean: 'integer', json: 'text' }

const FIELDS = JOB_FIELD_LIST.flatMap(([name, { sql, bulk }]) => (sql === 'separate' ? [] : [{ name, bulk, ...sql }]))
export const REQUIRED_OPTIONS = FIELDS.filter(({ option }) => option === 'required')
export const NULLABLE_OPTIONS = FIELDS.filter(({ option }) => option === 'nullable')
/** In the order of `@each_option`. */
export const OPTIONS = [...REQUIRED_OPTIONS, ...NULLABLE_OPTIONS]

const LISTS = {
  option: OPTIONS,
  required_option: REQUIRED_OPTIONS,
  nullable_option: NULLABLE_OPTIONS,
  bulk_option: OPTIONS.filter(({ bulk }) => bulk === 'batch'),
}
const LIST_USE = /@each_((?:required_|nullable_|bulk_)?option)\(([^()]*)\)/g

export function withOptionColumns(sql: string): string {
  return sql.replace(LIST_USE, (_use, list: keyof typeof LISTS, template: string) => {
    const items = LISTS[list].map(({ param, type = 'text' }) =>
      template
        .replaceAll('{column}', param)
        .replaceAll('{column_type}', type)
        .replaceAll('{wire_type}', WIRE_TYPES[type] ?? type),
    )
    return items.join(', ')
  })
}
