/** Stages jobs that hang, loop or starve in virtual time, beside healthy jobs that look like them. */
import { defineJob, handle, handleBatch, RateLimited, retry, Snooze } from 'holdfast'
import { expect, it } from 'vitest'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const MINUTE = 60_000
const [task, urgent] = [defineJob('task'), defineJob('urgent')]
const forever = () => new Promise<never>(() => {})
const snooze = () => Promise.reject(new Snooze('1m'))
const fail = () => Promise.reject(new Error('unavailable'))

async function stage(isRefused = (_request: object) => false) {
  const calls: string[] = []
  const {
    world,
    process,
    client: hf,
  } = virtualClient((store) => ({
    call(type, request) {
      calls.push(type)
      return isRefused(request) ? fail() : store.call(type, request)
    },
  }))
  const sleep = (minutes: number) => new Promise<void>((resolve) => process.set(resolve, minutes * MINUTE))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e8).then(() => work)
  const add = (job, length = 1, options = {}) =>
    done(hf.enqueueMany(Array.from({ length }, (_, input) => ({ job, input, options }))))
  const work = (handlers, concurrency = 40) => done(hf.worker({ handlers, concurrency }))
  async function findingsAfter(minutes: number) {
    await done(sleep(minutes))
    return hf.findings()
  }
  async function expectStuck(minutes: number, kind: string, jobId: string) {
    const findings = await findingsAfter(minutes)
    expect(findings).toMatchObject([{ kind, jobId, level: 'warn' }])
    const [{ text, advice }] = findings
    expect(await hf.explain(jobId)).toMatchObject({ warnings: [{ kind, text }], suggestedAction: advice })
  }
  /** Keeps the only slot busy with new jobs of a high priority. */
  async function flood(job, handlers) {
    await add(job, 2, { priority: 9 })
    await work(
      [
        handle(job, (_, ctx) =>
          sleep(0.7)
            .then(() => ctx.enqueue(job, 0, { priority: 9 }))
            .then(() => {}),
        ),
        ...handlers,
      ],
      1,
    )
  }
  return { hf, calls, sleep, done, add, work, flood, findingsAfter, expectStuck }
}

it.each([
  ['without progress', forever],
  ['after one report', (ctx) => ctx.progress(1).then(forever)],
  ['in a step', (ctx) => ctx.step('call', forever)],
  ['in the retries of a step', (ctx) => ctx.step('call', fail, { retry: retry.fixed(100, '5s') })],
])('reports a job that hangs %s', async (_, hang) => {
  const { add, work, findingsAfter, expectStuck } = await stage()
  const [{ id }] = await add(task, 2)
  await work([handle(task, (input, ctx) => input === 0 && hang(ctx))])
  expect(await findingsAfter(4)).toEqual([])
  await expectStuck(3, 'jobs_hanging', id)
})

it('reports a first attempt after an hour, or soon after its regular progress has stopped', async () => {
  const { hf, add, work, sleep, findingsAfter, expectStuck } = await stage()
  await add(urgent, 30)
  const [{ id }] = await add(task)
  const reportThenHang = async (_, ctx) => {
    for (let count = 0; count < 9; count += 1) await sleep(0.2).then(() => ctx.progress(count))
    await forever()
  }
  await work([handle(task, reportThenHang), handle(urgent, forever)])
  await expectStuck(8, 'jobs_hanging', id)
  expect(await findingsAfter(53)).toMatchObject([{ text: expect.stringContaining('also affects') }])
  const page = await hf.dashboard({ authorize: () => 'read' })(new Request('http://localhost/api/workers'))
  expect(JSON.stringify([await page.json(), await hf.workers()])).not.toContain('suspects')
})

it.each([
  ['more jobs than a heartbeat names', {}, ['jobs_hanging']],
  ['jobs with a timeout', { timeout: '1h' }, []],
])('judges the first attempts after five minutes if a backlog waits behind %s', async (_, options, expected) => {
  const { add, work, findingsAfter } = await stage()
  await add(task)
  await add(task, 50, options)
  await work([handle(task, forever)])
  expect((await findingsAfter(6)).map(({ kind }) => kind)).toEqual(expected)
})

