// Inserts a row with `ctx.transaction` in the store's database. The first attempt suffers `input.incident`.
const die = () => process.kill(process.pid, 'SIGKILL')
const isFile = (url) => url.startsWith('sqlite:')
const TABLE = 'CREATE TABLE IF NOT EXISTS booking (job text)'

async function connected(url) {
  if (isFile(url)) return new (await import('better-sqlite3')).default(url.slice('sqlite:'.length).split('?')[0])
  const client = new (await import('pg')).default.Client({ connectionString: url })
  await client.connect()
  return client
}

const execute = (db, text) => (db.exec ? db.exec(text) : db.query(text))
const close = (db) => (db.exec ? db.close() : db.end())

/** Returns the job id of each inserted row. */
export async function bookings(url) {
  const db = await connected(url)
  await execute(db, TABLE)
  const all = 'SELECT job FROM booking'
  const rows = isFile(url) ? db.prepare(all).all() : (await db.query(all)).rows
  await close(db)
  return rows.map(({ job }) => job)
}

export const setup = () => ({})

export async function transaction(work, { url, incident }) {
  const db = await connected(url)
  let committed
  try {
    await execute(db, isFile(url) ? 'BEGIN IMMEDIATE' : 'BEGIN')
    await work(db)
    if (incident === 'killed before the commit') die()
    if (incident === 'commit refused') throw new Error(incident)
    // The server is still committing when the next lines run.
    const isSlow = !isFile(url) && (incident === 'killed in the commit' || incident === 'reply lost')
    committed = execute(db, isSlow ? 'SELECT pg_sleep(0.3); COMMIT' : 'COMMIT')
    if (incident === 'killed in the commit') die()
    if (incident === 'reply lost') throw new Error(incident)
    await committed
    if (incident === 'killed behind the commit') die()
  } finally {
    void Promise.resolve(committed).then(() => close(db))
  }
}

export default async ({ url, incident }, ctx) => {
  const isFirst = (await ctx.step('run', () => ctx.leaseEpoch)) === ctx.leaseEpoch
  Object.assign(ctx.context, { url, incident: isFirst ? incident : null })
  const booked = () => {
    if (isFirst && incident === 'killed in the function') die()
    if (isFirst && incident === 'function throws') throw new Error(incident)
    return { isFirst, at: new Date(5) }
  }
  const result = await ctx.transaction('book', (db) => {
    const inserted = execute(db, `INSERT INTO booking (job) VALUES ('${ctx.jobId}')`)
    return isFile(url) ? booked() : inserted.then(booked)
  })
  if (isFirst && incident === 'handler throws') throw new Error(incident)
  return result
}
