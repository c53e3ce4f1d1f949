/** Garbage that reaches V8's old generation is copied twice, and then needs a full collection. */
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { connect, defineJob, handle } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { eventually } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { silent } from '../../../support/silent.ts'

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as (options?: { type: 'minor' }) => void
const oldBytes = (): number =>
  getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space')?.space_used_size ?? Number.NaN

const echo = defineJob<string, string>('echo')
const JOB_COUNT = 1_000
const JOB_BYTES = 20_000
/** Far more than the worker has in flight, because a running job can survive two collections. */
const JOBS_PER_COLLECTION = 100

test('the values of jobs that log die in the young generation', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  const hf = await connect(server.url, { logger: silent })
  onTestFinished(() => hf.close())
  await hf.enqueueMany(Array.from({ length: JOB_COUNT }, () => ({ job: echo, input: 'x'.repeat(JOB_BYTES) })))
  const sizes: number[] = []
  let count = 0
  const handler = handle(echo, async (input, ctx) => {
    ctx.log.info('started')
    await ctx.progress(0.5)
    count += 1
    if (count % JOBS_PER_COLLECTION === 0) {
      // The first collection is a full one, which makes the worker's own objects old.
      if (sizes.length === 0) collect()
      else collect({ type: 'minor' })
      sizes.push(oldBytes())
    }
    return input
  })
  await hf.worker({ handlers: [handler], concurrency: 2, prefetch: 0 })
  await eventually((see) => see(count) === JOB_COUNT, 'the last job')
  const growths = sizes.slice(1).map((size, index) => size - (sizes[index] as number))
  const medianGrowth = growths.toSorted((a, b) => a - b)[growths.length >> 1]
  expect(medianGrowth).toBeLessThan((JOBS_PER_COLLECTION * JOB_BYTES) / 4)
})
