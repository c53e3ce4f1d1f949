/**
 * The previous release and the current build read each other's retention ages and backlog samples. These records
 * expire within 30 days, so the recorded stores cannot check them.
 */
import { join } from 'node:path'
import type * as holdfast from 'holdfast'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import type * as internals from '#dist/src/client/client-internals.js'
import { silent } from '../../support/silent.ts'
import { CHAOS_STORES } from '../chaos/stores.ts'
import { CURRENT_DIST, useRelease } from '../stores/released/use-release.ts'

async function open(dist: string, url: string, options: holdfast.ConnectOptions) {
  const build: typeof holdfast = await import(join(dist, 'src/index.js'))
  const { clientInternals }: typeof internals = await import(join(dist, 'src/client/client-internals.js'))
  const hf = await build.connect(url, { logger: silent, ...options })
  onTestFinished(() => hf.close())
  return { build, hf, backend: clientInternals(hf).engine.backend }
}

export function describeExpiringRecords(version: string): void {
  const previousDist = useRelease(version)

  describe.each(Object.entries(CHAOS_STORES))('expiring records on %s', (_, openStore) => {
    let store: Awaited<ReturnType<typeof openStore>>
    beforeAll(async () => {
      store = await openStore()
    })
    afterAll(() => store?.stop())

    describe.each([
      ['deploy', previousDist, () => CURRENT_DIST],
      ['rollback', () => CURRENT_DIST, previousDist],
    ])('after a %s', (change, writerDist, readerDist) => {
      test("a cancelled job is retained for its worker's age", async () => {
        const namespace = `ages-${change}`
        const { build, hf: owner } = await open(writerDist(), store.url, { namespace, keepCancelled: 'forever' })
        await owner.runUntilEmpty({ handlers: [build.handle(build.defineJob('charge'), () => {})] })
        const { hf } = await open(readerDist(), store.url, { namespace, keepCancelled: 0 })
        const [owned, unowned] = [await hf.enqueue('charge', 1), await hf.enqueue('charge', 2, { queue: 'other' })]
        for (const { id } of [owned, unowned]) await hf.cancel(id)
        await hf.maintain()
        expect([await hf.get(owned.id), await hf.get(unowned.id)]).toMatchObject([{ state: 'cancelled' }, null])
      })

      test('a sample of the backlog reads the same', async () => {
        const namespace = `backlog-${change}`
        const backlogs = [{ queue: 'default', ready: 3, isCapped: true }]
        const writer = await open(writerDist(), store.url, { namespace })
        await writer.backend.ask('backlog.record', { backlogs })
        const reader = await open(readerDist(), store.url, { namespace })
        const { samples } = await reader.backend.ask('backlog.history', { everyMs: 60_000, intervals: 60 })
        expect(samples).toMatchObject([{ backlogs }])
      })
    })
  })
}
