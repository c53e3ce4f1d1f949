/**
 * Tests the database layer under network and server faults. Reported outcomes must be accurate, and it must recover
 * without a restart.
 */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { PostgresDatabase } from '#dist/src/backends/postgres/connection/database.js'
import { eventually, retryUntil } from '../../../../support/event.ts'
import { failureOf } from '../../../../support/failure-of.ts'
import { open, statement } from '../../../../support/postgres/opening.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'

// Guarantees: P2, P5.

let server: PostgresServer
let proxy: FaultProxy
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { max_connections: 20 } })
})
afterAll(() => server.stop())
beforeEach(async () => {
  proxy = await FaultProxy.start({ upstream: server.port })
  await server.query('DROP TABLE IF EXISTS t; CREATE TABLE t (n int)')
})
afterEach(() => proxy.close())

const ADD = statement('INSERT INTO t VALUES ($1)')
const SLOW = statement('INSERT INTO t SELECT 1 FROM pg_sleep(60)')
const CLAIM = statement('SELECT 1 AS claimed', { isClaiming: true })
const count = async (): Promise<number> => Number((await server.query('SELECT count(*) AS n FROM t'))[0]?.n)
const has = (text: string) => (request: Buffer) => request.includes(text)
const openProxied = (limits = {}): Promise<PostgresDatabase> =>
  open(`${server.urlOf({ port: proxy.port })}?connections=1`, { limits })

/** Sets the reply timeout of later statements, so that a short timeout applies only during a fault. */
const setReplyTimeout = (db: PostgresDatabase, answerMs: number) => Object.assign(db.wiring.limits, { answerMs })

const pidOf = async (db: PostgresDatabase): Promise<number> =>
  ((await db.query(statement('SELECT pg_backend_pid() AS pid'), [])).rows[0] as { pid: number }).pid

/** Returns the server pids of Holdfast's connections. */
async function backends(): Promise<number[]> {
  const rows = await server.query<{ pid: number }>(
    "SELECT pid FROM pg_stat_activity WHERE application_name = 'holdfast'",
  )
  return rows.map(({ pid }) => pid)
}

