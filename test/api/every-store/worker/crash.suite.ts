/** Tests processes that are killed or frozen while they hold or enqueue jobs. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { defineJob, handle } from 'holdfast'
import { describe, expect, it, onTestFinished } from 'vitest'
import { eventually, within } from '../../../support/event.ts'
import { seed } from '../../../support/seeds.ts'
import { SeededRandom } from '../../../support/simulation/random.ts'
import { isSharedByProcesses, type SuiteContext } from '../../../support/suites/harness.ts'

const task = defineJob<unknown>('task')
/** Lease of a process that gets killed. It is long enough to expire only when the test advances the clock. */
const LEASE_MS = 60_000
/** Lease of a frozen process, which must detect the expiry with its own clock. */
const FROZEN_MS = 700

function effectFile(): { path: string; lines(): string[] } {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-effects-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const path = join(folder, 'effects')
  appendFileSync(path, '')
  return {
    path,
    lines: () =>
      readFileSync(path, 'utf8')
        .split('\n')
        .filter((line) => line !== ''),
  }
}

/** Picks the points at which to kill a process. They follow from the seed, and appear in failure messages. */
function moments(count: number, spread: number): number[] {
  const random = new SeededRandom(seed)
  return Array.from({ length: count }, () => random.integer(0, spread - 1))
}

export const appliesTo = isSharedByProcesses

