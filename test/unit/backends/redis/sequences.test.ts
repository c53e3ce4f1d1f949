/** Tests the Redis-specific parts of sequences and entities: split enqueues, repairs, and failures of the relay. */
import { connect } from 'holdfast'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, EntityWrite } from '#dist/src/backends/protocol/index.js'
import { QueueKeys } from '#dist/src/backends/redis/key.js'
import { BATCH, RedisSession } from '#dist/src/backends/redis/session.js'
import { RedisStore } from '#dist/src/backends/redis/store.js'
import { wrapPayload } from '#dist/src/backends/value/envelope.js'
import { systemClock, systemTimers } from '#dist/src/core/clock.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import { aclRules, redisCommands } from '../../../../scripts/redis-commands.mjs'
import { ServerClock } from '../../../support/clock/server-clock.ts'
import { HOUR } from '../../../support/deduplication.ts'
import { eventually } from '../../../support/event.ts'
import { idsOf, maintain, perHour, setPolicy } from '../../../support/keys.ts'
import { claim, claimOne, complete, definition, put, sendAck } from '../../../support/protocol.ts'
import { open } from '../../../support/redis/opening.ts'
import { miscounts } from '../../../support/redis/stage.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { keyed } from '../../../support/suites/codec/workload.ts'

const NAMESPACE = 'sequences'
let clock: ServerClock
let server: RedisServer
let healthy: Backend

beforeAll(async () => {
  clock = await ServerClock.make()
  server = await RedisServer.start({ env: clock.env })
  // Every test runs with only the documented permissions.
  await server.command('ACL', 'SETUSER', 'app', 'on', '>secret', ...aclRules(NAMESPACE, redisCommands()).split(' '))
})
beforeEach(async () => {
  clock.set(0)
  await server.command('FLUSHALL')
  healthy = (await startProcess()).backend
})
afterAll(() => server.stop().then(() => clock.remove()))

/** Simulates a process whose timers the test fires. `beforeScript` can delay or fail each of its scripts. */
async function startProcess(beforeScript: (name: string, keys: string) => unknown = () => {}) {
  const servers = await open(`redis://app:secret@127.0.0.1:${server.port}`)
  const run = servers.run.bind(servers)
  servers.run = async (script, keys, args) => {
    await beforeScript(script.name, keys.join())
    return run(script, keys, args)
  }
  const [warn, ready, set] = [vi.fn(), vi.fn(), vi.fn((_callback: () => void) => null)]
  const queues = { listFor: () => null, ready, workRemains: vi.fn(), wakeOthers: vi.fn(), soon: vi.fn() }
  const options = { clock: systemClock, timers: { ...systemTimers, set }, queues, warn, onFinished: vi.fn() }
  const { handlers } = new RedisStore(new RedisSession(servers, NAMESPACE), options)
  const backend = { call: (type, request) => handlers[type](request as never) } as Backend
  return { backend, warn, ready, fireLastTimer: () => set.mock.lastCall?.[0]() }
}

function unavailable(): never {
  throw new HoldfastError('STORE_UNAVAILABLE', 'unavailable', { details: { outcome: 'notDone' } })
}

const keyOf = (role: string, queue = 'default') => new QueueKeys(NAMESPACE, queue).key(role)
const localOf = ({ id }: { id: string }) => id.slice(id.indexOf('/') + 1)
const sequenced = (count: number, queue = 'default') =>
  Array.from({ length: count }, () => definition({ queue, sequence: 'k' }))
const members = async (queue = 'default') => (await healthy.call('sequence.get', { queue, key: 'k', limit: 999 })).ids
const reap = () => healthy.call('lease.reap', { decisions: [], limit: 1 })

/** Removes the jobs of the sequence, so that only a receipt can stop a duplicate. Returns their ids. */
async function consume(queue: string): Promise<readonly string[]> {
  const ids = await members(queue)
  await healthy.call('job.remove', { ids })
  return ids
}

async function completion(jobs: readonly JobDefinition[], entity: EntityWrite | null = null): Promise<Ack> {
  await put(healthy)
  return { ...complete(await claimOne(healthy)), retentionMs: 0, effects: { entity, jobs } } as Ack
}

