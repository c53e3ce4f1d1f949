/** Stages incidents and a healthy fleet in virtual time, and reads their findings from a process without workers. */
import { defineJob, HoldfastError, handle, handleBatch, retry } from 'holdfast'
import { encryption } from 'holdfast/encryption'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Admission } from '#dist/src/actors/features/admission/admission.js'
import { readFullHealth } from '#dist/src/client/full-health.js'
import { queuesHeadline } from '../../../src/dashboard/ui/queue-state.ts'
import { announce, claimOne, heartbeatOf } from '../../support/protocol.ts'
import { stage } from './stage.ts'

const [task, mail] = [defineJob('task'), defineJob('mail')]
const codecOf = (id: string) => encryption({ current: id, keys: { [id]: Buffer.alloc(32, id).toString('base64') } })

it('finds nothing in ten minutes of a busy fleet with limits, priorities and delays', async () => {
  const { hf, connect, sleep, done, findings, add, pass } = await stage({ topics: { topic: { partitions: 2 } } })
  const keyed = (index: number) => ({ concurrencyKey: `key-${index % 2}` })
  const slowRate = { limit: 1, per: '3m', burst: 1 }
  const scenes = {
    rate: { policy: { rate: slowRate } },
    limit: { policy: { maxInFlight: 1 } },
    key: { policy: { maxPerKey: 1 }, options: keyed },
    keyRate: { policy: { ratePerKey: slowRate }, options: keyed },
    fair: { policy: { fair: true, maxInFlight: 2 }, options: keyed },
    sequence: { options: () => ({ sequence: 'one' }) },
    topic: { options: (index: number) => ({ topic: 'topic', key: `key-${index % 3}` }) },
    priority: { policy: { maxInFlight: 1 }, options: (index: number) => ({ priority: index % 3 }) },
    delay: { options: (index: number) => ({ delay: index * 60_000 }) },
    concurrency: { limits: { concurrency: 1 } },
  }
  const [batch, gpu] = ['batch', 'gpu'].map((queue) => defineJob(queue, { queue }))
  const handlers = [
    handleBatch(batch, (jobs) => sleep(100_000).then(() => jobs.forEach((job) => void job.complete())), {
      size: 4,
      maxWait: '30s',
      concurrency: 1,
    }),
    handle(gpu, () => sleep(200_000), { needs: { gpu: 1 } }),
  ]
  for (const job of [batch, gpu]) await add(job, 70)
  for (const [queue, { policy, options, limits }] of Object.entries(scenes)) {
    if (policy) await done(hf.setPolicy(queue, policy))
    for (const ms of [20_000, 200_000]) {
      const job = defineJob(`${queue}-${ms}`, { queue })
      handlers.push(handle(job, () => sleep(ms), limits))
      await add(job, 15, options)
    }
  }
  for (const id of ['a', 'b'])
    await done((await connect()).hf.worker({ id, handlers, concurrency: 40, resources: { gpu: 1 } }))
  for (let ms = 16_000; ms < 616_000; ms += 16_000) {
    await pass(16_000)
    expect([...(await findings()), ...(await hf.health()).warnings], `after ${ms} ms`).toEqual([])
  }
  for (const { id } of (await hf.list({ state: 'queued', limit: 500 })).jobs)
    expect((await hf.explain(id))?.warnings, id).toBeUndefined()
  const { counts, queues } = await hf.stats()
  expect(counts.completed).toBeGreaterThan(150)
  expect(queues.filter(({ oldestReadyMs }) => (oldestReadyMs ?? 0) > 500_000).length).toBeGreaterThan(7)
})

it('gives explain and the overview the same warning about a wait without a reason', async () => {
  const { hf, store, findings, add, pass } = await stage()
  const [{ id }] = await add(task, 1)
  await pass(120_000)
  await announce(store, [heartbeatOf('a')])
  const expected = [
    { kind: 'jobs_stalled', text: 'task has waited 2 min for no known reason, although a could start it' },
  ]
  expect([await findings(), (await hf.explain(id))?.warnings]).toMatchObject([expected, expected])
})

