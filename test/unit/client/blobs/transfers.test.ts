/** Tests the transfer queue and the backoff of uploads in virtual time. */
import { expect, test } from 'vitest'
import { BlobCalls } from '#dist/src/client/blobs/blob-calls.js'
import { TransferQueue } from '#dist/src/client/blobs/transfer-queue.js'
import { UploadBackoff } from '#dist/src/client/blobs/upload-backoff.js'
import { delay } from '#dist/src/core/clock.js'
import { World } from '../../../support/simulation/virtual-time.ts'
import { settledAt } from '../../../support/virtual-client.ts'

const DAY_MS = 86_400_000

/** All transfers share the link equally. */
function openLink(bytesPerSecond: number) {
  const world = new World()
  const timers = world.process('p')
  const context = { clock: timers, timers, backend: { deadlineMs: 10_000 } } as never
  const queue = new TransferQueue(context, new BlobCalls(context))
  const link = { active: 0, started: 0, resets: 0 }
  function send(bytes: number, tries = 1): Promise<string> {
    async function call(signal: AbortSignal): Promise<string> {
      link.active += 1
      link.started += 1
      const { resets } = link
      for (
        let left = bytes;
        left > 0 && !signal.aborted && link.resets === resets;
        left -= bytesPerSecond / link.active
      )
        await delay(1_000, timers)
      link.active -= 1
      if (link.resets > resets) throw new Error('connection reset')
      return 'sent'
    }
    return queue.run({ action: 'write', bytes, tries, call }).catch(({ code }) => code)
  }
  async function outcomes(transfers: readonly Promise<string>[]): Promise<string[]> {
    await settledAt(world, Promise.all(transfers), DAY_MS)
    return [...new Set(await Promise.all(transfers))]
  }
  return { link, timers, send, outcomes }
}

test.each([[[300_000]], [[2e6]], [[20e6, 300_000, 300_000, 2e6]]])(
  '60 transfers of %j bytes share a slow link without a timeout',
  async (sizes) => {
    const { send, outcomes } = openLink(300_000)
    expect(await outcomes(Array.from({ length: 60 }, (_, at) => send(sizes[at % sizes.length] ?? 0)))).toEqual(['sent'])
  },
)

test('a retry gets more time', async () => {
  const { send, outcomes } = openLink(50_000)
  expect(await outcomes([send(2e6)])).toEqual(['BLOB_UNAVAILABLE'])
  expect(await outcomes([send(2e6, 4)])).toEqual(['sent'])
})

test('waiting transfers fail together if the link is dead', async () => {
  const { link, send, outcomes } = openLink(0)
  expect(await outcomes(Array.from({ length: 500 }, () => send(2e6)))).toEqual(['BLOB_UNAVAILABLE'])
  expect(link.started).toBeLessThan(16)
})

test('a reset of all connections fails no waiting transfer', async () => {
  const { link, timers, send, outcomes } = openLink(1e6)
  const transfers = Array.from({ length: 40 }, () => send(5e6))
  timers.set(() => ++link.resets, 35_000)
  await outcomes(transfers)
  expect((await Promise.all(transfers)).filter((outcome) => outcome !== 'sent')).toHaveLength(4)
})

test('waiting transfers fail together if connections keep breaking', async () => {
  const { link, timers, send, outcomes } = openLink(0)
  for (let round = 1; round <= 100; round += 1) timers.set(() => ++link.resets, round * 5_000)
  expect(await outcomes(Array.from({ length: 400 }, () => send(5e6)))).toEqual(['BLOB_UNAVAILABLE'])
  expect(link.started).toBeLessThanOrEqual(16)
})

test('one upload per second tries again during an outage, and all follow a success', async () => {
  const world = new World()
  const uploads = { successes: 0 }
  const backoff = new UploadBackoff(world.process('p'), uploads)
  const waits = Array.from({ length: 100 }, () => backoff.wait(6, () => true))
  const first = await settledAt(world, Promise.race(waits))
  expect(await settledAt(world, Promise.all(waits.slice(0, 11)))).toBe(first + 10_000)
  uploads.successes += 1
  expect(await settledAt(world, Promise.all(waits))).toBe(first + 11_000)
})
