/**
 * One server is disconnected, black-holed, delayed, frozen and restarted under load. After each fault, both workers must
 * claim again within five seconds and `health()` must be accurate. No job may be lost. A claim that the network has
 * lost must time out first, so the limit after such a fault depends on the store's reply timeout.
 *
 * Each kind of fault occurs once. HOLDFAST_OUTAGE_SECONDS repeats the faults for that long.
 */
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { connect, type Holdfast } from 'holdfast'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { retryUntil } from '../../support/event.ts'
import { seed } from '../../support/seeds.ts'
import { FaultProxy } from '../../support/servers/proxy.ts'
import { ServerFolder } from '../../support/servers/server-process.ts'
import { SeededRandom } from '../../support/simulation/random.ts'
import { startStopwatch } from '../../support/stopwatch.ts'
import { TEST_TIMEOUT_MS } from '../../support/wait.ts'
import { type Member, producer, workerMember } from './crew.ts'
import type { Outage } from './faults.ts'
import { duplicatesOf, LedgerTail, readLedger, violations } from './ledgers/ledger.ts'

// Guarantees: D3.

const SECONDS = Number(process.env.HOLDFAST_OUTAGE_SECONDS ?? 0)
const WORKER = { lease: 2_000, reap: 500, poll: 500, concurrency: 4, workMs: 30 }
const RESUMES_MS = 5_000
/** Time allowed for the backoff and a new connection after a lost claim has timed out. */
const RESEND_MS = 3_000
/** Time allowed for `health()` to recover after a fault, including slack for a busy machine. */
const WELL_MS = 8_000
/** `health()` returns within 2 s. The rest is slack for a busy machine. */
const HEALTH_MS = 4_000
const CAUSE = /^the store is unavailable: .*(redis|postgres)/i
const NAMESPACE = 'outage'

/** The server that suffers the outages. */
export interface OutageTarget {
  readonly url: string
  readonly port: number
  /** How long the client waits for a reply before it gives up the connection. */
  readonly replyTimeoutMs: number
  urlBehind(proxy: FaultProxy): string
  readonly outages: (proxy: FaultProxy) => readonly Outage[]
  /** Recounts the stored data and returns any inconsistencies. */
  miscounts(namespace: string): Promise<readonly string[]>
  stop(): Promise<void>
}

export interface Outages {
  readonly ground: () => Promise<OutageTarget>
}

let outageTarget: OutageTarget
let proxy: FaultProxy
let folder: ServerFolder
const children: { kill(): Promise<void> }[] = []

export function outageSuite({ ground: make }: Outages): void {
  beforeAll(async () => {
    outageTarget = await make()
    proxy = await FaultProxy.start({ upstream: outageTarget.port, seed })
    folder = await ServerFolder.make('outage')
  })
  afterAll(async () => {
    await Promise.all(children.map((child) => child.kill()))
    await proxy?.close()
    await outageTarget?.stop()
    await folder?.remove()
  })

  it(
    'workers resume claiming after each outage, and no job is lost or starts early',
    play,
    SECONDS * 1_000 + TEST_TIMEOUT_MS,
  )
}

interface Scene {
  readonly hf: Holdfast
  readonly tail: LedgerTail
  readonly workers: readonly Member[]
  readonly random: SeededRandom
}