export function crashSuite(context: SuiteContext): void {
  const { harness } = context

  describe('crash', () => {
    // Guarantees: L3.
    it('hands a job to another worker after the lease if its process is killed before the handler runs', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, 'x')
      const child = harness().spawn('claim.mjs', String(LEASE_MS))
      await child.line('claimed')
      await child.kill()
      expect((await hf.maintain()).reaped).toBe(0)
      expect((await hf.get(job.id))?.state).toBe('running')
      await harness().worker(hf, { handlers: [handle(task, () => 'of the second')], reap: 40 })
      await harness().advance(LEASE_MS)
      expect(await job.result()).toBe('of the second')
      const [first, second] = await hf.attempts(job.id)
      expect(first).toMatchObject({ workerId: 'child', outcome: 'crashed', failure: { code: 'LEASE_EXPIRED' } })
      expect(second).toMatchObject({ attempt: 2, outcome: 'succeeded' })
      expect((second?.startedAt ?? 0) - (first?.startedAt ?? 0)).toBeGreaterThanOrEqual(LEASE_MS)
    })

    // Guarantees: L3.
    it('reruns a job whose process is killed between the side effect and the ack', async () => {
      const hf = await harness().connect()
      const effects = effectFile()
      const job = await hf.enqueue(task, 'x')
      const child = harness().spawn('work.mjs', String(LEASE_MS), effects.path, 'hold')
      await child.line('effect')
      await harness().killHolder(child, LEASE_MS)
      expect(effects.lines()).toEqual([job.id])
      const handler = handle(task, (_input, ctx) => appendFileSync(effects.path, `${ctx.jobId}\n`))
      await harness().worker(hf, { handlers: [handler], reap: 40 })
      await job.result()
      expect(effects.lines()).toEqual([job.id, job.id])
    })

    it('loses no side effect when a worker process is killed at a random point', async () => {
      const COUNT = 200
      const hf = await harness().connect()
      const effects = effectFile()
      const jobs = await hf.enqueueMany(
        Array.from({ length: COUNT }, (_, n) => ({
          job: task,
          input: n,
          options: { maxAttempts: 99, maxCrashes: 99 },
        })),
      )
      for (const moment of moments(2, 15)) {
        // On a fast store, the previous child may have finished all jobs.
        if ((await hf.stats()).counts.completed === COUNT) break
        const child = harness().spawn('work.mjs', String(LEASE_MS), effects.path, 'go')
        await child.line('effect')
        await eventually(() => child.lines.length > moment || effects.lines().length >= COUNT, `${moment} more effects`)
        await harness().killHolder(child, LEASE_MS)
        // Recover the child's leases so that the next child can claim those jobs.
        while ((await hf.maintain()).reaped > 0);
      }
      const handler = handle(task, (_input, ctx) => appendFileSync(effects.path, `${ctx.jobId}\n`))
      await harness().worker(hf, { handlers: [handler], reap: 40 })
      await Promise.all(jobs.map((job) => job.result()))
      expect(new Set(effects.lines())).toEqual(new Set(jobs.map(({ id }) => id)))
      expect((await hf.stats()).counts.completed).toBe(COUNT)
    })

    // Guarantees: L5.
    it('rejects all writes of a process that resumes after its lease expired', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, 'x')
      const child = harness().spawn('claim.mjs', String(LEASE_MS))
      await child.line('claimed')
      child.signal('SIGSTOP')
      await harness().advance(LEASE_MS)
      await harness().worker(hf, { handlers: [handle(task, () => 'of the second')], reap: 40 })
      expect(await job.result()).toBe('of the second')
      const before = await hf.get(job.id)
      child.signal('SIGCONT')
      child.send('settle')
      expect(await child.line('verdict')).toBe('verdict leaseLost leaseLost leaseLost')
      expect(await hf.get(job.id)).toEqual(before)
      expect(await hf.attempts(job.id)).toHaveLength(2)
    })

    it('reports the lost lease and stores no result when a frozen worker resumes', async () => {
      const hf = await harness().connect()
      const effects = effectFile()
      const job = await hf.enqueue(task, 'x')
      const child = harness().spawn('work.mjs', String(FROZEN_MS), effects.path, 'untilTold')
      await child.line('effect')
      child.signal('SIGSTOP')
      await harness().worker(hf, { handlers: [handle(task, () => 'of the second')], reap: 40 })
      expect(await job.result()).toBe('of the second')
      child.signal('SIGCONT')
      child.send('end')
      expect(await child.line('lost')).toBe(`lost ${job.id}`)
      expect((await hf.get(job.id))?.output).toBe('of the second')
      expect(child.lines).not.toContain(`completed ${job.id}`)
    })

    it('leaves every job unclaimed or recoverable when a process is killed while claiming', async () => {
      const hf = await harness().connect()
      const options = { maxAttempts: 999, maxCrashes: 999 }
      const jobs = await hf.enqueueMany(Array.from({ length: 200 }, (_, n) => ({ job: task, input: n, options })))
      for (const moment of moments(2, 60)) {
        const child = harness().spawn('churn.mjs', String(LEASE_MS))
        await child.line('turn')
        await eventually((see) => see(child.lines.length) > moment, `${moment} turns`)
        await harness().killHolder(child, LEASE_MS)
        const { counts, total } = await hf.stats()
        expect([moment, total]).toEqual([moment, 200])
        expect(counts.dlq + counts.cancelled + counts.completed).toBe(0)
      }
      await harness().worker(hf, { handlers: [handle(task, () => 1)], reap: 40, concurrency: 50 })
      await within(Promise.all(jobs.map((job) => job.result())), 'all jobs completed')
      expect((await hf.stats()).counts).toMatchObject({ completed: 200 })
    })

    // Guarantees: J1.
    it('leaves no idempotency key without its job when a producer is killed at a random point', async () => {
      const hf = await harness().connect()
      for (const [round, moment] of moments(2, 40).entries()) {
        const child = harness().spawn('enqueue.mjs', `round-${round}`)
        await child.line('created')
        await eventually((see) => see(child.lines.length) > moment, `${moment} enqueues`)
        await child.kill()
        const acknowledged = child.lines.map((line) => line.split(' '))
        for (const [, key = '', id = ''] of acknowledged) {
          expect([moment, await hf.get(id)]).toMatchObject([moment, { id, idempotencyKey: key, state: 'queued' }])
        }
        // For enqueues in flight at the kill, the key must either belong to a stored job or be free.
        for (let n = 0; n < acknowledged.length + 20; n += 1) {
          const key = `round-${round}-${n}`
          const again = await hf.enqueue('task', null, { idempotencyKey: key })
          expect(await hf.get(again.id)).toMatchObject({ idempotencyKey: key, state: 'queued' })
          if (n < acknowledged.length) expect([key, again.deduplicated]).toEqual([key, true])
        }
      }
    })
  })
}