it('reports every queue whose backlog waits behind jobs that hang, although a heartbeat names only some', async () => {
  const { hf, add, done, findingsAfter } = await stage()
  const jobs = Array.from({ length: 30 }, (_, index) => defineJob(`task-${index}`, { queue: `tenant-${index}` }))
  for (const job of jobs) await add(job)
  await done(hf.worker({ handlers: jobs.map((job) => handle(job, forever)), concurrency: jobs.length }))
  await findingsAfter(0.1)
  for (const job of jobs) await add(job)
  expect((await findingsAfter(6)).map(({ kind }) => kind)).toEqual(jobs.map(() => 'jobs_hanging'))
})

it('reports a job that hangs after a step five minutes after its start if a backlog waits behind it', async () => {
  const { add, work, sleep, findingsAfter } = await stage()
  const [{ id }] = await add(task, 2)
  await work([handle(task, (_, ctx) => ctx.step('load', () => sleep(3)).then(forever))], 1)
  expect(await findingsAfter(6)).toMatchObject([{ kind: 'jobs_hanging', jobId: id }])
})

it('reports a batch that hangs after five minutes if a backlog waits behind it', async () => {
  const { add, work, findingsAfter } = await stage()
  await add(task, 9)
  await work([handleBatch(task, forever, { size: 3, concurrency: 1 })], 3)
  expect(await findingsAfter(6)).toMatchObject([{ kind: 'jobs_hanging' }])
})

it('compares a rare job with the last completed jobs of its type', async () => {
  const { hf, add, done, work, findingsAfter, expectStuck } = await stage()
  await add(task)
  await done(hf.runUntilEmpty({ handlers: [handle(task, () => {})] }))
  await findingsAfter(300)
  const [{ id }] = await add(task)
  await work([handle(task, forever)])
  await expectStuck(6, 'jobs_hanging', id)
})

it.each([
  ['snoozes', 'jobs_postponed', snooze],
  ['snoozes after a step', 'jobs_postponed', (ctx) => ctx.step('order', () => 1).then(snooze)],
  ['snoozes with the same progress', 'jobs_postponed', (ctx) => ctx.progress('pending').then(snooze)],
])('reports a job that %s, behind a delayed job of its type', async (_, kind, run) => {
  const { add, work, findingsAfter, expectStuck } = await stage()
  await add(task, 1, { delay: '7d' })
  const [{ id }] = await add(task)
  await work([handle(task, (_input, ctx) => run(ctx))])
  expect(await findingsAfter(8)).toEqual([])
  await expectStuck(5.5, kind, id)
})

it('does not count two slow polls with the same progress as a loop', async () => {
  const { add, work, findingsAfter } = await stage()
  await add(task)
  await work([handle(task, (_, ctx) => ctx.progress('pending').then(() => Promise.reject(new Snooze('11m'))))])
  expect(await findingsAfter(25)).toEqual([])
})

it('reports a job that is always postponed before its handler starts', async () => {
  const { add, work, expectStuck } = await stage((request) => 'withProgress' in request)
  const [{ id }] = await add(task)
  await work([handle(task, (_, ctx) => ctx.progress(1).then(snooze))])
  await expectStuck(12, 'jobs_postponed', id)
})

it('reports a job that is rate limited in every run', async () => {
  const { add, work, findingsAfter } = await stage()
  await add(task)
  await work([handle(task, () => Promise.reject(new RateLimited('30s')))])
  expect((await findingsAfter(11)).map(({ kind }) => kind)).toContain('jobs_postponed')
})

it.each([
  ['jobs_retrying', fail],
  ['jobs_postponed', snooze],
])('reports %s after an hour while other jobs of the type complete', async (kind, run) => {
  const { hf, add, done, work, findingsAfter, expectStuck } = await stage()
  const { id } = await done(hf.enqueue(task, 'stuck', { retry: retry.fixed(100, '3m') }))
  await work([handle(task, (input) => input === 'stuck' && run())])
  for (let round = 0; round < 7; round += 1) {
    expect(await findingsAfter(8)).toEqual([])
    await add(task)
  }
  await expectStuck(5.5, kind, id)
})