/** Runs one fault. Resolves with the milliseconds from its end until every worker had claimed again. */
async function suffer(outage: Outage, { hf, tail, workers, random }: Scene): Promise<number> {
  const lastsMs = outage.isTotal ? 2_500 + 3_500 * random.next() : 1_000 + 4_000 * random.next()
  const lasts = setTimeout(lastsMs)
  await outage.begin()
  if (outage.isTotal) {
    const elapsedMs = startStopwatch()
    const { ok, problems } = await hf.health()
    expect(elapsedMs(), `health() during ${outage.name}`).toBeLessThan(HEALTH_MS)
    expect(ok, `health() during ${outage.name}`).toBe(false)
    expect(problems[0], `health() during ${outage.name}`).toMatch(CAUSE)
  } else {
    const begunEpoch = Date.now() * 1000
    await retryUntil(async () => {
      if ([...tail.starts()].some(({ epoch }) => epoch > begunEpoch)) return true
      const { problems, warnings } = await hf.health()
      // With delayed packets, the round trips of one claim can take as long as these short leases.
      const slowStore =
        outage.name === 'delay' ? warnings.find(({ text }) => text.includes('network is slow')) : undefined
      return slowStore ?? problems.find((problem) => CAUSE.test(problem))
    }, `work continues or health() names the cause during ${outage.name}`)
  }
  await lasts
  await outage.heal()
  const healedAt = performance.now()
  const healedEpoch = Date.now() * 1000
  const silent = new Set(workers.map(({ child }) => child.pid))
  await retryUntil(async (see) => {
    for (const { epoch, pid } of tail.starts()) if (epoch > healedEpoch) silent.delete(pid)
    return see(silent.size) === 0
  }, `both workers claim after ${outage.name}`)
  const resumedMs = Math.round(performance.now() - healedAt)
  await retryUntil(async () => ((await hf.health()).ok ? true : undefined), `health() is well after ${outage.name}`)
  expect(performance.now() - healedAt, `health() after ${outage.name}`).toBeLessThan(WELL_MS)
  return resumedMs
}

async function play(): Promise<void> {
  console.log(`seed ${seed}`)
  const random = new SeededRandom(seed)
  const place = { url: outageTarget.urlBehind(proxy), namespace: NAMESPACE, ledger: join(folder.path, 'ledger') }
  const direct = await connect(outageTarget.url, { namespace: NAMESPACE })
  const hf = await connect(place.url, { namespace: NAMESPACE })
  const tail = new LedgerTail(place.ledger)
  const workers = ['w1', 'w2'].map((name) => workerMember(name, place, WORKER))
  const source = producer('p1', place, { from: 0, to: 1_000_000, batch: 5, everyMs: 100 })
  children.push(source, ...workers.map(({ child }) => child))
  await Promise.all([source, ...workers.map(({ child }) => child)].map((child) => child.line('ready')))
  const scene = { hf, tail, workers, random }
  const kinds = outageTarget.outages(proxy)
  const until = performance.now() + SECONDS * 1_000
  const resumed: [string, number][] = []
  const late: string[] = []
  for (let index = 0; index < kinds.length || performance.now() < until; index += 1) {
    const outage = kinds[index % kinds.length] as Outage
    const resumedMs = await suffer(outage, scene)
    const limitMs = outage.losesRequests ? outageTarget.replyTimeoutMs + RESEND_MS : RESUMES_MS
    resumed.push([outage.name, resumedMs])
    if (resumedMs >= limitMs) late.push(`${outage.name}: ${resumedMs} ms, limit ${limitMs} ms`)
    // Let the workers make progress between faults.
    await setTimeout(500 + 1_000 * random.next())
  }
  source.send('stop')
  await source.line('done')
  await retryUntil(async (see) => {
    const { counts, total } = await direct.stats()
    return see(counts.completed) === total
  }, 'all jobs have ended')
  const ledger = readLedger(place.ledger)
  const [maximum] = [...resumed].sort(([, a], [, b]) => b - a)
  console.log(`${resumed.length} faults, slowest to resume ${maximum?.join(' ')} ms, ${ledger.accepted.size} jobs,`)
  console.log(`${duplicatesOf(ledger)} repeated runs, refused enqueues ${JSON.stringify([...ledger.refused])}`)
  console.log(resumed.map(([name, ms]) => `${name} ${ms}`).join(', '))
  expect((await violations(direct, ledger, WORKER.lease)).slice(0, 20)).toEqual([])
  expect((await outageTarget.miscounts(NAMESPACE)).slice(0, 20)).toEqual([])
  expect(late).toEqual([])
  tail.close()
  await Promise.all([direct.close(), hf.close()])
}
