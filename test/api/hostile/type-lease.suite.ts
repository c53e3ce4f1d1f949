/** Tests per-type lease durations that override the worker's, including processes that are killed or frozen. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, type Holdfast, handle, type JobHandle } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Child } from '../../support/child.ts'
import { eventually, gate, nextEvent } from '../../support/event.ts'
import { ageExpiredLeases } from '../../support/expired-lease.ts'
import { over } from '../../support/faulty-backend.ts'
import { requirePosix } from '../../support/platform.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const FAST_MS = 2_000
const SLOW_MS = 10_000
/** Time allowed for reaping and claiming on a busy machine. */
const SLACK_MS = 2_500
const SHORT_MS = 600
/** A worker lease so long that the tests would time out if it applied instead of the type's lease. */
const LONG_MS = 60_000

const task = defineJob<unknown, string>('task')

/** Forwards renewals to the store while `passes` returns true. Other renewals never get a reply. */
const renewing = (backend: Backend, passes: (leaseMs: number) => boolean): Backend =>
  over(backend, {
    call: (type, request) =>
      type === 'lease.renew' && 'leaseMs' in request && !passes(request.leaseMs)
        ? new Promise(() => {})
        : backend.call(type, request),
    keepLeases: () => null,
  })

/** Delays each call until the promise from `until` resolves. */
const delaying = (backend: Backend, until: () => Promise<unknown> | null): Backend =>
  over(backend, {
    call: async (type, request) => {
      await until()
      return backend.call(type, request)
    },
    keepLeases: () => null,
  })

