/**
 * Compares the two ways into the archive on copies of one store. A user without the permission for HSTRLEN cannot find
 * plain jobs, so that user's archiver checks and writes every job by itself.
 */
import { connect, defineEntity, defineJob, type Holdfast, handle, handleEntity, PermanentError, retry } from 'holdfast'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { archiveJobs } from '#dist/src/backends/redis/archive/move.js'
import { ServerClock } from '../../../../support/clock/server-clock.ts'
import { archiveAll, miscounts, readEverything, storeOf } from '../../../../support/redis/archive/support.ts'
import { Dumper } from '../../../../support/redis/dump.ts'
import { job, openBackend } from '../../../../support/redis/support.ts'
import { seeds } from '../../../../support/seeds.ts'
import { RedisServer } from '../../../../support/servers/redis-server.ts'
import { silent } from '../../../../support/silent.ts'
import { SeededRandom } from '../../../../support/simulation/random.ts'
import { redisUser } from '../../../servers/documented-grants.ts'

interface Plan {
  readonly data: unknown
  readonly logLines?: number
  readonly hasProgress?: boolean
  readonly extra?: 'step' | 'live output' | null
  readonly ending?: 'output' | 'nothing' | 'retry' | 'dead'
}

const KEYS = 'hf:{default:default}:'
const fieldOf = (id: string): string => id.slice('default/'.length)
const planned = defineJob<Plan, unknown>('planned', { retry: retry.immediate(2) })
const handlers = [
  handle(planned, async ({ data, logLines = 0, hasProgress, extra, ending = 'output' }, ctx) => {
    for (let line = 0; line < logLines; line += 1) ctx.log.info(`línea ${line}`.padEnd(1_000, '.'))
    if (hasProgress) await ctx.progress({ half: '½' })
    if (extra === 'step') await ctx.step('step', () => 1)
    if (extra === 'live output') await ctx.emit('token')
    if (ending === 'dead') throw new PermanentError('refused')
    if (ending === 'retry' && ctx.attempt === 1) throw new Error('try again')
    return ending === 'nothing' ? undefined : data
  }),
]

let clock: ServerClock
let servers: readonly [RedisServer, RedisServer]

beforeAll(async () => {
  clock = await ServerClock.make()
  servers = await Promise.all([RedisServer.start({ env: clock.env }), RedisServer.start({ env: clock.env })])
  await servers[0].command('ACL', 'SETUSER', ...redisUser('default').split(' '), '+hstrlen')
  await servers[1].command('ACL', 'SETUSER', ...redisUser('default').split(' '))
})
afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()))
  await clock.remove()
})
beforeEach(async () => {
  clock.set(0)
  for (const server of servers) {
    await server.command('CONFIG', 'SET', 'maxmemory', 0)
    await server.command('FLUSHALL')
  }
})

async function open(server = servers[0]) {
  const url = `redis://holdfast:secret@127.0.0.1:${server.port}`
  const [hf, backend] = [await connect(url, { logger: silent }), await openBackend(url, 'default')]
  onTestFinished(() => hf.close().then(() => backend.close()))
  const { session } = storeOf(backend)
  const [run, command] = [session.servers.run.bind(session.servers), session.servers.command.bind(session.servers)]
  const [scripts, commands] = [vi.spyOn(session.servers, 'run'), vi.spyOn(session.servers, 'command')]
  const scriptNames = () => scripts.mock.calls.map(([{ name }]) => name)
  return { hf, backend, session, run, command, scripts, commands, scriptNames, replayIds: [] as string[] }
}

async function finish(hf: Holdfast, plans: readonly Plan[]): Promise<string[]> {
  const jobs = await hf.enqueueMany(plans.map((input) => ({ job: planned, input })))
  await hf.runUntilEmpty({ handlers, concurrency: 100 })
  return jobs.map(({ id }) => id)
}

const texts = (length: number, bytes: number): Plan[] => Array.from({ length }, () => ({ data: 'text'.padEnd(bytes) }))

