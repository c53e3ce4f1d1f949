/** A redrive that is interrupted after it has stored a part of a graph, and then repeated. */
// Guarantees: F22
import { defineJob, HoldfastError, handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { over } from '../../../support/faulty-backend.ts'
import type { SuiteContext } from '../../../support/suites/harness.ts'

const task = defineJob<string>('task')
const NAMES = ['root', 'child', 'grandchild']

export function repeatedRedriveSuite({ harness }: SuiteContext): void {
  /** Each job of the chain has its own queue. The first redrive stores the jobs before `lost`. */
  async function interruptedAt(lost: string) {
    const hf = await harness().connect()
    const runs: string[] = []
    const run = async (failing?: string) => {
      const work = (name: string) => (name === failing ? Promise.reject(new PermanentError('down')) : runs.push(name))
      await eventually(async (see) => {
        await hf.runUntilEmpty({ handlers: [handle(task, work)], queues: NAMES })
        return see((await hf.list({ state: ['queued', 'waiting'] })).jobs.length) === 0
      }, 'all jobs finish')
      return runs
    }
    const ids: string[] = []
    for (const name of NAMES) ids.push((await hf.enqueue(task, name, { queue: name, after: ids.slice(-1) })).id)
    await run('root')
    const dying = await harness().connect({
      wrap: (backend) =>
        over(backend, {
          async call(type, request) {
            if (type !== 'job.enqueue') return backend.call(type, request)
            const jobs = request.jobs.filter(({ queue }) => NAMES.indexOf(queue) < NAMES.indexOf(lost))
            const reply = jobs.length > 0 && (await backend.call(type, { ...request, jobs }))
            if (jobs.length === request.jobs.length) return reply
            throw new HoldfastError('STORE_FULL', 'the store is full', { details: { outcome: 'none' } })
          },
        }),
    })
    const report = await dying.redrive({}).then(
      ({ errors }) => errors[0],
      (error) => error,
    )
    expect(report).toMatchObject({ code: 'STORE_FULL' })
    return { hf, run }
  }

  describe.each(['child', 'grandchild'])('a repeated redrive of a graph without its %s', (lost) => {
    it('finishes the graph, and runs nothing again after the new jobs are deleted', async () => {
      const { hf, run } = await interruptedAt(lost)
      await run()
      expect(await hf.redrive({})).toMatchObject({ done: 1, failed: 0 })
      expect(await run()).toEqual(NAMES)
      for (const queue of NAMES.toReversed()) await hf.purge(queue, { state: 'completed' })
      expect(await hf.redrive({})).toMatchObject({ done: 0, skipped: 1, failed: 0 })
      expect(await run()).toEqual(NAMES)
    })

    it.each(NAMES.slice(0, NAMES.indexOf(lost)))('finishes the graph if the new %s has failed', async (failing) => {
      const { hf, run } = await interruptedAt(lost)
      await run(failing)
      expect(await hf.redrive({})).toMatchObject({ failed: 0 })
      expect(await run()).toEqual(NAMES)
      expect(await hf.redrive({})).toMatchObject({ done: 0, failed: 0 })
      expect(await run()).toEqual(NAMES)
    })
  })
}