describe('a numbered enqueue that takes several scripts', () => {
  const request = { jobs: sequenced(2 * BATCH.enqueueJobs + 1), order: { sender: 'sender01', firstNumber: 1 } }

  it('stops at a failure, and its resend stores only the rest', async () => {
    let calls = 0
    const { backend } = await startProcess((name) => name === 'job_enqueue' && ++calls === 2 && unavailable())
    await expect(backend.call('job.enqueue', request)).rejects.toMatchObject({ details: { outcome: 'unknown' } })
    const first = await consume('default')
    await backend.call('job.enqueue', request)
    expect([...first, ...(await members())]).toEqual(idsOf(request.jobs))
    expect(await miscounts(server, NAMESPACE)).toEqual([])
  })

  it('stops at a refusal, even if the rate limit would admit a later job', async () => {
    await setPolicy(healthy, { enqueueRate: perHour(1) })
    let calls = 0
    const { backend } = await startProcess((name) => name === 'job_enqueue' && clock.set(2 * HOUR * calls++))
    const { results } = await backend.call('job.enqueue', request)
    expect(results).toMatchObject(request.jobs.map(({ id }, index) => ({ id, outcome: index ? 'refused' : 'created' })))
  })
})

it('releases the right jobs when one call completes heads whose successors have changed', async () => {
  const round = () => [...'01234'].map((sequence) => definition({ sequence }))
  const [heads, seconds, thirds] = [round(), round(), round()]
  await healthy.call('job.enqueue', { jobs: [...heads, ...seconds, ...thirds] })
  const [untouched, edited = '', cancelled = '', ...removed] = idsOf(seconds)
  await healthy.call('job.edit', { id: edited, priority: 5 })
  await healthy.call('job.cancel', { ids: [cancelled], force: false, retentionMs: null })
  await healthy.call('job.remove', { ids: removed })
  await healthy.call('job.enqueue', { jobs: seconds.slice(-1) })
  const acks = (await claim(healthy, { limit: 99 })).map((job) => complete(job))
  await healthy.call('job.ackAndClaim', { acks, claims: [], resend: false })
  expect(await miscounts(server, NAMESPACE)).toEqual([])
  expect(idsOf(await claim(healthy, { limit: 99 }))).toEqual([edited, untouched, ...idsOf(thirds.slice(2))])
})

