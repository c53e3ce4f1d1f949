/** Tests a worker process that is killed, frozen or blocked at a chosen moment while another keeps running. */
import { writeFileSync } from 'node:fs'
import { defineJob, type Holdfast, retry } from 'holdfast'
import { afterEach, describe, expect, it } from 'vitest'
import { loadCatalog } from '#dist/src/lua/catalog.js'
import { Child } from '../../../support/child.ts'
import { retryUntil } from '../../../support/event.ts'
import { miscounts, QUICK, RedisStage } from '../../../support/redis/stage.ts'
import type { FaultProxy } from '../../../support/servers/proxy.ts'
import { type Ledger, readLedger, violations } from '../../chaos/ledgers/ledger.ts'

// Guarantees: D7.

const stage = new RedisStage()
afterEach(() => stage.clear())

const scripts = loadCatalog()
const task = defineJob<object>('task', { maxCrashes: 100, retry: retry.fixed(100, 20) })

/** Options for a worker that must not lose a lease. */
const LONG_LEASE = { lease: 30_000 }

interface Scene {
  readonly hf: Holdfast
  readonly proxy: FaultProxy
  readonly path: string
  /** Starts a worker process on the given URL, which is either the proxy or the server. */
  crew(url: string, options?: object, env?: Readonly<Record<string, string>>): Child
  ledger(): Ledger
  /** Waits until all jobs have completed, then checks all invariants. */
  settle(): Promise<void>
  readonly url: string
}

async function scene(): Promise<Scene> {
  const server = await stage.server()
  const proxy = await stage.proxy(server)
  const path = await stage.file('ledger')
  writeFileSync(path, '')
  const hf = await stage.client(server.url)
  // Preload the scripts. Otherwise the first reply to each would be NOSCRIPT.
  for (const { source } of Object.values(scripts)) await server.command('SCRIPT', 'LOAD', source)
  const settle = async (): Promise<void> => {
    await retryUntil(async (see) => {
      const { counts, total } = await hf.stats()
      return see(counts.completed) === total
    }, 'all jobs are done')
    expect(await violations(hf, readLedger(path), QUICK.lease)).toEqual([])
    expect(await miscounts(server, stage.namespace)).toEqual([])
  }
  return {
    hf,
    proxy,
    path,
    url: server.url,
    crew: (url, options = {}, env = {}) => {
      const worker = JSON.stringify({ ...QUICK, concurrency: 1, prefetch: 0, ...options })
      const child = new Child('crew.mjs', [url, stage.namespace, path, worker], env)
      stage.defer(() => child.kill())
      return child
    },
    ledger: () => readLedger(path),
    settle,
  }
}

/** Matches a request that calls the named script by its SHA-1. */
const isCall =
  (name: keyof typeof scripts) =>
  (request: Buffer): boolean =>
    request.includes(scripts[name].sha1)

describe('a process is killed between a request and its reply', () => {
  const ends = ['dropRequests', 'dropReplies'] as const
  const hit = ({ counters }: FaultProxy): Promise<true> =>
    retryUntil(() => counters.droppedRequests + counters.droppedReplies > 0, 'the request came')

  it.each(ends)('enqueue with %s: the next process reuses the key, and one job exists', async (mode) => {
    const { hf, proxy, path, url, crew, settle, ledger } = await scene()
    proxy.set({ mode, when: isCall('job_enqueue') })
    const production = JSON.stringify({ from: 0, to: 1, batch: 1, everyMs: 0 })
    const child = stage.child('producer.mjs', proxy.url, path, 'p1', production)
    await hit(proxy)
    await child.kill()
    expect((await hf.stats()).total).toBe(mode === 'dropReplies' ? 1 : 0)
    await stage.child('producer.mjs', url, path, 'p1', production).line('done')
    crew(url)
    await settle()
    expect((await hf.stats()).total).toBe(1)
    expect([...ledger().accepted.values()].map(({ size }) => size)).toEqual([1])
  })

  it.each(ends)('claim with %s: the job runs once on another worker', async (mode) => {
    const { hf, proxy, url, crew, settle, ledger } = await scene()
    const { id } = await hf.enqueue(task, {})
    proxy.set({ mode, when: isCall('job_claim') })
    const child = crew(proxy.url)
    await hit(proxy)
    await child.kill()
    expect((await hf.get(id))?.state).toBe(mode === 'dropReplies' ? 'running' : 'queued')
    crew(url, LONG_LEASE)
    await settle()
    expect(ledger().runs.get(id)?.length).toBe(1)
    expect((await hf.attempts(id)).length).toBe(mode === 'dropReplies' ? 2 : 1)
  })

  it.each(ends)('ack with %s: the result is stored or the job runs again', async (mode) => {
    const { hf, proxy, url, crew, settle, ledger } = await scene()
    const { id } = await hf.enqueue(task, { holdMs: 200 })
    const hasStarted = (): boolean => ledger().runs.has(id)
    proxy.set({ mode, when: (request) => isCall('job_ack_and_claim')(request) && hasStarted() })
    const child = crew(proxy.url, mode === 'dropReplies' ? LONG_LEASE : {})
    await hit(proxy)
    await child.kill()
    expect((await hf.get(id))?.state).toBe(mode === 'dropReplies' ? 'completed' : 'running')
    crew(url, LONG_LEASE)
    await settle()
    expect(ledger().runs.get(id)?.length).toBe(mode === 'dropReplies' ? 1 : 2)
  })

  it.each(ends)('renewal with %s: the job runs again after the lease expires', async (mode) => {
    const { hf, proxy, url, crew, settle, ledger } = await scene()
    const { id } = await hf.enqueue(task, { holdMs: 60_000 })
    // A worker also renews a lease before the start if its claim was slow.
    proxy.set({ mode, when: (request) => isCall('lease_renew')(request) && ledger().runs.has(id) })
    const child = crew(proxy.url)
    await hit(proxy)
    await child.kill()
    crew(url, LONG_LEASE)
    await settle()
    expect(ledger().runs.get(id)?.length).toBe(2)
  })
})

