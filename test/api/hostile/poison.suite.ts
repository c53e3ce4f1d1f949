/**
 * Tests poison jobs that crash their process while healthy jobs run next to them. A supervisor restarts the worker
 * after each crash.
 */
import { defineJob, type EnqueueOptions, type Holdfast } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { within } from '../../support/event.ts'
import { isSharedByProcesses, type SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<string>('task')
const GOOD = 50
/** A worker that stalls for a third of its lease has not crashed, so its jobs would be released instead. */
const LEASE_MS = 2_000

interface Ended {
  readonly hf: Holdfast
  readonly deaths: number
  readonly good: readonly string[]
  readonly bad: readonly string[]
}

export const appliesTo = isSharedByProcesses

export function poisonSuite(context: SuiteContext): void {
  const { harness } = context

  /**
   * Enqueues healthy jobs with the poison jobs near the front, and restarts the worker until all jobs have finished.
   */
  async function supervise(inputs: readonly string[], options: EnqueueOptions): Promise<Ended> {
    const hf = await harness().connect()
    const first = await hf.enqueueMany(Array.from({ length: 2 }, () => ({ job: task, input: 'good', options })))
    const bad = await hf.enqueueMany(inputs.map((input) => ({ job: task, input, options: { maxAttempts: 3 } })))
    const rest = await hf.enqueueMany(Array.from({ length: GOOD - 2 }, () => ({ job: task, input: 'good', options })))
    let starts = 0
    let isOver = false
    const supervisor = (async () => {
      while (!isOver) {
        starts += 1
        await harness().spawn('poisoned.mjs', JSON.stringify({ lease: LEASE_MS, concurrency: 4 })).exited
        // Advancing a server's clock expires the dead worker's leases. If the store uses each process's clock, they
        // expire in real time.
        await harness().advance(LEASE_MS)
      }
    })()
    const results = Promise.allSettled([...first, ...bad, ...rest].map((job) => job.result()))
    await within(results, 'all jobs finish', { progress: async () => (await hf.stats()).counts }).finally(() => {
      isOver = true
    })
    await harness().endChildren()
    await supervisor
    const idsOf = (jobs: typeof first): string[] => jobs.map(({ id }) => id)
    return { hf, deaths: starts - 1, good: idsOf([...first, ...rest]), bad: idsOf(bad) }
  }

  const attemptsOf = async ({ hf, good, bad }: Ended): Promise<number[]> => {
    const jobs = await Promise.all(good.map((id) => hf.get(id)))
    const suspects = [...bad, ...good.filter((_, index) => jobs[index]?.state !== 'completed')]
    const histories = JSON.stringify(await Promise.all(suspects.map((id) => hf.attempts(id))))
    expect(new Set(jobs.map((job) => job?.state)), histories).toEqual(new Set(['completed']))
    return jobs.map((job) => job?.attempts ?? 0)
  }

  describe('poison jobs', () => {
    // Guarantees: F11.
    it('dead-letters a job after it crashes its process three times, and completes 50 jobs with three attempts each', async () => {
      const ended = await supervise(['exit'], { maxAttempts: 3 })
      expect(ended.deaths).toBe(3)
      // Jobs that ran next to the poison job lose attempts, recorded as crashes, but never their last attempt.
      expect(Math.max(...(await attemptsOf(ended)))).toBe(3)
      const [bad = ''] = ended.bad
      expect(await ended.hf.get(bad)).toMatchObject({ state: 'dlq', dlqCode: 'MAX_ATTEMPTS_EXCEEDED', attempts: 3 })
      for (const id of [bad, ...ended.good]) {
        const lost = (await ended.hf.attempts(id)).filter(({ outcome }) => outcome !== 'succeeded')
        for (const { outcome, failure } of lost) expect([outcome, failure?.code]).toEqual(['crashed', 'LEASE_EXPIRED'])
      }
    })

    it('costs other jobs at most two crashes per poison job, including one that crashes in a thread', async () => {
      const ended = await supervise(['crash', 'exit'], { maxAttempts: 5, maxCrashes: 5 })
      expect(Math.max(...(await attemptsOf(ended)))).toBeLessThanOrEqual(5)
      for (const id of ended.bad) expect(await ended.hf.get(id)).toMatchObject({ state: 'dlq', attempts: 3 })
    })
  })
}
