/** Tests that the keep-alives of a transactional step do not end a live step whose socket stays full. */
import { setTimeout as delay } from 'node:timers/promises'
import { defineJob, handle } from 'holdfast'
import type { Client } from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { KEEP_ALIVE } from '../../support/postgres/keep-alive.ts'
import { PostgresStage } from '../../support/postgres/stage.ts'

// Guarantees: P17.

/** Twice the time after which the server gives up on an unreachable host. */
const UNREAD_MS = 60_000
const LARGE_REPLY = "SELECT repeat('x', 1000000) FROM generate_series(1, 64)"
const BLOCKED = "SELECT FROM pg_stat_activity WHERE wait_event = 'ClientWrite'"

test('commits a step that leaves a large reply unread for 60 s', { timeout: 3 * UNREAD_MS }, async () => {
  const stage = new PostgresStage()
  onTestFinished(() => stage.clear())
  const server = await stage.server()
  const hf = await stage.client(server.url)
  const client = await server.connect()
  stage.defer(() => client.end())

  async function readLate(tx: Client): Promise<object> {
    const [{ settings }] = (await tx.query(KEEP_ALIVE)).rows
    tx.connection.stream.pause()
    const reply = tx.query(LARGE_REPLY)
    await delay(UNREAD_MS)
    const blocked = (await server.query(BLOCKED)).length
    tx.connection.stream.resume()
    return { settings, blocked, rows: (await reply).rowCount }
  }

  const report = defineJob('report')
  const job = await hf.enqueue(report, 1, { maxAttempts: 1 })
  await hf.runUntilEmpty({
    handlers: [handle(report, (_, ctx) => ctx.transaction('read', readLate))],
    transaction: async (work) => {
      await client.query('BEGIN')
      await work(client)
      await client.query('COMMIT')
    },
  })
  expect(await job.result()).toEqual({ settings: 'count=11 idle=3 interval=3', blocked: 1, rows: 64 })
})
