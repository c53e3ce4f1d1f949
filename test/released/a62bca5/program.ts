/**
 * A program written against 0.2.0 that uses what that release added. It must keep compiling and running unchanged: an edit
 * to this file is a breaking change for users.
 */
import type Database from 'better-sqlite3'
import {
  type ConsumeOptions,
  connect,
  type DashboardOptions,
  defineJob,
  type EndedJob,
  handle,
  type LanePolicyReport,
  type LaneStats,
  type ParentJob,
  type PauseOptions,
  PermanentError,
  type PurgeOptions,
  parseDuration,
  type RetentionOptions,
  retry,
  type ScheduleInfo,
  type ScheduleOptions,
  type StepOptions,
  type StepRecord,
  type TopicInfo,
  type WaitForOptions,
} from 'holdfast'
import { pino } from 'pino'
import { rehearse } from '#dist/src/testing/rehearse.js'

const STEP: StepOptions = { retry: retry.fixed(2, 1), timeout: '10s' }
const WAIT: WaitForOptions = { timeout: '1d', signal: 'approved' }
const RETENTION: RetentionOptions = { completed: '1d', lanes: { shop: { completed: { count: 100 } } } }

const logger = pino({ level: 'silent' })

const order = defineJob<{ item: string }>('order', { queue: 'shop' })
const part = defineJob<number>('part', { queue: 'shop' })
const sum = defineJob<null>('sum', { queue: 'shop' })
const entry = defineJob<{ account: string }>('entry', { topic: 'ledger', key: ({ account }) => account })

export async function runProgram(url: string, open: () => Database.Database): Promise<Record<string, unknown>> {
  const hf = await connect(url, { topics: { ledger: { partitions: 2 } }, feed: true, retention: RETENTION, logger })
  const ordering = handle(order, async ({ item }, ctx) => {
    const price = await ctx.step('price', ({ key }) => (key === '' ? 0 : item.length), STEP)
    await ctx.sleep('cool down', 1)
    return [ctx.lane, price, await ctx.waitFor<string>('approval', WAIT)]
  })
  const handlers = [
    ordering,
    handle(part, (value) => {
      if (value < 0) throw new PermanentError('negative')
      return value
    }),
    handle(sum, async (_input, ctx) => (await ctx.parents()).map(({ output }: ParentJob) => output)),
    handle(entry, async ({ account }, ctx) => (await ctx.publish('audit', 'booked', account)).offset),
  ]
  const worker = await hf.worker({ handlers, lanes: ['shop', 'ledger'] })
  const eventLanes = new Set<string>()
  worker.on('completed', ({ lane }) => eventLanes.add(lane))

  const ordered = await hf.enqueue(order, { item: 'tea' })
  await hf.signal(ordered.id, 'approved', 'ada', { key: 'once' })
  const graph = await hf.enqueueMany([
    { job: part, input: 1, as: 'one' },
    { job: part, input: 2, as: 'two' },
    { job: sum, input: null, options: { after: ['one', 'two'], onParentFailure: 'cancel' } },
  ])
  const outputs = await Promise.all([ordered.result(), graph[2]?.result()])
  const booked = await (await hf.enqueue(entry, { account: 'a' })).result()
  const dead = await hf.enqueue(part, -1)
  await dead.result().catch(() => null)
  const replayed = await (await hf.replay(dead.id, { input: 5, once: true })).result()
  const workerLanes = (await hf.workers()).map(({ lanes }) => lanes.toSorted())
  await worker.stop()

  const nightly: ScheduleOptions = { cron: '0 3 * * *', timeZone: 'Europe/Berlin', overlap: 'skip', catchUp: 'last' }
  const { outcome } = await hf.schedule('nightly', part, 1, nightly)
  await hf.pauseSchedule('nightly')
  await hf.resumeSchedule('nightly')
  await hf.runSchedule('nightly')
  const schedules = (await hf.schedules({ next: 1 })).map(({ id, lane }: ScheduleInfo) => [id, lane])

  const audit = hf.stream<{ booked: string }>('audit')
  const database = open()
  await database.transaction(() => [hf.publishTx(database, 'audit', 'booked', 'b')])()[0]
  database.close()
  const consumed: string[] = []
  for await (const { value } of audit.each('loop')) if (consumed.push(value) === 2) break
  const batches: ConsumeOptions = { batch: 10, onPoison: 'skip', retry: retry.none() }
  const batch = await new Promise<number>((resolve, reject) => {
    audit.consume('batch', (events) => resolve(events.length), batches).catch(reject)
  })
  const feed = [...(await hf.stream('$jobs').readNext('feed'))].map(({ value }): EndedJob => value)

  const pause: PauseOptions = { by: 'ops', reason: 'migration' }
  await hf.pause('shop', pause)
  const policy: LanePolicyReport = await hf.policy('shop')
  const stats: readonly LaneStats[] = await hf.lanes()
  const options: DashboardOptions = { authorize: () => ({ name: 'ada', can: [], lanes: ['shop'] }) }
  const get = async (path: string): Promise<Response> => hf.dashboard(options)(new Request(`http://localhost/${path}`))
  const routes = await Promise.all(['api/lanes', 'api/lanes/shop', 'lanes', 'lanes/shop'].map(get))
  const hidden = await get('api/lanes/ledger')
  const text = await hf.metrics()
  const listed = (await hf.list({ lane: 'ledger' })).jobs.map(({ lane }) => lane)
  const purge: PurgeOptions = { state: 'dlq' }
  const results = {
    outputs: [...outputs, booked, replayed],
    steps: (await hf.steps(ordered.id)).map(({ name, kind }: StepRecord) => `${kind} ${name}`),
    rehearsed: (await rehearse(ordering, { item: 'milk' }, { signals: { approved: 'bob' } })).output,
    lanes: [[...eventLanes].toSorted(), workerLanes, stats.map(({ lane }) => lane).toSorted(), listed],
    schedules: [outcome, schedules, await hf.unschedule('nightly')],
    topics: (await hf.topics()).map(({ topic, partitions }: TopicInfo) => [topic, partitions.length]),
    stream: [consumed, batch, [...new Set(feed.map(({ lane }) => lane))].toSorted()],
    policy: [policy.lane, policy.paused],
    routes: [...routes.map(({ status }) => status), hidden.ok],
    metrics: [
      /^holdfast_lane_paused\{.*lane="shop".*\} 1$/m.test(text),
      /^holdfast_lane_jobs\{.*lane="shop"/m.test(text),
    ],
    purged: await hf.purge('shop', purge),
    duration: parseDuration('1m', 'duration'),
  }
  await hf.close()
  return results
}
