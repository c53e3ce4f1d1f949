/** Tests the order of the bulk replays that the dashboard and the CLI start. */
import { handle, PermanentError } from 'holdfast'
import { describe, expect, it } from 'vitest'
import type { Operation } from '#dist/src/dashboard/job-api.js'
import { ask, fixtureOn } from '../../support/dashboard.ts'
import { MINUTE } from '../../support/deduplication.ts'
import type { SuiteContext } from '../harness.ts'
import { enqueueAll, entry, runEntries } from './jobs.ts'

export function sequenceReplaySuite({ harness }: SuiteContext): void {
  describe('a bulk replay', () => {
    it.each(['filter', 'ids'])('keeps the order of a sequence whose jobs are selected by %s', async (selection) => {
      const { client: hf, source } = fixtureOn(await harness().raw())
      try {
        const plain = await hf.enqueue(entry, 'plain', { sequence: null })
        const ids = [plain.id, ...(await enqueueAll(hf, 'a1', 'a2', 'a3'))].reverse()
        await hf.runUntilEmpty({ handlers: [handle(entry, () => Promise.reject(new PermanentError('declined')))] })
        const request = { requestId: 'r', action: 'replay', filter: { states: ['dlq'] }, asOf: source.now() + MINUTE }
        const body = selection === 'ids' ? { ...request, ids } : request
        const { id } = await ask<Operation>(source, 'POST operations', { body })
        expect(await hf.result(id)).toEqual({ done: 4, skipped: 0, failed: 0 })
        expect(await runEntries(hf)).toEqual(['plain', 'a1', 'a2', 'a3'])
      } finally {
        await hf.close()
      }
    })
  })
}