describe('network faults', () => {
  it("reports unknown if a statement's reply is lost", async () => {
    const db = await openProxied()
    proxy.set({ mode: 'cutReply', when: has('INSERT'), times: 1 })
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown' })
    expect(await count()).toBe(1)
    expect((await db.query(ADD, [2])).count).toBe(1)
  })

  it('reports unknown if the reply to COMMIT is lost', async () => {
    const db = await openProxied()
    proxy.set({ mode: 'cutReply', when: has('COMMIT\0'), times: 1 })
    expect(await failureOf(db.transaction((query) => query(ADD, [1])))).toMatchObject({ outcome: 'unknown' })
    expect(await count()).toBe(1)
  })

  it('reports notDone if a reply is lost before COMMIT', async () => {
    const db = await openProxied()
    proxy.set({ mode: 'cutReply', when: has('INSERT'), times: 1 })
    expect(await failureOf(db.transaction((query) => query(ADD, [1])))).toMatchObject({
      code: 'STORE_UNAVAILABLE',
      outcome: 'notDone',
    })
    expect(await count()).toBe(0)
  })

  it('times out and discards the connection if all packets are dropped', async () => {
    const db = await openProxied({ connectMs: 100 })
    await db.query(ADD, [1])
    const pid = await pidOf(db)
    setReplyTimeout(db, 100)
    proxy.set('blackhole')
    expect(await failureOf(db.query(ADD, [2]))).toMatchObject({ code: 'STORE_TIMEOUT', outcome: 'unknown' })
    expect(await failureOf(db.query(ADD, [3]))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    proxy.set('pass')
    setReplyTimeout(db, 5_000)
    await retryUntil(() => db.connect().then(() => true), 'a connection within the short connect timeout')
    expect(await pidOf(db)).not.toBe(pid)
    expect(await count()).toBe(1)
  })

  it('reports notDone if all packets are dropped before COMMIT', async () => {
    const db = await openProxied()
    const failing = db.transaction(async (query) => {
      await query(ADD, [1])
      setReplyTimeout(db, 100)
      proxy.set('blackhole')
      await query(ADD, [2])
    })
    expect(await failureOf(failing)).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    expect(await count()).toBe(0)
  })

  it('reports notDone while connections are refused, and recovers', async () => {
    const db = await openProxied()
    proxy.set('refuse')
    proxy.reset()
    await eventually(async (see) => see((await failureOf(db.query(ADD, [1]))).outcome) === 'notDone', 'a refusal')
    proxy.set('pass')
    const before = await count()
    expect((await db.query(ADD, [2])).count).toBe(1)
    expect(await count()).toBe(before + 1)
  })

  it('closes without waiting for an unreachable server', async () => {
    const db = await openProxied({ answerMs: 60_000 })
    proxy.set('blackhole')
    const lost = failureOf(db.query(ADD, [1]))
    await eventually(() => proxy.counters.droppedRequests > 0, 'the statement')
    const waiting = failureOf(db.query(ADD, [2]))
    await db.close()
    expect(await waiting).toMatchObject({ code: 'CLOSED', outcome: 'notDone' })
    expect(await lost).toMatchObject({ outcome: 'unknown' })
    expect(await failureOf(db.query(ADD, [2]))).toMatchObject({ code: 'CLOSED', outcome: 'notDone' })
  })
})

describe('server faults', () => {
  it('recovers when idle connections are terminated', async () => {
    const db = await open(server.url)
    for (let round = 0; round < 5; round += 1) {
      await server.query("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'holdfast'")
      await retryUntil(async (see) => see((await backends()).length) === 0, 'the end of the connections')
      await eventually(
        () =>
          db.query(ADD, [round]).then(
            () => true,
            () => false,
          ),
        'a successful call',
      )
    }
    expect(await count()).toBeGreaterThanOrEqual(5)
    expect(db.facts.changes).toBe(0)
  })

  it('reports unknown if a connection is terminated during a statement', async () => {
    const db = await open(server.url)
    const ended = failureOf(db.query(SLOW, []))
    const pid = await retryUntil(async () => {
      const [row] = await server.query<{ pid: number }>(
        "SELECT pid FROM pg_stat_activity WHERE query LIKE 'INSERT%sleep%' AND state = 'active'",
      )
      return row?.pid
    }, 'the statement')
    await server.query('SELECT pg_terminate_backend($1)', [pid])
    expect(await ended).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'unknown', sqlState: '57P01' })
  })

  it('reports notDone while the server has too many connections, and recovers', async () => {
    const db = await open(server.url)
    const pid = await pidOf(db)
    const greedy = []
    for (;;) {
      const client = await server.connect().catch(() => null)
      if (client === null) break
      greedy.push(client)
    }
    await greedy[0]?.query('SELECT pg_terminate_backend($1)', [pid])
    const last = await retryUntil(() => server.connect(), 'the last free connection')
    expect(
      await eventually(async () => {
        const failure = await failureOf(db.query(ADD, [1]))
        return failure.sqlState === '53300' ? failure : null
      }, 'a refusal'),
    ).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    await Promise.all([...greedy, last].map((client) => client.end()))
    expect((await db.query(ADD, [1])).count).toBe(1)
  })

  it('runs the change listeners before any claim after a restart', async () => {
    const db = await open(server.url)
    await db.query(CLAIM, [])
    const order: string[] = []
    db.onChange(async () => {
      order.push('told')
      await db.query(ADD, [1])
      order.push('renewed')
    })
    await server.restart()
    await eventually(
      () =>
        db.query(CLAIM, []).then(
          () => order.push('claimed'),
          () => false,
        ),
      'a claim',
    )
    expect(order).toEqual(['told', 'renewed', 'claimed'])
    expect(db.facts.changes).toBe(1)
    await db.query(CLAIM, [])
    expect(db.facts.changes).toBe(1)
  })

  it('notifies the change listeners after the server is killed and restarted', async () => {
    const db = await open(server.url)
    let notified = 0
    db.onChange(async () => {
      notified += 1
    })
    await server.kill()
    expect(await failureOf(db.query(ADD, [1]))).toMatchObject({ code: 'STORE_UNAVAILABLE' })
    await server.restart()
    await eventually(
      () =>
        db.query(CLAIM, []).then(
          () => true,
          () => false,
        ),
      'a claim',
    )
    expect(notified).toBe(1)
  })

  it('notifies the change listeners after one server process crashes', async () => {
    const db = await open(server.url)
    let notified = 0
    db.onChange(async () => {
      notified += 1
    })
    const victim = await server.connect()
    const { rows } = await victim.query<{ pid: number }>('SELECT pg_backend_pid() AS pid')
    await server.killBackend(Number(rows[0]?.pid))
    await eventually(
      () =>
        notified > 0 ||
        db.query(CLAIM, []).then(
          () => false,
          () => false,
        ),
      'the change notification',
    )
    expect(notified).toBe(1)
    await db.query(CLAIM, [])
    expect(notified).toBe(1)
  })

  it('times out while the server is frozen, and recovers', async () => {
    const db = await open(server.url, { limits: { answerMs: 100, connectMs: 100 } })
    await server.pause()
    try {
      expect(await failureOf(db.query(ADD, [1]))).toMatchObject({ code: 'STORE_TIMEOUT', outcome: 'unknown' })
      expect(await failureOf(db.query(ADD, [2]))).toMatchObject({ code: 'STORE_UNAVAILABLE', outcome: 'notDone' })
    } finally {
      await server.resume()
    }
    await eventually(
      () =>
        db.query(ADD, [3]).then(
          () => true,
          () => false,
        ),
      'a successful call',
    )
  })
})