it.each([
  ['with a key', { maxPerKey: 1 }, { concurrencyKey: 'a' }],
  ['in a fair queue', { fair: true }, { concurrencyKey: 'a' }],
  ['in a topic', null, { topic: 'topic', key: 'a' }],
  ['that is overdue', null, { delay: 1_000 }],
  ['that a claim has skipped', null, {}],
])('warns in explain and the overview about a stalled job %s', async (_, policy, options) => {
  const { hf, store, done, findings, add, pass } = await stage({ topics: { topic: { partitions: 1 } } })
  if (policy) await done(hf.setPolicy('default', policy))
  await add(task, 1, () => ({ delay: '1d' }))
  const [{ id }] = await add(task, 1, () => options)
  await add(mail, 1)
  await done(hf.runUntilEmpty({ handlers: [handle(mail, () => {})] }))
  await pass(180_000)
  await announce(store, [heartbeatOf('a', { queues: ['default', 'topic'] })])
  expect((await hf.explain(id))?.warnings).toMatchObject([{ kind: 'jobs_stalled' }])
  expect(await findings()).toContainEqual(expect.objectContaining({ jobId: id }))
})

it.each([false, true])('finds nothing while a batch fills (byKey: %s)', async (byKey) => {
  const { hf, connect, done, findings, add, pass } = await stage()
  const handlers = [handleBatch(task, () => {}, { size: 100, maxWait: '10m', byKey })]
  await done((await connect()).hf.worker({ handlers }))
  const [{ id }] = await add(task, 3, () => ({ concurrencyKey: 'a' }))
  await pass(180_000)
  expect([await findings(), (await hf.explain(id))?.warnings]).toEqual([[], undefined])
})

it('finds only the stalled queue behind sixty backlogs that wait for their limits', async () => {
  const { hf, store, connect, sleep, done, findings, add, pass } = await stage()
  const queues = Array.from({ length: 60 }, (_, index) => `tenant-${index}`)
  for (const queue of queues) await done(hf.setPolicy(queue, { maxInFlight: 1 }))
  await add(task, 120, (index) => ({ queue: queues[index % 60] }))
  await done((await connect()).hf.worker({ queues, concurrency: 100, handlers: [handle(task, () => sleep(250_000))] }))
  await pass(1_000)
  await add(task, 1)
  await pass(70_000)
  await announce(store, [heartbeatOf('a')])
  expect(await findings()).toMatchObject([{ kind: 'jobs_stalled', queue: 'default' }])
})

it('rereads a large fleet early only for a change or the Workers page', async () => {
  const { link, store, get, pass } = await stage()
  const fleet = Array.from({ length: 500 }, (_, index) => heartbeatOf(`worker-${index}`))
  const lists = async (path = 'overview'): Promise<boolean> => {
    await pass(5_000)
    await announce(store, fleet)
    link.calls.length = 0
    await get(path)
    return link.calls.includes('worker.list')
  }
  for (const expected of [true, true, false, false, false, false, true, false]) expect(await lists()).toBe(expected)
  fleet.push(heartbeatOf('new'))
  expect([await lists(), await lists(), await lists('workers')]).toEqual([true, false, true])
})

it('does not take an attempt that has run for hours as progress', async () => {
  const { store, findings, add, pass } = await stage()
  await add(task, 2)
  await claimOne(store, { leaseMs: 10_000_000 })
  await pass(7_200_000)
  await announce(store, [heartbeatOf('a')])
  expect(await findings()).toMatchObject([{ kind: 'jobs_stalled' }])
})