it('renews first after being frozen past the lease, reports the loss, and stores no result', async () => {
  const { hf, proxy, url, crew, settle, ledger } = await scene()
  const { id } = await hf.enqueue(task, { holdMs: 1_000 })
  const sent: string[] = []
  const names = ['lease_renew', 'job_ack_and_claim', 'job_claim', 'lease_reap'] as const
  const when = (request: Buffer): boolean => {
    const name = names.find((each) => isCall(each)(request))
    if (name !== undefined) sent.push(name)
    return false
  }
  proxy.set({ mode: 'dropRequests', when })
  const frozen = crew(proxy.url)
  await retryUntil(() => ledger().runs.has(id), 'it runs')
  frozen.signal('SIGSTOP')
  crew(url, LONG_LEASE)
  await retryUntil(async (see) => see((await hf.get(id))?.state) === 'completed', 'the other one has done it')
  sent.length = 0
  frozen.signal('SIGCONT')
  await frozen.line('lost')
  expect(sent[0]).toBe('lease_renew')
  await settle()
  expect(ledger().runs.get(id)?.length).toBe(2)
})

it('keeps the job and reports the block when a handler blocks the event loop for three lease periods', async () => {
  const { hf, url, crew, settle, ledger } = await scene()
  const blocked = crew(url)
  await blocked.line('ready')
  const { id } = await hf.enqueue(task, { blockMs: 3 * QUICK.lease })
  await retryUntil(() => ledger().runs.has(id), 'it runs')
  crew(url)
  await settle()
  await blocked.line('blocked')
  expect(ledger().runs.get(id)?.length).toBe(1)
})

it('keeps leases and delays correct when worker and producer clocks are hours apart', async () => {
  const { hf, path, url, crew, settle, ledger } = await scene()
  const clocks = await Promise.all([stage.clock(), stage.clock(), stage.clock()])
  for (const [index, clock] of clocks.entries()) clock.set([3_600_000, -3_600_000, 7_200_000][index] ?? 0)
  const [ahead, behind, further] = clocks.map(({ env }) => env)
  const crews = [ahead, behind].map((env) => crew(url, { concurrency: 4, workMs: 700 }, env ?? {}))
  await Promise.all(crews.map((each) => each.line('ready')))
  const production = JSON.stringify({ from: 0, to: 40, batch: 10, everyMs: 10 })
  const producer = new Child('producer.mjs', [url, stage.namespace, path, 'p1', production], further)
  stage.defer(() => producer.kill())
  await producer.line('done')
  await settle()
  expect(ledger().accepted.size).toBe(40)
  const repeated = [...ledger().runs.values()].filter((runs) => runs.length > 1).length
  // No lease was lost. The only repeated run is the job that fails its first attempt on purpose.
  const failed = (await Promise.all([...ledger().runs.keys()].map((id) => hf.attempts(id)))).flat()
  expect(failed.filter(({ outcome }) => outcome === 'crashed')).toEqual([])
  expect(repeated).toBe(1)
})
