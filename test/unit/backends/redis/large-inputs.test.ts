/** Tests claims whose large inputs are read beside the claim script. */
import { randomBytes } from 'node:crypto'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { eventually, rejection } from '../../../support/event.ts'
import { claim, claimOf, put } from '../../../support/protocol.ts'
import { openBackend } from '../../../support/redis/support.ts'
import { FaultProxy } from '../../../support/servers/proxy.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.stop())

/** Some inputs end within a socket chunk that holds the start of the next ones. */
const SIZES = [800_000, 10, 131_072, 65_000, 200_000, 196_600, 3_000_000, 300]
const asText = ({ payload }: { payload: Uint8Array | string }) => Buffer.from(payload).toString('base64')

async function filled(url: string) {
  const store = await openBackend(url, `test-${randomBytes(6).toString('hex')}`)
  onTestFinished(() => store.close())
  const inputs: string[] = []
  for (const size of SIZES) inputs.push(asText(await put(store, { payload: randomBytes(size) })))
  return { store, inputs }
}

test.each([
  ['with', '+hstrlen'],
  ['without', '-hstrlen'],
])('returns inputs of mixed sizes in order, %s the permission for HSTRLEN', async (user, rule) => {
  await server.command('ACL', 'SETUSER', user, 'on', '>secret', '~*', '&*', '+@all', rule)
  const { store, inputs } = await filled(`redis://${user}:secret@127.0.0.1:${server.port}`)
  const jobs = await claim(store, { limit: SIZES.length })
  expect(jobs.map((job) => inputs.indexOf(asText(job)))).toEqual([...inputs.keys()])
  expect(await server.command('ACL', 'LOG')).toEqual([])
})

test('gives a resent claim its job if the connection fails during the read of the input', async () => {
  const proxy = await FaultProxy.start({ upstream: server.port })
  onTestFinished(() => proxy.close())
  const { store, inputs } = await filled(proxy.url)
  const request = { acks: [], claims: [claimOf()], resend: false }
  proxy.set({ mode: 'cutReply', times: 1, when: (piece: Buffer) => piece.includes('\r\nHGET\r\n') })
  expect(await rejection(store.call('job.ackAndClaim', request))).toMatchObject({ details: { outcome: 'unknown' } })
  const resend = () => store.call('job.ackAndClaim', { ...request, resend: true }).catch(() => null)
  const { claimResults } = await eventually(resend, 'a new connection')
  expect(claimResults[0]?.jobs.map((job) => [job.attempt, inputs.indexOf(asText(job))])).toEqual([[1, 0]])
})