it('reports a hanging handler after an hour', async () => {
  const { store, findings, add, pass } = await stage()
  await add(task, 1)
  const after = async (ms: number) => {
    await pass(ms)
    await announce(store, [
      heartbeatOf('a', {
        limitedHandlers: [{ type: 'task', running: 1, concurrency: 1, shortage: { resource: null } }],
        types: ['task', 'mail'],
      }),
    ])
    return findings()
  }
  expect(await after(3_500_000)).toEqual([])
  expect(await after(200_000)).toMatchObject([{ kind: 'jobs_stalled', text: expect.stringContaining('no capacity') }])
})

it.each([
  ['no timeout', {}, [{ kind: 'jobs_hanging', text: expect.stringContaining('task has run for 6 min on a') }]],
  ['a timeout', { timeout: '1h' }, []],
])('suspects a hang only in the first slow attempt without a timeout: %s', async (_, options, expected) => {
  const { connect, sleep, done, findings, add, pass } = await stage()
  await add(task, 3, () => options)
  await done((await connect()).hf.worker({ id: 'a', concurrency: 1, handlers: [handle(task, () => sleep(450_000))] }))
  await pass(360_000)
  expect(await findings()).toMatchObject(expected)
  await pass(500_000)
  expect(await findings()).toEqual([])
})

it('reports a rate limit with days of backlog, until it is raised', async () => {
  const { hf, connect, done, findings, add, pass } = await stage()
  await done(hf.setPolicy('default', { rate: { limit: 5, per: '1d' } }))
  await add(task, 40)
  await done((await connect()).hf.worker({ handlers: [handle(task, () => {})] }))
  await pass(70_000)
  const text = 'the backlog will take 7 d or more at the rate limit of 5 per 24 h; the next job can start in 24 h'
  expect(await findings()).toMatchObject([{ kind: 'rate_backlog', text }])
  await done(hf.setPolicy('default', { rate: { limit: 5, per: '1m' } }))
  await pass(20_000)
  expect(await findings()).toEqual([])
})

it('reports a few jobs that wait for a daily quota, although a steady refill would start them soon', async () => {
  const { hf, connect, done, findings, add, pass } = await stage()
  await done(hf.setPolicy('default', { rate: { limit: 50, per: '1d' } }))
  await add(task, 52)
  await done((await connect()).hf.worker({ handlers: [handle(task, () => {})] }))
  await pass(70_000)
  expect(await findings()).toMatchObject([{ kind: 'rate_backlog', text: expect.stringContaining('take 24 h') }])
})

async function stageOutage(options: object) {
  const staged = await stage()
  const job = defineJob('entry', options)
  const outage = { isOver: false }
  const [{ id }] = await staged.add(job, 10)
  const handler = handle(job, () => {
    if (!outage.isOver) throw new Error('unavailable')
  })
  await staged.done((await staged.connect()).hf.worker({ handlers: [handler] }))
  await staged.pass(70_000)
  return { ...staged, id, outage }
}

it.each([
  ['replay', retry.none(), 'a dead letter'],
  ['retryNow', retry.fixed(2, '6h'), 'retries in 6 h'],
] as const)('reports a blocked sequence without its key, until a %s', async (repair, policy, cause) => {
  const { hf, id, outage, done, findings, pass } = await stageOutage({
    sequence: () => 'secret',
    holdSequence: true,
    retry: policy,
  })
  const [first] = await findings()
  expect(first).toMatchObject({ kind: 'sequence_blocked', jobId: id, text: expect.stringContaining(cause) })
  expect(first.text).not.toContain('secret')
  outage.isOver = true
  await done<unknown>(hf[repair](id))
  await pass(70_000)
  expect(await findings()).toEqual([])
})

it('links a failing queue to its retries, and clears the finding once they have completed', async () => {
  const { outage, findings, pass } = await stageOutage({ retry: retry.fixed(9, '30s') })
  expect(await findings()).toMatchObject([
    { kind: 'failing', acts: [{ to: '/jobs?state=retry_wait&queue=default' }, {}] },
  ])
  expect((await findings())[0].text).toContain('unavailable')
  expect((await findings({ redact: () => null }))[0].text).not.toContain('unavailable')
  outage.isOver = true
  await pass(130_000)
  expect(await findings()).toEqual([])
})

