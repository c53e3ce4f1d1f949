/** Tests in virtual time how a running worker notices that the store's clock was corrected. */
import { defineJob, handle } from 'holdfast'
import { expect, test } from 'vitest'
import { MemoryBackend } from '#dist/src/backends/memory/backend.js'
import { storeOptions } from '../../support/store-options.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const DAY = 86_400_000

/** Starts a worker with a schedule and with one job that never ends. Only the store's clock can be shifted. */
async function scene() {
  let shiftMs = 0
  const clock = { now: () => process.now() + shiftMs, monotonic: () => process.monotonic() }
  const store = new MemoryBackend('', { ...storeOptions('test'), clock })
  const { world, process, client, warnings } = virtualClient(() => ({ call: store.call.bind(store) }))
  const runs = { tick: 0, long: 0 }
  const handlers = [
    handle(defineJob('tick'), () => void runs.tick++),
    handle(defineJob('long'), () => new Promise(() => runs.long++)),
  ]
  await settledAt(world, client.schedule('tick', 'tick', {}, { every: '1s' }))
  await settledAt(world, client.worker({ handlers, lease: '1h' }))
  /** Returns the number of ticks that ran. */
  const runShifted = async (byMs: number, forMs: number): Promise<number> => {
    const before = runs.tick
    shiftMs = byMs
    await world.run(world.time + forMs)
    return runs.tick - before
  }
  await runShifted(0, 6_000)
  return { world, client, runs, runShifted, codes: () => warnings.map(({ code }) => code) }
}

test.each([2_000, 100_000])('resumes a schedule within two heartbeats after a jump of %i ms', async (forMs) => {
  const { runShifted, codes } = await scene()
  await runShifted(DAY, forMs)
  expect(await runShifted(0, 20_000)).toBeGreaterThanOrEqual(10)
  expect(codes()).toContain('CLOCK_CORRECTED')
})

test('keeps a long lease that the repair has shortened', async () => {
  const { world, client, runs, runShifted } = await scene()
  await runShifted(DAY, 1_000)
  await settledAt(world, client.enqueue('long', {}))
  await runShifted(DAY, 5_000)
  await runShifted(0, 200_000)
  expect(runs.long).toBe(1)
})

test("repeats no tick while the store's clock is wrongly behind", async () => {
  const { runShifted, codes } = await scene()
  await runShifted(-DAY, 2_000)
  expect(await runShifted(-DAY, 60_000)).toBe(0)
  expect(codes()).not.toContain('CLOCK_CORRECTED')
})
