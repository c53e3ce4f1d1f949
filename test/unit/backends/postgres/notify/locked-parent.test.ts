/** A claim skips a job while a new dependency has locked it, so the dependency must wake the workers again. */
import { expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../../../support/event.ts'
import { openBackend } from '../../../../support/postgres/support.ts'
import { claim, claimOne, put } from '../../../../support/protocol.ts'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

it('wakes the workers of a parent that a claim skipped while it got a child', async () => {
  const server = await PostgresServer.start({ settings: { fsync: 'off' } })
  const backend = await openBackend(`${server.url}?listen=off`, 'parents')
  const other = await server.connect()
  onTestFinished(async () => {
    await Promise.all([other.end(), backend.close()])
    await server.stop()
  })
  const { id } = await put(backend)
  const hints: unknown[] = []
  backend.subscribe(['default'], (queue) => hints.push(queue)).want(true)

  // Keeps the transaction open after it has locked the parent. The advisory lock has no timeout.
  await other.query(`SELECT pg_advisory_lock(1);
    CREATE FUNCTION stall() RETURNS trigger LANGUAGE plpgsql SET lock_timeout = 0
    AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
    CREATE TRIGGER stall AFTER INSERT ON holdfast.dependency EXECUTE FUNCTION stall()`)
  const created = backend.call('dependency.create', { dependencies: [{ parent: id, child: 'other/child' }] })
  await eventually(
    async () => (await other.query('SELECT FROM pg_locks WHERE NOT granted')).rowCount === 1,
    'the stall',
  )
  expect(await claim(backend)).toEqual([])
  expect(hints).toEqual([])
  await other.query('SELECT pg_advisory_unlock(1)')
  await created

  await eventually(() => hints.includes('default'), 'the wake-up')
  expect((await claimOne(backend)).id).toBe(id)
})
