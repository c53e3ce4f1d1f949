/** Tests job states and transitions at the protocol level. */
import { defineJob, handle, JOB_STATES, type JobState, jobMachine } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { LeaseRef } from '#dist/src/backends/protocol/index.js'
import { nextState } from '#dist/src/core/job-machine.js'
import { codeOf } from '../../support/event.ts'
import {
  ACKS,
  cancelled,
  claim,
  claimOne,
  complete,
  dead,
  definition,
  picture,
  progress,
  put,
  release,
  renew,
  requeue,
  retryIn,
  sendAck,
  stored,
  ulid,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

/** The transitions of docs/reference/lifecycle.md, duplicated here to check the state machine against it. */
const LEGAL: Readonly<Record<JobState | 'new', readonly JobState[]>> = {
  new: ['waiting', 'scheduled', 'queued'],
  waiting: ['queued', 'scheduled', 'cancelled', 'dlq'],
  scheduled: ['queued', 'cancelled', 'dlq'],
  queued: ['waiting', 'running', 'scheduled', 'cancelled', 'dlq'],
  running: ['completed', 'retry_wait', 'scheduled', 'queued', 'cancelled', 'dlq'],
  retry_wait: ['queued', 'cancelled', 'dlq'],
  completed: [],
  cancelled: [],
  dlq: [],
}

const FORGED = '9007199254740991:worker-a:0123456789abcdef01234567.0'

/** Creates a job in the given state. Returns its last lease token, or a forged token if it was never claimed. */
async function inState(raw: Backend, state: JobState): Promise<LeaseRef> {
  const queue = `lane-${ulid()}`
  const after = { parents: [`${queue}/${ulid()}`], onFailure: 'cancel' } as const
  const how = { scheduled: { delayMs: 3_600_000 }, waiting: { after } }
  const { id } = await put(raw, { queue, ...(state === 'scheduled' || state === 'waiting' ? how[state] : {}) })
  if (state === 'scheduled' || state === 'waiting') return { id, token: FORGED }
  const lease = await claimOne(raw, { queues: [queue] })
  const ending = {
    queued: release,
    running: null,
    retry_wait: (ref: LeaseRef) => retryIn(ref, 3_600_000),
    completed: complete,
    cancelled,
    dlq: dead,
  }[state]
  if (ending !== null) expect(await sendAck(raw, ending(lease))).toBe('applied')
  expect((await stored(raw, id)).state).toBe(state)
  return { id, token: lease.token }
}

/** The protocol requests that could move a job into each state. */
const REQUESTS: Readonly<Record<JobState, readonly ((raw: Backend, ref: LeaseRef) => Promise<unknown>)[]>> = {
  waiting: [],
  scheduled: [
    async (raw, { id }) => {
      const jobs = [definition({ queue: id.split('/')[0] ?? '', id, delayMs: 3_600_000 })]
      const [result] = (await raw.call('job.enqueue', { jobs })).results
      return result !== undefined && 'state' in result ? result.state : undefined
    },
  ],
  queued: [
    (raw, ref) => sendAck(raw, release(ref)),
    async (raw, { id }) => (await raw.call('job.promote', { ids: [id] })).outcomes[0],
    async (raw, ref) => (await raw.call('lease.reap', { decisions: [requeue(ref)], limit: 1 })).ackResults[0],
  ],
  running: [async (raw, { id }) => (await claim(raw, { queues: [id.split('/')[0] ?? ''] })).length],
  retry_wait: [(raw, ref) => sendAck(raw, retryIn(ref, 1_000))],
  completed: [(raw, ref) => sendAck(raw, complete(ref, '"other"'))],
  cancelled: [
    (raw, ref) => sendAck(raw, cancelled(ref)),
    async (raw, { id }) =>
      (await raw.call('job.cancel', { ids: [id], force: true, retentionMs: null })).outcomes[0] ?? 'none',
  ],
  dlq: [(raw, ref) => sendAck(raw, dead(ref))],
}

/** The acks that can lead to each state. With the job's last token, a store takes them for resends. */
const LOOKS_RESENT: Readonly<Record<JobState, readonly string[]>> = {
  waiting: [],
  scheduled: [],
  queued: ['release', 'retry'],
  running: [],
  retry_wait: ['retry'],
  completed: ['complete'],
  cancelled: ['cancel', 'release', 'retry'],
  dlq: ['dead'],
}

/** The replies to the `REQUESTS` of an illegal transition, in order. */
function refusalsOf(from: JobState, to: JobState): readonly unknown[] {
  const ack = (name: string) => (LOOKS_RESENT[from].includes(name) ? 'alreadyApplied' : 'leaseLost')
  return {
    waiting: [],
    // A resent enqueue returns the job's current state.
    scheduled: [from],
    queued: [ack('release'), 'invalid_state', 'leaseLost'],
    running: [0],
    retry_wait: [ack('retry')],
    completed: [ack('complete')],
    cancelled: [ack('cancel'), 'already_terminal'],
    dlq: [ack('dead')],
  }[to]
}

export function lifecycleSuite({ harness }: SuiteContext): void {
  describe('lifecycle', () => {
    it('completes a job with exactly one succeeded attempt when its handler resolves', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue('sum', [1, 2])
      let calls = 0
      const sum = handle(defineJob<number[], number>('sum'), (input) => {
        calls += 1
        return input.reduce((a, b) => a + b)
      })
      expect(await hf.runUntilEmpty({ handlers: [sum], id: 'worker-1' })).toBe(1)
      expect(calls).toBe(1)
      expect(await job.result()).toBe(3)
      expect(await hf.get(job.id)).toMatchObject({ state: 'completed', attempts: 1, output: 3, workerId: 'worker-1' })
      const attempts = await hf.attempts(job.id)
      expect(attempts).toMatchObject([{ attempt: 1, outcome: 'succeeded', workerId: 'worker-1', failure: null }])
      expect(attempts[0]?.finishedAt).toBeGreaterThanOrEqual(attempts[0]?.startedAt ?? Number.NaN)
    })

    for (const state of ['completed', 'cancelled', 'dlq'] as const) {
      it(`never changes a job that is ${state}`, async () => {
        const hf = await harness().connect()
        const raw = await harness().raw()
        const lease = await inState(raw, state)
        const before = await picture(raw, lease.id)
        await harness().advance(60_000)
        for (const [name, make] of Object.entries(ACKS)) {
          const isResend = LOOKS_RESENT[state].includes(name)
          expect(await sendAck(raw, make(lease))).toBe(isResend ? 'alreadyApplied' : 'leaseLost')
          expect(await sendAck(raw, make({ ...lease, token: FORGED }))).toBe('leaseLost')
        }
        expect(await renew(raw, lease)).toBe('leaseLost')
        expect(await progress(raw, lease)).toBe('leaseLost')
        // The cancellation of a dead letter is a job of its own.
        expect(await hf.cancel(lease.id)).toBe(state === 'dlq' ? 'cancelled' : 'already_terminal')
        expect(await hf.cancel(lease.id, { force: true })).toBe('already_terminal')
        expect(await codeOf(hf.retryNow(lease.id))).toBe('INVALID_STATE')
        expect(await claim(raw, { queues: [lease.id.split('/')[0] ?? ''] })).toEqual([])
        expect((await hf.maintain()).reaped).toBe(0)
        expect(await picture(raw, lease.id)).toEqual(before)
      })
    }

    // Guarantees: J7.
    it('allows exactly the transitions of the documented table', () => {
      const events = new Set(Object.values(jobMachine.states).flatMap(({ transitions }) => [...transitions.keys()]))
      for (const from of ['new', ...JOB_STATES] as const) {
        const reached = [...events].map((event) => nextState(from, event as 'claim')).filter((to) => to !== null)
        expect([from, new Set(reached)]).toEqual([from, new Set(LEGAL[from])])
      }
    })

    for (const from of JOB_STATES) {
      it(`makes no illegal transition from ${from}`, async () => {
        const raw = await harness().raw()
        for (const to of JOB_STATES) {
          if (LEGAL[from].includes(to)) continue
          for (const [index, request] of REQUESTS[to].entries()) {
            const ref = await inState(raw, from)
            const before = await picture(raw, ref.id)
            const answer = await request(raw, ref)
            expect([to, index, answer]).toEqual([to, index, refusalsOf(from, to)[index]])
            expect([from, to, await picture(raw, ref.id)]).toEqual([from, to, before])
          }
        }
      })
    }

    // Guarantees: L2.
    it('rejects every write to a running job without its lease token', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await put(raw)
      const lease = await claimOne(raw, { workerId: 'owner' })
      await put(raw)
      const neighbour = await claimOne(raw, { workerId: 'owner' })
      const [epoch = '', worker = '', grant = ''] = lease.token.split(':')
      const tokens = [
        neighbour.token,
        '',
        epoch,
        `${epoch}:${worker}`,
        `${epoch}:${worker}:${grant}0`,
        `${epoch}:intruder:${grant}`,
        `${Number(epoch) + 1}:${worker}:${grant}`,
        `${Number(epoch) - 1}:${worker}:${grant}`,
        lease.token.toUpperCase(),
      ]
      const before = await picture(raw, lease.id)
      for (const token of tokens) {
        for (const make of Object.values(ACKS)) {
          expect([token, await sendAck(raw, make({ id: lease.id, token }))]).toEqual([token, 'leaseLost'])
        }
        expect(await renew(raw, { id: lease.id, token }, 999_999)).toBe('leaseLost')
        expect(await progress(raw, { id: lease.id, token })).toBe('leaseLost')
      }
      expect(await picture(raw, lease.id)).toEqual(before)
      expect(await sendAck(raw, complete({ id: `default/${ulid()}`, token: lease.token }))).toBe('gone')
      expect(await sendAck(raw, complete(lease))).toBe('applied')
      expect((await hf.get(lease.id))?.state).toBe('completed')
    })

    it('raises an error for an unknown stored state instead of using a default', async () => {
      const { damageState } = harness().store
      const hf = await harness().connect()
      const raw = await harness().raw()
      expect(await codeOf(hf.list({ state: 'nonsense' as 'queued' }))).toBe('INVALID_STATE')
      expect(await codeOf(hf.list({ state: '__proto__' as 'queued' }))).toBe('INVALID_STATE')
      const healthy = await hf.enqueue('task', 1)
      const damaged = await hf.enqueue('task', 2)
      await damageState?.(damaged.id, 'nonsense')
      const expected = damageState === null ? undefined : 'STORE_CORRUPT'
      for (const read of [() => hf.get(damaged.id), () => hf.explain(damaged.id), () => hf.cancel(damaged.id)])
        expect(
          await read().then(
            () => undefined,
            (error) => error.code,
          ),
        ).toBe(expected)
      expect((await hf.get(healthy.id))?.state).toBe('queued')
      expect((await claim(raw, { limit: 10 })).map(({ id }) => id)).toEqual([healthy.id])
      const { points } = await hf.history({ queue: 'default' })
      expect(points.reduce((sum, { dead }) => sum + dead, 0)).toBe((await hf.stats()).counts.dlq)
    })

    it('accepts the aliases of state names', async () => {
      const hf = await harness().connect()
      const raw = await harness().raw()
      await inState(raw, 'completed')
      await inState(raw, 'cancelled')
      await inState(raw, 'dlq')
      for (const [spelling, state] of [
        ['succeeded', 'completed'],
        ['canceled', 'cancelled'],
        ['failed', 'dlq'],
      ] as const) {
        const { jobs } = await hf.list({ state })
        expect(jobs.map((job) => job.state)).toEqual([state])
        expect((await hf.list({ state: spelling })).jobs).toEqual(jobs)
      }
      const both = await hf.list({ state: ['succeeded', 'canceled'] as unknown as readonly JobState[] })
      expect(both.jobs.map((job) => job.state).sort()).toEqual(['cancelled', 'completed'])
    })

    it('returns null for an unknown id and rejects actions on it', async () => {
      const hf = await harness().connect()
      await hf.enqueue('task', 1)
      for (const id of [`default/${ulid()}`, `other/${ulid()}`, 'default/', 'nonsense', '', "' OR 1=1 --"]) {
        expect(await hf.get(id)).toBeNull()
        expect(await hf.explain(id)).toBeNull()
        expect(await hf.attempts(id)).toEqual([])
        expect(await codeOf(hf.cancel(id))).toBe('JOB_NOT_FOUND')
        expect(await codeOf(hf.cancel(id, { force: true }))).toBe('JOB_NOT_FOUND')
        expect(await codeOf(hf.replay(id))).toBe('JOB_NOT_FOUND')
        expect(await codeOf(hf.retryNow(id))).toBe('JOB_NOT_FOUND')
      }
      expect((await hf.stats()).counts).toMatchObject({ queued: 1, cancelled: 0 })
    })
  })
}
