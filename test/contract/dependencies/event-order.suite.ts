/** Tests the order of a worker's events for jobs that a failed parent has cancelled. */
import { defineJob, handle } from 'holdfast'
import { expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import { eventsOf, eventually, gate } from '../../support/event.ts'
import { over } from '../../support/faulty-backend.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<string>('task')
const other = defineJob('other', { queue: 'other' })

/** Delays the reply with the cancelled child until the cancelled grandchild has been read. */
function reorderingReads(backend: Backend): Backend {
  const grandchildRead = gate()
  return over(backend, {
    call: async (type, request) => {
      const reply = await backend.call(type, request)
      const [job] = type === 'job.get' ? (reply as { jobs: readonly { state: string; payload: unknown }[] }).jobs : []
      if (job?.state !== 'cancelled') return reply
      if (job.payload === '"child"') await grandchildRead.passed
      if (job.payload === '"grandchild"') setImmediate(grandchildRead.open)
      return reply
    },
  })
}

export function eventOrderSuite({ harness }: SuiteContext): void {
  it("emits a child's cancellation before the grandchild's, even if the store answers out of order", async () => {
    const hf = await harness().connect({ wrap: reorderingReads })
    const cancelled = eventsOf(await harness().worker(hf, { handlers: [handle(other, () => null)] }), 'cancelled')
    const parent = await hf.enqueue(task, 'parent')
    const child = await hf.enqueue(task, 'child', { after: parent })
    await hf.enqueue(task, 'grandchild', { after: child })
    await hf.cancel(parent.id)
    await eventually(() => cancelled.length === 2, 'both events')
    expect(cancelled.map(({ input }) => input)).toEqual(['child', 'grandchild'])
  })
}
