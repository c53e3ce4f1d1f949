/** Tests job dependencies at the protocol level. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { ClaimedJob, Dependency, Reply, Request } from '#dist/src/backends/protocol/index.js'
import { CHILDREN_MAX } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import {
  due,
  FAILURES,
  LOST_AFTER_MS,
  notificationOf,
  notificationsFrom,
  notifyAll,
  notifyChild,
  putAfter,
  registerChild,
} from '../../support/dependencies.ts'
import {
  cancelled,
  claim,
  claimOne,
  complete,
  dead,
  definition,
  put,
  release,
  requeue,
  retryIn,
  stored,
} from '../../support/protocol.ts'
import { seed } from '../../support/seeds.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const HOUR = 3_600_000
const stateOf = async (raw: Backend, { id }: { readonly id: string }): Promise<string | null | undefined> =>
  (await raw.call('job.states', { ids: [id] })).states[0]

/** Claims the only ready job, acknowledges it, and returns the reply. */
async function endNext(raw: Backend, make: typeof complete, changes: object = {}): Promise<Reply<'job.ackAndClaim'>> {
  const acks = [{ ...make(await claimOne(raw)), ...changes }]
  const reply = await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
  expect(reply.ackResults).toEqual(['applied'])
  return reply
}

const maintain = (raw: Backend, overrides: Partial<Request<'store.maintain'>> = {}): Promise<unknown> =>
  raw.call('store.maintain', { limit: 500, deadRetentionMs: null, ...overrides })

const dependenciesDue = async (raw: Backend): Promise<boolean> =>
  (await raw.call('lease.reap', { decisions: [], limit: 10 })).dependenciesDue === true

