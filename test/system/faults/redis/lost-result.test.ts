/** Tests what `result()` says about a job that is missing after a failover. */
import { defineJob } from 'holdfast'
import { afterEach, expect, it } from 'vitest'
import { rejection, retryUntil } from '../../../support/event.ts'
import { RedisStage } from '../../../support/redis/stage.ts'

const stage = new RedisStage()
afterEach(() => stage.clear())

const task = defineJob('task')

/** `failOver` moves the client to a server that has none of its jobs. */
async function start() {
  const [old, next] = await Promise.all([stage.server(), stage.server()])
  const proxy = await stage.proxy(old)
  const hf = await stage.client(proxy.url)
  const failOver = async (): Promise<void> => {
    proxy.retarget(next)
    proxy.reset()
    await retryUntil(() => hf.stats(), 'the new server')
  }
  return { hf, failOver }
}

const NAMES_FAILOVER = { code: 'RESULT_NOT_KEPT', message: expect.stringContaining('missing after a failover') }

it('names a failover that happens while result() waits', async () => {
  const { hf, failOver } = await start()
  const failure = rejection((await hf.enqueue(task, {})).result())
  await failOver()
  expect(await failure).toMatchObject(NAMES_FAILOVER)
})

it('names a failover between the enqueue and the call of result()', async () => {
  const { hf, failOver } = await start()
  const job = await hf.enqueue(task, {})
  await failOver()
  expect(await rejection(job.result())).toMatchObject(NAMES_FAILOVER)
})

it('does not blame a failover that happened before the enqueue', async () => {
  const { hf, failOver } = await start()
  await failOver()
  const job = await hf.enqueue(task, {})
  await hf.remove(job.id)
  const { message } = await rejection(job.result())
  expect(message).toContain('has finished or was removed')
})
