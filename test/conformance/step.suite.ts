/** Steps, sleeps and signals as the messages about them have them. Assertions 143–144, 147–152, 155, 160–162. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import {
  type Ack,
  type AckResult,
  type Checkpoint,
  type ClaimedJob,
  type JobSteps,
  type LeaseRef,
  type NewSignal,
  SIGNALS_MAX,
  STEPS_PAGE,
} from '#dist/src/backends/protocol/index.js'
import {
  claim,
  claimOne,
  complete,
  history,
  put,
  release,
  requeue,
  retryIn,
  settle,
  stored,
} from '../support/protocol.ts'
import type { SuiteContext } from './harness.ts'

const HOUR = 3_600_000
const RACES = Number(process.env.HOLDFAST_SIGNAL_RACES ?? 100)
const NOTE = { progress: null, lines: [], keepLines: 0 }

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
  return (await raw.call('job.update', { notes: [{ id, token, ...NOTE, steps }] })).ackResults[0]
}

async function read(raw: Backend, id: string, after = 0): Promise<JobSteps> {
  const [steps] = (await raw.call('job.steps', { queries: [{ id, after }] })).jobs
  if (steps === null || steps === undefined) throw new Error(`no job ${id}`)
  return steps
}

const numbersOf = ({ steps }: JobSteps): readonly number[] => steps.map(({ number }) => number)

const wait = ({ id, token }: LeaseRef, more: Partial<Extract<Ack, { kind: 'wait' }>> = {}): Ack => ({
  ...{ id, token, kind: 'wait', durationMs: 5, keepMs: null, delayMs: HOUR, awaits: [], seen: 0 },
  ...more,
})

let keys = 0
const signalTo = async (raw: Backend, id: string, signal: Partial<NewSignal> = {}) => {
  keys += 1
  const signals = [{ id, name: 'go', key: `key ${keys}`, value: '1', ...signal }]
  return (await raw.call('job.signal', { signals })).outcomes[0]
}

export function stepSuite({ capabilities, harness }: SuiteContext): void {
  if (!capabilities.steps) return

  describe('step', () => {
    const claimed = async (more: Parameters<typeof put>[1] = {}): Promise<{ raw: Backend; job: ClaimedJob }> => {
      const raw = await harness().raw()
      await put(raw, more)
      return { raw, job: await claimOne(raw) }
    }

    it('155 what the holder of the lease has stored is there for the next one, in order and with its time', async () => {
      const { raw, job } = await claimed()
      const before = harness().now()
      expect(await write(raw, job, entry(1), entry(2, { value: new Uint8Array([1, 2, 255]) }))).toBe('applied')
      const note = { ...NOTE, steps: [entry(3, { value: '' })] }
      expect(await settle(raw, { ...retryIn(job, 0), note })).toBe('applied')
      const next = await claimOne(raw)
      expect(next.resumed).toBe(true)
      const { steps, ...rest } = await read(raw, job.id)
      expect(rest).toEqual({ more: false, signals: [], signalled: 0 })
      expect(steps.map(({ at, ...each }) => each)).toEqual([
        entry(1),
        { ...entry(2), value: new Uint8Array([1, 2, 255]) },
        { ...entry(3), value: '' },
      ])
      for (const { at } of steps) expect(Math.abs(at - before)).toBeLessThan(60_000)
      expect(numbersOf(await read(raw, job.id, 2))).toEqual([3])
    })

    it('155 a record that comes twice is stored once, as it came first', async () => {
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

    it('155 who has lost the lease stores nothing, and neither does an end that is refused', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, entry(1))
      await harness().advance(60_000)
      await raw.call('lease.reap', { decisions: [requeue(job) as never], limit: 10 })
      expect(await write(raw, job, entry(2))).toBe('leaseLost')
      const next = await claimOne(raw)
      expect(await write(raw, job, entry(2))).toBe('leaseLost')
      expect(await settle(raw, { ...complete(job), note: { ...NOTE, steps: [entry(2)] } })).toBe('leaseLost')
      expect(await settle(raw, wait(job))).toBe('leaseLost')
      expect(numbersOf(await read(raw, job.id))).toEqual([1])
      expect(await write(raw, next, entry(2, { value: '"mine"' }))).toBe('applied')
    })

    it('155 of several jobs that are asked for at once each gets its own records and signals', async () => {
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

    it('160 many records come in pages', async () => {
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

    it('143 a job that is put away is scheduled without a lease, and due when its time has come', async () => {
      const { raw, job } = await claimed()
      expect(await settle(raw, { ...wait(job), note: { ...NOTE, steps: [entry(1)] } })).toBe('applied')
      expect(await settle(raw, wait(job))).toBe('alreadyApplied')
      const asleep = await stored(raw, job.id)
      expect(asleep).toMatchObject({ state: 'scheduled', leaseExpiresAt: null, finishedAt: null })
      expect(Math.abs(asleep.runAt - harness().now() - HOUR)).toBeLessThan(60_000)
      expect(numbersOf(await read(raw, job.id))).toEqual([1])
      expect(await claim(raw)).toEqual([])
      await harness().advance(HOUR + 1_000)
      expect(await claimOne(raw)).toMatchObject({ id: job.id, resumed: true })
    })

    it('144 a job that is made due while it sleeps finds a signal without a name; one that never slept finds none', async () => {
      const { raw, job } = await claimed()
      await settle(raw, wait(job))
      expect((await raw.call('job.promote', { ids: [job.id] })).outcomes).toEqual(['promoted'])
      expect((await claimOne(raw)).id).toBe(job.id)
      expect((await read(raw, job.id)).signals).toMatchObject([{ number: 1, name: '', value: '' }])
      const later = await put(raw, { delayMs: HOUR })
      await raw.call('job.promote', { ids: [later.id] })
      expect((await claimOne(raw)).resumed).toBeUndefined()
    })

    it('162 a job that was never put away has the budget that it had; a sleeper has all of it again', async () => {
      const { raw, job } = await claimed()
      expect(job).not.toHaveProperty('resumed')
      await settle(raw, { ...retryIn(job, 0), crashes: 2 } as Ack)
      const second = await claimOne(raw)
      expect(second).toMatchObject({ attempt: 2, crashes: 2 })
      await settle(raw, wait(second, { delayMs: 0 }))
      expect(await claimOne(raw)).toMatchObject({ attempt: 1, crashes: 0 })
      expect((await history(raw, job.id)).map(({ outcome }) => outcome)).toEqual(['failed', 'running'])
    })

    it('147 a signal is kept from before the first run until it is taken, and wakes who sleeps until it comes', async () => {
      const raw = await harness().raw()
      const { id } = await put(raw)
      expect(await signalTo(raw, id, { value: '"early"' })).toBe('stored')
      const job = await claimOne(raw)
      expect(job.resumed).toBe(true)
      expect(await read(raw, id)).toMatchObject({
        signals: [{ number: 1, name: 'go', value: '"early"' }],
        signalled: 1,
      })
      await write(raw, job, entry(1, { takes: 1 }))
      expect(await read(raw, id)).toMatchObject({ signals: [], signalled: 1 })
      expect(await settle(raw, wait(job, { awaits: ['go'], seen: 1 }))).toBe('applied')
      expect(await signalTo(raw, id, { name: 'other' })).toBe('stored')
      expect(await claim(raw)).toEqual([])
      expect(await signalTo(raw, id)).toBe('delivered')
      expect((await claimOne(raw)).id).toBe(id)
      expect((await read(raw, id)).signals.map(({ number, name }) => [number, name])).toEqual([
        [2, 'other'],
        [3, 'go'],
      ])
    })

    it('147 a signal that races with its job going to sleep is never slept through', async () => {
      const raw = await harness().raw()
      const other = await harness().raw()
      for (let round = 0; round < RACES; round += 1) {
        const { id } = await put(raw)
        const job = await claimOne(raw)
        const sleeping = () => settle(raw, wait(job, { awaits: ['go'] }))
        const sending = () => signalTo(other, id)
        await Promise.all(round % 2 === 0 ? [sleeping(), sending()] : [sending(), sleeping()])
        const woken = await claimOne(raw)
        expect(woken.id).toBe(id)
        await settle(raw, complete(woken))
      }
    })

    it('148 signals come in their order, and one of each key', async () => {
      const { raw, job } = await claimed()
      for (const value of ['1', '2', '3']) await signalTo(raw, job.id, { value, key: `order ${value}` })
      expect(await signalTo(raw, job.id, { value: '4', key: 'order 2' })).toBe('stored')
      await write(raw, job, entry(1, { takes: 1 }))
      expect(await signalTo(raw, job.id, { value: '5', key: 'order 1' })).toBe('stored')
      expect((await read(raw, job.id)).signals.map(({ value }) => value)).toEqual(['2', '3'])
    })

    it('150 a signal to a job that has ended, or is not there, is told so', async () => {
      const { raw, job } = await claimed()
      await settle(raw, complete(job))
      expect(await signalTo(raw, job.id)).toBe('already_terminal')
      const other = job.id.replace(/.$/, (last) => (last === '0' ? '1' : '0'))
      expect(await signalTo(raw, other)).toBe('not_found')
    })

    it('149 a job that sleeps past its time says nothing of a signal that it does not wait for', async () => {
      const { raw, job } = await claimed()
      await signalTo(raw, job.id)
      expect(await settle(raw, wait(job))).toBe('applied')
      expect(await claim(raw)).toEqual([])
    })

    it('151 a sleeper is cancelled at once, and a job whose cancellation was asked for does not go to sleep', async () => {
      const { raw, job } = await claimed()
      await settle(raw, wait(job))
      const cancel = { ids: [job.id], force: false, keepMs: null }
      expect((await raw.call('job.cancel', cancel)).outcomes).toEqual(['cancelled'])
      await put(raw)
      const second = await claimOne(raw)
      expect((await raw.call('job.cancel', { ...cancel, ids: [second.id] })).outcomes).toEqual(['requested'])
      expect(await settle(raw, wait(second))).toBe('cancelled')
      await harness().advance(2 * HOUR)
      expect(await claim(raw)).toEqual([])
      expect(await stored(raw, second.id)).toMatchObject({ state: 'cancelled', lastFailure: { code: 'CANCELLED' } })
    })

    it('152 a deadline that passes in a sleep ends in the dead letters', async () => {
      const { raw, job } = await claimed({ deadlineAt: harness().now() + HOUR })
      await settle(raw, wait(job, { delayMs: 5 * HOUR }))
      await harness().advance(2 * HOUR)
      await raw.call('store.maintain', { limit: 500, keepDeadMs: null })
      expect(await stored(raw, job.id)).toMatchObject({ state: 'dlq', dlqCode: 'DEADLINE_EXCEEDED' })
    })

    it('160 more signals than a job may keep are refused until one is taken', async () => {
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

    it('161 with a job go its records and signals', async () => {
      const { raw, job } = await claimed()
      await write(raw, job, entry(1))
      await signalTo(raw, job.id)
      await settle(raw, release(job))
      expect((await raw.call('job.remove', { ids: [job.id] })).outcomes).toEqual(['removed'])
      expect((await raw.call('job.steps', { queries: [{ id: job.id, after: 0 }] })).jobs).toEqual([null])
      await put(raw, { id: job.id })
      expect(await read(raw, job.id)).toEqual({ steps: [], more: false, signals: [], signalled: 0 })
    })
  })
}
