/**
 * Each outage raises one alert, with and without the findings gauge. The outages are staged in virtual time and scraped
 * once a minute, and promtool evaluates the shipped rules.
 */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { type ConnectOptions, defineJob, HoldfastError, handle, retry } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { openClient } from '#dist/src/client/client.js'
import { over } from '../../support/faulty-backend.ts'
import { findService } from '../../support/servers/services.ts'
import { silent } from '../../support/silent.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'
import { expectPages, type Page, type Scrape, shipped } from './promtool.ts'

const MINUTE = 60_000
const USED_METRICS = new Set(readFileSync(shipped('alerts.yaml'), 'utf8').match(/holdfast_\w+/g))

const warning = (name: string, kind?: string): Page => ({
  alertname: `Holdfast${name}`,
  severity: 'warning',
  ...(kind !== undefined && { kind }),
})
const critical = (name: string, kind?: string): Page => ({ ...warning(name, kind), severity: 'critical' })

async function stage() {
  const { world, process: server, store, client: producer } = virtualClient(() => ({}))
  const done = <T>(work: Promise<T>): Promise<T> => settledAt(world, work, 1e9).then(() => work)
  const sleep = (ms: number) => new Promise<void>((resolve) => server.set(resolve, ms))
  const network = { isDown: false }
  const targets = new Map<string, { metrics(): Promise<string> }>()
  const scrapes: Scrape[] = []
  let processCount = 0

  async function start(options: ConnectOptions) {
    processCount += 1
    const name = `process${processCount}`
    const process = world.process(name)
    const refuse = () => Promise.reject(new HoldfastError('STORE_DENIED', 'refused'))
    const backend = over(store, {
      call: (type, request) => (network.isDown ? refuse() : store.call(type, request)),
      close: async () => {},
    })
    const platform = { clock: process, timers: process, random: new SeededRandom(processCount), backend }
    const hf = await openClient({ ...platform, options: { logger: silent, ...options } })
    // The first calls load modules, which takes real time.
    await hf.metrics()
    targets.set(name, hf)
    const kill = () => targets.delete(name) && process.kill()
    return { hf, kill, stop: () => targets.delete(name) && done(hf.close()) }
  }

  async function work(...handlers) {
    const process = await start({ storeMetrics: false })
    await done(process.hf.worker({ handlers, concurrency: 200, poll: '10s' }))
    return process
  }

  /** Enqueues `jobs` and scrapes all processes, once a minute. */
  async function run(minutes: number, jobs: readonly unknown[] = []) {
    for (let minute = 0; minute < minutes; minute += 1) {
      const end = sleep(MINUTE)
      if (jobs.length > 0) await done(producer.enqueueMany(jobs.map((job) => ({ job, input: null }))))
      await done(end)
      const lines: string[] = []
      for (const [name, hf] of targets)
        for (const line of (await done(hf.metrics())).split('\n'))
          if (USED_METRICS.has(line.split('{')[0] ?? '')) lines.push(line.replace('{', `{instance="${name}",`))
      scrapes.push(lines)
    }
  }

  async function expectAlerts({ plain, withGauge = plain }: { plain: Page[]; withGauge?: Page[] }) {
    const withoutGauge = scrapes.map((lines) => lines.filter((line) => !line.startsWith('holdfast_findings')))
    await expectPages(withoutGauge, plain)
    await expectPages(scrapes, withGauge)
  }

  await producer.findings()
  await start({ findingsGauge: true })
  return { hf: producer, network, done, sleep, work, run, expectAlerts }
}

const times = <T>(length: number, item: T): T[] => Array.from({ length }, () => item)
const JOBS = Array.from({ length: 20 }, (_, n) => defineJob(`type${n}`, { queue: `queue${n}` }))
const report = defineJob('report', { queue: 'reports' })
const idle = handle(defineJob('idle'), () => {})

