/** Tests the membership and the task locks that heartbeats carry. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { MemberUpdate } from '#dist/src/backends/protocol/index.js'
import { COUNTS_ONLY } from '#dist/src/backends/protocol/index.js'
import { eventually } from '../../support/event.ts'
import { announce, heartbeatOf } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const send = (raw: Backend, id: string, member: Partial<MemberUpdate> = {}) =>
  raw.call('worker.heartbeat', {
    workers: [heartbeatOf(id, {})],
    stoppedWorkerIds: [],
    forgetAfterMs: 300_000,
    member: { record: '{}', since: 0, locks: [], unlocks: [], lockMs: 60_000, ...member },
  })

const locksOf = async (...args: Parameters<typeof send>) => (await send(...args)).locks?.toSorted()

export function membersSuite({ harness }: SuiteContext): void {
  describe('task locks', () => {
    it('grants each lock to one of several concurrent workers', async () => {
      const raw = await harness().raw()
      const granted = await Promise.all(['a', 'b', 'c', 'd'].map((id) => locksOf(raw, id, { locks: ['x', 'y'] })))
      expect(granted.flat().sort()).toEqual(['x', 'y'])
    })

    it('keeps a lock until its holder releases it or stops', async () => {
      const raw = await harness().raw()
      const locks = ['x', 'y']
      expect(await locksOf(raw, 'a', { locks })).toEqual(locks)
      await send(raw, 'b', { unlocks: locks })
      expect(await locksOf(raw, 'b', { locks })).toEqual([])
      expect(await locksOf(raw, 'a', { locks: ['x'], unlocks: ['y'] })).toEqual(['x'])
      expect(await locksOf(raw, 'b', { locks })).toEqual(['y'])
      await announce(raw, [], ['a'])
      expect(await locksOf(raw, 'c', { locks })).toEqual(['x'])
    })

    it('frees a lock that has expired, or that ends far in the future', async () => {
      const raw = await harness().raw()
      await send(raw, 'a', { locks: ['short'], lockMs: 20 })
      await send(raw, 'a', { locks: ['future'], lockMs: 3_600_000 })
      expect(await locksOf(raw, 'b', { locks: ['future'] })).toEqual(['future'])
      await eventually(async () => (await locksOf(raw, 'b', { locks: ['short'] }))?.[0], 'the expired lock')
    })
  })

  describe('membership', () => {
    it('returns only the members that joined, changed or stopped', async () => {
      const raw = await harness().raw()
      for (const id of ['same', 'changes', 'stops']) await send(raw, id)
      const first = await raw.call('worker.members', { since: 0 })
      expect(Object.fromEntries(first.changes)).toEqual({ same: '{}', changes: '{}', stops: '{}' })
      const since = first.nowMs + 1
      await eventually(
        async (see) => see((await raw.call('worker.members', { since })).nowMs) >= since,
        'the next millisecond',
      )
      await send(raw, 'same')
      await send(raw, 'changes', { record: '{"topics":["ü"]}' })
      await send(raw, 'joins')
      await announce(raw, [], ['stops'])
      const { membership } = await send(raw, 'same', { since })
      const expected = { changes: '{"topics":["ü"]}', joins: '{}', stops: null }
      expect(Object.fromEntries(membership?.changes ?? [])).toEqual(expected)
      await send(raw, 'stops')
      expect((await raw.call('worker.members', { since })).changes).toContainEqual(['stops', '{}'])
    })

    it('counts heartbeats apart from member records', async () => {
      const raw = await harness().raw()
      await send(raw, 'current')
      await announce(raw, [heartbeatOf('other', {})])
      const { changes, counts } = await raw.call('worker.members', { since: COUNTS_ONLY })
      expect({ changes, counts }).toEqual({ changes: [], counts: { members: 1, recent: 2, live: 2, listed: 2 } })
    })

    it('lists workers by id', async () => {
      const raw = await harness().raw()
      for (const id of ['a', 'b', 'c']) await send(raw, id)
      const { workers } = await raw.call('worker.list', { forgetAfterMs: 60_000, limit: 3, ids: ['a', 'c', 'none'] })
      expect(workers.map(({ id }) => id).sort()).toEqual(['a', 'c'])
    })
  })
}
