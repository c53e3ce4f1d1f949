/** Keeps a producer of the previous release connected to a Redis namespace that `holdfast move` closes. */
import { join } from 'node:path'
import type { Holdfast } from 'holdfast'
import { expect, onTestFinished } from 'vitest'
import { RedisServer } from '../../support/servers/redis-server.ts'
import { silent } from '../../support/silent.ts'
import { prepareWrites, TOPICS } from '../move/closed-writes.ts'
import { FENCE, openSide } from '../move/records.ts'
import { redisMiscounts } from '../stores/released/store.ts'

export async function closedRedis(previousDist: string): Promise<void> {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  const { connect } = await import(join(previousDist, 'src/index.js'))
  const previous: Holdfast = await connect(server.url, { logger: silent, ...TOPICS })
  onTestFinished(() => previous.close())
  const writes = await prepareWrites(previous)
  const { mover, close } = await openSide(server.url, 'default')
  await close()
  for (const write of writes) await expect.soft(write(), String(write)).rejects.toMatchObject({ retryable: false })
  await mover.setMark(FENCE, { text: 'open', isClosed: false })
  for (const write of writes) await write()
  expect(await redisMiscounts(server, ['default'])).toEqual([])
}
