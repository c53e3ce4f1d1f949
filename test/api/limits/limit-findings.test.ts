/** Tests which states of a named limit are findings. */
import { expect, test } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

test('health probes share a read of the limits that hangs, and report it after a second', async () => {
  let reads = 0
  const { world, client } = virtualClient((store) => ({
    call: (type, request) => (type === 'limit.list' ? new Promise(() => (reads += 1)) : store.call(type, request)),
  }))
  const probes = Promise.all([client.health(), client.health()])
  expect(await settledAt(world, probes)).toBeLessThanOrEqual(1_000)
  expect(await probes).toMatchObject(Array(2).fill({ ok: true, warnings: [{ kind: 'store_unchecked' }] }))
  expect(reads).toBe(1)
})
