/** `job --graph`, `enqueue --after` and `replay --children` on an in-memory store. */
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished, vi } from 'vitest'
import { runInProcess } from '../../support/cli.ts'
import { silent } from '../../support/silent.ts'

const url = 'memory:tree'
const holdfast = (...args: string[]) => runInProcess(args, { HOLDFAST_URL: url })

it('shows the parents and children of a job, and replays it with its descendants', async () => {
  const hf = await connect(url, { logger: silent })
  const requests = [
    { job: 'fetch', input: 1, as: 'a' },
    { job: 'resize', input: 2, as: 'b', options: { after: 'a' } },
    { job: 'resize', input: 3, as: 'c', options: { after: 'a' } },
  ]
  const [a = '', b = '', c = ''] = (await hf.enqueueMany(requests)).map(({ id }) => id)
  const after = ['--after', `${b.slice(-8)},${c}`]
  const { stdout: id } = await holdfast('enqueue', 'publish', '4', ...after, '--on-parent-failure', 'cancel')
  const last = id.trim()
  const { stdout: tree } = await holdfast('job', b, '--graph')
  expect(tree.split('\n')).toEqual([
    `after ${a}  fetch  queued`,
    `${b}  resize  waiting`,
    `└─ ${last}  publish  waiting`,
    '',
  ])
  const { stdout: whole } = await holdfast('job', a, '--graph')
  expect(whole).toContain(`├─ ${b}  resize  waiting\n│  └─ ${last}  publish  waiting\n└─ ${c}  resize  waiting\n`)
  expect(JSON.parse((await holdfast('job', a, '--graph', '--json')).stdout)).toMatchObject({
    id: a,
    state: 'queued',
    parents: [],
    more: 0,
    children: [{ id: b, children: [{ id: last }] }, { id: c }],
  })
  await hf.cancel(a)
  await expect(hf.result(last)).rejects.toMatchObject({ code: 'JOB_CANCELLED' })
  await holdfast('replay', a, '--children')
  expect((await hf.stats()).counts).toMatchObject({ cancelled: 4, queued: 1, waiting: 3 })
  await hf.close()
})

it('dlq --replay --children runs a join of several dead letters once', async () => {
  const own = 'memory:join'
  const hf = await connect(own, { logger: silent })
  const part = defineJob<string, void>('part', { queue: 'parts' })
  const names = ['a', 'b', 'c']
  await hf.enqueueMany([
    ...names.map((as) => ({ job: part, input: as, as, options: { maxAttempts: 1 } })),
    { job: part, input: 'join', options: { after: names } },
  ])
  await hf.runUntilEmpty({ handlers: [handle(part, () => Promise.reject(new Error('unavailable')))] })
  const replay = async () =>
    JSON.parse((await runInProcess(['dlq', '--replay', '--children', '--json'], { HOLDFAST_URL: own })).stdout)
  expect(await replay()).toMatchObject({ replayed: 3, skipped: 0, failed: 0 })
  const runs: string[] = []
  await hf.runUntilEmpty({ handlers: [handle(part, (name) => void runs.push(name))] })
  expect(runs.toSorted()).toEqual([...names, 'join'])
  expect(await replay()).toMatchObject({ replayed: 0, skipped: 3 })
  expect((await hf.stats('parts')).counts).toMatchObject({ completed: 4, queued: 0, waiting: 0 })
  expect(await holdfast('dlq', '--children')).toMatchObject({ code: 2, stdout: '' })
  await hf.close()
})

it("shows the result of a schedule's last run, and replays each dead letter once", async () => {
  const hf = await connect(url, { logger: silent })
  const report = defineJob('report', { queue: 'reports' })
  await hf.schedule('nightly', report, {}, { cron: '0 3 * * *', maxAttempts: 1 })
  await hf.schedule('yearly', report, {}, { cron: '@yearly' })
  await hf.runSchedule('nightly')
  const fail = handle(report, () => Promise.reject(new Error('no paper')))
  await hf.runUntilEmpty({ handlers: [fail] })
  // The age of the run is printed in milliseconds only for a second.
  vi.useFakeTimers({ toFake: ['Date'], now: Number((await hf.list({ queue: 'reports' })).jobs[0]?.finishedAt) })
  onTestFinished(() => void vi.useRealTimers())
  const { stdout: text } = await holdfast('schedules')
  vi.useRealTimers()
  expect(text).toMatch(/nightly .* dlq \d+ ms ago/)
  expect(text).toMatch(/the last run of nightly, reports\/\w+, failed: no paper\n/)
  expect(JSON.parse((await holdfast('schedules', '--json')).stdout)).toMatchObject({
    schedules: [
      { id: 'nightly', last: { state: 'dlq', error: 'no paper' } },
      { id: 'yearly', last: null },
    ],
  })
  const replay = async (...args: string[]) => JSON.parse((await holdfast('dlq', '--replay', '--json', ...args)).stdout)
  expect(await replay('--type', 'other')).toMatchObject({ replayed: 0, skipped: 0 })
  expect(await replay('--queue', 'reports')).toMatchObject({ replayed: 1, skipped: 0, failed: 0 })
  expect(await replay()).toMatchObject({ replayed: 0, skipped: 1 })
  expect((await hf.stats('reports')).counts).toMatchObject({ dlq: 1, queued: 1 })
  expect(await holdfast('dlq', '--replay', '--limit', '5')).toMatchObject({ code: 2, stdout: '' })
  await hf.close()
})