it('reports a type that keeps failing beside a busier one, until it completes', async () => {
  const { hf, outage, add, done, findings, pass } = await stageOutage({ retry: retry.fixed(2, '2m') })
  await add(mail, 30)
  await done(hf.runUntilEmpty({ handlers: [handle(mail, () => {})] }))
  await pass(20_000)
  expect(await findings()).toMatchObject([{ text: expect.stringContaining('all recent attempts of entry failed') }])
  outage.isOver = true
  await pass(60_000)
  expect(await findings()).toEqual([])
})

it('does not suspect a hang in the job of a dead worker', async () => {
  const { store, findings, add, pass } = await stage()
  await add(task, 2)
  await claimOne(store)
  await pass(400_000)
  expect(await findings()).toMatchObject([{ kind: 'lease_expired' }, { kind: 'no_worker' }])
})

it('shows a blocked event loop to another process for a minute, and leaves that process ready', async () => {
  const { hf, connect, done, findings, pass } = await stage()
  const worker = await connect()
  await done(worker.hf.worker({ id: 'a', handlers: [handle(task, () => {})] }))
  await pass(1_000)
  worker.process.pause()
  await pass(12_000)
  worker.process.resume()
  await pass(6_000)
  const expected = [{ kind: 'worker_problem', subject: 'a', text: expect.stringContaining('event loop blocked') }]
  expect(await findings()).toMatchObject(expected)
  expect(await hf.health()).toMatchObject({ ok: true, warnings: expected })
  await pass(65_000)
  expect([...(await findings()), ...(await hf.health()).warnings]).toEqual([])
})

it('reports a load that hangs, until it ends', async () => {
  const { hf, connect, done, findings, add, pass } = await stage()
  const status = vi.spyOn(Admission.prototype, 'handlerStatus')
  onTestFinished(() => status.mockRestore())
  const handler = handle(task, () => {}, { concurrency: 1 })
  await done((await connect()).hf.worker({ id: 'a', handlers: [handler] }))
  await pass(1_000)
  let finishLoad = (): void => {}
  const model = {
    ...{ footprint: null, limit: 1, loadMs: 0, loadedCount: 0, pendingCount: 0, pinCount: 0, pin: () => {} },
    async addCopy() {
      model.pendingCount = 1
      await new Promise<void>((resolve) => (finishLoad = resolve))
      Object.assign(model, { pendingCount: 0, loadedCount: 1 })
      return null
    },
  }
  status.mock.contexts[0].setModels(new Map([[handler, model]]))
  const [{ id }] = await add(task, 1)
  await pass(50_000)
  expect(await findings()).toEqual([])
  await pass(30_000)
  expect(await findings()).toMatchObject([{ subject: 'a', text: expect.stringContaining('has been loading') }])
  expect((await hf.explain(id))?.blockers[0]).toMatchObject({ problem: { kind: 'load_slow' } })
  finishLoad()
  await pass(20_000)
  expect(await findings()).toEqual([])
})

it('encrypts and redacts the error of a worker that cannot claim, until it can', async () => {
  const { hf, store, connect, done, get, findings, add, pass } = await stage({ codec: codecOf('a') })
  const worker = await connect()
  await done(worker.hf.worker({ handlers: [handle(task, () => {})] }))
  worker.link.before = (type) =>
    type === 'job.ackAndClaim' && Promise.reject(new HoldfastError('STORE_DENIED', 'a secret'))
  await pass(1_000)
  const [{ id }] = await add(task, 1)
  await pass(90_000)
  expect(await findings()).toMatchObject([{ kind: 'worker_problem' }, { kind: 'jobs_stalled', level: 'bad' }])
  for (const path of ['overview', 'queues', 'queues/default', 'workers', `jobs/${id}`]) {
    expect(JSON.stringify(await get(path)), path).toContain('a secret')
    for (const options of [{ redact: () => null }, { authorize: () => ({ queues: ['default'] }) }]) {
      const text = JSON.stringify(await get(path, options))
      expect([text.includes('health check'), text.includes('secret')], path).toEqual([true, false])
    }
  }
  expect(JSON.stringify(await store.call('worker.list', { forgetAfterMs: 1e5, limit: 1 }))).not.toContain('secret')
  expect((await (await connect({ codec: undefined })).hf.health()).warnings[0]?.text).toContain('[encrypted]')
  worker.link.before = () => null
  await pass(40_000)
  expect([...(await findings()), ...(await hf.health()).warnings]).toEqual([])
})

