/** Tests callers whose store has lost a write in a failover, on the memory store and in virtual time. */

import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const part = defineJob<number, number>('part', { queue: 'parts' })
const whole = defineJob<null, number[]>('whole')
const handlers = [
  handle(whole, (_, ctx) => ctx.invokeMany('parts', part, [1, 2])),
  handle(part, (number) => 10 * number),
]

/** Damages the checkpoints of the job at `index` in a reply to `job.steps`. */
function withUnreadableValues<Reply>(reply: Reply, index: number): Reply {
  const { jobs } = reply as { readonly jobs: readonly unknown[] }
  const damaged = JSON.parse(JSON.stringify(jobs[index]), (key, value) => (key === 'value' ? 'not JSON' : value))
  return { ...reply, jobs: jobs.with(index, damaged) }
}

const withoutCheckpoints = (key: string, value: unknown): unknown => (key === 'steps' ? undefined : value)

/** Suspends a caller. Until `failOver`, the calls for which `isLost` returns true go to another store. */
async function callerOnLosingStore(isLost: (type: string, request: string) => boolean) {
  const other = virtualClient(() => ({})).store
  const faults = { isLosing: true, failingLists: 0, lists: 0, listMs: 0, stallsMs: [] as number[], unreadableId: '' }
  const { world, process, client } = virtualClient((store) => ({
    call(type, request) {
      if (type === 'job.list' && faults.lists++ < faults.failingLists) return Promise.reject(new Error('no list'))
      const listMs = type === 'job.list' ? (faults.stallsMs.shift() ?? faults.listMs) : 0
      if (listMs > 0) return new Promise((resolve) => process.set(() => resolve(store.call(type, request)), listMs))
      const queries: readonly { readonly id: string }[] = type === 'job.steps' ? Object(request).queries : []
      const unreadable = queries.findIndex(({ id }) => id === faults.unreadableId)
      if (unreadable >= 0) return store.call(type, request).then((reply) => withUnreadableValues(reply, unreadable))
      if (!faults.isLosing || !isLost(type, JSON.stringify(request))) return store.call(type, request)
      // The other store does not know the lease.
      if (type === 'job.update') return store.call(type, JSON.parse(JSON.stringify(request), withoutCheckpoints))
      return other.call(type, request)
    },
    serverChanges: () => (faults.isLosing ? 0 : 1),
  }))
  const run = async <T>(work: Promise<T>): Promise<T> => settledAt(world, work).then(() => work)
  const startWorkers = (count: number) =>
    run(Promise.all(Array.from({ length: count }, () => client.worker({ handlers }))))
  const workers = await startWorkers(3)
  // The check that follows the start of the workers must not find the caller.
  await world.run(world.time + 30_000)
  const { id } = await run(client.enqueue(whole, null))
  await world.run(world.time + 60_000)
  expect((await run(client.get(id)))?.state).toBe('scheduled')

  /** Returns the caller a minute after the failover. */
  async function failOver() {
    faults.isLosing = false
    await world.run(world.time + 60_000)
    return run(client.get(id))
  }
  /** The new worker never sees the old server. It starts right after the first one stops, and so gets its locks. */
  async function replaceFirstWorkerDuringFailover() {
    await run(Promise.resolve(workers[0]?.stop()))
    faults.isLosing = false
    await run(client.worker({ handlers }))
  }
  /** No worker sees the server change. */
  async function cutPower() {
    await run(Promise.all(workers.map((worker) => worker.stop())))
    faults.isLosing = false
  }
  const wait = (ms: number) => world.run(world.time + ms)
  const runUntilEmpty = () => run(client.runUntilEmpty({ handlers }))
  const caller = () => run(client.get(id))
  const resume = () => run(client.replay(id, { resume: true }).then((replay) => client.result(replay.id)))
  const addBacklog = (count: number) =>
    run(Promise.all(Array.from({ length: count }, () => client.enqueue('unhandled', null, { queue: 'backlog' }))))
  async function addUnreadableCaller() {
    const caller = await run(client.enqueue(whole, null))
    await world.run(world.time + 60_000)
    faults.unreadableId = caller.id
  }
  const afterPowerCut = { cutPower, startWorkers, wait, runUntilEmpty, caller }
  return {
    ...afterPowerCut,
    failOver,
    replaceFirstWorkerDuringFailover,
    resume,
    addBacklog,
    addUnreadableCaller,
    faults,
  }
}

