/** Tests that a workflow's enqueues outside steps do not repeat when it resumes. */
import { defineJob, handle, inThread } from 'holdfast'
import { describe, expect, it } from 'vitest'
import { expectEventually } from '../../support/expect-eventually.ts'
import enqueuesOutside from '../../support/handlers/steps/enqueues-outside.mjs'
import type { SuiteContext } from '../../support/suites/harness.ts'

const MODULE = new URL('../../support/handlers/steps/enqueues-outside.mjs', import.meta.url)
const flow = defineJob('flow', { workflow: true })

export function workflowEnqueueSuite({ harness }: SuiteContext): void {
  describe("a workflow's enqueue outside steps", () => {
    it.each([handle(flow, enqueuesOutside), inThread(flow, MODULE)])(
      'stores each job once, even if that job is removed before the workflow resumes ($kind)',
      async (handler) => {
        const hf = await harness().connect()
        const job = await hf.enqueue(flow, null)
        // A signal makes even the first run read its checkpoints.
        await job.signal('other')
        await harness().worker(hf, { handlers: [handler], concurrency: 1 })
        const takeMails = async (): Promise<string> => {
          const { jobs } = await hf.list({ queue: 'mail' })
          const details = await Promise.all(jobs.map(({ id }) => hf.get(id)))
          for (const { id } of jobs) await hf.cancel(id).then(() => hf.remove(id))
          return details
            .map((mail) => Object(mail?.input).text)
            .sort()
            .join()
        }
        for (const [signal, mails] of Object.entries({ first: 'reminder,terms,welcome', second: 'reminder' })) {
          await expectEventually(() => hf.get(job.id)).toMatchObject({ state: 'scheduled' })
          expect(await takeMails()).toBe(mails)
          await job.signal(signal)
        }
        await job.result()
        await expectEventually(() => hf.count({ queue: 'mail' })).toBe(1)
        expect(await takeMails()).toBe('goodbye')
      },
    )
  })
}
