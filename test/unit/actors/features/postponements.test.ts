/** Tests when a worker leaves the messages of an entity to another worker. */
import { expect, it } from 'vitest'
import { Postponements } from '#dist/src/actors/features/entities/postponements.js'
import type { ClaimedJob } from '#dist/src/backends/protocol/index.js'

const message = (id: number) => ({ id: `${id}`, queue: 'q', type: 'cart', resumed: true }) as ClaimedJob
const worker = (version: number, isStopping = false) => ({
  ...{ isStopping, queues: ['q'], types: ['cart'], moreQueues: 0, moreTypes: 0 },
  definitions: [{ type: 'cart', entity: { queue: 'q', version } }],
})
const isNewer = ({ version }: { version: number }) => version >= 3

it('makes a postponed backlog due when a matching worker appears, and claims again later', async () => {
  let now = 0
  const workers = [worker(2), worker(3, true)]
  const promoted: string[] = []
  const ask = async (_type: string, { ids = [], queries = [] }) => {
    promoted.push(...ids)
    return { workers: [...workers], jobs: queries.map(({ id }) => ({ steps: id === '999' ? [{}] : [] })) }
  }
  const postponements = new Postponements({ backend: { ask }, clock: { monotonic: () => now }, meter: {} } as never)
  for (let id = 0; id < 1_000; id++) expect(await postponements.delayFor(message(id), isNewer)).toBe(1_000 + 10 * id)
  workers.push(worker(3))
  now = 1_000
  expect([await postponements.delayFor(message(0), isNewer), postponements.isHandingOver]).toEqual([0, true])
  // The others are due within a second, or have steps.
  expect(promoted).toEqual(Array.from({ length: 898 }, (_, index) => `${101 + index}`))
  now = 4_000
  expect(postponements.isHandingOver).toBe(false)
})
