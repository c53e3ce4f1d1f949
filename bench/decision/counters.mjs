// Measures the per-job cost of trigger-maintained counters and of an index by type on SQLite and PostgreSQL. Reports
// the lowest CPU time (client plus server) of several rounds.
// Needs a build: `node bench/decision/counters.mjs`.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { handle } from '../holdfast.mjs'
import { PostgresServer } from '../postgres.mjs'
import { fill, measured, noop, open } from '../scenario/shared.mjs'

const JOBS = 10_000
const ROUNDS = 5
const EVENTS = Object.entries({ INSERT: ['NEW'], DELETE: ['OLD'], UPDATE: ['OLD', 'NEW'] })
const SIGN = { NEW: 1, OLD: -1 }

function rowTrigger(table, [event, rows]) {
  const add = (row) => `INSERT INTO counted VALUES (${row}.namespace_id, ${row}.queue, ${row}.state, ${SIGN[row]})
    ON CONFLICT DO UPDATE SET jobs = jobs + excluded.jobs;`
  return `CREATE TRIGGER ${table}_${event} AFTER ${event} ON holdfast_${table} BEGIN ${rows.map(add).join(' ')} END`
}

/** Counter rows are append-only, so no transaction locks a counter. Compacting them would cost extra. */
function statementTrigger([event, rows]) {
  const sum = (row) => `SELECT namespace_id, queue, state, ${SIGN[row]} * count(*) FROM ${row}_rows GROUP BY 1, 2, 3`
  return `CREATE FUNCTION holdfast.on_${event}() RETURNS trigger LANGUAGE plpgsql AS
    $$ BEGIN INSERT INTO holdfast.counted ${rows.map(sum).join(' UNION ALL ')}; RETURN NULL; END $$;
    CREATE TRIGGER on_${event} AFTER ${event} ON holdfast.job
    REFERENCING ${rows.map((row) => `${row} TABLE ${row}_rows`).join(' ')} EXECUTE FUNCTION holdfast.on_${event}()`
}

const TABLES = ['job', 'archive']
const WAYS = {
  sqlite: {
    plain: [],
    counters: [
      'CREATE TABLE counted (namespace_id, queue, state, jobs, PRIMARY KEY (namespace_id, queue, state)) WITHOUT ROWID',
      ...TABLES.flatMap((table) => EVENTS.map((event) => rowTrigger(table, event))),
    ],
    index: TABLES.map((table) => `CREATE INDEX ${table}_type ON holdfast_${table} (namespace_id, type)`),
  },
  postgres: {
    plain: [],
    counters: ['CREATE TABLE holdfast.counted (LIKE holdfast.counter)', ...EVENTS.map(statementTrigger)],
    index: TABLES.map((table) => `CREATE INDEX ON holdfast.${table} (type, seq)`),
  },
}

async function costsOf(hf, server) {
  const cost = async (jobs, body) => {
    const { nodeCpu, serverCpu = 0 } = await measured({ server, jobs }, body)
    return Math.round(nodeCpu + serverCpu)
  }
  const many = await cost(JOBS, () => fill(hf, JOBS, 100))
  const work = await cost(JOBS, () => hf.runUntilEmpty({ handlers: [handle(noop, async () => {})], concurrency: 100 }))
  const one = await cost(JOBS / 10, async () => {
    for (let index = 0; index < JOBS / 10; index += 1) await hf.enqueue(noop, { index })
  })
  return { one, many, work }
}

const folder = mkdtempSync(join(tmpdir(), 'holdfast-counters-'))
const postgres = await PostgresServer.open({ folder })

async function run(store, statements, path) {
  const server = store === 'postgres' ? postgres : undefined
  await server?.clear()
  const hf = await open({ url: server?.url ?? `sqlite:${path}`, keepCompleted: '7d' })
  if (server === undefined) new Database(path).exec(statements.join(';')).close()
  else await server.query(statements.join(';'))
  return costsOf(hf, server).finally(() => hf.close())
}

try {
  const least = {}
  const ways = Object.entries(WAYS).flatMap(([store, each]) => Object.entries(each).map((way) => [store, ...way]))
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [store, way, statements] of ways) {
      const costs = await run(store, statements, join(folder, `${way}-${round}.db`))
      const before = least[`${store} ${way}`] ?? costs
      for (const name of Object.keys(costs)) costs[name] = Math.min(costs[name], before[name])
      least[`${store} ${way}`] = costs
    }
  }
  console.log('µs of CPU per job')
  console.table(least)
} finally {
  await postgres.stop()
  rmSync(folder, { recursive: true, force: true })
}
