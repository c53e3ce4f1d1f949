/** Tests that the retention records of a retired queue do not stay in Redis. */
import { connect, defineJob, handle } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { HOUR } from '../../../support/keys.ts'
import { RedisStage } from '../../../support/redis/stage.ts'

it('deletes the records of a queue 30 days after its last worker', async () => {
  const stage = new RedisStage()
  onTestFinished(() => stage.clear())
  const clock = await stage.clock()
  const server = await stage.server({ env: clock.env })
  const hf = await connect(server.url, { namespace: 'n' })
  onTestFinished(() => hf.close())
  for (const queue of ['a', 'b', 'c']) {
    await clock.advance(16 * 24 * HOUR)
    await hf.runUntilEmpty({ handlers: [handle(defineJob('task', { queue }), () => {})] })
  }
  expect(((await server.command('KEYS', 'hf:{n:*')) as string[]).sort()).toEqual(['hf:{n:b}:meta', 'hf:{n:c}:meta'])
  expect(await server.command('ZRANGE', 'hf:{n}:retention:meta', '0', '-1')).toEqual(['b', 'c'])
})
