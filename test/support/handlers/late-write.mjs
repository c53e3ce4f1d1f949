// Hides an asynchronous function from a synchronous transaction.
import Database from 'better-sqlite3'

let db

async function write(tx) {
  tx.exec("INSERT INTO written VALUES ('before')")
  await Promise.resolve()
  tx.exec("INSERT INTO written VALUES ('after')")
}

export const transaction = (work) => db.transaction(work).immediate(db)

export default (path, ctx) => {
  db = new Database(path)
  return ctx.transaction('book', (tx) => write(tx)).finally(() => db.close())
}
