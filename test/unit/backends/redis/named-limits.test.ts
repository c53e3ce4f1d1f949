/** Tests that maintenance frees the Redis keys of idle named limits. */
import { connect, defineLimit } from 'holdfast'
import { expect, it, onTestFinished } from 'vitest'
import { HOUR } from '../../../support/keys.ts'
import { RedisStage } from '../../../support/redis/stage.ts'

it('deletes all idle keys in one maintenance run, and retains used and paused keys without an expiry', async () => {
  const stage = new RedisStage()
  onTestFinished(() => stage.clear())
  const clock = await stage.clock()
  const server = await stage.server({ env: clock.env })
  const hf = await connect(server.url, { namespace: 'n' })
  onTestFinished(() => hf.close())
  const hourly = defineLimit('hourly', [{ limit: 1, per: '1h' }])
  const storedKeys = async () => ((await server.command('KEYS', 'hf:{n}:named_limit*')) as string[]).sort()
  await hf.take(defineLimit('daily', [{ limit: 1, per: '1d' }]))
  await hf.pauseLimit(hourly, { key: 'paused', for: '1d' })
  const retained = await storedKeys()
  await Promise.all(Array.from({ length: 450 }, (_, index) => hf.take(hourly, { key: `user-${index}` })))
  await hf.maintain()
  expect(await storedKeys()).toHaveLength(retained.length + 450)

  await clock.advance(2 * HOUR)
  await hf.maintain()
  expect(await storedKeys()).toEqual(retained)
  expect(await Promise.all(retained.map((key) => server.command('PTTL', key)))).toEqual([-1, -1, -1, -1])

  // The first run ends the pause, which counts as a use of the key.
  for (const hours of [48, 2]) {
    await clock.advance(hours * HOUR)
    await hf.maintain()
  }
  expect(await storedKeys()).toEqual([])
})
