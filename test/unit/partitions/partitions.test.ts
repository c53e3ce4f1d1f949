/** Tests key hashing, partition ownership, and the dependencies between partitions after a resize. */

import { expect, test } from 'vitest'
import { PartitionOwners } from '#dist/src/partitions/owners.js'
import { hashOfKey, PARTITIONS_MAX, partitionOf, partitionsBefore } from '#dist/src/partitions/partition.js'
import { chooseBySha256, loadRendezvous } from '#dist/src/partitions/rendezvous.js'
import { fc } from '../../support/fast-check.ts'

const workers = (count: number, concurrency = 6) =>
  Array.from({ length: count }, (_, index) => ({ id: `host-${index}-4711`, concurrency }))

// Guarantees: K5.
test('a key has the same partition in every release', () => {
  const golden = { 'c-17': 4_243_628_726, Zoë: 3_332_449_944, '🦊': 178_221_800, a: 3_398_926_610 }
  expect(Object.fromEntries(Object.keys(golden).map((key) => [key, hashOfKey(key)]))).toEqual(golden)
  expect(Object.values(golden).map((hash) => partitionOf(hash, 8))).toEqual([6, 0, 0, 2])
})

test('a new partition waits for exactly the old ones that can contain its keys', () => {
  const count = fc.integer({ min: 1, max: PARTITIONS_MAX })
  fc.assert(
    fc.property(count, count, fc.nat({ max: 2 ** 32 - 1 }), (before, now, hash) => {
      const old = partitionsBefore(partitionOf(hash, now), { before, count: now })
      expect(old).toContain(partitionOf(hash, before))
      expect(old.every((partition) => partition < before)).toBe(true)
    }),
  )
  expect(partitionsBefore(11, { before: 8, count: 16 })).toEqual([3])
  expect(partitionsBefore(3, { before: 16, count: 8 })).toEqual([3, 11])
  expect(partitionsBefore(1, { before: 3, count: 2 })).toEqual([0, 1, 2])
})

// Guarantees: K7.
test('a worker that joins or leaves moves only the partitions that it owns', async () => {
  const choose = await loadRendezvous()
  for (const [members, partitions] of [
    [3, 256],
    [30, 256],
    [300, 16],
  ] as const) {
    // biome-ignore format: a table
    const winners = new PartitionOwners('orders', choose)
    const before = winners.among(workers(members), partitions)
    const after = winners.among(workers(members + 1), partitions)
    const newest = `host-${members}-4711`
    after.forEach((winner, partition) => {
      if (winner !== newest) expect(winner).toBe(before[partition])
    })
    expect(winners.among(workers(members), partitions)).toEqual(before)
    expect(new PartitionOwners('orders', choose).among(workers(members + 1).reverse(), partitions)).toEqual(after)
    const most = Math.max(...workers(members).map(({ id }) => before.filter((winner) => winner === id).length))
    expect(most).toBeLessThan((3 * partitions) / members + 8)
  }
})

test('a worker with more slots owns more partitions, and an empty group has no owner', async () => {
  for (const choose of [await loadRendezvous(), chooseBySha256]) {
    const winners = new PartitionOwners('orders', choose)
    const [small, large] = [{ id: 'small', concurrency: 1 }, { id: 'large', concurrency: 100 }] // biome-ignore format: beside each other
    const won = winners.among([small, large], 256).filter((winner) => winner === 'large').length
    expect(won).toBeGreaterThan(256 * 0.7)
    expect(won).toBeLessThan(256 * 0.9)
    expect(winners.among([], 2)).toEqual([null, null])
  }
})
