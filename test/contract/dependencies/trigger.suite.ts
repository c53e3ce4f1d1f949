/**
 * Tests the trigger contract of `dependency-messages.ts` at the protocol level. Cases share a store where they can,
 * because opening one takes longer than a case.
 */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, Claim, FinishedParent, Request, WithFinishedParents } from '#dist/src/backends/protocol/index.js'
import { awaitSteps, runSteps } from '#dist/src/backends/transactional.js'
import type { JobDefinition, JobId, TerminalState } from '#dist/src/core/job.js'
import { recogniseTransaction } from '#dist/src/transactions/recognise.js'
import { debounced, HOUR, send, unique } from '../../support/deduplication.ts'
import {
  due,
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
  claim as claimMany,
  claimOf,
  claimOne,
  complete,
  dead,
  definition,
  put,
  release,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { Harness, SuiteContext } from '../../support/suites/harness.ts'
import { changeSchedules } from '../../support/ticks.ts'

const [HOOK, OUTPUT, SUBJOB] = ['~hook/', '~output/', '~subjob/default/a']
const NOTHING_DUE = { pendingParents: [], polls: [], expiring: [] }

const maintain = (raw: Backend, overrides: Partial<Request<'store.maintain'>> = {}) =>
  raw.call('store.maintain', { limit: 500, deadRetentionMs: 0, ...overrides })
const ack = (raw: Backend, result: Ack) =>
  raw.call('job.ackAndClaim', { acks: [{ ...result, retentionMs: 0 }], claims: [], resend: false })
const cancel = (raw: Backend, id: JobId, force = false) => raw.call('job.cancel', { ids: [id], force, retentionMs: 0 })
const stateOf = async (raw: Backend, id: JobId) => (await raw.call('job.states', { ids: [id] })).states[0]
const listAll = async (raw: Backend, id: JobId) =>
  (await raw.call('job.get', { ids: [id], childrenAfter: '' })).jobs[0]?.children?.ids ?? []

/** Stores may list the triggers of a job in any order. */
const sorted = (parents: readonly FinishedParent[] = []) =>
  parents.map(({ parent, state, children }) => ({ parent, state, children: children.toSorted() }))

interface Scene {
  readonly raw: Backend
  readonly harness: Harness
  readonly id: JobId
  readonly claim: Partial<Claim>
}

interface Finish {
  readonly state: TerminalState
  readonly fields?: (now: number) => Partial<JobDefinition>
  readonly isRemoval?: true
  run(scene: Scene): Promise<WithFinishedParents>
}

const withDeadline = (now: number) => ({ deadlineAt: now + HOUR })
const withParent = () => ({ after: { parents: ['other/parent'], onFailure: 'cancel' } }) as const
const acked =
  (result: (job: Parameters<typeof dead>[0]) => Ack) =>
  async ({ raw, claim }: Scene) =>
    ack(raw, result(await claimOne(raw, claim)))

function notifyFailure({ raw, id }: Scene, outcome: 'failed' | 'missing') {
  const notification = { ...notificationOf('other/parent', id, outcome), cancelledRetentionMs: 0, deadRetentionMs: 0 }
  return raw.call('dependency.notify', { notifications: [notification], lostAfterMs: 0 })
}

const FINISHES: Readonly<Record<string, Finish>> = {
  completed: { state: 'completed', run: acked(complete) },
  'dead-lettered': { state: 'dlq', run: acked(dead) },
  'cancelled by its worker': { state: 'cancelled', run: acked(cancelled) },
  'cancelled while queued': { state: 'cancelled', run: ({ raw, id }) => cancel(raw, id) },
  'cancelled while waiting': { state: 'cancelled', fields: withParent, run: ({ raw, id }) => cancel(raw, id) },
  'cancelled while suspended': {
    state: 'cancelled',
    async run({ raw, id, claim }) {
      const { token } = await claimOne(raw, claim)
      const wait = { kind: 'wait', delayMs: HOUR, awaits: ['go'], signalsSeen: 0 } as const
      await sendAck(raw, { ...wait, id, token, durationMs: 1, retentionMs: 0 })
      return cancel(raw, id)
    },
  },
  'cancelled by force': {
    state: 'cancelled',
    async run({ raw, id, claim }) {
      await claimOne(raw, claim)
      return cancel(raw, id, true)
    },
  },
  'released after a cancel request': {
    state: 'cancelled',
    async run({ raw, id, claim }) {
      const job = await claimOne(raw, claim)
      await cancel(raw, id)
      return ack(raw, release(job))
    },
  },
  'dead-lettered by the reaper': {
    state: 'dlq',
    async run({ raw, harness, claim }) {
      const job = await claimOne(raw, claim)
      await harness.advance(HOUR)
      return raw.call('lease.reap', { decisions: [{ ...dead(job), retentionMs: 0 }], limit: 1 })
    },
  },
  'past its deadline at a claim': {
    state: 'dlq',
    fields: withDeadline,
    async run({ raw, harness, claim }) {
      await harness.advance(2 * HOUR)
      const claims = [claimOf({ ...claim, deadRetentionMs: 0 })]
      return raw.call('job.ackAndClaim', { acks: [], claims, resend: false })
    },
  },
  'past its deadline in maintenance': {
    state: 'dlq',
    fields: withDeadline,
    async run({ raw, harness }) {
      await harness.advance(2 * HOUR)
      return maintain(raw)
    },
  },
  'with a failed parent': { state: 'cancelled', fields: withParent, run: (scene) => notifyFailure(scene, 'failed') },
  'with a lost parent': { state: 'dlq', fields: withParent, run: (scene) => notifyFailure(scene, 'missing') },
  removed: { state: 'cancelled', isRemoval: true, run: ({ raw, id }) => raw.call('job.remove', { ids: [id] }) },
  purged: {
    state: 'cancelled',
    isRemoval: true,
    async run({ raw, claim: { queues: [queue = ''] = [] } }) {
      const finishedParents: FinishedParent[] = []
      const purge = { queue, states: ['queued'], olderThanMs: 0, limit: 100 } as const
      let cursor: string | null = null
      do {
        const reply: WithFinishedParents & { cursor: string | null } = await raw.call('queue.purge', {
          ...purge,
          cursor,
        })
        finishedParents.push(...(reply.finishedParents ?? []))
        cursor = reply.cursor
      } while (cursor !== null)
      return { finishedParents }
    },
  },
}

async function checkFinish(scene: Scene, job: JobDefinition, { state, isRemoval, run }: Finish): Promise<void> {
  const { raw, id } = scene
  await put(raw, { ...job, children: [HOOK] })
  await registerChild(raw, id, OUTPUT)
  const finished = [{ parent: id, state, children: [HOOK, OUTPUT] }]
  expect(sorted((await run(scene)).finishedParents)).toEqual(finished)
  await maintain(raw)
  expect((await raw.call('lease.reap', { decisions: [], limit: 1 })).dependenciesDue).toBe(true)
  const { pendingParents } = await due(raw, { notified: [{ parent: id, children: [HOOK] }] })
  expect(sorted(pendingParents)).toEqual([{ parent: id, state, children: [OUTPUT] }])
  expect((await due(raw, { notified: finished })).pendingParents).toEqual([])
  if (isRemoval !== true) {
    await due(raw, { forget: [id], finishedChildren: [1], limit: 0 })
    await maintain(raw)
    const record = await stored(raw, id)
    expect(record).toMatchObject({ state, payload: job.payload, output: state === 'completed' ? '"done"' : null })
    if (state === 'dlq') expect(record.lastFailure).not.toBeNull()
    await due(raw, { forget: [id], finishedChildren: [2], limit: 0 })
    await maintain(raw)
  }
  expect(await stateOf(raw, id)).toBeNull()
  expect(await due(raw)).toEqual(NOTHING_DUE)
}

/** Cancels the job, and returns the triggers that the store reports. */
const triggersOnCancel = async (raw: Backend, id: JobId) =>
  sorted((await cancel(raw, id, true)).finishedParents).flatMap(({ children }) => children)

export function triggerSuite({ harness }: SuiteContext): void {
  describe('triggers', () => {
    for (const isTopic of [false, true])
      it(`reports triggers and pins their job however it finishes in a ${isTopic ? 'topic' : 'queue'}`, async () => {
        const raw = await harness().raw()
        const changes = [{ topic: 'default', partitions: 1, kind: 'register' }] as const
        if (isTopic) await raw.call('topic.describe', { changes, backlogs: null })
        const claim = { queues: ['default'], ...(isTopic && { partitions: { default: [0] } }) }
        // Every case uses the same id, so anything that a case leaves behind fails the next one.
        const job = definition(isTopic ? { keyHash: 0 } : {})
        for (const [name, finish] of Object.entries(FINISHES)) {
          const scene = { raw, harness: harness(), id: job.id, claim }
          await checkFinish(scene, { ...job, ...finish.fields?.(harness().now()) }, finish).catch((cause) => {
            throw new Error(`wrong for a job that was ${name}`, { cause })
          })
        }
      })

    it('notifies child jobs but not triggers, and lists triggers only on request', async () => {
      const raw = await harness().raw()
      const id = definition().id
      const inBatch = definition({ after: { parents: [id], onFailure: 'cancel' } })
      const parent = definition({ id, children: [inBatch.id, HOOK, SUBJOB] })
      const alone = definition({ children: [HOOK], delayMs: HOUR })
      await raw.call('job.enqueue', { jobs: [parent, inBatch, alone] })
      const children = [inBatch.id, (await putAfter(raw, [parent], { queue: 'other' })).id]
      expect((await stored(raw, alone.id)).children).toBeUndefined()
      expect((await stored(raw, id)).children).toEqual({ count: 2, ids: children })
      expect((await listAll(raw, id)).toSorted()).toEqual([...children, HOOK, SUBJOB])

      const { finishedParents = [] } = await ack(raw, complete(await claimOne(raw)))
      const toJobs = finishedParents.flatMap(notificationsFrom).filter(({ child }) => children.includes(child))
      await notifyAll(raw, toJobs)
      expect((await raw.call('job.states', { ids: children })).states).toEqual(['queued', 'queued'])
      await ack(raw, complete(await claimOne(raw)))
      await maintain(raw)
      const { pendingParents } = await due(raw, { notified: [{ parent: id, children }] })
      expect(sorted(pendingParents)).toEqual([{ parent: id, state: 'completed', children: [HOOK, SUBJOB] }])
      expect((await stored(raw, id)).output).toBe('"done"')
    })

    it('reports, confirms and unpins a batch of jobs that have one or several triggers', async () => {
      const raw = await harness().raw()
      const triggers = [HOOK, OUTPUT, SUBJOB]
      // Redis reads two triggers per job at once. In the second batch, that read ends within the last job's triggers.
      for (const counts of ['1121111311', '1333321123']) {
        const ids = [...counts].map(() => definition().id).sort()
        const jobs = ids.map((id, index) => definition({ id, children: triggers.slice(0, Number(counts[index])) }))
        const expected = jobs.map(({ id, children = [] }) => ({ parent: id, state: 'completed', children }))
        const byId = (parents?: readonly FinishedParent[]) =>
          sorted(parents).sort((left, right) => ids.indexOf(left.parent) - ids.indexOf(right.parent))
        await raw.call('job.enqueue', { jobs })
        const acks = (await claimMany(raw, { limit: 10 })).map((job) => ({ ...complete(job), retentionMs: 0 }))
        const reply = await raw.call('job.ackAndClaim', { acks, claims: [], resend: false })
        expect(byId(reply.finishedParents)).toEqual(expected)

        const withSeveral = expected.filter(({ children }) => children.length > 1)
        const { pendingParents } = await due(raw, { notified: ids.map((parent) => ({ parent, children: [HOOK] })) })
        expect(byId(pendingParents)).toEqual(withSeveral.map((each) => ({ ...each, children: each.children.slice(1) })))

        await due(raw, { forget: ids, finishedChildren: ids.map(() => 1) })
        await maintain(raw)
        const { states } = await raw.call('job.states', { ids })
        expect(states).toEqual([...counts].map((count) => (count === '1' ? null : 'completed')))
        await due(raw, { forget: ids })
      }
    })

    it('registers the triggers of unique, debounced, scheduled and transactional jobs', async () => {
      const raw = await harness().raw()
      const owner = await put(raw, unique({ children: [HOOK] }))
      expect((await send(raw, unique({ children: [OUTPUT] }))).outcome).toBe('deduplicated')
      expect(await triggersOnCancel(raw, owner.id)).toEqual([HOOK])

      const withTrigger = (trigger: string) => debounced(1, {}, { children: [trigger] })
      const first = await put(raw, debounced(1))
      for (const job of [withTrigger(HOOK), debounced(2), withTrigger(HOOK), withTrigger(OUTPUT)]) await send(raw, job)
      await claimOne(raw)
      const followUp = withTrigger(SUBJOB)
      await raw.call('job.enqueue', { jobs: [followUp, debounced(3), withTrigger(HOOK)], resend: false })
      expect(await triggersOnCancel(raw, first.id)).toEqual([HOOK, OUTPUT])
      expect(await triggersOnCancel(raw, followUp.id)).toEqual([HOOK, SUBJOB])

      const ticked = definition({ children: [HOOK] })
      const to = { revision: 'r1', checkAt: null, body: '' }
      await changeSchedules(raw, { id: 'a', from: null, to, jobs: [ticked] })
      expect(await triggersOnCancel(raw, ticked.id)).toEqual([HOOK])

      const { store } = harness()
      if (store.transact === undefined) return
      const inTransaction = definition({ children: [HOOK] })
      await store.transact(async (transaction) => {
        const caller = recogniseTransaction(transaction)
        const steps = raw.transactional?.enqueue(inTransaction)
        if (steps === undefined) throw new Error('the store has no transactional enqueue')
        return caller.isSynchronous ? runSteps(steps, caller.execute) : awaitSteps(steps, caller.execute)
      })
      expect(await triggersOnCancel(raw, inTransaction.id)).toEqual([HOOK])
    })

    it('pins a job beyond a retention count, and reports its trigger after the job is removed', async () => {
      const raw = await harness().raw()
      const jobs = [await put(raw, { children: [OUTPUT] }), await put(raw, { children: [OUTPUT] }), await put(raw)]
      const [forgotten = '', removed = '', plain = ''] = jobs.map(({ id }) => id)
      for (const _ of jobs) await sendAck(raw, complete(await claimOne(raw)))
      const retentionCounts = { all: { completed: 1, cancelled: null, dlq: null }, queues: {} }
      await maintain(raw, { retentionCounts })
      expect((await due(raw)).expiring.map(({ parent }) => parent).toSorted()).toEqual([forgotten, removed])
      await due(raw, { notified: [{ parent: forgotten, children: [OUTPUT] }], forget: [forgotten], limit: 0 })
      await maintain(raw, { retentionCounts })
      expect([await stateOf(raw, forgotten), await stateOf(raw, removed)]).toEqual([null, 'completed'])

      await raw.call('job.remove', { ids: [removed, plain] })
      // Maintenance drops a queue that has had no jobs for two days.
      await harness().advance(72 * HOUR)
      await maintain(raw)
      const finished = [{ parent: removed, state: 'completed', children: [OUTPUT] }]
      expect(sorted((await due(await harness().raw())).pendingParents)).toEqual(finished)
      expect(await due(raw, { notified: finished })).toEqual(NOTHING_DUE)
    })

    // Guarantees: H3.
    it('refuses to remove or purge a finished job until its hook and caller triggers are confirmed', async () => {
      const raw = await harness().raw()
      const purge = { queue: 'default', states: ['cancelled'], olderThanMs: 0, limit: 100, cursor: null } as const
      for (const trigger of [HOOK, '~caller/default/a']) {
        const { id } = await put(raw, { children: [trigger, OUTPUT] })
        await cancel(raw, id)
        expect((await raw.call('job.remove', { ids: [id] })).outcomes).toEqual(['pending'])
        expect(await raw.call('queue.purge', purge)).toMatchObject({ removed: 0, pending: [id] })
        await due(raw, { notified: [{ parent: id, children: [trigger] }], limit: 0 })
        expect(await raw.call('queue.purge', purge)).toMatchObject({ removed: 1 })
      }
    })

    it('keeps a job waiting for a trigger id until it is notified', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      const gate = '~caller/gate'
      const { id } = await put(raw, { after: { parents: [gate], onFailure: 'cancel' }, children: [OUTPUT] })
      await harness().advance(HOUR)
      expect((await due(raw)).polls).toEqual([{ child: id, parents: [gate] }])
      for (let round = 0; round < 2; round += 1) {
        await harness().advance(2 * LOST_AFTER_MS)
        await hf.maintain()
      }
      const detail = await hf.get(id)
      expect(detail?.state).toBe('waiting')
      expect(JSON.stringify([detail, await hf.explain(id)])).not.toContain('~')
      expect(await notifyChild(raw, gate, id, 'completed')).toBe('released')
      expect(await notifyChild(raw, gate, id, 'completed')).toBe('gone')
      expect((await claimOne(raw)).id).toBe(id)
    })

    it('reports a trigger that is registered while its job finishes, unless the job was found finished', async () => {
      const [raw, other] = [await harness().raw(), await harness().raw()]
      for (let round = 0; round < 10; round += 1) {
        const { id } = await put(raw, unique())
        const [, status] = await Promise.all([cancel(raw, id), registerChild(other, id, OUTPUT)])
        const { pendingParents } = await due(raw)
        expect(pendingParents.some(({ parent }) => parent === id)).toBe(status?.state === 'queued')
      }
    })
  })
}
