/**
 * Tests key names. The keys of a queue share a Cluster slot, as do the keys of a namespace, and the ACL patterns cover
 * both.
 */
import { expect, test } from 'vitest'
import { slotOf } from '#dist/src/backends/redis/connection/slot-map.js'
import {
  keyPatterns,
  keyspaceKey,
  QueueKeys,
  queueOfWakeKey,
  registryKey,
  wakeKey,
  wakeSignalKey,
} from '#dist/src/backends/redis/key.js'
import { loadCatalog } from '#dist/src/lua/catalog.js'

const keysOf = (namespace: string, queue: string): readonly string[] => {
  const keys = new QueueKeys(namespace, queue)
  return [...new Set(Object.values(loadCatalog()).flatMap((script) => keys.of(script)))]
}
const ofNamespace = (namespace: string): readonly string[] => [
  registryKey(namespace),
  keyspaceKey(namespace),
  wakeKey(namespace, 'mail'),
  wakeKey(namespace, 'default'),
  wakeSignalKey(namespace, 'me'),
]
const slotsOf = (keys: readonly string[]): ReadonlySet<number> => new Set(keys.map(slotOf))

test("puts the keys of each queue in that queue's slot", () => {
  expect(keysOf('ns', 'mail').length).toBeGreaterThan(20)
  expect(slotsOf(keysOf('ns', 'mail'))).toEqual(new Set([slotOf('ns:mail')]))
  expect(slotsOf(keysOf('ns', 'default'))).toEqual(new Set([slotOf('ns:default')]))
})

test('the keys of a namespace share a slot', () => {
  expect(slotsOf(ofNamespace('ns'))).toEqual(new Set([slotOf('ns')]))
})

test('key names do not collide', () => {
  const all = ['ns', 'ns2'].flatMap((namespace) => [
    ...ofNamespace(namespace),
    ...['mail', 'wake', 'lanes'].flatMap((queue) => keysOf(namespace, queue)),
  ])
  // Namespace-level keys and per-queue keys must all be distinct.
  expect(new Set(all).size).toBe(all.length)
})

test('reads the queue name from a wake list key', () => {
  expect(queueOfWakeKey(wakeKey('ns', 'mail'))).toBe('mail')
})

test('the patterns for an ACL user cover all keys of the namespace and none of another', () => {
  const isCovered = (key: string): boolean =>
    keyPatterns('ns').some((pattern) => key.startsWith(pattern.slice(0, -1)) && pattern.endsWith('*'))
  for (const key of [...keysOf('ns', 'mail'), ...ofNamespace('ns')]) expect([key, isCovered(key)]).toEqual([key, true])
  for (const key of [...keysOf('ns2', 'mail'), ...ofNamespace('ns2')])
    expect([key, isCovered(key)]).toEqual([key, false])
})
