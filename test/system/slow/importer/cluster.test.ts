/** Moves queues with hash tags from BullMQ to Holdfast in one Redis Cluster, and then uses their old names. */
import { Queue } from 'bullmq'
import { connect, defineJob, handle } from 'holdfast'
import { Cluster } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { runInProcess } from '../../../support/cli.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'
import { silent } from '../../../support/silent.ts'

/** These tags belong to three different nodes. */
const NAMES = ['{a}', '{b}', '{c}-mail']

test('imports from every node, and accepts the names in workers, the CLI and the dashboard', async () => {
  const cluster = await RedisCluster.start({ replicas: 0, appendOnly: true, nodeTimeoutMs: 30_000 })
  onTestFinished(() => cluster.stop())
  const connection = new Cluster(cluster.nodes.map(({ port }) => ({ host: '127.0.0.1', port })))
  onTestFinished(() => connection.disconnect())
  const queues = NAMES.map((name) => new Queue(name, { connection }))
  for (const queue of queues) await queue.add('send', queue.name, { jobId: 'order-1' })
  await queues[0]?.upsertJobScheduler('yearly', { pattern: '0 0 29 2 *' })
  async function cli(...words: string[]): Promise<string> {
    const { code, stdout, stderr } = await runInProcess([...words, '--url', cluster.url, '--json'])
    expect(code, stderr).toBe(0)
    return stdout
  }
  const report = JSON.parse(await cli('import', 'bullmq', '--from', cluster.nodes[0]?.url ?? '', '--move'))
  expect(report).toMatchObject({ skipped: [], queues: NAMES.map((source) => ({ source, imported: 1 })) })
  for (const queue of queues) expect(await queue.count()).toBe(0)

  const hf = await connect(cluster.url, { logger: silent })
  onTestFinished(() => hf.close())
  expect(await hf.schedules()).toHaveLength(1)
  await cli('pause', '{b}')
  await cli('enqueue', 'send', '1', '--queue', '{a}')
  const handlers = NAMES.map((queue) => handle(defineJob('send', { queue }), (input) => input))
  expect(await hf.runUntilEmpty({ handlers })).toBe(3)
  const job = await hf.getByIdempotencyKey('{c}-mail', 'order-1')
  expect(job).toMatchObject({ output: '{c}-mail' })
  expect(await cli('jobs', '--queue', '{c}-mail')).toContain(job?.id)

  const dashboard = hf.dashboard({ authorize: () => ({ queues: ['{c}-mail'] }) })
  const get = (path: string) => dashboard(new Request(`http://localhost/api/${path}`))
  expect(await (await get('jobs?queue={c}-mail')).json()).toMatchObject({ jobs: [{ id: job?.id }] })
  expect((await get('queues/{c}-mail')).status).toBe(200)
  expect((await get('queues/{a}')).ok).toBe(false)
})
