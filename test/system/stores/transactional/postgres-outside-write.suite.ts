/** A write that outlives its transaction must be either prevented or reported, with every PostgreSQL library. */
import { connect, type Transaction } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { recordWarnings } from '../../../support/warnings.ts'
import { Failure } from './library.ts'
import type { PostgresFixture } from './postgres-fixture.ts'
import { POSTGRES_LIBRARIES } from './postgres-libraries.ts'

const WARNING = { code: 'OUTSIDE_TRANSACTION' }
/** `postgres` never settles a statement that it gets from a nested transaction after the rollback. */
const LIBRARIES = POSTGRES_LIBRARIES.filter(({ name }) => name !== 'drizzle on postgres, a nested transaction')

export function describeOutsideWrites(openFixture: () => Promise<PostgresFixture>): void {
  let namespaces = 0

  async function open() {
    const fixture = await openFixture()
    const { logger, warnings } = recordWarnings()
    namespaces += 1
    const hf = await connect(fixture.location, { namespace: `outside${namespaces}`, logger })
    onTestFinished(() => hf.close())
    return { fixture, hf, warnings: () => warnings.filter(({ code }) => code === WARNING.code) }
  }

  describe('a write outside the transaction', () => {
    it.each(LIBRARIES)('is prevented or reported after a rollback: $name', async (library) => {
      const { fixture, hf, warnings } = await open()
      const session = await library.open(fixture.location)
      onTestFinished(() => session.close())
      // A unique job takes several statements, so the rollback can overtake some of them.
      const enqueue = (tx: Transaction, key: string) => hf.enqueueTx(tx, 'task', null, { unique: key })
      await session.transaction({ order: 1, enqueue: (tx) => enqueue(tx, 'committed') })
      expect(warnings()).toEqual([])
      const calls: Promise<unknown>[] = []
      await session.transaction({
        order: 2,
        enqueue: (tx) => {
          calls.push(enqueue(tx, 'rolled back'), Promise.reject(new Failure('the application failed')))
          return Promise.all(calls)
        },
      })
      await Promise.allSettled(calls)
      expect(await fixture.orders()).toEqual([1])
      const isStored = (await hf.stats()).total > 1
      if (isStored) await eventually(() => warnings().length > 0, 'the warning')
      expect(warnings()).toMatchObject(isStored ? [WARNING] : [])
    })

    it.each(['enqueueTx', 'publishTx'])('is reported if %s gets a custom handle without BEGIN', async (call) => {
      const { fixture, hf, warnings } = await open()
      const execute = async (text: string, values: unknown[]) => (await fixture.client.query(text, values)).rows
      const handle = { dialect: 'postgres', execute } as const
      await (call === 'enqueueTx' ? hf.enqueueTx(handle, 'task', null) : hf.publishTx(handle, 'orders', 'paid', 1))
      expect(warnings()).toMatchObject([WARNING])
    })
  })
}