export function dependenciesSuite({ harness }: SuiteContext): void {
  describe('dependency protocol', () => {
    // Guarantees: G1.
    it('neither claims nor promotes a waiting job, and lists its open parents', async () => {
      const raw = await harness().raw()
      const parents = [await put(raw, { queue: 'a' }), await put(raw, { queue: 'b' })]
      const child = await putAfter(raw, parents)
      expect(await stored(raw, child.id)).toMatchObject({
        state: 'waiting',
        blockingParents: parents.map(({ id }) => id),
      })
      expect(await claim(raw)).toEqual([])
      expect((await raw.call('job.promote', { ids: [child.id] })).outcomes).toEqual(['invalid_state'])
      await harness().advance(HOUR)
      await maintain(raw)
      expect(await claim(raw)).toEqual([])
      const [queue] = (await raw.call('queue.stats', { queues: ['default'] })).queues
      expect(queue?.counts).toMatchObject({ waiting: 1, queued: 0 })
      expect((await raw.call('job.list', listOfWaiting)).jobs.map(({ id }) => id)).toEqual([child.id])
    })

    it("lists a failed parent's children in the ack reply, and as due until they are notified", async () => {
      harness().freeze()
      const raw = await harness().raw()
      const parent = await put(raw)
      const child = await putAfter(raw, [parent], { onFailure: 'run' })
      expect(await dependenciesDue(raw)).toBe(false)
      const ended = [{ parent: parent.id, state: 'dlq', isResolvedByReplay: false, children: [child.id] }]
      expect((await endNext(raw, dead)).finishedParents).toEqual(ended)
      expect(await dependenciesDue(raw)).toBe(true)
      expect((await due(raw)).pendingParents).toEqual(ended)
      expect(await due(raw, { limit: 0 })).toEqual({ pendingParents: [], polls: [], expiring: [] })
      expect((await due(raw)).pendingParents).toEqual(ended)
      expect(await notifyChild(raw, parent.id, child.id, 'failed')).toBe('released')
      expect(await claimOne(raw)).toMatchObject({ id: child.id, attempt: 1 })
      expect((await due(raw, { notified: [{ parent: parent.id, children: [child.id] }] })).pendingParents).toEqual([])
      expect(await dependenciesDue(raw)).toBe(false)
    })

    it('releases the children of a completed parent, either atomically or by notification', async () => {
      const raw = await harness().raw()
      const parents = [await put(raw), await put(raw)]
      const children = [await putAfter(raw, parents), await putAfter(raw, parents, { queue: 'elsewhere' })]
      for (const states of [
        ['waiting', 'waiting'],
        ['queued', 'queued'],
      ]) {
        const { finishedParents = [] } = await endNext(raw, complete)
        await notifyAll(raw, finishedParents.flatMap(notificationsFrom))
        await due(raw, { notified: finishedParents })
        expect((await raw.call('job.states', { ids: children.map(({ id }) => id) })).states).toEqual(states)
      }
      expect(await due(raw)).toEqual({ pendingParents: [], polls: [], expiring: [] })
      expect(await claimOne(raw)).toMatchObject({ id: children[0]?.id, attempt: 1 })
    })

    it('creates a pending notification for every way a parent can fail or be cancelled', async () => {
      const raw = await harness().raw()
      const endedBy = async (end: (parent: JobDefinition) => Promise<unknown>, overrides = {}): Promise<unknown> => {
        const parent = await put(raw, { queue: 'parents', ...overrides })
        const child = await putAfter(raw, [parent], { delayMs: HOUR })
        await end(parent)
        const { pendingParents: ended } = await due(raw)
        expect(ended.map((each) => [each.parent, each.children])).toEqual([[parent.id, [child.id]]])
        await due(raw, { notified: ended })
        return ended[0]?.state
      }
      const parents = { queues: ['parents'] }
      const turn = async (make: typeof dead): Promise<unknown> =>
        raw.call('job.ackAndClaim', { acks: [make(await claimOne(raw, parents))], claims: [], resend: false })
      const cancel = ({ id }: JobDefinition, force = false): Promise<unknown> =>
        raw.call('job.cancel', { ids: [id], force, retentionMs: null })
      expect(await endedBy(() => turn(dead))).toBe('dlq')
      expect(await endedBy(() => turn(cancelled))).toBe('cancelled')
      expect(await endedBy((parent) => cancel(parent))).toBe('cancelled')
      expect(await endedBy((parent) => cancel(parent), { delayMs: HOUR })).toBe('cancelled')
      const byForce = await endedBy(async (parent) => {
        await claimOne(raw, parents)
        await cancel(parent, true)
      })
      expect(byForce).toBe('cancelled')
      const reaped = await endedBy(async () => {
        const lease = await claimOne(raw, parents)
        await harness().advance(60_000)
        const { ackResults } = await raw.call('lease.reap', { decisions: [dead(lease)], limit: 1 })
        expect(ackResults).toEqual(['applied'])
      })
      expect(reaped).toBe('dlq')
      const deadlineAt = harness().now() + HOUR
      const late = await endedBy(
        async () => {
          await harness().advance(HOUR + 1_000)
          await maintain(raw)
        },
        { deadlineAt },
      )
      expect(late).toBe('dlq')
      expect(await endedBy(({ id }) => raw.call('job.remove', { ids: [id] }))).toBe('cancelled')
    })

    // Guarantees: G3.
    it('detects on the second check a parent that finished between registering and enqueueing the child', async () => {
      const raw = await harness().raw()
      const parent = await put(raw)
      const child = definition({ after: { parents: [parent.id], onFailure: 'cancel' } })
      expect(await registerChild(raw, parent.id, child.id)).toEqual({ state: 'queued', isResolvedByReplay: false })
      const { finishedParents = [] } = await endNext(raw, complete)
      const { outcomes } = await notifyAll(raw, finishedParents.flatMap(notificationsFrom))
      expect(outcomes.filter((outcome) => outcome !== 'gone')).toEqual([])
      await due(raw, { notified: finishedParents })
      await put(raw, child)
      expect(await registerChild(raw, parent.id, child.id)).toEqual({ state: 'completed', isResolvedByReplay: false })
      expect(await notifyChild(raw, parent.id, child.id, 'completed')).toBe('released')
    })

    for (const { onFailure, outcome, state } of [
      { onFailure: 'cancel', outcome: 'cancelled', state: 'cancelled' },
      { onFailure: 'run', outcome: 'released', state: 'queued' },
      { onFailure: 'wait', outcome: 'blocked', state: 'waiting' },
    ] as const) {
      // Guarantees: G2.
      it(`leaves the child of a failed parent ${state} with the policy '${onFailure}'`, async () => {
        const raw = await harness().raw()
        const parent = await put(raw)
        const child = await putAfter(raw, [parent], { onFailure })
        await endNext(raw, dead)
        expect(await notifyChild(raw, parent.id, child.id, 'failed')).toBe(outcome)
        const again = { cancelled: 'gone', released: 'gone', blocked: 'blocked' }[outcome]
        expect(await notifyChild(raw, parent.id, child.id, 'failed')).toBe(again)
        const failure = onFailure === 'cancel' ? FAILURES.failed : null
        const finishedAt = onFailure === 'cancel' ? expect.any(Number) : null
        expect(await stored(raw, child.id)).toMatchObject({ state, lastFailure: failure, finishedAt, attempts: 0 })
      })
    }

    it('lists the children of a child that was cancelled with its parent, and applies its retention', async () => {
      const raw = await harness().raw()
      const parent = await put(raw)
      const child = await putAfter(raw, [parent])
      const grandchild = await putAfter(raw, [child])
      const brief = await putAfter(raw, [parent])
      const notifications = [
        notificationOf(parent.id, child.id, 'failed'),
        notificationOf(parent.id, brief.id, 'failed'),
      ]
      const { outcomes, finishedParents } = await notifyAll(
        raw,
        notifications.map((each, index) => ({ ...each, cancelledRetentionMs: index === 0 ? null : 0 })),
      )
      expect(outcomes).toEqual(['cancelled', 'cancelled'])
      const ended = { parent: child.id, state: 'cancelled', isResolvedByReplay: false, children: [grandchild.id] }
      expect(finishedParents).toEqual([ended])
      await maintain(raw)
      expect(await stored(raw, child.id)).toMatchObject({ state: 'cancelled' })
      expect(await stateOf(raw, brief)).toBe(null)
    })

    it('does not notify children when their parent is retried', async () => {
      const raw = await harness().raw()
      const child = await putAfter(raw, [await put(raw)])
      for (const make of [release, (job: Parameters<typeof retryIn>[0]) => retryIn(job, 0)]) {
        expect((await endNext(raw, make)).finishedParents).toBeUndefined()
        await maintain(raw)
      }
      const lease = await claimOne(raw)
      await harness().advance(60_000)
      const reply = await raw.call('lease.reap', { decisions: [requeue(lease)], limit: 1 })
      expect([reply.ackResults, reply.finishedParents]).toEqual([['applied'], undefined])
      expect((await due(raw)).pendingParents).toEqual([])
      expect(await stateOf(raw, child)).toBe('waiting')
    })

    // Guarantees: G1.
    it('releases a child when its last parent finishes, and starts its delay then', async () => {
      const raw = await harness().raw()
      const parents = [await put(raw, { queue: 'a' }), await put(raw, { queue: 'b' })] as const
      const child = await putAfter(raw, parents, { delayMs: HOUR })
      const later = await putAfter(raw, [parents[0]], { runAt: harness().now() + HOUR })
      await harness().advance(HOUR / 2)
      expect(await notifyChild(raw, parents[1].id, child.id, 'completed')).toBe('blocked')
      expect(await notifyChild(raw, parents[1].id, child.id, 'completed')).toBe('blocked')
      expect((await stored(raw, child.id)).blockingParents).toEqual([parents[0].id])
      expect(await notifyChild(raw, parents[0].id, child.id, 'completed')).toBe('released')
      expect(await notifyChild(raw, parents[0].id, later.id, 'completed')).toBe('released')
      const [waits, hurries] = [await stored(raw, child.id), await stored(raw, later.id)]
      expect([waits.state, hurries.state]).toEqual(['scheduled', 'scheduled'])
      expect(waits.blockingParents).toBeUndefined()
      await harness().advance(HOUR / 2 + 1_000)
      expect((await claim(raw, { limit: 5 })).map(({ id }) => id)).toEqual([later.id])
      await harness().advance(HOUR / 2)
      expect((await claim(raw, { limit: 5 })).map(({ id }) => id)).toEqual([child.id])
    })

    it('handles every dependency message idempotently', async () => {
      const raw = await harness().raw()
      const child = definition()
      const parent = await put(raw, { children: [child.id] })
      await raw.call('job.enqueue', { jobs: [parent], resend: true })
      const waiting = { ...child, after: { parents: [parent.id], onFailure: 'run' as const } }
      for (const resend of [false, true]) {
        const { results } = await raw.call('job.enqueue', { jobs: [waiting], resend })
        expect(results).toEqual([{ outcome: 'created', id: child.id, state: 'waiting' }])
        expect(await registerChild(raw, parent.id, child.id)).toEqual({ state: 'queued', isResolvedByReplay: false })
      }
      expect((await stored(raw, parent.id)).children).toEqual({ count: 1, ids: [child.id] })
      const acks = [dead(await claimOne(raw))]
      for (const resend of [false, true]) await raw.call('job.ackAndClaim', { acks, claims: [], resend })
      expect((await due(raw)).pendingParents).toHaveLength(1)
      expect(await notifyChild(raw, parent.id, child.id, 'failed')).toBe('released')
      expect(await notifyChild(raw, parent.id, child.id, 'failed')).toBe('gone')
      expect(await notifyChild(raw, parent.id, child.id, 'completed')).toBe('gone')
      const notified = [{ parent: parent.id, children: [child.id] }]
      for (const _ of [1, 2])
        expect(await due(raw, { notified })).toEqual({ pendingParents: [], polls: [], expiring: [] })
      await raw.call('job.enqueue', { jobs: [waiting], resend: true })
      expect(await stateOf(raw, child)).toBe('queued')
    })

    it('polls parents after 2 s, doubles the interval up to an hour, and stops once the child is released', async () => {
      harness().freeze()
      const raw = await harness().raw()
      const parents = [await put(raw, { queue: 'a' }), await put(raw, { queue: 'b' })] as const
      const child = await putAfter(raw, parents)
      const question = [{ child: child.id, parents: parents.map(({ id }) => id) }]
      for (const seconds of [2, 4, 8, 16, 32, 64, 128, 256, 512, 1_024, 2_048, 3_600, 3_600]) {
        await harness().advance(seconds * 1_000 - 1_500)
        expect([seconds, await dependenciesDue(raw), (await due(raw)).polls]).toEqual([seconds, false, []])
        await harness().advance(1_500)
        expect([seconds, await dependenciesDue(raw), (await due(raw)).polls]).toEqual([seconds, true, question])
      }
      for (const { id } of parents) await notifyChild(raw, id, child.id, 'completed')
      await harness().advance(HOUR)
      expect([await dependenciesDue(raw), (await due(raw)).polls]).toEqual([false, []])
    })

    it('registers nothing with a missing parent, and dead-letters the child after a minute', async () => {
      harness().freeze()
      const raw = await harness().raw()
      const [gone] = [definition()]
      const child = await putAfter(raw, [gone], { onFailure: 'run' })
      expect(await registerChild(raw, gone.id, child.id)).toBe(null)
      expect(await notifyChild(raw, gone.id, child.id, 'missing')).toBe('blocked')
      await harness().advance(LOST_AFTER_MS - 2_000)
      expect(await notifyChild(raw, gone.id, child.id, 'missing')).toBe('blocked')
      await harness().advance(2_000)
      expect(await notifyChild(raw, gone.id, child.id, 'missing')).toBe('dead')
      expect(await notifyChild(raw, gone.id, child.id, 'missing')).toBe('gone')
      expect(await stored(raw, child.id)).toMatchObject({ state: 'dlq', dlqCode: 'PARENT_LOST' })
      await put(raw, gone)
      expect((await stored(raw, gone.id)).children).toBeUndefined()
    })

    it('cancels, removes and expires a waiting job like any other', async () => {
      const raw = await harness().raw()
      const parent = await put(raw, { queue: 'a' })
      const [first, second] = [await putAfter(raw, [parent]), await putAfter(raw, [parent])]
      const late = await putAfter(raw, [parent], { deadlineAt: harness().now() + HOUR })
      expect((await raw.call('job.cancel', { ids: [first.id], force: false, retentionMs: null })).outcomes[0]).toBe(
        'cancelled',
      )
      expect((await raw.call('job.remove', { ids: [second.id] })).outcomes).toEqual(['removed'])
      await harness().advance(HOUR + 1_000)
      await maintain(raw)
      expect(await stored(raw, late.id)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
      expect((await due(raw)).polls).toEqual([])
      const notifications = [first, second, late].map(({ id }) => notificationOf(parent.id, id, 'completed'))
      expect((await notifyAll(raw, notifications)).outcomes).toEqual(['gone', 'gone', 'gone'])
      expect([await stateOf(raw, first), await stateOf(raw, second)]).toEqual(['cancelled', null])
    })

    for (const { why, changes, retentionCounts } of [
      { why: 'its retention is zero', changes: { retentionMs: 0 } },
      { why: 'its retention has expired', changes: { retentionMs: 1_000 } },
      { why: 'its output retention has expired', changes: { outputRetentionMs: 1_000 } },
      { why: 'it exceeds the count limit', changes: {}, retentionCounts: { completed: 0, cancelled: 0, dlq: 0 } },
    ]) {
      // Guarantees: G4.
      it(`retains a finished parent and its output while a child waits, although ${why}`, async () => {
        const raw = await harness().raw()
        const retention = retentionCounts === undefined ? {} : { retentionCounts: { all: retentionCounts, queues: {} } }
        const parent = await put(raw)
        const child = await putAfter(raw, [parent])
        const { finishedParents = [] } = await endNext(raw, complete, changes)
        await due(raw, { notified: finishedParents })
        await harness().advance(2_500)
        await maintain(raw, retention)
        expect(await stored(raw, parent.id)).toMatchObject({ state: 'completed', output: '"done"' })
        expect(await dependenciesDue(raw)).toBe(true)
        const expiring = { parent: parent.id, finishedAgoMs: expect.any(Number), children: [child.id] }
        const [named, ...others] = (await due(raw)).expiring
        expect([named, others]).toEqual([expiring, []])
        expect(named?.finishedAgoMs).toBeGreaterThanOrEqual(2_500)
        expect((await due(raw)).expiring).toEqual([])
        await harness().advance(4_000)
        await maintain(raw, retention)
        expect((await due(raw)).expiring).toEqual([expiring])
        expect((await due(raw, { forget: [parent.id] })).expiring).toEqual([])
        await maintain(raw, retention)
        const [left = null] = (await raw.call('job.get', { ids: [parent.id] })).jobs
        expect(left?.output ?? null).toBe(null)
        if (changes.outputRetentionMs === undefined) expect(left).toBe(null)
        expect(await dependenciesDue(raw)).toBe(false)
      })
    }

    it('retains an expired parent that gets a new child while it is being released', async () => {
      const raw = await harness().raw()
      const parent = await put(raw)
      await putAfter(raw, [parent])
      await due(raw, { notified: (await endNext(raw, complete, { retentionMs: 0 })).finishedParents ?? [] })
      await harness().advance(2_500)
      await maintain(raw)
      expect((await due(raw)).expiring).toMatchObject([{ parent: parent.id }])
      await putAfter(raw, [parent])

      await due(raw, { forget: [parent.id], finishedChildren: [1] })
      await maintain(raw)
      expect(await stored(raw, parent.id)).toMatchObject({ output: '"done"' })

      await due(raw, { forget: [parent.id], finishedChildren: [2] })
      await maintain(raw)
      expect(await stateOf(raw, parent)).toBe(null)
    })

    it('lets an operator remove a parent, and still notifies its children of the outcome', async () => {
      const raw = await harness().raw()
      const parent = await put(raw)
      const child = await putAfter(raw, [parent], { onFailure: 'run' })
      await endNext(raw, dead)
      expect((await raw.call('job.remove', { ids: [parent.id] })).outcomes).toEqual(['removed'])
      expect(await stateOf(raw, parent)).toBe(null)
      const { pendingParents: ended } = await due(raw)
      expect(ended).toEqual([{ parent: parent.id, state: 'dlq', isResolvedByReplay: false, children: [child.id] }])
      expect((await notifyAll(raw, ended.flatMap(notificationsFrom))).outcomes).toEqual(['released'])
      expect(await due(raw, { notified: ended })).toEqual({ pendingParents: [], polls: [], expiring: [] })
    })

    it('resolves a failed parent when its replay completes, or a replay of that replay', async () => {
      const raw = await harness().raw()
      const source = await put(raw)
      const [waits, runs] = [await putAfter(raw, [source], { onFailure: 'wait' }), await putAfter(raw, [source])]
      const { finishedParents: bad = [] } = await endNext(raw, dead)
      expect((await notifyAll(raw, bad.flatMap(notificationsFrom))).outcomes.toSorted()).toEqual([
        'blocked',
        'cancelled',
      ])
      await due(raw, { notified: bad })
      const replay = await put(raw, { replayOf: source.id })
      expect((await endNext(raw, dead)).finishedParents).toBeUndefined()
      expect(await registerChild(raw, source.id, waits.id)).toEqual({ state: 'dlq', isResolvedByReplay: false })
      const again = await put(raw, { replayOf: replay.id })
      const { finishedParents: good = [] } = await endNext(raw, complete)
      expect(good).toMatchObject([{ parent: source.id, state: 'dlq', isResolvedByReplay: true }])
      expect(good[0]?.children.toSorted()).toEqual([waits.id, runs.id].sort())
      expect(await registerChild(raw, source.id, waits.id)).toEqual({
        state: 'dlq',
        isResolvedByReplay: true,
        resolvedBy: again.id,
      })
      expect(await notifyChild(raw, source.id, waits.id, 'completed')).toBe('released')
      expect(await stored(raw, source.id)).toMatchObject({ state: 'dlq', dlqCode: 'PERMANENT_ERROR' })
    })

    it('keeps polling for a child that was updated, and releases it when its parent completes', async () => {
      const raw = await harness().raw()
      const parent = await put(raw)
      const child = await putAfter(raw, [parent])
      await raw.call('job.edit', { id: child.id, priority: 1 })
      await harness().advance(2_000)
      expect((await due(raw)).polls).toEqual([{ child: child.id, parents: [parent.id] }])
      const { finishedParents = [] } = await endNext(raw, complete)
      await notifyAll(raw, finishedParents.flatMap(notificationsFrom))
      expect(await stateOf(raw, child)).toBe('queued')
    })

    const replayOptions: Readonly<Record<string, Partial<JobDefinition>>> = {
      'resumed its source': { steps: [] },
      'was unique': { deduplication: { kind: 'unique', key: 'account' } },
      'had metadata that resembles its options': { metadata: { text: '\\"}{{\\', nested: { replayOf: 'default/x' } } },
    }
    for (const [name, options] of Object.entries(replayOptions))
      it(`resolves a failed parent through a failed replay that ${name}`, async () => {
        const raw = await harness().raw()
        const source = await put(raw)
        const child = await putAfter(raw, [source], { onFailure: 'wait' })
        await endNext(raw, dead)
        const failedReplay = await put(raw, { ...options, replayOf: source.id })
        await endNext(raw, dead)
        await put(raw, { ...options, replayOf: failedReplay.id })
        const { finishedParents } = await endNext(raw, complete)
        expect(finishedParents).toMatchObject([{ parent: source.id, isResolvedByReplay: true, children: [child.id] }])
      })

    it('reports an earlier resolution by replay when a child is registered', async () => {
      const raw = await harness().raw()
      const source = await put(raw)
      await endNext(raw, dead)
      const { id: resolvedBy } = await put(raw, { replayOf: source.id })
      await endNext(raw, complete)
      expect(await registerChild(raw, source.id, definition().id)).toEqual({
        state: 'dlq',
        isResolvedByReplay: true,
        resolvedBy,
      })
    })

    it('returns the children of a large parent in bounded pages', async () => {
      const raw = await harness().raw()
      const ids = Array.from({ length: 2 * CHILDREN_MAX + 7 }, () => definition().id).sort()
      const parent = await put(raw, { children: ids })
      expect((await stored(raw, parent.id)).children).toEqual({ count: ids.length, ids: ids.slice(0, 25) })
      const seen: string[] = []
      for (let childrenAfter = ''; ; childrenAfter = seen.at(-1) ?? '') {
        const [job] = (await raw.call('job.get', { ids: [parent.id], childrenAfter })).jobs
        const page = job?.children?.ids ?? []
        if (page.length === 0) break
        expect(page.length).toBeLessThanOrEqual(CHILDREN_MAX)
        seen.push(...page)
      }
      expect(seen).toEqual(ids)
      const notified: string[] = []
      let { finishedParents: ended = [] } = await endNext(raw, dead)
      while (ended.length > 0) {
        expect(ended[0]?.children.length).toBeLessThanOrEqual(CHILDREN_MAX)
        notified.push(...ended.flatMap(({ children }) => children))
        ended = (await due(raw, { notified: ended })).pendingParents
      }
      expect(notified.sort()).toEqual(ids)
    })

    it('blocks a partition while its head waits for a parent', async () => {
      const raw = await harness().raw()
      await raw.call('topic.describe', {
        changes: [{ topic: 'orders', partitions: 1, kind: 'register' }],
        backlogs: null,
      })
      const topic = { queue: 'orders', keyHash: 7 }
      const heads = { queues: ['orders'], partitions: { orders: [0] }, limit: 5 }
      const parent = await put(raw)
      const head = await putAfter(raw, [parent], topic)
      const follower = await put(raw, topic)
      expect(await claim(raw, heads)).toEqual([])
      const [line] = (await raw.call('topic.describe', { changes: [], backlogs: ['orders'] })).topics[0]?.backlogs ?? []
      expect(line).toMatchObject({ depth: 2, head: { id: head.id, state: 'waiting' } })
      expect(await notifyChild(raw, parent.id, head.id, 'completed')).toBe('released')
      expect((await claim(raw, heads)).map(({ id }) => id)).toEqual([head.id])
      const { position = 0 } = (await raw.call('job.get', { ids: [head.id] })).jobs[0] ?? {}
      const other = await putAfter(raw, [parent], { ...topic, replayOf: head.id, position })
      expect(await notifyChild(raw, parent.id, other.id, 'failed')).toBe('cancelled')
      expect(await claim(raw, heads)).toEqual([])
      expect(await stateOf(raw, follower)).toBe('queued')
    })

    for (const isLossy of [false, true]) {
      it(`leaves none of 1,000 children waiting for a finished parent${isLossy ? ', even if messages are lost' : ''}`, async () => {
        const random = new SeededRandom(seed)
        const isLost = (): boolean => isLossy && random.chance(0.5)
        const [worker, client] = [await harness().raw(), await harness().raw()]
        const parents = Array.from({ length: 1_000 }, () => definition())
        for (const jobs of inParts(parents, random)) await worker.call('job.enqueue', { jobs })
        const leases: ClaimedJob[] = []
        while (leases.length < parents.length) leases.push(...(await claim(worker, { limit: 100 })))

        const endParents = async (): Promise<void> => {
          for (const jobs of inParts(leases, random)) {
            const acks = jobs.map((job) => complete(job))
            const { finishedParents = [] } = await worker.call('job.ackAndClaim', { acks, claims: [], resend: false })
            if (finishedParents.length === 0 || isLost()) continue
            await notifyAll(worker, finishedParents.flatMap(notificationsFrom))
            // With a limit, the call would also take the polls that are due by now, and postpone them.
            if (!isLost()) await due(worker, { notified: finishedParents, limit: 0 })
          }
        }
        const addChildren = async (): Promise<void> => {
          for (const some of inParts(parents, random)) {
            const jobs = some.map(({ id }) => definition({ after: { parents: [id], onFailure: 'cancel' } }))
            const dependencies = jobs.map((job, index) => ({ parent: some[index]?.id ?? '', child: job.id }))
            if (!isLost()) await client.call('dependency.create', { dependencies })
            await client.call('job.enqueue', { jobs })
            if (!isLost()) await answer(client, dependencies)
          }
        }
        await Promise.all([endParents(), addChildren()])
        if (isLossy) {
          await harness().advance(2_000)
          for (let isMore = true; isMore; ) {
            const { polls } = await due(worker)
            isMore = polls.length > 0
            await answer(
              worker,
              polls.flatMap(({ child, parents: [parent = ''] }) => ({ parent, child })),
            )
          }
        }
        const [queue] = (await worker.call('queue.stats', { queues: ['default'] })).queues
        expect({ seed, ...queue?.counts }).toMatchObject({ seed, waiting: 0, queued: 1_000, completed: 1_000 })
      })
    }
  })
}

const listOfWaiting = { queue: null, states: ['waiting'], type: null, limit: 10, cursor: null } as const

function inParts<T>(all: readonly T[], random: SeededRandom): readonly (readonly T[])[] {
  const parts: T[][] = []
  for (let at = 0; at < all.length; at += parts.at(-1)?.length ?? 0)
    parts.push(all.slice(at, at + random.integer(1, 60)))
  return parts
}

/** Checks the state of the parents, and notifies the children of completed parents. */
async function answer(raw: Backend, dependencies: readonly Dependency[]): Promise<void> {
  const { parents } = await raw.call('dependency.create', { dependencies })
  const notifications = dependencies.flatMap(({ parent, child }, index) =>
    parents[index]?.state === 'completed' ? [notificationOf(parent, child, 'completed')] : [],
  )
  await notifyAll(raw, notifications)
}