describe('the relay', () => {
  const STEPS = ['outbox_read', 'job_enqueue', 'outbox_trim']

  it.each(STEPS)('delivers each job once, days after a crash before %s', async (step) => {
    const jobs = sequenced(BATCH.enqueueJobs + 20, 'far')
    const { backend, warn } = await startProcess((name) => name === step && unavailable())
    expect(await sendAck(backend, await completion(jobs))).toBe('applied')
    expect(warn.mock.calls).toMatchObject([[{ code: 'RELAY_DELAYED', target: 'far' }, expect.any(String)]])
    const early = await consume('far')
    clock.set(100 * HOUR)
    await maintain(healthy)
    await reap()
    expect([...early, ...(await members('far'))]).toEqual(idsOf(jobs))
    expect([await server.command('EXISTS', keyOf('outbox')), await miscounts(server, NAMESPACE)]).toEqual([0, []])
  })

  it.each(STEPS)('neither repeats nor loses jobs after it was frozen before %s', async (step) => {
    const jobs = sequenced(3, 'far')
    const resumes: ((value?: unknown) => void)[] = []
    const frozen = await startProcess((name) => name === step && new Promise((resume) => resumes.push(resume)))
    const crashing = await startProcess((name) => name === 'outbox_read' && unavailable())
    const acked = sendAck(frozen.backend, await completion(jobs.slice(0, 1)))
    await eventually(() => resumes.length > 0, 'a frozen relay')
    await sendAck(healthy, await completion(jobs.slice(1, 2)))
    const early = await consume('far')
    await sendAck(crashing.backend, await completion(jobs.slice(2)))
    resumes[0]?.()
    await acked
    await reap()
    expect([...early, ...(await members('far'))]).toEqual(idsOf(jobs))
  })

  describe('of a process that died after its ack', () => {
    const metadata = { $holdfast: { entity: { key: 'k', message: 'add', version: 1 } } }
    const message = (queue: string) => definition({ queue, sequence: 'k', metadata })

    async function leaveInOutbox(queue: string): Promise<JobDefinition> {
      const job = message(queue)
      const { backend } = await startProcess((name) => name === 'outbox_read' && unavailable())
      await sendAck(backend, await completion([job]))
      return job
    }

    it.each(['far', 'default'])('is not overtaken by a client that sends to %s', async (queue) => {
      // This client has read the list of outboxes before the source was in it.
      const first = message(queue)
      await healthy.call('job.enqueue', { jobs: [first] })
      await consume(queue)
      const jobs = [await leaveInOutbox(queue), message(queue)]
      await healthy.call('job.enqueue', { jobs: jobs.slice(1) })
      await reap()
      expect(await members(queue)).toEqual(idsOf(jobs))
    })

    it('creates demand for a worker until its jobs are delivered', async () => {
      await leaveInOutbox('far')
      const { backend } = await startProcess(() => false)
      const handoffs = async () => (await backend.call('queue.demand', { queues: [], rateLimited: [] })).handoffs
      expect(await handoffs()).toEqual(['default'])
      await reap()
      expect(await handoffs()).toEqual([])
    })

    it('is not overtaken by an entity in a third queue', async () => {
      const jobs = [await leaveInOutbox('far'), message('far')]
      await put(healthy, { queue: 'third' })
      const ack = complete(await claimOne(healthy, { queues: ['third'] }))
      await sendAck(healthy, { ...ack, effects: { entity: null, jobs: jobs.slice(1) } } as Ack)
      await reap()
      expect(await members('far')).toEqual(idsOf(jobs))
    })

    it('fails a later send that cannot relay it, but no other job', async () => {
      await leaveInOutbox('far')
      const { backend } = await startProcess((name) => name === 'outbox_read' && unavailable())
      const sent = backend.call('job.enqueue', { jobs: [message('far')] })
      await expect(sent).rejects.toMatchObject({ details: { outcome: 'notDone' } })
      const jobs = sequenced(1, 'far')
      await backend.call('job.enqueue', { jobs })
      expect(await members('far')).toEqual(idsOf(jobs))
    })
  })

  it('leaves no undelivered job with a key that has been re-encrypted', async () => {
    const jobs = sequenced(40, 'far').map((job) => ({ ...job, payload: wrapPayload('1', keyed(1).codec) }))
    const { backend } = await startProcess((name) => /outbox_read|job_add|job_enqueue/.test(name) && unavailable())
    await sendAck(backend, await completion(jobs.slice(1)))
    const tick = { id: 's', from: null, to: { revision: 'r', checkAt: null, body: '' }, jobs: jobs.slice(0, 1) }
    await backend.call('schedule.change', { changes: [tick] })
    const hf = await connect(server.url, { namespace: NAMESPACE, ...keyed(1, 2) })
    onTestFinished(() => hf.close())
    expect([await members('far'), (await hf.reencrypt('k1', { dryRun: true })).remaining]).toEqual([[], 40])
    expect(await hf.reencrypt('k1')).toMatchObject({ reencrypted: 40, remaining: 0 })
    expect((await hf.reencrypt('k2', { dryRun: true })).remaining).toBe(40)
  })

  it('serves other targets while one is unavailable, and retries that one', async () => {
    let isDown = true
    const source = await startProcess((_name, keys) => isDown && keys.includes(':far}') && unavailable())
    const [far, other] = [sequenced(1, 'far'), sequenced(1, 'far-2')]
    await sendAck(source.backend, await completion([...far, ...other]))
    expect([await members('far'), await members('far-2')]).toEqual([[], idsOf(other)])
    isDown = false
    source.fireLastTimer()
    await eventually(async () => (await members('far')).length === 1, 'the retry')
  })

  it('lets the ack return while the target does not reply', async () => {
    const hang = vi.fn(() => new Promise(() => {}))
    const source = await startProcess((name) => name === 'job_enqueue' && hang())
    const acked = sendAck(source.backend, await completion(sequenced(1, 'far')))
    await eventually(() => hang.mock.calls.length > 0, 'the relay')
    source.fireLastTimer()
    expect(await acked).toBe('applied')
    expect(await sendAck(source.backend, await completion(sequenced(1, 'far')))).toBe('applied')
  })

  it('delivers after the source has lost its counter, and after its clock was set back', async () => {
    const jobs = sequenced(3, 'far')
    await sendAck(healthy, await completion(jobs.slice(0, 1)))
    await server.command('DEL', keyOf('meta'))
    clock.set(HOUR)
    await sendAck(healthy, await completion(jobs.slice(1, 2)))
    clock.set(0)
    await sendAck(healthy, await completion(jobs.slice(2)))
    expect(await members('far')).toEqual(idsOf(jobs))
  })

  it('continues when memory is full, while clients cannot enqueue', async () => {
    const jobs = sequenced(2, 'far')
    const ack = await completion(jobs, { name: 'cart', key: 'k', content: { header: '{}', state: '1' } })
    await server.command('CONFIG', 'SET', 'maxmemory', '1')
    onTestFinished(async () => void (await server.command('CONFIG', 'SET', 'maxmemory', '0')))
    await expect(put(healthy, { sequence: 'k' })).rejects.toMatchObject({ code: 'STORE_FULL' })
    expect([await sendAck(healthy, ack), await members('far')]).toEqual(['applied', idsOf(jobs)])
    const { entities } = await healthy.call('entity.get', { queries: [{ queue: 'default', name: 'cart', key: 'k' }] })
    expect(entities).toMatchObject([{ state: '1' }])
  })
})