async function seedJobs(hf: Holdfast, random: SeededRandom): Promise<string[]> {
  const below = (limit: number): number => Math.floor(random.next() * limit)
  const pick = <T>(...choices: readonly T[]): T => choices[below(choices.length)] as T
  const jobs = Array.from({ length: 240 }, () => {
    // An input and an output of about 8,100 bytes each are on either side of the limit for a plain job.
    const length = pick(0, below(100), below(3_000), below(3_000), 8_000 + below(200), 16_300 + below(200))
    const data = pick<() => unknown>(
      () => 'a|b@c\n'.padEnd(length, 'xyz'),
      () => 'é😀'.repeat(length / 6),
      () => Uint8Array.from({ length }, () => below(256)),
    )()
    const ending = pick('output', 'output', 'output', 'nothing', 'retry', 'dead')
    const extra = below(8) === 0 ? pick('step', 'live output') : null
    const input: Plan = { data, ending, extra, logLines: pick(0, 0, 1, 2, 20), hasProgress: pick(true, false) }
    const options = pick(
      {},
      {},
      {},
      { keepResult: '1h' },
      { delay: '1d' },
      { metadata: { név: '@\n|' } },
      { priority: 3 },
    )
    return { job: planned, input, options }
  })
  const ids = (await hf.enqueueMany(jobs)).map(({ id }) => id)
  for (const id of ids) if (below(12) === 0) await hf.cancel(id)
  await hf.runUntilEmpty({ handlers, concurrency: 100 })
  return ids
}

/** Returns a line per entry of the queue's keys. Replays get other ids on each server, so those ids are replaced. */
async function dumpOf(server: RedisServer, replayIds: readonly string[] = []): Promise<string[]> {
  const dumper = new Dumper(server.port)
  const dump = await dumper.dump('default').finally(() => dumper.close())
  const lines = [...dump].flatMap(([key, { type, ...column }]) => {
    const [content = ''] = Object.values(column) as (string | Iterable<unknown>)[]
    const entries = typeof content === 'string' ? [content] : [...content]
    return key.startsWith(KEYS) ? entries.map((entry) => `${key} ${type} ${entry}`) : []
  })
  return lines.map((line) => replayIds.reduce((text, id, index) => text.replaceAll(id, `replay ${index}`), line)).sort()
}

async function copyStore(from: RedisServer, to: RedisServer): Promise<void> {
  const keys = (await from.command('KEYS', '*')) as string[]
  await from.command('MIGRATE', '127.0.0.1', to.port, '', 0, 10_000, 'COPY', 'REPLACE', 'KEYS', ...keys)
}

type Side = Awaited<ReturnType<typeof open>>

/** Returns a change of the kind that a user or another process can make to a job while it is archived. */
function changeOf(random: SeededRandom, ids: readonly string[]): (side: Side) => Promise<unknown> {
  const id = ids[Math.floor(random.next() * ids.length)] as string
  const changes: readonly ((side: Side) => Promise<unknown>)[] = [
    ({ hf }) => hf.remove(id),
    // An erasure removes jobs in this way, and their ids can then be used again.
    async ({ backend }) => {
      await backend.call('job.remove', { ids: [id] })
      await backend.call('job.enqueue', { jobs: [job('', { id, queue: 'default' })] })
    },
    async ({ hf, replayIds }) => {
      const found = await hf.get(id)
      if (found?.state === 'dlq' && !found.replayed)
        replayIds.push(fieldOf((await hf.replay(id, { resume: false })).id))
    },
    ({ session }) => archiveJobs({ session, queue: 'default' }, [fieldOf(id)]),
  ]
  return changes[Math.floor(random.next() * changes.length)] as (side: Side) => Promise<unknown>
}

test.each(seeds(3))('stores the same bytes in bulk as job by job, while jobs change (seed %i)', async (seed) => {
  const ids = await seedJobs((await open()).hf, new SeededRandom(seed))
  clock.freeze(clock.now())
  await copyStore(...servers)
  const sides: { readonly isInBulk: boolean; readonly dump: readonly string[] }[] = []
  for (const server of servers) {
    const [archiver, other, random] = [await open(server), await open(server), new SeededRandom(seed)]
    for (let start = 0; start < ids.length; start += 20) {
      const page = ids.slice(start, start + 20)
      const changes = Array.from({ length: (start / 20) % 4 }, () => changeOf(random, page))
      archiver.scripts.mockImplementation(async (script, ...rest) => {
        if (script.name !== 'archive_read') for (const change of changes.splice(0)) await change(other)
        return archiver.run(script, ...rest)
      })
      await archiveJobs({ session: archiver.session, queue: 'default' }, page.map(fieldOf))
    }
    await archiveJobs({ session: archiver.session, queue: 'default' }, ids.map(fieldOf))
    const isInBulk = archiver.scriptNames().includes('archive_write_plain')
    sides.push({ isInBulk, dump: await dumpOf(server, other.replayIds) })
  }
  expect(sides.map(({ isInBulk }) => isInBulk)).toEqual([true, false])
  expect(sides[0]?.dump).toEqual(sides[1]?.dump)
  expect(await miscounts(servers[0])).toEqual([])
})

