/** Helpers for tests of the archive. They archive finished jobs on demand, whatever their size. */
import type * as holdfast from 'holdfast'
import { archiveJobs } from '#dist/src/backends/redis/archive/move.js'
import { FINISHED_SETS } from '#dist/src/backends/redis/archive/queue-archiver.js'
import type { RedisBackend } from '#dist/src/backends/redis/backend.js'
import { listOf, textOf } from '#dist/src/backends/redis/reply.js'
import { groupByQueue } from '#dist/src/backends/redis/session.js'
import type { RedisStore } from '#dist/src/backends/redis/store.js'
import { clientInternals } from '#dist/src/client/client-internals.js'
import type { RedisServer } from '../../servers/redis-server.ts'
import { Dumper } from '../dump.ts'
import { recount } from '../recount/recount.ts'

export const storeOf = (backend: RedisBackend): RedisStore =>
  (backend as unknown as { parts: { store: RedisStore } }).parts.store

/** Makes the client archive its recent jobs too, so that a test needs no history of 32 MB. */
export function archiveRecentJobs(hf: holdfast.Holdfast): void {
  ;(clientInternals(hf).engine.backend.backend as RedisBackend).archive.recentBytes = 0
}

export async function archiveIds(backend: RedisBackend, ids: readonly string[]): Promise<void> {
  const { session } = storeOf(backend)
  for (const { queue, items } of groupByQueue([...new Set(ids)], (id) => id))
    await archiveJobs(
      { session, queue },
      items.map(({ idInQueue }) => idInQueue),
      0,
    )
}

/** Takes up to 2,000 jobs per queue and state, to stay within a call's deadline. Returns the number archived. */
export async function archiveAll(backend: RedisBackend): Promise<number> {
  const { session, registry } = storeOf(backend)
  const counts = (await registry.list()).map(async (queue) => {
    const keys = FINISHED_SETS.map((role) => session.keys(queue).key(role))
    const sets = await Promise.all(keys.map((key) => session.servers.command('ZRANGE', key, [key, 0, 1_999])))
    return archiveJobs({ session, queue }, sets.flatMap(listOf).map(textOf), 0)
  })
  return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0)
}

/** A handler that stores every kind of value. It fails if its input starts with `fail`. */
export const everyValue = ({ defineJob, handle, PermanentError }: typeof holdfast) =>
  handle(defineJob<string, string>('every-value'), async (input, ctx) => {
    await ctx.step('step', () => `step ${input}`)
    ctx.log.info(input.slice(0, 20))
    await ctx.emit(`live ${input}`)
    await ctx.progress(`progress ${input}`)
    if (input.startsWith('fail')) throw new PermanentError(input.slice(0, 20))
    return `output ${input}`
  })

export const readEverything = (hf: holdfast.Holdfast, id: string) =>
  Promise.all([hf.get(id), hf.attempts(id), hf.logs(id), hf.steps(id), hf.liveOutput(id)])

export const archiveKeys = (server: RedisServer) => server.command('KEYS', 'hf:*}:archive*') as Promise<string[]>

export async function miscounts(server: RedisServer): Promise<readonly string[]> {
  const dumper = new Dumper(server.port)
  return recount(await dumper.dump('default').finally(() => dumper.close()), 'default')
}
