/** Tests how often a worker reads all entities to find those without their idle timer. */
import { defineEntity, handleEntity } from 'holdfast'
import { expect, test } from 'vitest'
import type { Backend } from '#dist/src/backends/backend.js'
import type { Reply, Request } from '#dist/src/backends/protocol/index.js'
import { HOUR } from '../../support/deduplication.ts'
import { memoryHarness } from '../../support/entities.ts'
import { settledAt, virtualClient } from '../../support/virtual-client.ts'

const entity = defineEntity<number>('counter', { initial: () => 0, idle: '30d' })
const handlers = [handleEntity(entity, { touch: () => {} })]

test.each([
  { pages: 1, sweeps: 5 },
  { pages: 120, sweeps: 3 },
])('$pages pages of entities are read $sweeps times in 4.5 hours', async ({ pages, sweeps }) => {
  // Virtual time does not wait for the worker's imports.
  await (await (await memoryHarness()).connect()).runUntilEmpty({ handlers })
  let [sweepCount, pageCount] = [0, 0]
  const { world, client } = virtualClient((store) => ({
    // The only entity fills every page but the last.
    call: (async (type, request) => {
      if (type !== 'entity.list') return store.call(type, request)
      const query = request as Request<'entity.list'>
      if (query.after === null) [sweepCount, pageCount] = [sweepCount + 1, 0]
      pageCount += 1
      const reply: Reply<'entity.list'> = await store.call('entity.list', { ...query, after: null })
      return { ...reply, entities: Array(pageCount < pages ? query.limit : 1).fill(reply.entities[0]) }
    }) as Backend['call'],
  }))
  await settledAt(world, client.entity(entity, 'k').send('touch', null))
  await settledAt(world, client.worker({ handlers, poll: '1m', reap: '1m' }))
  await world.run(4.5 * HOUR)
  expect(sweepCount).toBe(sweeps)
})

test('an entity that never gets its timer does not make a worker read 120 pages every minute', async () => {
  await (await (await memoryHarness()).connect()).runUntilEmpty({ handlers })
  let [sweepCount, pageCount] = [0, 0]
  let blocked: Reply<'entity.list'> | undefined
  const { world, client } = virtualClient((store) => ({
    // The last page always has the record of the blocked entity from before its check.
    call: (async (type, request) => {
      if (type !== 'entity.list') return store.call(type, request)
      const query = request as Request<'entity.list'>
      if (query.after === null) [sweepCount, pageCount] = [sweepCount + 1, 0]
      pageCount += 1
      blocked ??= await store.call('entity.list', { ...query, prefix: 'blocked', after: null })
      const reply = await store.call('entity.list', { ...query, prefix: 'k', after: null })
      return pageCount < 120 ? { ...reply, entities: Array(query.limit).fill(reply.entities[0]) } : blocked
    }) as Backend['call'],
  }))
  const withoutIdle = handleEntity(defineEntity<number>('counter', { initial: () => 0 }), { touch: () => {} })
  await settledAt(world, client.entity(entity, 'blocked').send('touch', null))
  await settledAt(world, client.runUntilEmpty({ handlers: [withoutIdle] }))
  await settledAt(world, client.entity(entity, 'k').send('touch', null))
  await settledAt(world, client.worker({ handlers, poll: '1m', reap: '1m' }))
  await world.run(2.5 * HOUR)
  expect({ sweepCount, pageCount }).toEqual({ sweepCount: 2, pageCount: 120 })
})