it('reports an overtaken type and names its priority, unless the wait is expected', async () => {
  const { hf, add, done, flood, findingsAfter, expectStuck } = await stage()
  const [{ id }] = await add(task)
  await flood(urgent, [handle(task, () => {})])
  expect(await findingsAfter(9)).toEqual([])
  await expectStuck(2, 'jobs_starved', id)
  expect((await hf.explain(id))?.blockers.at(-1)?.text).toContain('at priority 0')
  await done(hf.setPolicy('default', { expectedWait: '1h' }))
  expect([await findingsAfter(0), (await hf.explain(id))?.warnings]).toEqual([[], undefined])
})

it.each([
  ['by its own type', task, { maxInFlight: null }, []],
  ['under a rate limit', urgent, { rate: { limit: 1, per: '1m', burst: 1 } }, [handle(task, () => {})]],
])('reports a job that is overtaken %s after an hour', async (_, rival, policy, handlers) => {
  const { hf, add, done, flood, findingsAfter, expectStuck } = await stage()
  await done(hf.setPolicy('default', policy))
  const [{ id }] = await add(task)
  await flood(rival, handlers)
  expect(await findingsAfter(50)).toEqual([])
  await expectStuck(11, 'jobs_starved', id)
})

it.each([
  ['the only slot', 1, null],
  ["the queue's concurrency limit", 5, 1],
])(
  'reports a prompt type behind a long job that takes %s, unless the wait is expected',
  async (_, slots, maxInFlight) => {
    const { hf, add, done, work, findingsAfter, expectStuck } = await stage()
    await done(hf.setPolicy('default', { maxInFlight }))
    await work([handle(task, forever), handle(urgent, () => {})], slots)
    await add(urgent)
    await add(task, 1, { timeout: '1d' })
    const [{ id }] = await add(urgent)
    expect(await findingsAfter(9)).toEqual([])
    await expectStuck(4, 'jobs_blocked', id)
    await done(hf.setPolicy('default', { expectedWait: '1h' }))
    expect(await findingsAfter(0)).toEqual([])
  },
)

it('finds nothing if long jobs wait for each other', async () => {
  const { add, work, sleep, findingsAfter } = await stage()
  await work([handle(task, () => sleep(20)), handle(urgent, () => {})], 1)
  await add(urgent)
  await add(task, 8, { timeout: '1h' })
  await add(task)
  for (let round = 0; round < 8; round += 1) expect(await findingsAfter(7)).toEqual([])
})

it.each([
  ['many jobs always fail', { broken: 12, failures: 99, perMinute: 20 }, ['warn jobs_retrying']],
  ['few jobs always fail', { broken: 9, failures: 99, perMinute: 20 }, []],
  ['a small share of the attempts fails', { broken: 12, failures: 99, perMinute: 80 }, []],
  ['retries succeed', { broken: 30, failures: 4, perMinute: 20 }, []],
])('judges the retries of a type that mostly completes: %s', async (_, { broken, failures, perMinute }, expected) => {
  const { hf, add, done, work, findingsAfter } = await stage()
  for (let count = 0; count < broken; count += 1)
    await done(hf.enqueue(task, 'broken', { retry: retry.fixed(20, '150s') }))
  for (let minute = 0; minute < 14; minute += 1) await add(task, perMinute, { delay: minute * MINUTE })
  await work([handle(task, (input, ctx) => input === 'broken' && ctx.attempt <= failures && fail())])
  expect(await findingsAfter(9)).toEqual([])
  expect((await findingsAfter(4)).map(({ level, kind }) => `${level} ${kind}`)).toEqual(expected)
})

it('reports a job from its third crash, during its runs and between them', async () => {
  const { add, work, sleep, findingsAfter, expectStuck } = await stage()
  const [{ id }] = await add(task, 1, { maxCrashes: 9, retry: retry.fixed(9, '30s') })
  await work([
    handle(task, () => sleep(0.5).then(() => Promise.reject(Object.assign(new Error('crashed'), { code: 'PANIC' })))),
  ])
  expect(await findingsAfter(2)).toEqual([])
  for (const minutes of [1.25, 0.5, 0.5]) await expectStuck(minutes, 'jobs_crashing', id)
})

