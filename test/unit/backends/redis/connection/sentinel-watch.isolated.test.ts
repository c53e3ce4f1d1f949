/** Tests that a Sentinel without an answer costs the rest of the process nothing. */
import dns from 'node:dns'
import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '#dist/src/core/clock.js'
import { eventually } from '../../../../support/event.ts'
import { INCREMENT, open } from '../../../../support/redis/opening.ts'
import { FaultProxy } from '../../../../support/servers/proxy.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'

/** Returns a proxy in front of a Sentinel. */
async function startSentinel(): Promise<FaultProxy> {
  const primary = await RedisServer.start()
  const config = [`sentinel monitor main 127.0.0.1 ${primary.port} 9`]
  const sentinel = await RedisServer.start({ config, args: ['--sentinel'] })
  const proxy = await FaultProxy.start({ upstream: sentinel.port })
  onTestFinished(async () => void (await Promise.all([proxy.close(), sentinel.stop(), primary.stop()])))
  return proxy
}

test('starts no further lookups of a name that the name server does not answer', async () => {
  const { port, counters } = await startSentinel()
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(() => {})
  onTestFinished(() => lookup.mockRestore())
  await open(`redis+sentinel://127.0.0.1:${port},silent.invalid/main`, { callTimeoutMs: 1_000 })
  await eventually((see) => see(counters.replies) > 12, 'many polls')
  expect(lookup.mock.calls.map(([host]) => host)).toEqual(['silent.invalid'])
})

test('does not hold a reply after a pause for a Sentinel that has already stopped answering', async () => {
  const proxy = await startSentinel()
  let pausedMs = 0
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + pausedMs }
  const store = await open(`redis+sentinel://127.0.0.1:${proxy.port}/main`, { clock })
  proxy.set('blackhole')
  const { accepted } = proxy.counters
  await eventually((see) => see(proxy.counters.accepted) > accepted + 1, 'a failed request')
  await store.run(INCREMENT, ['n'], [])
  pausedMs = 1_600
  const reply = store.run(INCREMENT, ['n'], [])
  const later = store.command('GET', 'n', ['n']).then(() => store.command('GET', 'n', ['n']))
  expect(await Promise.race([reply, later.then(() => 'held')])).toBe(2)
})