describe('killing the workers of 20 queues', () => {
  async function stageKill(hasOtherWorker: boolean) {
    const scene = await stage()
    const { work, run, sleep } = scene
    if (hasOtherWorker) await work(idle)
    const worker = await work(...JOBS.map((job) => handle(job, () => sleep(90_000))))
    await run(1)
    await run(1, [...JOBS, ...times(5, JOBS[0])])
    worker.kill()
    await run(13, JOBS)
    await work(...JOBS.map((job) => handle(job, () => sleep(90_000))))
    await run(9)
    return scene
  }

  it('pages once if no worker is left', async () => {
    await (await stageKill(false)).expectAlerts({ plain: [critical('NoWorker')] })
  })

  it('pages once if other queues still have workers', async () => {
    const { expectAlerts } = await stageKill(true)
    await expectAlerts({ plain: [warning('JobsWait')], withGauge: [critical('Finding', 'no_worker')] })
  })
})

it('a rolling deploy pages nobody', async () => {
  const { work, run, expectAlerts } = await stage()
  const handlers = JOBS.map((job) => handle(job, () => {}))
  let worker = await work(...handlers)
  for (let deploys = 0; deploys < 3; deploys += 1) {
    await run(2, JOBS)
    const previous = worker
    worker = await work(...handlers)
    await previous.stop()
  }
  await run(6, JOBS)
  await expectAlerts({ plain: [] })
})

it('an outage of the store pages once', async () => {
  const { network, work, run, expectAlerts } = await stage()
  await work(handle(report, () => {}))
  await run(2, [report])
  network.isDown = true
  await run(12, [report])
  network.isDown = false
  await run(7, [report])
  await expectAlerts({ plain: [critical('StoreUnavailable')] })
})

describe('a queue without a worker', () => {
  it.each([
    ['within its expected wait', (hf) => hf.setPolicy('reports', { expectedWait: '6h' })],
    ['while it is paused', (hf) => hf.pause('reports')],
  ])('pages nobody %s', async (_name, configure) => {
    const { hf, done, run, expectAlerts } = await stage()
    await done(configure(hf))
    await run(15, [report])
    await expectAlerts({ plain: [] })
  })

  it('pages once after its expected wait', async () => {
    const { hf, done, work, run, expectAlerts } = await stage()
    await done(hf.setPolicy('reports', { expectedWait: '5m' }))
    await run(15, [report])
    await work(handle(report, () => {}))
    await run(3)
    await expectAlerts({ plain: [critical('NoWorker')] })
  })
})

describe.each([true, false])('a paused tenant (fair: %s)', (fair) => {
  const jobOf = (tenant: string) => defineJob(tenant, { concurrencyKey: () => tenant })
  const [paused, other] = [jobOf('paused'), jobOf('other')]

  async function stagePause() {
    const scene = await stage()
    await scene.done(scene.hf.setPolicy('default', { fair }))
    await scene.done(scene.hf.pause('default', { key: 'paused', for: '1d' }))
    return scene
  }

  it('pages nobody while its backlog grows beyond the count of a key', async () => {
    const { work, run, expectAlerts } = await stagePause()
    await work(...[paused, other].map((job) => handle(job, () => {})))
    await run(1, times(9_000, paused))
    await run(62, [...times(200, paused), other])
    await expectAlerts({ plain: [] })
  })

  it('pages nobody if an autoscaler has stopped the last worker', async () => {
    const { run, expectAlerts } = await stagePause()
    await run(1, [paused])
    await run(12)
    await expectAlerts({ plain: [] })
  })

  it("does not hide the wait of other tenants' jobs", async () => {
    const { hf, done, work, run, expectAlerts } = await stagePause()
    await done(hf.setPolicy('default', { rate: { limit: 1, per: '1m' } }))
    await work(...[paused, other].map((job) => handle(job, () => {})))
    await run(1, [paused, ...times(15, other)])
    await run(18)
    await expectAlerts({ plain: [warning('JobsWait')] })
  })
})

