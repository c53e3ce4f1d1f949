/** Tests that a process exits on its own after closing the store, even if the server is unavailable. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { LINGER_MS, lingeredMs, OUTAGE_KINDS, stopsDuringOutage } from '../../../support/leaver.ts'
import { PostgresStage } from '../../../support/postgres/stage.ts'
import type { PostgresServer } from '../../../support/servers/postgres-server.ts'

const stage = new PostgresStage()
let server: PostgresServer
beforeEach(async () => {
  server = await stage.server()
})
afterEach(() => stage.clear())

describe('a process that closes its PostgreSQL store', () => {
  it('exits promptly after stopping an idle worker', async () => {
    const child = stage.child('leaver.mjs', server.url, 'worker')
    await child.line('ready')
    child.send('stop')
    expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
  })

  it('exits promptly after an enqueue, and the job is stored', async () => {
    const child = stage.child('leaver.mjs', server.url, 'producer')
    const [, id = ''] = (await child.line('enqueued')).split(' ')
    expect(await lingeredMs(child)).toBeLessThan(LINGER_MS)
    expect((await (await stage.client(server.url)).get(id))?.state).toBe('queued')
  })

  it.each(OUTAGE_KINDS)('exits within its deadline while the server is unavailable: %s', async (how) => {
    const proxy = await stage.proxy(server)
    await stopsDuringOutage(stage.child('leaver.mjs', server.urlOf({ port: proxy.port }), 'worker'), proxy, how)
  })
})
