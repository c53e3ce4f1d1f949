/**
 * Tests leases while a worker's event loop cannot renew them. The worker runs in a child process, and a second worker
 * waits to take over its job.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, type EnqueueOptions, type Holdfast, handle, type JobHandle } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import type { Child } from '../../../support/child.ts'
import { ageExpiredLeases } from '../../../support/expired-lease.ts'
import { requirePosix } from '../../../support/platform.ts'
import { isSharedByProcesses, type SuiteContext } from '../../../support/suites/harness.ts'

const task = defineJob<unknown, string>('task')
const LEASE_MS = 600

interface Scene {
  readonly hf: Holdfast
  readonly job: JobHandle<string>
  /** The child process, whose handler has already started. */
  readonly child: Child
  /** Creates the file that the `spinUntil` handler waits for. */
  readonly free: () => void
  /** Starts the second worker. */
  readonly compete: () => Promise<unknown>
  /** Starts the second worker once the child's lease has expired. Resolves with the time of the expiry. */
  readonly takeOver: () => Promise<number>
  /** Counts the runs of the job in the second worker. */
  readonly ownRuns: () => number
}

interface SceneOptions {
  readonly how: 'spin' | 'spinUntil' | 'wait'
  readonly spinMs?: number
  readonly worker?: object
  readonly job?: EnqueueOptions
}

export const appliesTo = isSharedByProcesses

export function leaseKeeperSuite(context: SuiteContext): void {
  const { harness } = context

  /** Starts a child that holds the only job. The second worker runs in this process. */
  async function scene({ how, spinMs, worker = {}, job: options = {} }: SceneOptions): Promise<Scene> {
    const folder = mkdtempSync(join(tmpdir(), 'holdfast-keeper-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    const file = join(folder, 'free')
    const free = (): void => writeFileSync(file, '')
    const hf = await harness().connect()
    const detail = how === 'spin' ? String(spinMs) : file
    const child = harness().spawn('keeper.mjs', how, detail, JSON.stringify({ lease: LEASE_MS, ...worker }))
    await child.line('ready')
    const job = await hf.enqueue(task, null, options)
    await child.line('started')
    let runs = 0
    const handler = handle(task, () => {
      runs += 1
      return 'of the second'
    })
    const compete = (client = hf) => harness().worker(client, { handlers: [handler], reap: 40 })
    const takeOver = async (): Promise<number> => {
      const expiredAt = await ageExpiredLeases(hf, harness(), [job.id])
      await compete(await harness().connect())
      return expiredAt
    }
    return { hf, job, child, free, compete, takeOver, ownRuns: () => runs }
  }

  const outcomes = async (hf: Holdfast, { id }: JobHandle<string>): Promise<readonly string[]> =>
    (await hf.attempts(id)).map(({ outcome, failure }) => failure?.code ?? outcome ?? 'runs')

  describe('lease keeper', () => {
    // Guarantees: L10.
    it('keeps a job while the event loop is blocked for three lease periods, and reports the duration', async () => {
      const { hf, job, child, compete, ownRuns } = await scene({ how: 'spin', spinMs: 3 * LEASE_MS })
      await compete()
      expect(await job.result()).toBe('of the child')
      expect([ownRuns(), await outcomes(hf, job)]).toEqual([0, ['succeeded']])
      const blockedMs = Number((await child.line('blocked')).split(' ')[1])
      expect(blockedMs).toBeGreaterThan(2.5 * LEASE_MS)
      expect(child.lines).not.toContain(`lost ${job.id}`)
      child.send('stop')
      expect(await child.line('threads')).toBe('threads 0')
    })

    // Guarantees: L11.
    it('gives up a job after maxBlocked, runs it elsewhere, and discards the first result', async () => {
      const maxBlocked = 1.5 * LEASE_MS
      const { hf, job, child, free, takeOver } = await scene({ how: 'spinUntil', worker: { maxBlocked } })
      const expiredAt = await takeOver()
      expect(await job.result()).toBe('of the second')
      const [first] = await hf.attempts(job.id)
      expect(expiredAt - (first?.startedAt ?? expiredAt)).toBeGreaterThan(maxBlocked)
      free()
      expect(await child.line('lost')).toBe(`lost ${job.id}`)
      expect((await hf.get(job.id))?.output).toBe('of the second')
      expect(await outcomes(hf, job)).toEqual(['LEASE_EXPIRED', 'succeeded'])
    })

    // Guarantees: L11.
    it('gives up a job that blocks past its timeout, regardless of maxBlocked', async () => {
      const { hf, job, child, free, takeOver } = await scene({
        how: 'spinUntil',
        worker: { maxBlocked: '1h' },
        job: { timeout: LEASE_MS },
      })
      await takeOver()
      expect(await job.result()).toBe('of the second')
      free()
      expect(await child.line('lost')).toBe(`lost ${job.id}`)
      expect(await outcomes(hf, job)).toEqual(['LEASE_EXPIRED', 'succeeded'])
    })

    it('loses leases during a block if the renewal thread is disabled', async () => {
      const { hf, job, free, takeOver } = await scene({ how: 'spinUntil', worker: { maxBlocked: 0 } })
      await takeOver()
      expect(await job.result()).toBe('of the second')
      free()
      expect(await outcomes(hf, job)).toEqual(['LEASE_EXPIRED', 'succeeded'])
    })

    // Guarantees: L12, L13.
    it('renews first after resuming from SIGSTOP, and rejects writes under the lost lease', async () => {
      requirePosix('signals')
      const { hf, job, child, takeOver } = await scene({ how: 'wait', worker: { killGrace: '1h', concurrency: 2 } })
      child.send('freeze')
      await takeOver()
      expect(await job.result()).toBe('of the second')
      const before = await hf.get(job.id)
      child.signal('SIGCONT')
      expect(await child.line('signal')).toBe('signal LEASE_LOST')
      expect(child.lines[child.lines.indexOf('resumed') + 1]).toBe('call lease.renew')
      child.send('write')
      expect(await child.line('progress')).toBe('progress LEASE_LOST')
      expect(await child.line('enqueue')).toBe('enqueue LEASE_LOST')
      expect(await child.line('lost')).toBe(`lost ${job.id}`)
      expect(await hf.get(job.id)).toEqual(before)
      expect((await hf.stats()).total).toBe(1)
    })
  })
}
