// The application's `pg` pool. It is created by the manual's own lines, so the cases test what users copy.
import { readFileSync } from 'node:fs'
import pg from 'pg'

const PAGE = new URL('../../../docs/guides/transactions.md', import.meta.url)
/** From the creation of the pool to the next empty line. */
const SNIPPET = /^const pool = new pg\.Pool\([\s\S]+?\n\n/m

export function openManualPool(url) {
  const [snippet] = SNIPPET.exec(readFileSync(PAGE, 'utf8'))
  // The manual's listeners log each lost connection, and the cases lose many.
  return new Function('pg', 'url', 'console', `${snippet}return pool`)(pg, url, { error() {}, warn() {} })
}

/** Returns a worker's `transaction` option. */
export const transactionsOn = (pool) => async (work) => {
  const client = await pool.connect()
  let isBroken = false
  try {
    await client.query('BEGIN')
    const result = await work(client)
    await client.query('COMMIT')
    return result
  } catch (error) {
    isBroken = await client.query('ROLLBACK').then(
      () => false,
      () => true,
    )
    throw error
  } finally {
    client.release(isBroken)
  }
}
