// The shop on PostgreSQL with `pg`. enqueueTx also accepts transactions from postgres, Kysely, Drizzle, Knex and
// Prisma.
import pg from 'pg'
import { confirmation, OutOfStock } from './shop.mjs'

export async function openShop(connectionString, hf) {
  const pool = new pg.Pool({
    connectionString,
    connectionTimeoutMillis: 5000,
    keepAlive: true,
    keepAliveInitialDelayMillis: 10_000,
  })
  // Without these two listeners, a lost connection ends the process.
  pool.on('error', (error) => console.error(`an idle connection was lost: ${error.message}`))
  pool.on('connect', (client) => client.on('error', () => {})) // its queries reject with the error
  await pool.query(`
    CREATE TABLE IF NOT EXISTS stock (item text PRIMARY KEY, count integer NOT NULL CHECK (count >= 0));
    CREATE TABLE IF NOT EXISTS orders (
      id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, customer text NOT NULL, item text NOT NULL, count integer NOT NULL
    );
    INSERT INTO stock VALUES ('book', 10) ON CONFLICT DO NOTHING`)

  async function place({ customer, item, count }) {
    const client = await pool.connect()
    try {
      await client.query('BEGIN')
      const { rows } = await client.query(
        'INSERT INTO orders (customer, item, count) VALUES ($1, $2, $3) RETURNING id::integer',
        [customer, item, count],
      )
      const order = rows[0].id
      // The job is part of this transaction. It becomes visible on COMMIT and is discarded on ROLLBACK.
      const job = await hf.enqueueTx(client, confirmation, { customer, order, item, count })
      const taken = await client.query('UPDATE stock SET count = count - $2 WHERE item = $1 AND count >= $2', [
        item,
        count,
      ])
      if (taken.rowCount === 0) throw new OutOfStock(`not enough of ${item}`)
      await client.query('COMMIT')
      return { order, job }
    } catch (error) {
      await client.query('ROLLBACK').catch(() => {})
      throw error
    } finally {
      client.release()
    }
  }

  const orders = async () =>
    (await pool.query('SELECT id::integer, customer, item, count FROM orders ORDER BY id')).rows
  return { place, orders, close: () => pool.end() }
}
