/** Tests that a store notifies the listeners of a job when it stores the job's live output. */
import { describe, it, onTestFinished } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { LeaseRef } from '#dist/src/backends/protocol/index.js'
import { outputHint } from '#dist/src/backends/protocol/index.js'
import { eventually } from '../../support/event.ts'
import { claimOne, put, release, sendAck } from '../../support/protocol.ts'
import type { SuiteContext } from '../../support/suites/harness.ts'

const QUEUE = 'q'.repeat(64)
const LONG_ID = `${QUEUE}/${'i'.repeat(90)}`
/** Starting a subscription may call the listener too, so one hint proves nothing. */
const HINTS = 4

const updateWith = (end: number) => ({ progress: null, lines: [], maxLogLines: 0, emitted: [{ end, data: '[1]' }] })

const WRITES: Readonly<Record<string, (raw: Backend, job: LeaseRef, end: number) => Promise<LeaseRef>>> = {
  'a job update': async (raw, { id, token }, end) => {
    await raw.call('job.update', { updates: [{ id, token, ...updateWith(end) }] })
    return { id, token }
  },
  'an ack': async (raw, job, end) => {
    await sendAck(raw, { ...release(job), update: updateWith(end) })
    return claimOne(raw, { queues: [QUEUE] })
  },
}

export function outputHintSuite({ harness }: SuiteContext): void {
  describe('live output hints', () => {
    it.each(['the same', 'another'])('notifies a listener on %s connection of updates and acks', async (which) => {
      const writer = await harness().raw()
      const viewer = which === 'another' ? await harness().raw() : writer
      await put(writer, { id: LONG_ID, queue: QUEUE })
      let job: LeaseRef = await claimOne(writer, { queues: [QUEUE] })
      let [hints, end] = [0, 0]
      onTestFinished(
        viewer.onJobsFinished(outputHint(LONG_ID), () => {
          hints += 1
        }),
      )
      for (const [name, write] of Object.entries(WRITES)) {
        const expected = hints + HINTS
        await eventually(async (see) => {
          end += 1
          job = await write(writer, job, end)
          return see(hints) >= expected
        }, `hints after ${name}`)
      }
    })
  })
}