test.each(seeds(1))('returns and restores every value of the jobs that it has archived (seed %i)', async (seed) => {
  const { hf, backend } = await open()
  const ids = await seedJobs(hf, new SeededRandom(seed))
  const readAll = async () => JSON.stringify(await Promise.all(ids.map((id) => readEverything(hf, id))))
  const [values, dump] = [await readAll(), await dumpOf(servers[0])]
  const archivedCount = await archiveAll(backend)
  expect(archivedCount).toBeGreaterThan(150)
  expect(await readAll()).toBe(values)
  expect(await backend.archive.turnOff()).toBe(archivedCount)
  const isOfJob = (line: string): boolean => !line.startsWith(`${KEYS}meta `)
  expect((await dumpOf(servers[0])).filter(isOfJob)).toEqual(dump.filter(isOfJob))
})

test('skips a job that is removed between the reads of its values, and archives the others', async () => {
  const { hf, backend, command, commands } = await open()
  const [removed = ''] = await finish(hf, texts(3, 500))
  commands.mockImplementation(async (name, key, args) => {
    if (key === `${KEYS}outputs`) await hf.remove(removed)
    return command(name, key, args)
  })
  expect(await archiveAll(backend)).toBe(2)
  expect(await miscounts(servers[0])).toEqual([])
})

test('stores no message of an entity that is erased before the write', async () => {
  const { hf, backend, run, scripts, scriptNames } = await open()
  const notes = defineEntity<null, { add: string }>('notes', { initial: () => null })
  const worker = await hf.worker({ handlers: [handleEntity(notes, { add: (text) => text })] })
  for (const key of ['erased', 'kept']) await (await hf.entity(notes, key).send('add', key)).result()
  scripts.mockImplementation(async (script, ...rest) => {
    if (script.name === 'archive_write_plain') await (await hf.entity(notes, 'erased').delete({ erase: true })).result()
    return run(script, ...rest)
  })
  expect(await archiveAll(backend)).toBe(1)
  await worker.stop()
  expect(scriptNames()).toContain('archive_write_plain')
  expect(await miscounts(servers[0])).toEqual([])
})

test('keeps the output of a job that is archived and restored between the reads of its values', async () => {
  const [{ hf, backend, command, commands }, { backend: other }] = [await open(), await open()]
  const [id = ''] = await finish(hf, [{ data: 'kept' }])
  commands.mockImplementation(async (name, key, args) => {
    if (key !== `${KEYS}outputs`) return command(name, key, args)
    await archiveAll(other)
    const reply = await command(name, key, args)
    await other.archive.turnOff()
    await other.archive.turnOn()
    return reply
  })
  expect(await archiveAll(backend)).toBe(0)
  expect((await hf.get(id))?.output).toBe('kept')
})

test.each(['a swap', 'a rollback'])('archives nothing that it has read before %s', async (change) => {
  const [{ hf, backend, run, scripts }, { backend: other }] = [await open(), await open()]
  const [id = ''] = await finish(hf, [{ data: 'old' }])
  const location = JSON.stringify([`${KEYS}outputs`, fieldOf(id)])
  scripts.mockImplementation(async (script, ...rest) => {
    if (script.name === 'archive_write_plain')
      await (change === 'a swap'
        ? other.call('value.swap', { location, from: 'old', to: 'new' })
        : other.archive.turnOff())
    return run(script, ...rest)
  })
  expect(await archiveAll(backend)).toBe(0)
})

test('counts logs in the size of a batch', async () => {
  const { hf, backend, scripts } = await open()
  await finish(
    hf,
    Array.from({ length: 100 }, () => ({ data: 1, logLines: 12 })),
  )
  expect(await archiveAll(backend)).toBe(100)
  const writes = scripts.mock.calls.filter(([{ name }]) => name === 'archive_write_plain')
  // A batch is full at 512 KiB, which 1.2 MB of logs exceed twice.
  expect(writes).toHaveLength(3)
})

test('takes under three commands per job with an input and an output', async () => {
  const { hf, backend } = await open()
  await finish(hf, texts(200, 500))
  await servers[0].command('CONFIG', 'RESETSTAT')
  expect(await archiveAll(backend)).toBe(200)
  const stats = String(await servers[0].command('INFO', 'stats'))
  expect(Number(/total_commands_processed:(\d+)/.exec(stats)?.[1])).toBeLessThan(3 * 200)
})

test('archives in bulk on a full server', async () => {
  const { hf, backend, scriptNames } = await open()
  await finish(hf, texts(20, 500))
  await servers[0].command('CONFIG', 'SET', 'maxmemory', 1)
  expect(await archiveAll(backend)).toBe(20)
  expect(scriptNames().filter((name) => name.startsWith('archive_write'))).toEqual(['archive_write_plain'])
})
