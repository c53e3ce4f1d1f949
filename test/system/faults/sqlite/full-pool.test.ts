/** Tests that the store thread and the partition assignment load their modules without libuv's thread pool. */
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Child } from '../../../support/child.ts'
import { temporaryFolder } from '../../../support/full-pool-scene.ts'

test('a worker starts and runs the job of a topic while the pool is full', async () => {
  const folder = temporaryFolder()
  const child = new Child('full-pool-topic.mjs', [`sqlite:${join(folder, 'jobs.db')}`, 'full', join(folder, 'fifo')], {
    UV_THREADPOOL_SIZE: '4',
    UV_USE_IO_URING: '0',
    HOLDFAST_CHILD_OPTIONS: JSON.stringify({ topics: { orders: { partitions: 2 } } }),
  })
  onTestFinished(() => child.kill())
  expect(await child.line('result')).toBe('result done')
})
