/** Tests jobs whose input or output the archive reads outside its script, or leaves in place. */
import { randomBytes } from 'node:crypto'
import { connect, defineJob, handle } from 'holdfast'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { archiveAll, archiveKeys, miscounts, storeOf } from '../../../../support/redis/archive/support.ts'
import { openBackend } from '../../../../support/redis/support.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

const LARGE = 140_000
const KEYS = 'hf:{default:default}:'
const handlers = [handle(defineJob('echo'), (input) => input), handle(defineJob('render'), () => randomBytes(LARGE))]
const fieldOf = (id: string): string => id.slice('default/'.length)

let server: RedisServer

beforeAll(async () => {
  server = await RedisServer.start()
})
afterAll(() => server.stop())
beforeEach(async () => {
  await server.command('CONFIG', 'SET', 'maxmemory', 0)
  await server.command('ACL', 'SETUSER', ...redisUser('default').split(' '), '+hstrlen')
  await server.command('FLUSHALL')
})

async function open(query = '') {
  const url = `redis://holdfast:secret@127.0.0.1:${server.port}${query}`
  const [hf, backend] = [await connect(url, { logger: silent }), await openBackend(url, 'default')]
  onTestFinished(() => hf.close().then(() => backend.close()))
  async function finish(inputs: readonly unknown[], job = 'echo'): Promise<string[]> {
    const jobs = await hf.enqueueMany(inputs.map((input) => ({ job, input })))
    await hf.runUntilEmpty({ handlers, concurrency: 100 })
    return jobs.map(({ id }) => id)
  }
  /** Runs the actions around the backend's next separate read of an input. */
  function aroundRead(before: () => Promise<unknown>, after?: () => Promise<unknown>): void {
    const { servers } = storeOf(backend).session
    const command = servers.command.bind(servers)
    servers.command = (name, key, args) => {
      if (key !== `${KEYS}defs`) return command(name, key, args)
      servers.command = command
      return before().then(() => command(name, key, args).finally(after))
    }
  }
  const read = async (ids: readonly string[]) => JSON.stringify(await Promise.all(ids.map((id) => hf.get(id))))
  return { hf, backend, finish, aroundRead, read }
}

const isArchived = async (id: string): Promise<boolean> =>
  String(await server.command('HGET', `${KEYS}run`, fieldOf(id))).includes('@')

test.each(['+hstrlen', '-hstrlen'])('archives and restores jobs of mixed sizes with %s', async (rule) => {
  await server.command('ACL', 'SETUSER', 'holdfast', rule)
  const { backend, finish, read } = await open()
  const inputs = [1, randomBytes(LARGE), 'text'.padEnd(LARGE), randomBytes(9_000)]
  const ids = [...(await finish(inputs)), ...(await finish([1], 'render'))]
  const jobs = await read(ids)
  expect(await archiveAll(backend)).toBe(5)
  expect(await read(ids)).toBe(jobs)
  expect(await miscounts(server)).toEqual([])
  expect(await backend.archive.turnOff()).toBe(5)
  expect(await read(ids)).toBe(jobs)
})

test('skips a job that changes around the separate read', async () => {
  const [{ hf, backend, finish, aroundRead }, { backend: other }] = [await open(), await open()]
  const [id = ''] = await finish(['old'.padEnd(LARGE)])
  const location = JSON.stringify([`${KEYS}defs`, fieldOf(id)])
  aroundRead(
    () => Promise.resolve(),
    () => other.call('value.swap', { location, from: 'old  ', to: 'new  ' }),
  )
  expect(await archiveAll(backend)).toBe(0)
  aroundRead(
    () => archiveAll(other),
    () => other.archive.turnOff().then(() => other.archive.turnOn()),
  )
  expect(await archiveAll(backend)).toBe(0)
  expect((await hf.get(id))?.input).toBe('new'.padEnd(LARGE))
  aroundRead(() => hf.remove(id))
  expect(await archiveAll(backend)).toBe(0)
  expect(await archiveKeys(server)).toEqual([])
})

test('reads an input and output together, and starts the next read before a write', async () => {
  const { backend, finish, aroundRead } = await open()
  await finish([randomBytes(2 * LARGE), randomBytes(2 * LARGE)])
  const { session } = storeOf(backend)
  const [scripts, commands] = [vi.spyOn(session.servers, 'run'), vi.spyOn(session.servers, 'command')]
  aroundRead(
    () => Promise.resolve(),
    async () => expect(commands.mock.calls.filter(([name]) => name === 'HGET')).toHaveLength(2),
  )
  expect(await archiveAll(backend)).toBe(2)
  const names = scripts.mock.calls.map(([{ name }]) => name).filter((name) => name.startsWith('archive_'))
  expect(names).toEqual(['archive_read', 'archive_read', 'archive_write', 'archive_write'])
})

test('skips a large job with a corrupt definition', async () => {
  const { backend, finish } = await open()
  const [id = ''] = await finish([1, 2])
  await server.command('HSET', `${KEYS}defs`, fieldOf(id), 'corrupt\n'.padEnd(LARGE))
  expect(await archiveAll(backend)).toBe(1)
})

test('archiveLargeJobs=false walks past large jobs without reading them, and a full server deletes them', async () => {
  const { hf, backend, finish, aroundRead } = await open('?archiveLargeJobs=false')
  const texts = (length: number) => Array.from({ length }, () => 'text'.padEnd(600))
  await finish([1])
  await archiveAll(backend)
  const [oldest = ''] = await finish(texts(300))
  const large = [...(await finish([randomBytes(LARGE)])), ...(await finish([1], 'render'))]
  await finish(texts(1_010))
  aroundRead(() => Promise.reject(new Error('read a large input')))
  backend.archive.recentBytes = 0
  await backend.archive.maintain(() => Promise.resolve(true))
  expect(await Promise.all([oldest, ...large].map(isArchived))).toEqual([true, false, false])

  await server.command('CONFIG', 'SET', 'maxmemory', 1)
  await hf.maintain()
  for (const id of large) expect(await hf.get(id)).toBeNull()
})
