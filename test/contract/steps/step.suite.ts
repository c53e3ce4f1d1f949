/** Tests checkpoints, sleeps and signals at the protocol level. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  Ack,
  AckResult,
  Checkpoint,
  ClaimedJob,
  JobSteps,
  LeaseRef,
  NewSignal,
} from '#dist/src/backends/protocol/index.js'
import { SIGNALS_MAX, STEPS_PAGE } from '#dist/src/backends/protocol/index.js'
import {
  claim,
  claimOne,
  complete,
  history,
  put,
  release,
  requeue,
  retryIn,
  sendAck,
  stored,
} from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const HOUR = 3_600_000
const RACES = Number(process.env.HOLDFAST_SIGNAL_RACES ?? 40)
const NOTE = { progress: null, lines: [], maxLogLines: 0 }

const entry = (number: number, more: Partial<Checkpoint> = {}): Checkpoint => ({
  number,
  head: `{"name":"step ${number}"}`,
  value: `"${number}"`,
  ...more,
})

async function write(
  raw: Backend,
  { id, token }: LeaseRef,
  ...steps: readonly Checkpoint[]
): Promise<AckResult | undefined> {
  return (await raw.call('job.update', { updates: [{ id, token, ...NOTE, steps }] })).ackResults[0]
}

async function read(raw: Backend, id: string, after = 0): Promise<JobSteps> {
  const [steps] = (await raw.call('job.steps', { queries: [{ id, after }] })).jobs
  if (steps === null || steps === undefined) throw new Error(`no job ${id}`)
  return steps
}

const numbersOf = ({ steps }: JobSteps): readonly number[] => steps.map(({ number }) => number)

const wait = ({ id, token }: LeaseRef, more: Partial<Extract<Ack, { kind: 'wait' }>> = {}): Ack => ({
  ...{ id, token, kind: 'wait', durationMs: 5, retentionMs: null, delayMs: HOUR, awaits: [], signalsSeen: 0 },
  ...more,
})

let keys = 0
const signalTo = async (raw: Backend, id: string, signal: Partial<NewSignal> = {}) => {
  keys += 1
  const signals = [{ id, name: 'go', key: `key ${keys}`, value: '1', ...signal }]
  return (await raw.call('job.signal', { signals })).outcomes[0]
}

export function stepSuite({ harness }: SuiteContext): void {
  describe('step protocol', () => {
    const claimed = async (more: Parameters<typeof put>[1] = {}): Promise<{ raw: Backend; job: ClaimedJob }> => {
      const raw = await harness().raw()
      await put(raw, more)
      return { raw, job: await claimOne(raw) }
    }

    it('gives the next lease holder the stored checkpoints in order, with timestamps', async () => {
      const { raw, job } = await claimed()
      const before = harness().now()
      expect(await write(raw, job, entry(1), entry(2, { value: new Uint8Array([1, 2, 255]) }))).toBe('applied')
      const update = { ...NOTE, steps: [entry(3, { value: '' })] }
      expect(await sendAck(raw, { ...retryIn(job, 0), update })).toBe('applied')
      const next = await claimOne(raw)
      expect(next.resumed).toBe(true)
      const { steps, ...rest } = await read(raw, job.id)
      expect(rest).toEqual({ more: false, signals: [], signalCount: 0 })
      expect(steps.map(({ at, ...each }) => each)).toEqual([
        entry(1),
        { ...entry(2), value: new Uint8Array([1, 2, 255]) },
        { ...entry(3), value: '' },
      ])
      for (const { at } of steps) expect(Math.abs(at - before)).toBeLessThan(60_000)
      expect(numbersOf(await read(raw, job.id, 2))).toEqual([3])
    })

    it('keeps the first version of a checkpoint that is sent twice', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, entry(1), entry(2))
      expect(await write(raw, job, entry(2, { value: '"again"' }), entry(3))).toBe('applied')
      const { steps } = await read(raw, job.id)
      expect(steps.map(({ number, value }) => [number, value])).toEqual([
        [1, '"1"'],
        [2, '"2"'],
        [3, '"3"'],
      ])
    })

    // Guarantees: M4.
    it('stores no checkpoint from an update or ack under a lost lease', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, entry(1))
      await harness().advance(60_000)
      await raw.call('lease.reap', { decisions: [requeue(job) as never], limit: 10 })
      expect(await write(raw, job, entry(2))).toBe('leaseLost')
      const next = await claimOne(raw)
      expect(await write(raw, job, entry(2))).toBe('leaseLost')
      expect(await sendAck(raw, { ...complete(job), update: { ...NOTE, steps: [entry(2)] } })).toBe('leaseLost')
      expect(await sendAck(raw, wait(job))).toBe('leaseLost')
      expect(numbersOf(await read(raw, job.id))).toEqual([1])
      expect(await write(raw, next, entry(2, { value: '"mine"' }))).toBe('applied')
    })

    it("returns each job's own checkpoints and signals in a batched read", async () => {
      const { raw, job } = await claimed()
      await put(raw)
      const other = await claimOne(raw)
      await write(raw, job, entry(1), entry(2), entry(3))
      await write(raw, other, entry(1))
      await signalTo(raw, other.id)
      const queries = [other.id, 'default/none', job.id, job.id].map((id, index) => ({
        id,
        after: index === 3 ? 2 : 0,
      }))
      const { jobs } = await raw.call('job.steps', { queries })
      expect(jobs.map((each) => each && `${numbersOf(each)}; ${each.signals.length}`)).toEqual([
        '1; 1',
        null,
        '1,2,3; 0',
        '3; 0',
      ])
    })

    it('returns many checkpoints in pages', async () => {
      const { raw, job } = await claimed()
      const count = STEPS_PAGE + 5
      await write(raw, job, ...Array.from({ length: count }, (_, index) => entry(index + 1)))
      const numbers: number[] = []
      for (let more = true; more; ) {
        const page = await read(raw, job.id, numbers.at(-1))
        expect(page.steps.length).toBeGreaterThan(0)
        expect(page.steps.length).toBeLessThanOrEqual(STEPS_PAGE)
        numbers.push(...numbersOf(page))
        more = page.more
      }
      expect(numbers).toEqual(Array.from({ length: count }, (_, index) => index + 1))
    })

    // Guarantees: M5.
    it('stores a suspended job as scheduled without a lease, and makes it claimable when due', async () => {
      const { raw, job } = await claimed()
      expect(await sendAck(raw, { ...wait(job), update: { ...NOTE, steps: [entry(1)] } })).toBe('applied')
      expect(await sendAck(raw, wait(job))).toBe('alreadyApplied')
      const asleep = await stored(raw, job.id)
      expect(asleep).toMatchObject({ state: 'scheduled', leaseExpiresAt: null, finishedAt: null })
      expect(Math.abs(asleep.runAt - harness().now() - HOUR)).toBeLessThan(60_000)
      expect(numbersOf(await read(raw, job.id))).toEqual([1])
      expect(await claim(raw)).toEqual([])
      await harness().advance(HOUR + 1_000)
      expect(await claimOne(raw)).toMatchObject({ id: job.id, resumed: true })
    })

    it('adds an unnamed signal when a suspended job is promoted, but not for a delayed job', async () => {
      const { raw, job } = await claimed()
      await sendAck(raw, wait(job))
      expect((await raw.call('job.promote', { ids: [job.id] })).outcomes).toEqual(['promoted'])
      expect((await claimOne(raw)).id).toBe(job.id)
      expect((await read(raw, job.id)).signals).toMatchObject([{ number: 1, name: '', value: '' }])
      const later = await put(raw, { delayMs: HOUR })
      await raw.call('job.promote', { ids: [later.id] })
      expect((await claimOne(raw)).resumed).toBeUndefined()
    })

    it.each([0, 1, 12])(
      'adds no signal when a job is promoted after a snooze, with %d earlier waits',
      async (waits) => {
        const { raw, job: first } = await claimed()
        let job = first
        for (let number = 1; number <= waits; number += 1) {
          await sendAck(raw, { ...wait(job, { delayMs: 0 }), update: { ...NOTE, steps: [entry(number)] } })
          await sendAck(raw, release(await claimOne(raw)))
          job = await claimOne(raw)
        }
        await sendAck(raw, { ...release(job), delayMs: HOUR } as Ack)
        expect((await raw.call('job.promote', { ids: [job.id] })).outcomes).toEqual(['promoted'])
        expect((await read(raw, job.id)).signalCount).toBe(0)
      },
    )

    it('adds a signal when a job is promoted in a wait that began in the millisecond of a snooze', async () => {
      harness().freeze()
      const { raw, job } = await claimed()
      await sendAck(raw, { ...release(job), delayMs: 0 } as Ack)
      await sendAck(raw, wait(await claimOne(raw)))
      await raw.call('job.promote', { ids: [job.id] })
      expect((await read(raw, job.id)).signals).toMatchObject([{ name: '' }])
    })

    it('refuses to edit a job that was suspended, and then postponed before it resumed', async () => {
      const { raw, job } = await claimed()
      await sendAck(raw, { ...wait(job, { delayMs: 0 }), update: { ...NOTE, steps: [entry(1)] } })
      await sendAck(raw, { ...release(await claimOne(raw)), started: false, delayMs: HOUR } as Ack)
      expect(await raw.call('job.edit', { id: job.id, payload: '2' })).toMatchObject({ outcome: 'started' })
    })

    it('keeps the attempt and crash counts on retry, and resets them on suspension', async () => {
      const { raw, job } = await claimed()
      expect(job).not.toHaveProperty('resumed')
      await sendAck(raw, { ...retryIn(job, 0), crashes: 2 } as Ack)
      const second = await claimOne(raw)
      expect(second).toMatchObject({ attempt: 2, crashes: 2 })
      await sendAck(raw, wait(second, { delayMs: 0 }))
      expect(await claimOne(raw)).toMatchObject({ attempt: 1, crashes: 0 })
      expect((await history(raw, job.id)).map(({ outcome }) => outcome)).toEqual(['failed', 'running'])
    })

    // Guarantees: M6.
    it('retains a signal until it is consumed, and wakes a job that waits for it', async () => {
      const raw = await harness().raw()
      const { id } = await put(raw)
      expect(await signalTo(raw, id, { value: '"early"' })).toBe('stored')
      const job = await claimOne(raw)
      expect(job.resumed).toBe(true)
      expect(await read(raw, id)).toMatchObject({
        signals: [{ number: 1, name: 'go', value: '"early"' }],
        signalCount: 1,
      })
      await write(raw, job, entry(1, { takes: 1 }))
      expect(await read(raw, id)).toMatchObject({ signals: [], signalCount: 1 })
      expect(await sendAck(raw, wait(job, { awaits: ['go'], signalsSeen: 1 }))).toBe('applied')
      expect(await signalTo(raw, id, { name: 'other' })).toBe('stored')
      expect(await claim(raw)).toEqual([])
      expect(await signalTo(raw, id)).toBe('delivered')
      expect((await claimOne(raw)).id).toBe(id)
      expect((await read(raw, id)).signals.map(({ number, name }) => [number, name])).toEqual([
        [2, 'other'],
        [3, 'go'],
      ])
    })

    it("never misses a signal that races with the job's suspension", async () => {
      const raw = await harness().raw()
      const other = await harness().raw()
      for (let round = 0; round < RACES; round += 1) {
        const { id } = await put(raw)
        const job = await claimOne(raw)
        const sleeping = () => sendAck(raw, wait(job, { awaits: ['go'] }))
        const sending = () => signalTo(other, id)
        await Promise.all(round % 2 === 0 ? [sleeping(), sending()] : [sending(), sleeping()])
        const woken = await claimOne(raw)
        expect(woken.id).toBe(id)
        await sendAck(raw, complete(woken))
      }
    })

    // Guarantees: M6.
    it('keeps signals in order and deduplicates them by key', async () => {
      const { raw, job } = await claimed()
      for (const value of ['1', '2', '3']) await signalTo(raw, job.id, { value, key: `order ${value}` })
      expect(await signalTo(raw, job.id, { value: '4', key: 'order 2' })).toBe('stored')
      await write(raw, job, entry(1, { takes: 1 }))
      expect(await signalTo(raw, job.id, { value: '5', key: 'order 1' })).toBe('stored')
      expect((await read(raw, job.id)).signals.map(({ value }) => value)).toEqual(['2', '3'])
    })

    it('reports a signal to a finished or unknown job', async () => {
      const { raw, job } = await claimed()
      await sendAck(raw, complete(job))
      expect(await signalTo(raw, job.id)).toBe('already_terminal')
      const other = job.id.replace(/.$/, (last) => (last === '0' ? '1' : '0'))
      expect(await signalTo(raw, other)).toBe('not_found')
    })

    it('does not wake a suspended job for a signal that it does not wait for', async () => {
      const { raw, job } = await claimed()
      await signalTo(raw, job.id)
      expect(await sendAck(raw, wait(job))).toBe('applied')
      expect(await claim(raw)).toEqual([])
    })

    it('cancels a suspended job immediately, and does not suspend a job with a cancel request', async () => {
      const { raw, job } = await claimed()
      await sendAck(raw, wait(job))
      const cancel = { ids: [job.id], force: false, retentionMs: null }
      expect((await raw.call('job.cancel', cancel)).outcomes).toEqual(['cancelled'])
      await put(raw)
      const second = await claimOne(raw)
      expect((await raw.call('job.cancel', { ...cancel, ids: [second.id] })).outcomes).toEqual(['requested'])
      expect(await sendAck(raw, wait(second))).toBe('cancelled')
      await harness().advance(2 * HOUR)
      expect(await claim(raw)).toEqual([])
      expect(await stored(raw, second.id)).toMatchObject({ state: 'cancelled', lastFailure: { code: 'CANCELLED' } })
    })

    it('dead-letters a job whose deadline passes while it is suspended', async () => {
      const { raw, job } = await claimed({ deadlineAt: harness().now() + HOUR })
      await sendAck(raw, wait(job, { delayMs: 5 * HOUR }))
      await harness().advance(2 * HOUR)
      await raw.call('store.maintain', { limit: 500, deadRetentionMs: null })
      expect(await stored(raw, job.id)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
    })

    it('rejects signals over the per-job limit until one is consumed', async () => {
      const { raw, job } = await claimed()
      const signals = Array.from({ length: SIGNALS_MAX }, (_, index) => ({
        ...{ id: job.id, name: 'go', key: `full ${index}`, value: '' },
      }))
      const { outcomes } = await raw.call('job.signal', { signals })
      expect(new Set(outcomes)).toEqual(new Set(['stored']))
      expect(await signalTo(raw, job.id, { key: 'one more' })).toBe('full')
      await write(raw, job, entry(1, { takes: 1 }))
      expect(await signalTo(raw, job.id, { key: 'one more' })).toBe('stored')
      expect((await read(raw, job.id)).signals.length).toBe(SIGNALS_MAX)
    })

    it('removes checkpoints and signals together with their job', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, entry(1))
      await signalTo(raw, job.id)
      await sendAck(raw, release(job))
      expect((await raw.call('job.remove', { ids: [job.id] })).outcomes).toEqual(['removed'])
      expect((await raw.call('job.steps', { queries: [{ id: job.id, after: 0 }] })).jobs).toEqual([null])
      await put(raw, { id: job.id })
      expect(await read(raw, job.id)).toEqual({ steps: [], more: false, signals: [], signalCount: 0 })
    })
  })
}
