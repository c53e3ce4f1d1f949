/** Backs up and restores a busy Redis store with the steps in docs/operations/redis.md. */
import { appendFile, copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import { retryUntil } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import type { Stage } from '../../../support/stage.ts'
import { type Backup, backupSuite } from './backup.suite.ts'
import { documentedIn } from './documented.ts'
import { Load } from './load.ts'

const documented = documentedIn('redis.md')
let source: RedisServer
let load: Load

beforeAll(async () => {
  source = await RedisServer.start({ appendOnly: true })
  load = await Load.start(source.url)
})
afterAll(() => source.stop())

function send(server: RedisServer, command: string): Promise<unknown> {
  const [name = '', ...args] = documented(command).split(' ')
  return server.command(name, ...args)
}

/** Waits for the background process that writes a file, and expects it to succeed. */
async function expectWritten(server: RedisServer, fields: { done: string; succeeded: string }): Promise<void> {
  const info = await retryUntil(async () => {
    const text = String(await send(server, 'INFO persistence'))
    return text.includes(fields.done) ? text : undefined
  }, documented(fields.done))
  expect(info).toContain(documented(fields.succeeded))
}

async function restore(copy: string, stage: Stage): Promise<string> {
  const server = await RedisServer.start({ appendOnly: false })
  stage.defer(() => server.stop())
  await server.kill()
  await copyFile(copy, join(server.folder, 'dump.rdb'))
  await server.restart()
  await send(server, 'CONFIG SET appendonly yes')
  await expectWritten(server, { done: 'aof_rewrite_in_progress:0', succeeded: 'aof_last_bgrewrite_status:ok' })
  await appendFile(join(server.folder, 'redis.conf'), 'appendonly yes\n')
  // The next start reads only the append-only file, so this restart shows that the jobs are durable again.
  await server.restart()
  return server.url
}

async function backUp(number: number): Promise<Backup> {
  // The server has forked, and so has taken its snapshot, when it replies.
  const { expected } = await load.snapshot(() => send(source, 'BGSAVE'))
  await expectWritten(source, { done: 'rdb_bgsave_in_progress:0', succeeded: 'rdb_last_bgsave_status:ok' })
  const copy = join(source.folder, `copy-${number}.rdb`)
  await copyFile(join(source.folder, 'dump.rdb'), copy)
  return { expected, restore: (stage) => restore(copy, stage) }
}

backupSuite(() => ({ url: source.url, load, backUp }))
