/** Crashes writers and interrupts the blob store at random, while maintenance deletes blobs. */
import type { ConnectOptions, Holdfast } from 'holdfast'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { codeOf, eventually, gate } from '../../support/event.ts'
import { requirePosix } from '../../support/platform.ts'
import { seeds } from '../../support/seeds.ts'
import { BlobFolder, GRACE_MS, large, sweep } from '../../support/suites/blobs/blob-folder.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'

const WORKLOAD = new URL('../../support/blob-workload.mjs', import.meta.url)
const { codec, echo, handlers, journal, runUntilCrash } = await import(WORKLOAD.href)
const CRASHES = 3

/** Returns the id and the tag of each accepted job. */
async function crashProcess(harness: Harness, settings: object): Promise<readonly string[]> {
  requirePosix('signals')
  const child = harness.spawn('blob-writer.mjs', JSON.stringify({ ...settings, offsetMs: harness.now() - Date.now() }))
  await child.exited
  expect(child.wasKilled, child.errors).toBe(true)
  await harness.killHolder(child, 0)
  return child.lines
}

/** For a store that would not survive its process. The crash cuts the client off from the store. */
async function crashClient(harness: Harness, settings: object): Promise<readonly string[]> {
  const accepted: string[] = []
  const crashed = gate()
  let client: Holdfast | undefined
  let connection: Backend | undefined
  const running = runUntilCrash({
    ...settings,
    connect: async (options: ConnectOptions) =>
      (client = await harness.connect({ ...options, wrap: (backend) => (connection = backend) })),
    onAccepted: (line: string) => accepted.push(line),
    crash: () => new Promise(() => crashed.open()),
  })
  await Promise.race([running, crashed.passed])
  await connection?.close()
  await client?.close({ deadline: 0 })
  return accepted
}

async function expectNoMissingValue(hf: Holdfast): Promise<void> {
  const values: unknown[] = [
    await hf.schedules(),
    await hf.stream('events').read(),
    await hf.entity(journal, 'k').state(),
  ]
  for (const { id } of (await hf.list({ limit: 500 })).jobs)
    values.push(await Promise.all([hf.get(id), hf.steps(id), hf.liveOutput(id)]))
  expect(JSON.stringify(values).match(/\[blob of[^\]]*/g)).toBeNull()
}

export function randomFaultsSuite({ harness }: SuiteContext): void {
  it.each(seeds(1))('loses no value and leaves no blob, with seed %i', async (seed) => {
    const folder = new BlobFolder()
    const { url, transact } = harness().store
    const hf = await harness().connect({ blobs: folder.blobs, codec })
    const accepted: string[] = []
    for (let round = 0; round < CRASHES; round += 1) {
      await transact?.(async (tx) => accepted.push(`${(await hf.enqueueTx(tx, echo, large('tx'))).id} tx`))
      if (transact)
        await codeOf(
          transact((tx) => hf.enqueueTx(tx, echo, large('undone')).then(() => Promise.reject(new Error('rollback')))),
        )
      const settings = { path: folder.path, graceMs: GRACE_MS, seed: `${seed}-${round}` }
      accepted.push(...(await (url === null ? crashClient : crashProcess)(harness(), settings)))
      await sweep(harness(), hf, 1)
      // The next writer's own sweep is then due, and deletes blobs beside its writes.
      await harness().advance(GRACE_MS + 1_000)
    }
    const hasDrained = async () => {
      await sweep(harness(), hf, 1)
      await hf.runUntilEmpty({ handlers, concurrency: 8 })
      const { total, counts } = await hf.stats()
      return total === counts.completed + counts.dlq
    }
    await eventually(hasDrained, 'the remaining jobs', { progress: async () => (await hf.stats()).counts })
    await sweep(harness(), hf)
    await expectNoMissingValue(hf)
    expect(accepted.length).toBeGreaterThan(CRASHES)
    for (const [id = '', tag = ''] of accepted.map((line) => line.split(' ')))
      expect(await hf.result(id)).toBe(large(tag))
    for (const { id, type } of (await hf.list({ state: 'dlq' })).jobs) {
      expect(type).toBe('declined')
      await hf.remove(id)
    }

    await Promise.all([hf.unschedule('yearly'), hf.deleteStream('events'), hf.entity(journal, 'k').delete()])
    await hf.runUntilEmpty({ handlers })
    const hasExpired = async () => {
      await harness().advance(8 * 86_400_000)
      await hf.maintain()
      return (await hf.stats()).total === 0
    }
    await eventually(hasExpired, 'retention')
    await sweep(harness(), hf, 3)
    expect([...folder.files(), ...folder.files('sweeps')]).toEqual([])
  })
}
