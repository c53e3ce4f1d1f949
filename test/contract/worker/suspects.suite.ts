/** Tests jobs that may have crashed or restarted their process. */
import { defineJob, handle } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Ack } from '#dist/src/backends/protocol/index.js'
import { INTERRUPTIONS_MAX } from '#dist/src/rules/steps/interruptions.js'
import { gate } from '../../support/event.ts'
import { expectEventually } from '../../support/expect-eventually.ts'
import { claimOne, release, retryIn, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const task = defineJob<null>('task')

export function suspectsSuite({ harness }: SuiteContext): void {
  describe('suspects', () => {
    // Guarantees: F12.
    it.each([
      [false, 2],
      [true, 0],
    ])('a postponed job forgets its crashes only if it had started (started: %s)', async (started, crashes) => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const { id } = await hf.enqueue(task, null)
      await sendAck(raw, { ...retryIn(await claimOne(raw), 0), crashes: 2 } as Ack)
      await sendAck(raw, { ...release(await claimOne(raw)), started, delayMs: 60_000 } as Ack)
      expect(await hf.get(id)).toMatchObject({ state: 'scheduled', attempts: 1, crashes })
    })

    // Guarantees: F21.
    it('counts the shutdowns that interrupt a job, and dead-letters it at the limit', async () => {
      const [hf, raw] = [await harness().connect(), await harness().raw()]
      const { id } = await hf.enqueue(task, null)
      await sendAck(raw, release(await claimOne(raw)))
      for (let count = 1; count < INTERRUPTIONS_MAX; count += 1)
        await sendAck(raw, { ...release(await claimOne(raw)), isInterrupted: true } as Ack)
      expect(await hf.get(id)).toMatchObject({ state: 'queued', attempts: 0, lastFailure: null })
      expect((await hf.explain(id))?.summary).toContain('interrupted by 24 shutdowns without progress')
      // A shutdown does not wait for a slow store, which leaves the decision to the next one.
      while ((await hf.get(id))?.state === 'queued') {
        const started = gate()
        const hang = handle(task, (_input, { signal }) => {
          started.open()
          return new Promise((_, reject) => signal.addEventListener('abort', reject))
        })
        const worker = await hf.worker({ handlers: [hang] })
        await started.passed
        await worker.stop({ deadline: 0 })
        await expectEventually(async () => (await hf.get(id))?.state).not.toBe('running')
      }
      expect(await hf.get(id)).toMatchObject({ state: 'dlq', dlqCode: 'RESTART_LOOP' })
    })
  })
}