describe('the queues beyond the first 200', () => {
  async function stageQueues() {
    const scene = await stage()
    const { hf, done } = scene
    const jobs = Array.from({ length: 200 }, (_, n) => defineJob('later', { queue: `customer${n}` }))
    await done(hf.enqueueMany(jobs.map((job) => ({ job, input: null, options: { delay: '1d' } }))))
    await done(hf.setPolicy('reports', { expectedWait: '6h' }))
    await done(hf.pause('mail'))
    for (const queue of ['mail', 'reports']) await done(hf.enqueue(report, null, { queue }))
    return scene
  }

  it('page nobody while they are paused or within their expected wait', async () => {
    const { run, expectAlerts } = await stageQueues()
    await run(12)
    await expectAlerts({ plain: [] })
  })

  it('page for a missing worker although another of them is paused', async () => {
    const { work, run, expectAlerts } = await stageQueues()
    await run(4, [JOBS[0]])
    await work(handle(JOBS[0], () => {}))
    await run(2)
    await expectAlerts({ plain: [critical('NoWorker')] })
  })
})

describe('an outage of a service that a handler calls', () => {
  async function stageFailures(job, call = (_ctx, send) => send()) {
    const scene = await stage()
    let isDown = false
    const send = () => isDown && Promise.reject(new Error('the bank is unavailable'))
    await scene.work(handle(job, (_, ctx) => call(ctx, send)))
    await scene.run(2, times(12, job))
    isDown = true
    await scene.run(14, times(12, job))
    isDown = false
    await scene.run(20, times(12, job))
    return scene
  }
  const withGauge = [critical('Finding', 'failing')]

  it('pages once if its jobs retry', async () => {
    const { expectAlerts } = await stageFailures(defineJob('charge', { retry: retry.fixed(100, '2m') }))
    await expectAlerts({ plain: [warning('AttemptsFail', 'failing')], withGauge })
  })

  it('pages once if its steps retry', async () => {
    const job = defineJob('charge', { workflow: { stepRetry: retry.fixed(100, '2m') } })
    const { expectAlerts } = await stageFailures(job, (ctx, send) => ctx.step('send', send))
    await expectAlerts({ plain: [warning('StepsFail', 'failing')], withGauge })
  })

  it('pages once if its jobs are dead-lettered, and again only when the finding is critical', async () => {
    const { expectAlerts } = await stageFailures(defineJob('charge', { retry: retry.none() }))
    const plain = [warning('DeadLetters', 'failing')]
    await expectAlerts({ plain, withGauge: [...plain, ...withGauge] })
  })
})

