/** Simulates a power failure while processes use one file. Every acknowledged write must survive. */
import { rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { connect } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { type Acknowledged, acknowledgedBy, missing } from '../../../support/power/acknowledged.ts'
import { type Disk, type Loss, PowerCut } from '../../../support/power/power-cut.ts'
import { signalTree } from '../../../support/process-tree.ts'
import { miscounts } from '../../../support/sqlite/dump.ts'
import { freshPath } from '../../../support/sqlite/support.ts'

// Guarantees: S2.

const closers: (() => Promise<unknown>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

interface Scene {
  readonly disk?: Disk
  readonly loss: Loss
  readonly seed: number
}

interface Aftermath extends Acknowledged {
  readonly missing: readonly string[]
  readonly miscounts: readonly string[]
}

/**
 * Two processes enqueue, claim and complete jobs until they are killed. The file and its WAL then lose unsynced writes.
 */
async function cutUnderLoad({ disk, loss, seed }: Scene): Promise<Aftermath> {
  const power = await PowerCut.make(disk)
  closers.push(() => power.remove())
  const path = freshPath()
  const url = `sqlite:${path}`
  const first = await connect(url, { namespace: 'power' })
  await first.close()
  const children = ['A', 'B'].map((name) => new Child('settler.mjs', [url, 'power', name], power.env))
  closers.push(() => Promise.all(children.map((child) => child.kill())))
  await retryUntil((see) => see(acknowledgedBy(children).settled.size) >= 300, 'enough is settled')
  // A power failure gives the stores' processes no time to finish a commit.
  await Promise.all(children.map((child) => signalTree(child.pid, 'SIGKILL')))
  await Promise.all(children.map((child) => child.exited))
  await power.cut(dirname(path), loss, seed)
  // The -shm file is shared memory, which does not survive a power failure.
  rmSync(`${path}-shm`, { force: true })
  const hf = await connect(url, { namespace: 'power' })
  closers.push(() => hf.close())
  const acknowledged = acknowledgedBy(children)
  return { ...acknowledged, missing: await missing(hf, acknowledged), miscounts: miscounts(path) }
}

describe('a power failure', () => {
  it.each([
    { loss: 'all', seed: 1 },
    { loss: 'suffix', seed: 2 },
    { loss: 'scattered', seed: 3 },
    { loss: 'scattered', seed: 4 },
  ] as const)('loses no acknowledged write (unsynced writes lost: $loss)', async (scene) => {
    const after = await cutUnderLoad(scene)
    expect(after.missing).toEqual([])
    expect(after.miscounts).toEqual([])
    expect(after.granted.size).toBeGreaterThan(300)
  })

  it('loses data if the disk ignores fsync, which shows that the simulation works', async () => {
    const after = await cutUnderLoad({ loss: 'all', seed: 1, disk: 'lying' }).catch((error: unknown) => error)
    // The file may no longer be a valid database.
    expect(after instanceof Error || (after as Aftermath).missing.length > 0).toBe(true)
  })
})
