/** Tests the trigger contract of `dependency-messages.ts` at the protocol level. */
import { describe, expect, it } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Ack, WithFinishedParents } from '#dist/src/backends/protocol/index.js'
import type { JobDefinition, TerminalState } from '#dist/src/core/job.js'
import { due, note } from '../../support/dependencies.ts'
import { cancelled, claimOne, complete, dead, put, stored } from '../../support/protocol.ts'
import type { SuiteContext } from '../harness.ts'

const HOOK = '~hook/'
const NOTHING_DUE = { pendingParents: [], polls: [], expiring: [] }

const maintain = (raw: Backend) => raw.call('store.maintain', { limit: 500, deadRetentionMs: 0 })
const ack = (raw: Backend, result: Ack) =>
  raw.call('job.ackAndClaim', { acks: [{ ...result, retentionMs: 0 }], claims: [], resend: false })
const cancel = (raw: Backend, { id }: JobDefinition, force = false) =>
  raw.call('job.cancel', { ids: [id], force, retentionMs: 0 })

interface Finish {
  readonly state: TerminalState
  run(raw: Backend, job: JobDefinition): Promise<WithFinishedParents>
}

const FINISHES: Readonly<Record<string, Finish>> = {
  completes: { state: 'completed', run: async (raw) => ack(raw, complete(await claimOne(raw))) },
  'is dead-lettered': { state: 'dlq', run: async (raw) => ack(raw, dead(await claimOne(raw))) },
  'is cancelled by its worker': { state: 'cancelled', run: async (raw) => ack(raw, cancelled(await claimOne(raw))) },
  'is cancelled while queued': { state: 'cancelled', run: cancel },
}

export function triggerSuite({ capabilities, harness }: SuiteContext): void {
  if (!capabilities.continuations) return

  describe('triggers', () => {
    for (const [name, { state, run }] of Object.entries(FINISHES))
      it(`reports the triggers of a job that ${name}, and pins the job until it is forgotten`, async () => {
        const raw = await harness().raw()
        const job = await put(raw, { children: [HOOK] })
        await note(raw, job.id, '~output/')
        const finished = [{ parent: job.id, state, isResolvedByReplay: false, children: [HOOK, '~output/'] }]
        expect((await run(raw, job)).finishedParents).toEqual(finished)
        expect((await due(raw)).pendingParents).toEqual(finished)
        expect((await due(raw, { notified: finished })).pendingParents).toEqual([])
        await maintain(raw)
        const record = await stored(raw, job.id)
        expect(record).toMatchObject({ state, payload: job.payload, output: state === 'completed' ? '"done"' : null })
        expect(record.children).toBeUndefined()
        await due(raw, { forget: [job.id], finishedChildren: [2], limit: 0 })
        await maintain(raw)
        expect((await raw.call('job.states', { ids: [job.id] })).states).toEqual([null])
        expect(await due(raw)).toEqual(NOTHING_DUE)
      })
  })
}