describe('the rules', () => {
  /** Returns the scrapes of a healthy process for that many minutes, with the lines of each minute added. */
  const scrapesOf = (length: number, linesAt: (minute: number) => readonly (string | false)[]): Scrape[] =>
    Array.from({ length }, (_, minute) => ['holdfast_store_up 1', ...linesAt(minute).filter((line) => line !== false)])
  const finding = (kind: string, level = 'warn') => `holdfast_findings{kind="${kind}",level="${level}",queue="q"} 1`

  it('count the duration of a finding across changes of its level', async () => {
    const scrapes = scrapesOf(8, (minute) => [minute < 6 && finding('failing', minute % 2 ? 'bad' : 'warn')])
    await expectPages(scrapes, [critical('Finding', 'failing')])
  })

  it('notify again when the level of a finding rises', async () => {
    const scrapes = scrapesOf(8, (minute) => [minute < 6 && finding('failing', minute === 5 ? 'bad' : 'warn')])
    await expectPages(scrapes, [warning('Finding', 'failing'), critical('Finding', 'failing')])
  })

  it.each(['rate_backlog', 'key_paused'])('do not page for the warning %s', async (kind) => {
    await expectPages(
      scrapesOf(8, () => [finding(kind)]),
      [],
    )
  })

  it.each([
    ['BacklogGrows', 'growing', (n: number) => `holdfast_queue_jobs{queue="q",state="queued"} ${1_000 * n}`],
    ['PartitionBlocked', 'head_stuck', (n: number) => `holdfast_topic_oldest_head_seconds{topic="q"} ${100 * n}`],
    ['GroupFallsBehind', 'no_consumer', (n: number) => `holdfast_stream_lag{stream="q",group="g"} ${1_000 * n}`],
  ])('raise either Holdfast%s or the finding %s', async (name, kind, lineAt) => {
    const outage = (hasGauge: boolean) =>
      scrapesOf(72, (minute) => (minute < 70 ? [lineAt(minute), hasGauge && finding(kind)] : []))
    await expectPages(outage(false), [warning(name)])
    await expectPages(outage(true), [warning('Finding', kind)])
  })

  it.each([
    ['counts them', false, [warning('BacklogGrows')]],
    ['cannot count them', true, []],
  ])('judge a backlog that grows beside blocked jobs if the store %s', async (_name, isPartial, pages) => {
    const linesAt = (minute: number) => [
      `holdfast_queue_jobs{queue="q",state="queued"} ${10_000 + 1_000 * minute}`,
      'holdfast_queue_key_blocked_jobs{queue="q"} 10000',
      isPartial && 'holdfast_queue_key_blocked_partial{queue="q"} 1',
      finding('key_paused'),
    ]
    await expectPages(
      scrapesOf(72, (minute) => (minute < 70 ? linesAt(minute) : [])),
      pages,
    )
  })

  it('page for dead workers whose running jobs block every key', async () => {
    const lines = [
      'holdfast_workers{state="live"} 0',
      'holdfast_queue_jobs{queue="q",state="running"} 1',
      'holdfast_queue_jobs{queue="q",state="queued"} 5',
      'holdfast_queue_key_blocked_jobs{queue="q"} 5',
    ]
    const recovered = ['holdfast_workers{state="live"} 1']
    await expectPages(
      scrapesOf(8, (minute) => (minute < 6 ? lines : recovered)),
      [critical('NoWorker')],
    )
  })

  it.each([
    ['one crash', 1, [warning('LeasesExpire')]],
    ['repeated crashes', 4, [warning('LeasesExpire')]],
  ])('judge the expired leases of %s', async (_name, crashes, pages) => {
    const expired = (minute: number) => 50 * Math.min(crashes, Math.ceil(minute / 10))
    await expectPages(
      scrapesOf(60, (minute) => [`holdfast_leases_expired_total{queue="q"} ${expired(minute)}`]),
      pages,
    )
  })

  it('keep a lasting warning about failures open while dead letters come and go', async () => {
    const outage = (hasGauge: boolean) =>
      scrapesOf(45, (minute) => [
        `holdfast_attempts_total{queue="q",type="t",outcome="failed"} ${30 * Math.min(minute, 38)}`,
        `holdfast_attempts_total{queue="q",type="t",outcome="completed"} ${70 * minute}`,
        `holdfast_attempts_total{queue="q",type="t",outcome="dlq"} ${Number(minute >= 10)}`,
        `holdfast_queue_jobs{queue="q",state="dlq"} ${Number(minute >= 10)}`,
        hasGauge && minute < 38 && finding('failing'),
      ])
    await expectPages(outage(false), [warning('AttemptsFail', 'failing'), warning('DeadLetters', 'failing')])
    await expectPages(outage(true), [warning('Finding', 'failing'), warning('DeadLetters', 'failing')])
  })

  it('do not report failing attempts after their recovery', async () => {
    const attempts = (outcome: string, count: number) =>
      `holdfast_attempts_total{queue="q",type="t",outcome="${outcome}"} ${100 * count}`
    const scrapes = scrapesOf(20, (minute) => [
      attempts('failed', Math.min(minute, 3)),
      attempts('completed', Math.max(0, minute - 3)),
    ])
    await expectPages(scrapes, [])
  })

  it.each([
    ['the gauge', ['holdfast_store_up 1'], critical('Finding', 'store_unchecked')],
    ['every process', [], critical('NotScraped')],
  ])('page once if %s is no longer scraped', async (_name, remaining, page) => {
    const healthy = ['holdfast_store_up 1', 'holdfast_findings{kind="store_unchecked",level="bad"} 0']
    await expectPages([healthy, ...times(10, remaining), healthy], [page])
  })
})

it('the Alertmanager configuration is valid, and routes findings by kind', async () => {
  const { program } = await findService('amtool')
  const file = `--config.file=${shipped('alertmanager.yaml')}`
  const alert = ['alertname=HoldfastFinding', 'kind=no_worker']
  const route = execFileSync(program, ['config', 'routes', 'test', file, '--tree', ...alert], {
    encoding: 'utf8',
    stdio: 'pipe',
  })
  expect(route).toContain('{kind!=""}')
})