export function typeLeaseSuite(context: SuiteContext): void {
  const { harness } = context

  /** Returns the remaining lease time by the store's clock. */
  const leftMs = async (hf: Holdfast, { id }: JobHandle<unknown>): Promise<number> =>
    ((await hf.get(id))?.leaseExpiresAt ?? Number.POSITIVE_INFINITY) - harness().now()

  const isOwn = (hf: Holdfast, job: JobHandle<unknown>, leaseMs: number): Promise<true> =>
    eventually(async () => (await leftMs(hf, job)) <= leaseMs, `the lease is one of ${leaseMs} ms`)

  describe('per-type leases', () => {
    // Guarantees: L14.
    it("recovers a job when its type's lease expires, while other types on the same worker keep running", async () => {
      const hf = await harness().connect()
      const [short, long] = [defineJob('short', { lease: FAST_MS }), defineJob('long', { lease: 2 * LONG_MS })]
      let isCut = false
      const end = gate<string>()
      // Once cut off, the worker can neither reclaim its job nor send a heartbeat that shows that it has not crashed.
      const cut = await harness().connect({ wrap: (backend) => delaying(backend, () => (isCut ? end.passed : null)) })
      const jobs = [await hf.enqueue(short, null), await hf.enqueue(task, null), await hf.enqueue(long, null)] as const
      const lost: string[] = []
      let startedCount = 0
      const held = [short, task, long].map((type) =>
        handle(type, (_input, { signal }) => {
          startedCount += 1
          signal.addEventListener('abort', () => lost.push(type.type))
          return end.passed
        }),
      )
      await harness().worker(cut, { handlers: held, lease: LONG_MS, concurrency: 3, killGrace: '15s' })
      await eventually(() => startedCount === 3, 'all handlers have started')
      await isOwn(hf, jobs[0], FAST_MS)
      await eventually(async () => (await leftMs(hf, jobs[2])) > LONG_MS, 'the longest of the three')
      isCut = true
      const handlers = [short, task, long].map((type) => handle(type, () => 'of the second'))
      await ageExpiredLeases(hf, harness(), [jobs[0].id])
      await harness().worker(await harness().connect(), { handlers, reap: 40 })
      expect(await jobs[0].result()).toBe('of the second')
      expect(await outcomes(hf, jobs[0])).toEqual(['LEASE_EXPIRED', 'succeeded'])
      const [own, others] = [await leftMs(hf, jobs[1]), await leftMs(hf, jobs[2])]
      expect([own > FAST_MS, own <= LONG_MS, others > LONG_MS, others <= 2 * LONG_MS]).toEqual([true, true, true, true])
      expect(await states(hf, jobs.slice(1))).toEqual(['running after 1', 'running after 1'])
      await eventually(() => lost.length > 0, 'its signal has fired')
      expect(lost).toEqual(['short'])
      end.open('of the first')
    })

    it("loses a job after the claim's lease if the renewal to its longer lease never succeeds", async () => {
      const hf = await harness().connect()
      const long = defineJob('long', { lease: LONG_MS })
      const cut = await harness().connect({ wrap: (backend) => renewing(backend, () => false), callDeadline: SHORT_MS })
      let code: unknown = null
      const waits = handle(long, (_input, { signal }) => {
        signal.addEventListener('abort', () => {
          code = (signal.reason as { code: string }).code
        })
        return new Promise<string>(() => {})
      })
      const worker = await harness().worker(cut, { handlers: [waits], lease: SHORT_MS })
      const lost = nextEvent(worker, 'lost')
      await hf.enqueue(long, null)
      await lost
      expect(code).toBe('LEASE_LOST')
    })

    it('releases a job on stop without using an attempt', async () => {
      const hf = await harness().connect()
      const short = defineJob('short', { lease: SLOW_MS })
      const job = await hf.enqueue(short, null)
      const worker = await harness().worker(hf, { handlers: [handle(short, () => new Promise<string>(() => {}))] })
      await isOwn(hf, job, SLOW_MS)
      await worker.stop({ deadline: 0 })
      expect(await states(hf, [job])).toEqual(['queued after 0'])
    })

    if (!isSharedByProcesses(context)) return

    it("recovers each job after its own type's lease when the process is killed", async () => {
      const hf = await harness().connect()
      const [fast, slow] = [defineJob('fast', { lease: FAST_MS }), defineJob('slow', { lease: SLOW_MS })]
      const [quick, lengthy] = [await hf.enqueue(fast, null), await hf.enqueue(slow, null)]
      const child = harness().spawn('types.mjs', JSON.stringify({ fast: FAST_MS, slow: SLOW_MS }))
      await isOwn(hf, quick, FAST_MS)
      await isOwn(hf, lengthy, SLOW_MS)
      await child.kill()
      const killedAt = harness().now()
      const handlers = [fast, slow].map((type) => handle(type, () => 'of the second'))
      // Use the default reap interval, because the test also covers how the worker derives it from the two leases.
      await hf.worker({ handlers, poll: 20 })
      await harness().advance(FAST_MS)
      expect(await quick.result({ timeout: '8s' })).toBe('of the second')
      const quickMs = (await lastStart(hf, quick)) - killedAt
      expect(await states(hf, [lengthy])).toEqual(['running after 1'])
      expect(quickMs).toBeLessThan(FAST_MS + SLACK_MS)
      await harness().advance(SLOW_MS - (harness().now() - killedAt))
      expect(await lengthy.result({ timeout: '20s' })).toBe('of the second')
      const lengthyMs = (await lastStart(hf, lengthy)) - killedAt
      expect(lengthyMs).toBeGreaterThan(SLOW_MS / 2)
      expect(lengthyMs).toBeLessThan(SLOW_MS + SLACK_MS)
    })

    interface Scene {
      readonly hf: Holdfast
      readonly job: JobHandle<string>
      readonly child: Child
      free(): void
      /** Starts a worker in this process that would claim the job. */
      compete(client?: Holdfast): Promise<unknown>
    }

    /** Starts a child that holds the only job under the given type lease. */
    async function scene(how: 'spinUntil' | 'wait', lease: number, workerLease: number): Promise<Scene> {
      const folder = mkdtempSync(join(tmpdir(), 'holdfast-type-lease-'))
      onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
      const file = join(folder, 'free')
      const hf = await harness().connect()
      const options = JSON.stringify({ lease: workerLease, killGrace: '1h' })
      const child = harness().spawn('keeper.mjs', how, file, options, '', String(lease))
      await child.line('ready')
      const job = await hf.enqueue(task, null)
      await child.line('started')
      const handlers = [handle(task, () => 'of the second')]
      const compete = (client = hf) => harness().worker(client, { handlers, reap: 40 })
      return { hf, job, child, compete, free: () => writeFileSync(file, '') }
    }

    it('renews a short type lease in time while the event loop is blocked', async () => {
      const { hf, job, free, compete } = await scene('spinUntil', SHORT_MS, LONG_MS)
      await compete()
      await isOwn(hf, job, SHORT_MS)
      const blockedAt = harness().now()
      await eventually(async () => {
        const left = await leftMs(hf, job)
        expect(left).toBeLessThanOrEqual(SHORT_MS)
        return harness().now() - blockedAt > 3 * SHORT_MS
      }, 'three leases')
      free()
      expect(await job.result()).toBe('of the child')
      expect(await outcomes(hf, job)).toEqual(['succeeded'])
    })

    it('renews first after a SIGSTOP past the type lease, and rejects writes under the lost lease', async () => {
      requirePosix('signals')
      const { hf, job, child, compete } = await scene('wait', SHORT_MS, LONG_MS)
      await isOwn(hf, job, SHORT_MS)
      child.send('freeze')
      await ageExpiredLeases(hf, harness(), [job.id])
      await compete(await harness().connect())
      expect(await job.result()).toBe('of the second')
      child.signal('SIGCONT')
      expect(await child.line('signal')).toBe('signal LEASE_LOST')
      expect(child.lines[child.lines.indexOf('resumed') + 1]).toBe('call lease.renew')
      child.send('write')
      expect(await child.line('lost')).toBe(`lost ${job.id}`)
      expect(await outcomes(hf, job)).toEqual(['LEASE_EXPIRED', 'succeeded'])
    })

    it("keeps a job with a long type lease through a SIGSTOP past the worker's lease", async () => {
      const { hf, job, child, compete } = await scene('wait', LONG_MS, SHORT_MS)
      await compete()
      await eventually(async () => (await leftMs(hf, job)) > LONG_MS / 2, 'the lease is the longer one')
      child.signal('SIGSTOP')
      const stoppedAt = harness().now()
      await eventually(() => harness().now() - stoppedAt > 2 * SHORT_MS, 'two leases of the worker')
      child.signal('SIGCONT')
      child.send('write')
      expect(await job.result()).toBe('of the child')
      expect(await outcomes(hf, job)).toEqual(['succeeded'])
    })
  })
}

const states = (hf: Holdfast, jobs: readonly JobHandle<unknown>[]): Promise<string[]> =>
  Promise.all(
    jobs.map(async ({ id }) => {
      const job = await hf.get(id)
      return `${job?.state} after ${job?.attempts}`
    }),
  )

const outcomes = async (hf: Holdfast, { id }: JobHandle<unknown>): Promise<readonly string[]> =>
  (await hf.attempts(id)).map(({ outcome, failure }) => failure?.code ?? outcome ?? 'runs')

const lastStart = async (hf: Holdfast, { id }: JobHandle<unknown>): Promise<number> =>
  (await hf.attempts(id)).at(-1)?.startedAt ?? 0
