/** Tests that acknowledged writes survive a simulated power failure, as the `durability` capability promises. */
import { type Capabilities, connect } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { miscounts } from '../../../support/postgres/dump.ts'
import { openBackend } from '../../../support/postgres/support.ts'
import { type Acknowledged, acknowledgedBy, missing } from '../../../support/power/acknowledged.ts'
import { type Loss, PowerCut } from '../../../support/power/power-cut.ts'
import type { Settings } from '../../../support/servers/postgres-cluster.ts'
import { PostgresServer } from '../../../support/servers/postgres-server.ts'

// Guarantees: P10.

const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

interface Aftermath extends Acknowledged {
  readonly missing: readonly string[]
  readonly miscounts: readonly string[]
  readonly durability: Capabilities['durability']
  readonly warnings: readonly unknown[]
}

/** Kills the server while two processes enqueue, claim and complete jobs, then restarts it from the synced data. */
async function cutUnderLoad(settings: Settings, loss: Loss, seed: number): Promise<Aftermath> {
  const power = await PowerCut.make()
  closers.push(() => power.remove())
  const server = await PostgresServer.start({ env: power.env, settings })
  closers.push(() => server.stop())
  const warnings: unknown[] = []
  const store = await openBackend(server.url, 'power', { warn: ({ code }) => warnings.push(code) })
  const { durability } = store.capabilities
  await store.close()
  await server.query('CHECKPOINT')
  power.checkpoint()
  const children = ['A', 'B'].map((name) => new Child('settler.mjs', [server.url, 'power', name]))
  closers.push(() => Promise.all(children.map((child) => child.kill())))
  await retryUntil(async (see) => {
    const { settled } = acknowledgedBy(children)
    return see(settled.size) >= 100
  }, 'enough jobs are acknowledged')
  await server.kill()
  await Promise.all(children.map((child) => child.kill()))
  await power.cut(server.folder, loss, seed)
  await server.restart()
  const hf = await connect(server.url, { namespace: 'power' })
  closers.push(() => hf.close())
  const acknowledged = acknowledgedBy(children)
  return {
    ...acknowledged,
    missing: await missing(hf, acknowledged),
    miscounts: await miscounts(server),
    durability,
    warnings,
  }
}

describe('a power failure', () => {
  it.each([
    ['all', 1],
    ['scattered', 3],
  ] as const)('loses no acknowledged write (unsynced data lost: %s)', async (loss, seed) => {
    const after = await cutUnderLoad({}, loss, seed)
    expect(after.missing).toEqual([])
    expect(after.miscounts).toEqual([])
    expect(after.granted.size).toBeGreaterThan(100)
    expect([after.durability, after.warnings]).toEqual(['power', []])
  })

  it('loses some writes with synchronous_commit off, which the store has warned about', async () => {
    const after = await cutUnderLoad({ synchronous_commit: 'off', wal_writer_delay: '10s' }, 'all', 1)
    expect(after.missing.length).toBeGreaterThan(0)
    // The surviving data is still consistent.
    expect(after.miscounts).toEqual([])
    expect([after.durability, after.warnings]).toEqual(['everysec', ['ASYNCHRONOUS_COMMIT']])
  })
})
