/** During a deploy, the pages of one list on Redis can come from either release. */
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import type * as holdfast from 'holdfast'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { CURRENT_DIST, useRelease } from '../stores/released/use-release.ts'

const QUEUES = 200

export function describeListCursors(version: string): void {
  describe('list cursors on redis', () => {
    const previousDist = useRelease(version)
    let server: RedisServer
    beforeAll(async () => {
      server = await RedisServer.start()
    })
    afterAll(() => server?.stop())

    test.each(['newest', 'oldest'] as const)('continue at the same job in either release, %s first', async (order) => {
      const namespace = randomUUID()
      const open = async (dist: string) => {
        const build: typeof holdfast = await import(join(dist, 'src/index.js'))
        const hf = await build.connect(server.url, { namespace, logger: silent })
        onTestFinished(() => hf.close())
        return hf
      }
      const [current, previous] = [await open(CURRENT_DIST), await open(previousDist())]
      // The jobs of one call can have the same creation time, so pages also end within a tie.
      for (let round = 0; round < 3; round += 1)
        await current.enqueueMany(
          Array.from({ length: QUEUES }, (_, n) => ({ job: 'sync', input: null, options: { queue: `tenant-${n}` } })),
        )
      const idsFrom = async (clients: readonly holdfast.Holdfast[]) => {
        const ids: string[] = []
        let cursor: string | null = null
        for (let turn = 0; turn === 0 || cursor !== null; turn += 1) {
          const hf = clients[turn % clients.length] as holdfast.Holdfast
          const page: holdfast.JobPage = await hf.list({ order, limit: 23, cursor })
          ids.push(...page.jobs.map(({ id }) => id))
          cursor = page.cursor
        }
        return ids
      }
      const expected = await idsFrom([previous])
      expect(new Set(expected).size).toBe(3 * QUEUES)
      expect(await idsFrom([current, previous])).toEqual(expected)
      expect(await idsFrom([previous, current, current, current])).toEqual(expected)
    })
  })
}
