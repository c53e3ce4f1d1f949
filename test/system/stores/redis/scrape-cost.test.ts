/** A scrape counts the jobs of many queues without one long script, during which no worker could claim. */
import { connect } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { RedisStage } from '../../../support/redis/stage.ts'
import { silent } from '../../../support/silent.ts'

it('splits the count of 200 backlogs with many keys into scripts of a few thousand lookups', async () => {
  const stage = new RedisStage()
  onTestFinished(() => stage.clear())
  const server = await stage.server({ appendFsync: 'no' })
  const hf = await connect(server.url, { logger: silent })
  stage.defer(() => hf.close())
  for (let n = 0; n < 200; n += 1) {
    const queue = `queue${n}`
    await hf.setPolicy(queue, { fair: true })
    const options = (key: number) => ({ queue, concurrencyKey: `key${key}` })
    await hf.enqueueMany(
      Array.from({ length: 100 + n }, (_, key) => ({ job: 'task', input: null, options: options(key) })),
    )
  }
  await hf.stats()
  await server.command('CONFIG', 'RESETSTAT')
  const { queues } = await hf.stats()
  const stats = String(await server.command('INFO', 'commandstats'))
  const calls = (command: string): number => Number(new RegExp(`cmdstat_${command}:calls=(\\d+)`).exec(stats)?.[1])
  expect(calls('zrangebylex')).toBeGreaterThan(20_000)
  expect(calls('zrangebylex') / calls('evalsha')).toBeLessThan(3_500)
  expect(queues.map(({ queue, counts }) => counts.queued - Number(queue.slice(5)))).toEqual(Array(200).fill(100))
})
