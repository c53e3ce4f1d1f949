/**
 * Counts the round trips during which a session holds locks. Each reply is withheld from its caller until the server's
 * locks have been read. A lock that exists at that moment lasts until the client's next request arrives.
 */
import { Client, type QueryConfig } from 'pg'
import { vi } from 'vitest'

/** Round trips by locked object: a table's name for its rows, `TABLE name` for the whole table, or `advisory`. */
export type LockCounts = Record<string, number>

/** These rows belong to one job or one client. A session that needs a job's history first locks the job. */
const PRIVATE_TABLE = /^(attempt|job_(log|step|signal|chunk|emitter)|enqueue_receipt)$/
/** An uncommitted row blocks only an insert of the same key. In these tables, no other session has that key. */
const PRIVATE_KEY = /^(job|archive|child|counter|key_hint|event|event_waiting|publish_receipt|\w+_deferred)$/
/** Every statement that locks or writes rows takes one of these table locks, and they do not conflict. */
const ROW_MODES = ['RowShareLock', 'RowExclusiveLock']

const LOCKS = `SELECT DISTINCT regexp_replace(class.relname, '^archive_.*', 'archive') AS name, held.mode
FROM pg_locks AS held
LEFT JOIN pg_class AS class ON class.oid = held.relation
WHERE held.pid = $1 AND held.mode <> 'AccessShareLock'
  AND (held.locktype = 'advisory' OR class.relkind IN ('r', 'p') AND class.relnamespace = 'holdfast'::regnamespace)`

const { query } = Client.prototype

/** Bypasses the spy. */
const select = async <Row>(client: Client, config: QueryConfig): Promise<Row[]> =>
  (await Reflect.apply(query, client, [config])).rows

/** `pg_locks` does not list row locks, so the observer tries to lock every row. */
async function hasSharedRows(session: Client, observer: Client, table: string): Promise<boolean> {
  // A running job belongs to the worker that has its lease.
  const all = `SELECT (tableoid, ctid)::text AS id FROM holdfast.${table} ${table === 'job' ? "WHERE state <> 'running'" : ''}`
  const ids = async (client: Client, text: string) =>
    (await select<{ id: string }>(client, { text })).map(({ id }) => id)
  const free = new Set(await ids(observer, `${all} FOR UPDATE SKIP LOCKED`))
  const withInserted = PRIVATE_KEY.test(table) ? [] : await ids(session, all)
  return [...(await ids(observer, all)), ...withInserted].some((id) => !free.has(id))
}

async function sharedLocks(session: Client, observer: Client): Promise<ReadonlySet<string>> {
  const pid = Reflect.get(session, 'processID')
  const locks = await select<{ name: string | null; mode: string }>(observer, {
    name: 'locks',
    text: LOCKS,
    values: [pid],
  })
  const shared = new Set<string>()
  for (const table of new Set(locks.map(({ name }) => name))) {
    if (table === null) shared.add('advisory')
    else if (locks.some(({ name, mode }) => name === table && !ROW_MODES.includes(mode))) shared.add(`TABLE ${table}`)
    else if (!PRIVATE_TABLE.test(table) && (await hasSharedRows(session, observer, table))) shared.add(table)
  }
  return shared
}

/** Watches every connection of this process while `run` runs. Only one of them may hold locks at a time. */
export async function countLocks(observer: Client, run: () => Promise<unknown>): Promise<LockCounts> {
  const counts: LockCounts = {}
  let inspections = Promise.resolve()
  const inspect = (session: Client): Promise<void> => {
    inspections = inspections.then(async () => {
      for (const name of await sharedLocks(session, observer)) counts[name] = (counts[name] ?? 0) + 1
    })
    // The failure is thrown at the end, where the backend cannot catch it.
    return inspections.catch(() => {})
  }
  const spy = vi.spyOn(Client.prototype, 'query').mockImplementation(function (this: Client, ...args: unknown[]) {
    const callback = args.at(-1)
    if (typeof callback !== 'function') return Reflect.apply(query, this, args).finally(() => inspect(this))
    const onReply = (...reply: unknown[]) => void inspect(this).then(() => callback(...reply))
    return Reflect.apply(query, this, [...args.slice(0, -1), onReply])
  })
  await run().finally(() => spy.mockRestore())
  await inspections
  return counts
}
