/** Checks a restored copy of the load's store through the public API. */
import { connect, type Holdfast, type JobRecord } from 'holdfast'
import { expect } from 'vitest'
import { eventsOf } from '../../../support/event.ts'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { RECOVERY_MS } from '../../../support/wait.ts'
import { CLIENT_OPTIONS, delayed, failsOnce, plain, startWorkers } from './jobs.ts'
import type { ExpectedJobs } from './load.ts'

async function listAll(hf: Holdfast): Promise<JobRecord[]> {
  const jobs: JobRecord[] = []
  let cursor: string | null = null
  do {
    const page = await hf.list({ limit: 500, cursor })
    jobs.push(...page.jobs)
    cursor = page.cursor
  } while (cursor !== null)
  return jobs
}

const missingFrom = (ids: readonly string[], expected: readonly string[]): string[] => {
  const found = new Set(ids)
  return expected.filter((id) => !found.has(id))
}

const idsOf = (jobs: readonly JobRecord[]): string[] => jobs.map(({ id }) => id)

/** Expects that the copy has the jobs, that all its unfinished jobs complete, and that no completed job runs again. */
export async function expectJobsToRun(url: string, expected: ExpectedJobs): Promise<void> {
  const hf = await connect(url, CLIENT_OPTIONS)
  try {
    const stored = await listAll(hf)
    const unfinished = stored.filter(({ state }) => state !== 'completed')
    expect(missingFrom(idsOf(stored), expected.accepted), 'lost jobs').toEqual([])
    expect(missingFrom(idsOf(unfinished), expected.unfinished), 'completed without a run').toEqual([])

    for (const { id, type, state } of unfinished)
      if (type === failsOnce.type || (type === delayed.type && state === 'scheduled')) await hf.retryNow(id)
    const added = await hf.enqueue(plain, 'new')
    const handled: string[] = []
    const workers = await startWorkers(hf, 'copy', { onHandled: (id) => handled.push(id) })
    const errors = workers.map((worker) => eventsOf(worker, 'error'))
    const remainingStates = async () =>
      Object.entries((await hf.stats()).counts).filter(([state, jobs]) => state !== 'completed' && jobs > 0)
    await expectEventually(remainingStates, { idleMs: RECOVERY_MS }).toEqual([])

    expect(missingFrom(handled, [...idsOf(unfinished), added.id]), 'never ran').toEqual([])
    expect(idsOf(stored).filter((id) => handled.includes(id))).toEqual(idsOf(unfinished))
    expect([...new Set(handled)].filter((id) => expected.inOrder.includes(id))).toEqual(expected.inOrder)
    expect(await hf.result(expected.suspended)).toBe('source')
    expect(errors.flat()).toEqual([])
  } finally {
    await hf.close()
  }
}
