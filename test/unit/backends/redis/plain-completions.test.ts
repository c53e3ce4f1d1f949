/** Tests which script an ack uses, and which keys it sends. */
import { expect, test, vi } from 'vitest'
import { AckAndClaimCall } from '#dist/src/backends/redis/jobs/ack-and-claim.js'
import { PlainCompletions } from '#dist/src/backends/redis/jobs/plain-completions.js'
import { RedisSession } from '#dist/src/backends/redis/session.js'
import { HoldfastError } from '#dist/src/core/errors.js'
import { ScriptedServers } from './connection/scripted-servers.ts'

const DONE = { kind: 'complete', id: 'mail/1', token: '1:w:n.0', durationMs: 1, output: null }
const applied = (flags = '') => [...['a', '1', flags, ''].map((text) => Buffer.from(text)), [], [], [], []]

function start() {
  const servers = new ScriptedServers()
  servers.answer = async () => applied()
  const session = new RedisSession(servers, 'ns')
  const listener = {
    plainCompletions: new PlainCompletions(session),
    wakeListOf: () => 'wake',
    onWorkRemaining: vi.fn(),
    mixedQueues: { isMixed: () => false, typesFor: () => [] },
    lostClaims: new Set(),
  }
  async function ack(count: number, fields: object = {}): Promise<void> {
    const request = { acks: [{ ...DONE, retentionMs: 1_000, outputRetentionMs: null, ...fields }], claims: [] }
    for (let call = 0; call < count; call += 1)
      expect((await new AckAndClaimCall(session, request, listener).run()).ackResults).toEqual(['applied'])
  }
  return { servers, session, listener, ack }
}

test('backs off while the script declines, and uses it again once the queue is plain', async () => {
  const { servers, ack } = start()
  servers.answer = async ({ name }) => (name === 'job_complete' ? null : applied())
  await ack(3_000)
  expect([servers.count('job_complete'), servers.count('job_ack_and_claim')]).toEqual([8, 3_000])
  servers.answer = async () => applied()
  await ack(1_024)
  servers.sent.length = 0
  await ack(10)
  expect([servers.count('job_complete'), servers.count('job_ack_and_claim')]).toEqual([10, 0])
})

test.each([{ retentionMs: 0 }, { retentionMs: null }, { outputRetentionMs: 5 }, { kind: 'release' }])(
  'never tries the script for an ack with %j',
  async (fields) => {
    const { servers, ack } = start()
    await ack(40, fields)
    expect(servers.count('job_complete')).toBe(0)
  },
)

test.each([
  ['m', false],
  ['mk', true],
  ['um', true],
])('reports remaining work with the flags %s, and whether a wake-up token exists', async (flags, hasToken) => {
  const { servers, listener, ack } = start()
  servers.answer = async () => applied(flags)
  await ack(1)
  expect(listener.onWorkRemaining.mock.calls).toEqual([['mail', true, hasToken]])
})

test.each([
  ['lm', undefined],
  ['ulm', true],
])('tells the worker with the flags %s whether its peers hold turns', async (flags, arePeersComing) => {
  const { servers, session, listener } = start()
  servers.answer = async () => applied(flags)
  const claim = { workerId: 'w', nonce: 'n', queues: ['mail'], limit: 0, leaseMs: 1_000 }
  const request = { acks: [{ ...DONE, retentionMs: 1_000, outputRetentionMs: null }], claims: [claim] }
  const { claimResults } = await new AckAndClaimCall(session, request, listener).run()
  expect(claimResults.map((result) => result.arePeersComing)).toEqual([arePeersComing])
})

test('resends an ack without the wake list if the server turns out to be sharded', async () => {
  const { servers, ack } = start()
  const cause = new HoldfastError('INTERNAL', 'different slots', { details: { reply: 'CROSSSLOT' } })
  servers.answer = async ({ keys }) => {
    if (keys.includes('wake')) throw new HoldfastError('STORE_UNAVAILABLE', 'sharded', { cause })
    return applied()
  }
  await ack(1)
  expect(servers.sent).toHaveLength(2)
})
