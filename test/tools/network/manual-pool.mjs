// The application's `pg` pools. They are created by the manual's own lines, so the cases test what users copy.
import { readFileSync } from 'node:fs'
import pg from 'pg'

/** Runs the first code block of a section from the creation of its pool, and returns the value of `result`. */
function runSnippet({ page, heading, end, result }, url) {
  const text = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8')
  const start = text.indexOf('const pool = new pg.Pool(', text.indexOf(`# ${heading}\n`))
  const run = new Function(
    'pg',
    'process',
    'console',
    `${text.slice(start, text.indexOf(end, start))}\nreturn ${result}`,
  )
  // The manual's listeners log each lost connection, and the cases lose many.
  return run(pg, { env: { DATABASE_URL: url } }, { error() {} })
}

/** Returns a pool to pass to `connect`. */
export const openManualPool = (url) =>
  runSnippet({ page: 'operations/postgres.md', heading: 'Using your own pool', end: '\n\n', result: 'pool' }, url)

/** Returns a worker's `transaction` option. */
export const openManualTransactions = (url) =>
  runSnippet(
    { page: 'guides/transactions.md', heading: 'Transactional steps on PostgreSQL', end: '```', result: 'transaction' },
    url,
  )
