/**
 * Checks an old backlog in 200 queues in virtual time. The store takes time for the jobs that it scans, and the tests
 * add up that time.
 */
import { type ConnectOptions, defineJob, HoldfastError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { checkFindings } from '#dist/src/cli/doctor/findings.js'
import { readAllWorkers } from '#dist/src/client/full-health.js'
import { heartbeatOf } from '../../support/protocol.ts'
import { stage } from './stage.ts'

const MINUTE = 60_000
const QUEUES = Array.from({ length: 200 }, (_, index) => `tenant-${String(index).padStart(3, '0')}`)
const LAST_QUEUE = 'tenant-199'
/** The store scans this many jobs per millisecond. */
const SCAN_RATE = 250
const CALL_MS = 1

/**
 * Each queue stores one job, which stands for `jobsPerQueue`. The newest job of all waits for a cancelled parent.
 * `scans` has the share of the backlog that the search of a state must scan.
 */
async function stageBacklog(jobsPerQueue: number, latencyMs = 0, scans: Record<string, number> = { waiting: 1 }) {
  const staged = await stage()
  const { hf, store, done, sleep, pass } = staged
  await done(hf.enqueueMany(QUEUES.map((queue) => ({ job: defineJob('sync', { queue }), input: null }))))
  const parent = await done(hf.enqueue('parent', null, { queue: LAST_QUEUE }))
  await done(hf.enqueue('rare', null, { queue: LAST_QUEUE, after: [parent.id], onParentFailure: 'wait' }))
  await done(hf.cancel(parent.id))
  await pass(11 * MINUTE)
  const usage = { totalMs: 0, longestMs: 0, scannedJobs: 0, usageQueues: [] as string[][] }
  const work = (ms: number) => {
    usage.totalMs += ms
    usage.longestMs = Math.max(usage.longestMs, ms)
    return sleep(ms + latencyMs)
  }
  const call = store.call.bind(store)
  store.call = async (type, request) => {
    if (request.usage?.length) usage.usageQueues.push(request.usage)
    if (request.exceptTypes && request.states[0] in scans) {
      const remaining = Number(request.cursor ?? jobsPerQueue * QUEUES.length * scans[request.states[0]])
      const scanned = Math.min(remaining, request.timeLimitMs * SCAN_RATE)
      await work(scanned / SCAN_RATE)
      usage.scannedJobs += scanned
      if (scanned < remaining) return { jobs: [], cursor: String(remaining - scanned), scannedCount: scanned }
      return call(type, { ...request, cursor: null })
    }
    await work(type === 'store.health' ? 0 : CALL_MS)
    const reply = await call(type, request)
    if (type !== 'queue.stats') return reply
    const scale = (stats) => ({ ...stats, counts: { ...stats.counts, queued: stats.counts.queued * jobsPerQueue } })
    return { ...reply, queues: reply.queues.map(scale) }
  }
  async function connect(options?: ConnectOptions) {
    const { hf, link, process } = await staged.connect(options)
    /** Returns the store's share of the time that `run` takes. */
    async function shareOf(run: () => Promise<unknown>) {
      const [startedAt, before] = [process.monotonic(), usage.totalMs]
      await done(run())
      return (usage.totalMs - before) / (process.monotonic() - startedAt)
    }
    /** Returns the checks of `doctor` that come from the findings. */
    const doctor = async (isStrict: boolean) =>
      (await checkFindings(hf, { workers: readAllWorkers(hf), queues: hf.queues() }, [], isStrict)).map(
        ({ status, name }) => `${status} ${name}`,
      )
    return { hf, link, process, shareOf, doctor, check: () => done(hf.findings()) }
  }
  /** Announces an idle worker for all queues, which makes each backlog a stalled one. */
  const announce = (status = {}) =>
    call('worker.heartbeat', {
      workers: [heartbeatOf('idle', { queues: QUEUES, types: ['sync'], ...status })],
      stoppedWorkerIds: [],
      forgetAfterMs: MINUTE,
    })
  // The reader is loaded on first use, which takes real time.
  await (await stage()).hf.findings()
  return { ...staged, ...(await connect()), connect, announce, usage }
}

const ofKind = (findings, kind: string) => findings.filter((each) => each.kind === kind)

describe('an ordinary backlog', () => {
  it.each([0, 50])('is checked whole in one call, %i ms from the store', async (latencyMs) => {
    const { check, announce } = await stageBacklog(240, latencyMs)
    await announce()
    const findings = await check()
    expect(findings.partial).toBe(false)
    expect(ofKind(findings, 'parent_failed')).toHaveLength(1)
    expect(ofKind(findings, 'jobs_stalled')).toHaveLength(QUEUES.length)
  })

  it('is checked anew and without a pause in each call of a loop', async () => {
    const { hf, shareOf } = await stageBacklog(240)
    const loop = async () => {
      for (let call = 0; call < 100; call += 1) expect((await hf.findings()).partial).toBe(false)
    }
    expect(await shareOf(loop)).toBeGreaterThan(0.5)
  })

  it('reads the usage of limited queues only, one queue per call', async () => {
    const { hf, done, check, announce, usage } = await stageBacklog(240)
    for (const queue of QUEUES.slice(0, 2)) await done(hf.setPolicy(queue, { rate: { limit: 1, per: '1h' } }))
    await announce()
    expect(ofKind(await check(), 'rate_backlog')).toHaveLength(2)
    expect(new Set(usage.usageQueues.map(String))).toEqual(new Set(QUEUES.slice(0, 2)))
  })
})

describe('many old jobs', () => {
  it('make doctor stop with a note, after short calls that take under 0.4 s', async () => {
    const { doctor, done, usage } = await stageBacklog(5_000)
    expect(await done(doctor(false))).toEqual(['note backlog search'])
    expect(usage.totalMs).toBeLessThan(400)
    expect(usage.longestMs).toBeLessThanOrEqual(50)
  })

  it('make doctor stop although its ping waits behind other reads, and overstates the latency', async () => {
    const { doctor, done, link, sleep, usage } = await stageBacklog(5_000)
    link.before = (type) => type === 'store.health' && sleep(20)
    expect(await done(doctor(false))).toEqual(['note backlog search'])
    expect(usage.scannedJobs).toBeLessThanOrEqual(75_000)
  })

  it('make doctor stop with such a ping if every page is full, and scans few jobs', async () => {
    const { doctor, done, link, sleep, store } = await stageBacklog(5_000, 0, {})
    link.before = (type) => type === 'store.health' && sleep(20)
    const call = store.call.bind(store)
    let pages = 0
    store.call = async (type, request) => {
      if (!request.exceptTypes || request.states[0] !== 'waiting') return call(type, request)
      pages += 1
      await sleep(5)
      const { jobs } = await call(type, { ...request, cursor: null, exceptTypes: [] })
      return { jobs: Array(request.limit).fill(jobs[0]), cursor: pages < 200 ? String(pages) : null }
    }
    expect(await done(doctor(false))).toContain('note backlog search')
    expect(pages).toBeLessThan(20)
  })

  it('do not hide from doctor that a worker of all queues cannot load the handler of one', async () => {
    const { hf, doctor, done, pass, announce } = await stageBacklog(5_000)
    await done(hf.enqueue('report', null, { queue: 'reports' }))
    await pass(2 * MINUTE)
    const problems = [{ kind: 'load_failed', type: 'report', text: 'failed to load' }]
    await announce({ queues: [...QUEUES, 'reports'], types: ['sync', 'report'], problems })
    expect(await done(doctor(false))).toContain('wrong jobs_stalled')
  })

  it.each([
    ['jobs_stalled', {}],
    ['no_handler', { types: ['other'] }],
  ])('do not delay %s in any queue', async (kind, worker) => {
    const { check, announce } = await stageBacklog(5_000)
    await announce(worker)
    expect(ofKind(await check(), kind)).toHaveLength(QUEUES.length)
  })

  it('do not keep a finding after its repair', async () => {
    const { check, announce } = await stageBacklog(5_000)
    await announce({ types: ['other'] })
    await check()
    await announce()
    expect(ofKind(await check(), 'no_handler')).toEqual([])
  })

  it('are searched to the end by doctor --strict, in about 5 % of the time', async () => {
    const { doctor, shareOf } = await stageBacklog(5_000)
    const checks = doctor(true)
    expect(await shareOf(() => checks)).toBeLessThan(0.06)
    expect(new Set(await checks)).toEqual(new Set(['note no_worker', 'note parent_failed']))
  })

  it('are searched over several calls of findings(), which are partial until the search ends', async () => {
    const { check, pass } = await stageBacklog(5_000)
    const seen: string[] = []
    for (let call = 0; call < 20; call += 1) {
      const findings = await check()
      seen.push(`${findings.partial} ${ofKind(findings, 'parent_failed').length}`)
      await pass(30_000)
    }
    expect(seen.filter((each, index) => each !== seen[index - 1])).toEqual(['true 0', 'false 1'])
  })

  it('give a complete check in every round, even if the checks are rare and two states are searched', async () => {
    const { hf, done, check, pass } = await stageBacklog(5_000, 0, { waiting: 1, scheduled: 0.7 })
    await done(hf.enqueue('reminder', null, { queue: LAST_QUEUE, delay: '7d' }))
    const seen: boolean[] = []
    for (let call = 0; call < 75; call += 1) {
      await pass(15 * MINUTE)
      seen.push((await check()).partial)
    }
    expect(seen.filter((isPartial) => !isPartial).length).toBeGreaterThanOrEqual(2)
  })

  it('keep a finding while the next search has not reached its job', async () => {
    const { check, pass } = await stageBacklog(1_000)
    const counts: number[] = []
    for (let call = 0; call < 12; call += 1) {
      counts.push(ofKind(await check(), 'parent_failed').length)
      await pass(15 * MINUTE)
    }
    expect(counts.filter((count, index) => count !== counts[index - 1])).toEqual([0, 1])
  })

  it('take about 5 % of the time in a loop of concurrent findings() calls', async () => {
    const { hf, shareOf } = await stageBacklog(5_000)
    const loop = async (calls: number) => {
      for (let call = 0; call < calls; call += 1) await Promise.all([hf.findings(), hf.findings()])
    }
    await shareOf(() => loop(10))
    expect(await shareOf(() => loop(1_000))).toBeLessThan(0.06)
  })

  it('delay no call of such a loop by a second, and the list that it repeats is partial', async () => {
    const { hf, link, done, process } = await stageBacklog(300)
    const seen = new Set<string>()
    for (let call = 0; call < 40; call += 1) {
      const startedAt = process.monotonic()
      link.calls.length = 0
      const [findings, endedAt] = await done(hf.findings().then((list) => [list, process.monotonic()] as const))
      expect(endedAt - startedAt).toBeLessThan(1_000)
      if (!link.calls.includes('queue.stats')) seen.add(`${findings.partial} ${ofKind(findings, 'no_worker').length}`)
    }
    expect([...seen]).toEqual([`true ${QUEUES.length}`])
    link.before = () => Promise.reject(new HoldfastError('STORE_DENIED', 'refused'))
    await expect(done(hf.findings())).rejects.toMatchObject({ code: 'STORE_DENIED' })
  })

  it('take under 5 % of the time for the gauge, which finds the rare job', async () => {
    const { connect, sleep, done } = await stageBacklog(5_000)
    const { hf, shareOf } = await connect({ findingsGauge: true })
    expect(await shareOf(() => sleep(10 * MINUTE))).toBeLessThan(0.05)
    expect(await done(hf.metrics())).toMatch(/^holdfast_findings\{.*parent_failed.* 1$/m)
  })

  it('take under 5 % of the time for an overview, which is pending until it has the rare job', async () => {
    const { get, shareOf, sleep, done } = await stageBacklog(5_000)
    await done(get('overview'))
    expect((await done(get('overview'))).pendingChecks).toContain('waiting jobs')
    const watch = async () => {
      for (let poll = 0; poll < 30; poll += 1) await sleep(16_000).then(() => get('overview'))
    }
    expect(await shareOf(watch)).toBeLessThan(0.05)
    const overview = await done(get('overview', { authorize: () => ({ queues: [LAST_QUEUE] }) }))
    expect(overview).not.toHaveProperty('pendingChecks')
    expect(ofKind(overview.verdicts, 'parent_failed')).toHaveLength(1)
  })
})

describe('a small store', () => {
  async function stageSlowStore() {
    const staged = await stage()
    const { hf, link, process } = await staged.connect()
    await staged.done(hf.enqueue('sync', null))
    await hf.findings()
    link.before = (type) => type === 'queue.stats' && staged.sleep(500)
    const durationOf = async (run: () => Promise<unknown>) => {
      const startedAt = process.monotonic()
      return (await staged.done(run().then(() => process.monotonic()))) - startedAt
    }
    return { hf, link, durationOf }
  }

  it('is checked without a pause in a loop of findings() calls', async () => {
    const { hf, durationOf } = await stageSlowStore()
    const durations = new Set<number>()
    for (let call = 0; call < 20; call += 1) durations.add(await durationOf(() => hf.findings()))
    expect(durations.size).toBe(1)
  })

  it('is checked while an earlier check still waits for the store', async () => {
    const { hf, link, durationOf } = await stageSlowStore()
    const alone = await durationOf(() => hf.findings())
    const { before } = link
    const hasStarted = new Promise((resolve) => {
      link.before = (type, request) => {
        resolve(type)
        return before(type, request)
      }
    })
    const earlier = hf.findings()
    await hasStarted
    expect(await durationOf(() => Promise.all([earlier, hf.findings()]))).toBe(alone)
  })
})

it('gives each of several concurrent callers a list of its own', async () => {
  const { hf } = await stage()
  const lists = await Promise.all([hf.findings(), hf.findings(), hf.findings()])
  expect(new Set(lists).size).toBe(3)
})

it('returns a list that equals and serializes like a plain array', async () => {
  const findings = await (await stage()).hf.findings()
  expect(findings).toStrictEqual([])
  expect(Object.keys(findings)).toEqual([])
  expect(findings.partial).toBe(false)
})