it('reports an enqueue rate limit under lasting overload, but not after short bursts', async () => {
  const { hf, add, done, work, findingsAfter } = await stage()
  await done(hf.setPolicy('default', { enqueueRate: { limit: 10, per: '1m' } }))
  await work([handle(task, () => {})])
  const burst = async () => {
    for (let count = 0; count < 12; count += 1) await add(task).catch(() => {})
    return findingsAfter(0.5)
  }
  expect([await burst(), await findingsAfter(3), await burst()]).toEqual([[], [], []])
  for (let round = 0; round < 8; round += 1) await burst()
  expect(await burst()).toMatchObject([{ kind: 'enqueue_rejected', level: 'warn', queue: 'default' }])
  expect(await findingsAfter(1)).toEqual([])
})

it('finds nothing in long jobs, polls with progress and waiting workflows', async () => {
  const { add, work, sleep, findingsAfter } = await stage()
  const repeat = (run) => async (ctx) => {
    for (let count = 0; ; count += 1) await run(ctx, `${count}`)
  }
  const scenes = [
    [() => sleep(55)],
    [forever, { timeout: '2h' }],
    [forever, { progressTimeout: '2h' }],
    [(ctx) => ctx.step('long', forever, { timeout: '2h' })],
    [repeat((ctx) => sleep(2).then(() => ctx.progress('working')))],
    [repeat((ctx) => sleep(2).then(() => ctx.emit('token')))],
    [repeat((ctx, name) => ctx.step(name, () => sleep(2)))],
    [repeat((ctx, name) => ctx.sleep(name, '2m'))],
    [(ctx) => ctx.waitFor('approval', { timeout: '7d' })],
    [(ctx) => ctx.progress((ctx.lastProgress ?? 0) + 1).then(snooze)],
  ]
  const jobs = scenes.map(([, options], index) => defineJob(`scene-${index}`, options))
  for (const job of jobs) await add(job)
  await work(scenes.map(([run], index) => handle(jobs[index], (_, ctx) => run(ctx))))
  for (let round = 0; round < 7; round += 1) expect(await findingsAfter(10)).toEqual([])
})

it('finds nothing behind a backlog that drains between urgent jobs', async () => {
  const { add, work, sleep, findingsAfter } = await stage()
  const last = defineJob('last')
  await add(task, 60)
  await add(last)
  await work(
    [task, urgent, last].map((job) => handle(job, () => sleep(1))),
    1,
  )
  for (let round = 0; round < 15; round += 1) {
    await add(urgent, 2, { priority: 9, delay: '3m' })
    expect(await findingsAfter(4.5)).toEqual([])
  }
})

it('finds 1,000 starved types behind a numerous one with a few calls', async () => {
  const { hf, calls, add, done, flood, findingsAfter } = await stage()
  const jobs = Array.from({ length: 1_000 }, (_, index) => defineJob(`type-${index}`))
  await add(task, 3_000)
  await done(hf.enqueueMany(jobs.map((job) => ({ job, input: null }))))
  await flood(
    urgent,
    [task, ...jobs].map((job) => handle(job, () => {})),
  )
  await findingsAfter(11)
  calls.length = 0
  expect(await hf.findings()).toMatchObject([{ kind: 'jobs_starved', text: expect.stringContaining('and 995 more') }])
  expect(calls.filter((type) => type.startsWith('job.')).length).toBeLessThanOrEqual(12)
})

it('finishes a long search in the first check, and keeps its results', async () => {
  const { add, flood, findingsAfter } = await stage()
  const jobs = Array.from({ length: 10 }, (_, index) => defineJob(`type-${index}`))
  for (const job of jobs) await add(job, 200)
  await flood(
    urgent,
    jobs.map((job) => handle(job, () => {})),
  )
  for (const minutes of [11, 0, 0]) expect((await findingsAfter(minutes))[0].text).toContain('and 4 more')
})
