/** Tests a Cluster in which one primary loses its last writes while no worker is running. */
import { defineJob, handle } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { expectEventually } from '../../../support/expect-eventually.ts'
import { RedisStage } from '../../../support/redis/stage.ts'
import { RedisCluster } from '../../../support/servers/redis-cluster.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const part = defineJob<number, number>('part', { queue: 'parts' })
const caller = defineJob<number, number>('caller', { queue: 'caller' })
const callerHandler = handle(caller, (number, ctx) => ctx.invoke('part', part, number))
const handlers = [callerHandler, handle(part, (number) => number)]

it('fails the call of a suspended caller whose sub-job was lost, when a new worker starts', async () => {
  const cluster = await RedisCluster.start({ replicas: 0, appendOnly: false })
  stage.defer(() => cluster.stop())
  const url = `redis+cluster://${cluster.nodes.map(({ port }) => `127.0.0.1:${port}`).join(',')}`
  // The namespace decides which primaries have the two queues.
  const before = await stage.client(url, { namespace: 'default' })
  const worker = await before.worker({ handlers })
  await (await before.enqueue(caller, 1)).result()
  await worker.stop()
  const keys = await Promise.all(cluster.nodes.map((node) => node.command('KEYS', '*parts}*') as Promise<string[]>))
  const [owner] = cluster.nodes.filter((_, index) => keys[index]?.length)
  if (owner === undefined) throw new Error('no primary has the sub-jobs')
  await owner.command('SAVE')

  const { id } = await before.enqueue(caller, 2)
  await before.worker({ handlers: [callerHandler] })
  await expectEventually(async () => (await before.get(id))?.state).toBe('scheduled')
  await before.close()
  await owner.kill()
  await owner.restart()
  await cluster.inOrder()

  const after = await stage.client(url, { namespace: 'default' })
  expect((await after.get(id))?.state).toBe('scheduled')
  await after.worker({ handlers })
  await expectEventually(() => after.get(id)).toMatchObject({ state: 'dlq', lastFailure: { code: 'INVOKE_FAILED' } })
})
