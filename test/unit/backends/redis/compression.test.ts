/** Tests the archive's zlib streams against zlib itself, which every release reads them with. */
import { createHash } from 'node:crypto'
import { deflateSync, inflateSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Compressor } from '#dist/src/backends/redis/archive/compression.js'
import { looksRandom } from '#dist/src/backends/redis/archive/looks-random.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { seeds } from '../../../support/seeds.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'

const SLICE = 65_535
const noise = (length: number): Buffer => createHash('shake128', { outputLength: length }).update(`${length}`).digest()
const SHRINKING = {
  base64: (length: number) => Buffer.from(noise(length).toString('base64').slice(0, length)),
  'one byte': (length: number) => Buffer.alloc(length, 0xff),
  'repeated noise': (length: number) => Buffer.alloc(length, noise(9_001)),
  '16-bit audio': (length: number) => Buffer.from(noise(length).map((byte, index) => (index % 2 ? byte & 3 : byte))),
}
const KINDS = [noise, ...Object.values(SHRINKING)]

async function expectRoundTrip(pieces: readonly Buffer[]): Promise<void> {
  expect(inflateSync(await new Compressor().compress(pieces)).equals(Buffer.concat(pieces))).toBe(true)
}

test.each([0, 1, 300, SLICE - 1, SLICE, SLICE + 1, 2 * SLICE, 2 ** 21 + 1])('zlib reads %i bytes', async (length) => {
  for (const make of KINDS) await expectRoundTrip([make(length)])
})

test.each(seeds(10))('zlib reads a mix of compressed and copied slices (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  await expectRoundTrip([...KINDS, ...KINDS].map((make) => make(Math.floor(random.next() ** 2 * 4 * SLICE))))
})

test.each(Object.entries(SHRINKING))('%s after media shrinks about as much as in one call', async (_, make) => {
  const pieces = [noise(2 * SLICE), make(400_000)]
  const { length } = await new Compressor().compress(pieces)
  const plain = Buffer.concat(pieces)
  expect(length - deflateSync(plain, { level: 2 }).length).toBeLessThan(0.02 * plain.length)
})

test.each([500, 3_000, SLICE])('recognizes %i random bytes', (length) => {
  expect(looksRandom(noise(length))).toBe(true)
})

test('yields within a stream and between streams, and less often while handlers block the event loop', async () => {
  onTestFinished(() => void vi.restoreAllMocks())
  async function countYields(lengths: readonly number[], pauseMs: number): Promise<number> {
    let [now, count] = [0, 0]
    vi.spyOn(systemClock, 'monotonic').mockImplementation(() => (now += 2))
    vi.spyOn(systemTimers, 'defer').mockImplementation((run) => {
      now += pauseMs
      count += 1
      run()
    })
    const compressor = new Compressor()
    for (const length of lengths) await compressor.compress([Buffer.alloc(length)])
    return count
  }
  expect(await countYields([10 * SLICE], 0)).toBe(10)
  expect(await countYields([100, 100, 100], 0)).toBe(3)
  expect(await countYields([10 * SLICE], 100)).toBe(1)
})
