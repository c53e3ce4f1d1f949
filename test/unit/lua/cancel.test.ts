/** Redis walks a list to reach an index, so the cost of cancelling in a long queue is the number of `fifo` probes. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Queue } from './queue.ts'

let queue: Queue
beforeAll(async () => {
  queue = await Queue.open()
})
afterAll(() => queue.close())

const BATCHES = 40
const BATCH = 100

test.each([
  { gaps: 'no gaps', gapBefore: () => 0, probes: 3 },
  { gaps: 'even gaps', gapBefore: () => 30, probes: 6 },
  { gaps: 'one wide gap', gapBefore: (batch: number) => (batch === 20 ? 1_000_000 : 0), probes: 6 },
  { gaps: 'ever wider gaps', gapBefore: (batch: number) => 2 ** batch, probes: 20 },
])(
  'with $gaps between sequences, cancel finds a job in $probes probes and removes no other',
  async ({ gapBefore, probes }) => {
    await queue.redis.flushall()
    const ids = Array.from({ length: BATCHES * BATCH }, (_, index) => `j${index}`)
    for (let batch = 0; batch < BATCHES; batch += 1) {
      await queue.redis.hincrby(queue.key('meta'), 'sequence', gapBefore(batch))
      await queue.enqueue(...ids.slice(batch * BATCH, (batch + 1) * BATCH).map((id) => [id, ''] as const))
    }
    // This includes the first and the last job.
    const gone = ids.filter((_, index) => index % 43 === 0)
    await queue.redis.config('RESETSTAT')
    expect(await queue.run('job_cancel', [0, '', '{}', ...gone])).toBe('c'.repeat(gone.length))
    const calls = Number(/cmdstat_lindex:calls=(\d+)/.exec(await queue.redis.info('commandstats'))?.[1])
    expect(calls / gone.length).toBeLessThanOrEqual(probes)
    const left = (await queue.redis.lrange(queue.key('fifo'), 0, -1)).map((entry) => entry.slice(27))
    expect(left).toEqual(ids.map((id) => (gone.includes(id) ? '' : id)))
  },
)
