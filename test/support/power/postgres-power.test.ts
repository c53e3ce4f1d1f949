/** A power cut loses no acknowledged PostgreSQL commit, unless the server or the disk skips syncing. */
import { afterEach, describe, expect, it } from 'vitest'
import { gate, within } from '../event.ts'
import type { Settings } from '../servers/postgres-cluster.ts'
import { PostgresServer } from '../servers/postgres-server.ts'
import { type CutResult, type Disk, type Loss, PowerCut } from './power-cut.ts'

const CLIENTS = 4
const ACKNOWLEDGED = 200

const closers: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

interface Outage extends CutResult {
  /** Acknowledged rows that were lost. */
  readonly missing: readonly number[]
  /** Rows acknowledged before the checkpoint began. */
  readonly checkpointed: readonly number[]
}

interface Scene {
  readonly disk?: Disk
  readonly settings?: Settings
  /** Whether a checkpoint runs during the load. Defaults to true. */
  readonly hasCheckpoint?: boolean
  readonly loss: Loss
  readonly seed: number
}

/** Inserts from several clients until the server is killed, then checks the acknowledged rows. */
async function cutUnderLoad({ disk, settings = {}, hasCheckpoint = true, loss, seed }: Scene): Promise<Outage> {
  const power = await PowerCut.make(disk)
  closers.push(() => power.remove())
  const server = await PostgresServer.start({ env: power.env, settings })
  closers.push(() => server.stop())
  await server.query('CREATE TABLE t (n int PRIMARY KEY, filler text)')
  await server.query('CHECKPOINT')
  power.checkpoint()
  const acknowledged: number[] = []
  const checkpointed: number[] = []
  let isCheckpointed = !hasCheckpoint
  const isEnough = gate()
  const connections = await Promise.all(Array.from({ length: CLIENTS }, () => server.connect()))
  const runs = connections.map(async (connection, client) => {
    try {
      for (let n = client; ; n += CLIENTS) {
        await connection.query('INSERT INTO t VALUES ($1, $2)', [n, 'x'.repeat(500)])
        // Count across all clients, because one may be far ahead.
        const count = acknowledged.push(n)
        if (count === ACKNOWLEDGED && hasCheckpoint) {
          checkpointed.push(...acknowledged)
          await connection.query('CHECKPOINT')
          isCheckpointed = true
        }
        if (count > 2 * ACKNOWLEDGED && isCheckpointed) isEnough.open()
      }
    } catch {
      // The server was killed.
    }
  })
  await within(isEnough.passed, 'enough rows', { progress: () => acknowledged.length })
  await server.kill()
  await Promise.all(runs)
  const result = await power.cut(server.folder, loss, seed)
  await server.restart()
  const rows = await server.query<{ n: number }>('SELECT n FROM t')
  const there = new Set(rows.map(({ n }) => n))
  return { ...result, missing: acknowledged.filter((n) => !there.has(n)), checkpointed }
}

const losses: readonly Loss[] = ['all', 'suffix', 'scattered']

describe('a power cut of PostgreSQL', () => {
  it.each(losses)('loses no acknowledged commit (loss of unsynced writes: %s)', async (loss) => {
    const outage = await cutUnderLoad({ loss, seed: 7 })
    expect(outage.missing).toEqual([])
    expect(outage.changes).toBeGreaterThan(ACKNOWLEDGED)
  })

  it('loses commits with synchronous_commit off', async () => {
    const settings = { synchronous_commit: 'off', wal_writer_delay: '10s' }
    const outage = await cutUnderLoad({ loss: 'all', seed: 1, settings })
    expect(outage.missing.length).toBeGreaterThan(0)
    expect(outage.checkpointed.length).toBeGreaterThan(0)
    expect(outage.missing.filter((n) => outage.checkpointed.includes(n))).toEqual([])
  })

  it('loses commits on a disk that ignores fsync', async () => {
    // A server that trusted such a disk with a checkpoint would not even start again.
    const outage = await cutUnderLoad({ loss: 'all', seed: 1, disk: 'lying', hasCheckpoint: false })
    expect(outage.missing.length).toBeGreaterThan(ACKNOWLEDGED)
  })
})
