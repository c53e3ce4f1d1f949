/**
 * Tests the outcome of a plan whose steps commit separately. A failure after a write must not be reported as notDone.
 */
import { expect, it } from 'vitest'
import type { Database } from '#dist/src/backends/postgres/connection/database.js'
import { Runner } from '#dist/src/backends/postgres/runner.js'
import { Statements } from '#dist/src/backends/postgres/statement.js'
import { type Plan, read, write } from '#dist/src/backends/sql/plan.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { failureOf } from '../../../../support/failure-of.ts'

// Guarantees: P2.

/** Builds a runner on a fake database, where the statement named `failing` fails with notDone. */
function runnerOn(failing: string): Runner {
  const query: Database['query'] = async ({ name }) => {
    if (name === failing) throw new HoldfastError('STORE_BUSY', 'busy', { details: { outcome: 'notDone' } })
    return { rows: name === 'cancel_request' ? [[1, 0]] : [], count: 1 }
  }
  const facts = { defaultIsolation: 'read committed' }
  const db = {
    query,
    facts,
    transaction: (run: (through: Database['query']) => unknown) => run(query),
  } as unknown as Database
  return new Runner(db, new Statements('holdfast'), 1)
}

function* writeThenRead(): Plan<void> {
  yield* write('cancel_request', [{ id: 'a/1' }])
  yield* read('job_find', [{ id: 'a/1' }])
}

function* readThenWrite(): Plan<void> {
  yield* read('job_find', [{ id: 'a/1' }])
  yield* write('cancel_request', [{ id: 'a/1' }])
}

it('reports unknown for a failure after a write', async () => {
  expect(await failureOf(runnerOn('job_find').run(writeThenRead))).toMatchObject({
    code: 'STORE_BUSY',
    outcome: 'unknown',
  })
})

it('reports notDone for a failure before any write or in a transaction', async () => {
  expect(await failureOf(runnerOn('cancel_request').run(readThenWrite))).toMatchObject({ outcome: 'notDone' })
  expect(await failureOf(runnerOn('job_find').run(writeThenRead, true))).toMatchObject({ outcome: 'notDone' })
})

it('treats a claim as a write', () => {
  const statements = new Statements('holdfast')
  const writing = (name: Parameters<Statements['get']>[0]): boolean | undefined => statements.get(name).isWriting
  expect([writing('job_claim'), writing('job_ack_and_claim'), writing('lease_renew'), writing('job_get')]).toEqual([
    true,
    true,
    true,
    false,
  ])
})