it('keeps a heartbeat small if many job types have a problem', async () => {
  const { hf, connect, done, add, pass } = await stage({ codec: codecOf('a') })
  const jobs = Array.from({ length: 50 }, (_, index) => defineJob(`type-${index}`))
  for (const job of jobs) await add(job, 1)
  await done((await connect({ codec: undefined })).hf.worker({ handlers: jobs.map((job) => handle(job, () => {})) }))
  await pass(6_000)
  const [{ problems }] = await hf.workers()
  expect(problems?.[0]).toMatchObject({ kind: 'missing_key' })
  expect(JSON.stringify(problems).length).toBeLessThanOrEqual(2_048)
})

it.each(['queue.skipped', 'job.position', 'key.list', 'store.series', 'entity.kinds', 'worker.list'])(
  'is not green while %s fails',
  async (failing) => {
    const { hf, link, connect, sleep, done, findings, add, pass } = await stage()
    await done(hf.setPolicy('default', { maxInFlight: 1 }))
    await add(task, 2)
    await done((await connect()).hf.worker({ handlers: [handle(task, () => sleep(250_000))] }))
    expect(await findings()).toEqual([])
    link.before = (type) => type === failing && Promise.reject(new Error('refused'))
    await pass(70_000)
    expect(await findings({ authorize: () => ({ queues: ['default'] }) })).toMatchObject([{ kind: 'store_unchecked' }])
    link.before = () => null
    await pass(3_000)
    expect(await findings()).toEqual([])
  },
)

it('names a check that is still running, and a read that explain or health() could not make', async () => {
  const { hf, link, get, add } = await stage()
  const [{ id }] = await add(task, 1)
  link.before = (type) => type === 'entity.kinds' && new Promise(() => {})
  expect((await get('overview')).pendingChecks).toEqual(['machines'])
  const { queues, pendingChecks } = await get('queues')
  expect([pendingChecks, queuesHeadline(queues, [], true)]).toEqual([['machines'], 'Not checked yet'])
  expect(queuesHeadline(queues, [{ kind: 'store_unchecked', subject: 'Store' }])).toBe('Store needs attention')
  link.before = (type) => type.startsWith('worker.') && Promise.reject(new Error('refused'))
  const warnings = [{ kind: 'store_unchecked' }]
  expect([await hf.explain(id), await hf.health()]).toMatchObject([{ warnings }, { ok: true, warnings }])
})

it('lets doctor wait for a store that is too slow for a probe', async () => {
  const { hf, link, sleep, done } = await stage()
  link.before = () => sleep(5 * 700)
  expect(await done(readFullHealth(hf))).toMatchObject({ store: { ok: true }, warnings: [] })
})

it('makes the same calls for any backlog and fleet, and lists no workers for a probe', async () => {
  const callsFor = async (size: number) => {
    const { hf, link, store, findings, add, pass } = await stage()
    for (const job of [task, mail]) await add(job, size)
    await pass(120_000)
    await announce(
      store,
      Array.from({ length: size }, (_, index) => heartbeatOf(`worker-${index}`)),
    )
    link.calls.length = 0
    await hf.health()
    expect(link.calls).not.toContain('worker.list')
    expect(await findings()).toMatchObject([{ kind: 'jobs_stalled' }])
    return link.calls.sort()
  }
  expect(await callsFor(450)).toEqual(await callsFor(2))
})