describe('maintenance', () => {
  it('lists the jobs that an older release has enqueued, before and after it indexes them', async () => {
    const jobs = Array.from({ length: BATCH.sequences + 5 }, (_, index) => definition({ sequence: `é${index % 2}` }))
    await healthy.call('job.enqueue', { jobs })
    await healthy.call('job.cancel', { ids: idsOf(jobs.slice(0, 9)), force: false, retentionMs: null })
    await server.command('DEL', keyOf('sequence_history'))
    await server.command('HSET', keyOf('meta'), 'has_sequences', 1)
    const query = { queue: 'default', states: null, type: null, limit: 500, cursor: null, sequenceHint: 'é0' }
    const list = async () => idsOf((await healthy.call('job.list', { ...query, isOldestFirst: true })).jobs)
    for (let step = 0; step < 3; step += 1) {
      expect(await list()).toEqual(idsOf(jobs))
      await maintain(healthy)
    }
    expect(await list()).toEqual(idsOf(jobs.filter(({ sequence }) => sequence === 'é0')))
    await healthy.call('job.remove', { ids: idsOf(jobs) })
    expect(await server.command('EXISTS', keyOf('sequence_history'), keyOf('sequence_positions'))).toBe(0)
  })

  it('repairs, page by page, the sequences whose jobs an older release has finished', async () => {
    const round = () => Array.from({ length: BATCH.sequences + 5 }, (_, key) => definition({ sequence: `${key}` }))
    const [heads, middles, lasts] = [round(), round(), round()]
    await healthy.call('job.enqueue', { jobs: [...heads, ...middles, ...lasts] })
    // Without this field, the scripts ignore sequences as an older release does.
    await server.command('HDEL', keyOf('meta'), 'has_sequences')
    await healthy.call('job.cancel', { ids: idsOf(heads), force: false, retentionMs: null })
    await healthy.call('job.remove', { ids: idsOf(middles) })
    await server.command('HSET', keyOf('meta'), 'has_sequences', 1)
    const { backend, ready } = await startProcess()
    for (let rounds = 1; (await maintain(backend)).more; rounds += 1) expect(rounds).toBeLessThan(9)
    expect(ready).toHaveBeenCalledWith('default')
    expect(idsOf(await claim(healthy, { limit: 999 })).toSorted()).toEqual(idsOf(lasts))
    expect(await miscounts(server, NAMESPACE)).toEqual([])
  })

  it('keeps a sequence blocked while its head runs, even if the head is deleted by hand', async () => {
    const jobs = sequenced(3)
    await healthy.call('job.enqueue', { jobs })
    const head = await claimOne(healthy)
    await maintain(healthy)
    expect(await claim(healthy)).toEqual([])
    await server.command('HDEL', keyOf('defs'), ...jobs.slice(0, 2).map(localOf))
    await maintain(healthy)
    expect(await claim(healthy)).toEqual([])
    const { backend, ready } = await startProcess()
    expect(await sendAck(backend, { ...complete(head), retentionMs: 0 })).toBe('applied')
    expect(ready).toHaveBeenCalledWith('default')
    await maintain(healthy)
    const last = await claimOne(healthy, { limit: 9 })
    expect([await members(), await server.command('HKEYS', keyOf('run'))]).toEqual([[jobs[2]?.id], [localOf(last)]])
  })

  it('deletes old receipts, and then the idle queue', async () => {
    await healthy.call('job.enqueue', { jobs: sequenced(2), order: { sender: 'sender01', firstNumber: 1 } })
    await consume('default')
    clock.set(100 * HOUR)
    await maintain(healthy)
    expect(await server.command('KEYS', keyOf('*'))).toEqual([])
  })
})
