// The shop on SQLite with better-sqlite3, in the same file as the jobs. Transactions are synchronous: enqueueTx writes
// the job before it returns, and throws on failure so that db.transaction rolls back. Await its promise after the
// commit.
import Database from 'better-sqlite3'
import { confirmation, OutOfStock } from './shop.mjs'

export function openShop(url, hf) {
  const db = new Database(url.slice('sqlite:'.length))
  db.pragma('synchronous = FULL') // Make commits survive a power failure. The driver's default can lose the latest ones.
  db.exec(`
    CREATE TABLE IF NOT EXISTS stock (item TEXT PRIMARY KEY, count INTEGER NOT NULL CHECK (count >= 0));
    CREATE TABLE IF NOT EXISTS orders (
      id INTEGER PRIMARY KEY, customer TEXT NOT NULL, item TEXT NOT NULL, count INTEGER NOT NULL
    );
    INSERT INTO stock VALUES ('book', 10) ON CONFLICT DO NOTHING`)
  const insert = db.prepare('INSERT INTO orders (customer, item, count) VALUES (?, ?, ?)')
  const take = db.prepare('UPDATE stock SET count = count - @count WHERE item = @item AND count >= @count')

  const write = db.transaction(({ customer, item, count }) => {
    const order = insert.run(customer, item, count).lastInsertRowid
    const enqueued = hf.enqueueTx(db, confirmation, { customer, order, item, count })
    if (take.run({ item, count }).changes === 0) throw new OutOfStock(`not enough of ${item}`)
    return { order, enqueued }
  })

  async function place(wanted) {
    // IMMEDIATE waits for the write lock up front. A transaction that reads first could fail when it starts writing.
    const { order, enqueued } = write.immediate(wanted)
    return { order, job: await enqueued }
  }

  const orders = () => db.prepare('SELECT id, customer, item, count FROM orders ORDER BY id').all()
  return { place, orders, close: () => db.close() }
}