const isSignal = (type: string): boolean => type === 'job.signal'

it('resumes a caller whose signal was lost', async () => {
  const { failOver } = await callerOnLosingStore(isSignal)
  expect(await failOver()).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('fails the call if its sub-jobs were lost, and a replay runs them', async () => {
  const { failOver, resume } = await callerOnLosingStore(
    (type, request) => type === 'job.enqueue' && request.includes('parts/'),
  )
  expect(await failOver()).toMatchObject({ state: 'dlq', lastFailure: { code: 'INVOKE_FAILED' } })
  expect(await resume()).toEqual([10, 20])
})

it.each([
  ['its sub-jobs', 'isEnqueued'],
  ['all its checkpoints', 'subJobs'],
])('repeats a call that has lost %s, but not the suspension of its caller', async (_, lostField) => {
  const { failOver } = await callerOnLosingStore(
    (type, request) =>
      (type === 'job.enqueue' && request.includes('parts/')) || (type === 'job.update' && request.includes(lostField)),
  )
  expect(await failOver()).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('continues a call that has lost its first checkpoint, but not the later ones', async () => {
  const { failOver } = await callerOnLosingStore(
    (type, request) =>
      isSignal(type) || (type === 'job.update' && request.includes('subJobs') && !request.includes('isEnqueued')),
  )
  expect(await failOver()).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('resumes a caller although a worker that has missed the failover holds the other locks', async () => {
  const { failOver, replaceFirstWorkerDuringFailover } = await callerOnLosingStore(isSignal)
  await replaceFirstWorkerDuringFailover()
  expect(await failOver()).toMatchObject({ state: 'completed' })
})

it('fails a call that has lost its sub-jobs, and that reaches the new server only after the check', async () => {
  const other = virtualClient(() => ({})).store
  let serverChanges = 0
  const { world, process, client } = virtualClient(
    (store) => ({
      async call(type, request) {
        if (type !== 'job.enqueue' || !JSON.stringify(request).includes('parts/')) return store.call(type, request)
        serverChanges = 1
        await new Promise((resolve) => process.set(resolve, 40_000))
        return other.call(type, request)
      },
      serverChanges: () => serverChanges,
    }),
    { callDeadline: '1m' },
  )
  const enqueued = client.enqueue(whole, null)
  await settledAt(world, Promise.all([enqueued, client.worker({ handlers })]))
  await world.run(world.time + 120_000)
  const caller = client.get((await enqueued).id)
  await settledAt(world, caller)
  expect(await caller).toMatchObject({ state: 'dlq', lastFailure: { code: 'INVOKE_FAILED' } })
})

it('waits for a sub-job whose completion only the old server has reported', async () => {
  let serverChanges = 0
  const { world, process, client } = virtualClient((store) => ({
    async call(type, request) {
      const reply = await store.call(type, request)
      const { ids = [] }: { readonly ids?: readonly string[] } = Object(request)
      if (type !== 'job.states' || serverChanges > 0 || !ids.some((id) => id.startsWith('parts/'))) return reply
      serverChanges = 1
      const states = ids.map((id, index) => (id.startsWith('parts/') ? 'completed' : Object(reply).states[index]))
      return { ...reply, states }
    },
    serverChanges: () => serverChanges,
  }))
  const slowPart = handle(part, async (number) => {
    await new Promise((resolve) => process.set(resolve, number * 5_000))
    return 10 * number
  })
  const enqueued = client.enqueue(whole, null)
  await settledAt(world, Promise.all([enqueued, client.worker({ handlers: handlers.with(1, slowPart) })]))
  await world.run(world.time + 120_000)
  const caller = client.get((await enqueued).id)
  await settledAt(world, caller)
  expect(serverChanges).toBe(1)
  expect(await caller).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('repeats a check that has failed', async () => {
  const { failOver, faults } = await callerOnLosingStore(isSignal)
  faults.failingLists = faults.lists + 1
  expect(await failOver()).toMatchObject({ state: 'completed' })
})

it('finishes the check although it cannot decode the checkpoints of one caller', async () => {
  const { failOver, addUnreadableCaller, faults } = await callerOnLosingStore(isSignal)
  await addUnreadableCaller()
  const before = faults.lists
  expect(await failOver()).toMatchObject({ state: 'completed' })
  expect(faults.lists - before).toBe(1)
})

it('checks once per failover, however many workers run', async () => {
  const { failOver, faults } = await callerOnLosingStore(isSignal)
  const before = faults.lists
  await failOver()
  expect(faults.lists - before).toBe(1)
})

it('continues the check within a minute after a page has stalled', async () => {
  const { failOver, addBacklog, faults } = await callerOnLosingStore(isSignal)
  await addBacklog(150)
  const before = faults.lists
  faults.stallsMs.push(7_000)
  await failOver()
  expect(faults.lists - before).toBe(2)
})

it('leaves most of the time of a slow store to the workers', async () => {
  const { failOver, addBacklog, faults } = await callerOnLosingStore(isSignal)
  await addBacklog(2_000)
  const before = faults.lists
  faults.listMs = 1_000
  await failOver()
  // Each of the 21 pages takes a second, so a check without pauses would read them all in this minute.
  expect(faults.lists - before).toBeGreaterThan(1)
  expect(faults.lists - before).toBeLessThan(6)
})

it('resumes a caller after a power cut, in a process that lives for a second', async () => {
  const { cutPower, startWorkers, wait, caller } = await callerOnLosingStore(isSignal)
  await cutPower()
  await startWorkers(1)
  await wait(1_000)
  expect(await caller()).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('resumes a caller after a power cut, within one call of runUntilEmpty', async () => {
  const { cutPower, runUntilEmpty, caller, faults } = await callerOnLosingStore(isSignal)
  await cutPower()
  faults.listMs = 100
  expect(await runUntilEmpty()).toBe(1)
  expect(await caller()).toMatchObject({ state: 'completed', output: [10, 20] })
})

it('does not keep runUntilEmpty waiting for the check of a large backlog', async () => {
  const { cutPower, runUntilEmpty, addBacklog, faults } = await callerOnLosingStore(isSignal)
  await addBacklog(2_000)
  await cutPower()
  Object.assign(faults, { lists: 0, listMs: 100 })
  await runUntilEmpty()
  expect(faults.lists).toBe(3)
})

it('reads as much for fifty new workers as for one', async () => {
  async function listsOf(count: number): Promise<number> {
    const { cutPower, startWorkers, wait, addBacklog, caller, faults } = await callerOnLosingStore(isSignal)
    await addBacklog(1_000)
    await cutPower()
    Object.assign(faults, { lists: 0, listMs: 50 })
    await startWorkers(count)
    await wait(120_000)
    expect(await caller()).toMatchObject({ state: 'completed' })
    return faults.lists
  }
  // Each of the two checks has at most 11 pages.
  expect(await listsOf(1)).toBeLessThanOrEqual(22)
  expect(await listsOf(50)).toBeLessThanOrEqual(22)
})

it('checks once for a new worker that is alone, and again later if another worker may still store a call', async () => {
  const { cutPower, startWorkers, wait, faults } = await callerOnLosingStore(isSignal)
  await cutPower()
  faults.lists = 0
  const alone = await startWorkers(1)
  await wait(60_000)
  expect(faults.lists).toBe(1)
  await startWorkers(1)
  void alone[0]?.stop()
  await wait(60_000)
  expect(faults.lists).toBe(3)
})

it('does not check the callers on a store without a server', async () => {
  let lists = 0
  const { world, client } = virtualClient((store) => ({
    call(type, request) {
      if (type === 'job.list') lists += 1
      return store.call(type, request)
    },
  }))
  await settledAt(world, client.worker({ handlers }))
  await world.run(world.time + 30_000)
  expect(lists).toBe(0)
})
