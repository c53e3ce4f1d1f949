/** Tests the pause of a single worker. `test/api/worker/worker-pause.test.ts` covers its races in virtual time. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { eventually, gate, within } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<unknown>('task')

export function pauseSuite({ harness }: SuiteContext): void {
  describe('worker.pause()', () => {
    it('finishes the running job, and leaves the next one until resume()', async () => {
      const hf = await harness().connect()
      const finish = gate()
      const worker = await harness().worker(hf, { handlers: [handle(task, () => finish.passed)] })
      await hf.enqueue(task, 1)
      await eventually(() => worker.activeJobs === 1, 'the first job')
      const paused = worker.pause()
      const next = await hf.enqueue(task, 2)
      finish.open()
      await within(paused, 'the pause')
      expect((await hf.stats()).counts).toMatchObject({ completed: 1, running: 0, queued: 1 })
      await worker.resume()
      await within(next.result(), 'the second job')
    })

    it('reports a worker that starts paused', async () => {
      const hf = await harness().connect()
      const job = await hf.enqueue(task, 1)
      const worker = await harness().worker(hf, { handlers: [handle(task, () => 1)], id: 'w', paused: true })
      await expectEventually(() => hf.workers()).toMatchObject([{ isAlive: true, isPaused: true, isStopping: false }])
      expect((await hf.health()).claiming).toMatchObject({ ok: true, each: [{ isPaused: true }] })
      expect((await hf.explain(job.id)).blockers).toMatchObject([{ text: 'worker w is paused' }])
      await eventually(async () => /holdfast_workers.*"paused".* 1\n/.test(await hf.metrics()), 'the gauge')
      await worker.resume()
      await within(job.result(), 'the job')
      await eventually(async () => (await hf.workers())[0]?.isPaused === undefined, 'the next heartbeat')
    })

    it('leaves wake-ups and partitions to another worker', async () => {
      const hf = await harness().connect({ topics: { ordered: { partitions: 16 } } })
      const start = (id: string) =>
        harness().worker(hf, { id, queues: ['default', 'ordered'], handlers: [handle(task, () => id)], poll: '1h' })
      const owners = async () => [...new Set((await hf.topics())[0]?.partitions.map(({ owner }) => owner))].sort()
      const [first] = [await start('a'), await start('b')]
      await expectEventually(owners).toEqual(['a', 'b'])
      await first.pause()
      await expectEventually(owners).toEqual(['b'])
      for (const options of [{}, {}, ...[...'xyz'].map((key) => ({ topic: 'ordered', key }))])
        expect(await within((await hf.enqueue(task, 1, options)).result(), 'a job')).toBe('b')
      await first.resume()
      await expectEventually(owners).toEqual(['a', 'b'])
    })
  })
}
