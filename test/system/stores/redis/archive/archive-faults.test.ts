/**
 * Crashes archivers and rollbacks at random calls, and fails over, while jobs are read, replayed, removed and swept for
 * blobs. The archivers do not wait for the replica, so the failover also undoes their last moves.
 */
import * as holdfast from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { retryUntil } from '../../../../support/event.ts'
import {
  archiveAll,
  everyValue,
  miscounts,
  readEverything,
  storeOf,
} from '../../../../support/redis/archive/support.ts'
import { openBackend } from '../../../../support/redis/support.ts'
import { seeds } from '../../../../support/seeds.ts'
import { RedisSentinels } from '../../../../support/servers/redis-sentinel.ts'
import { silent } from '../../../../support/silent.ts'
import { SeededRandom } from '../../../../support/simulation/random.ts'
import { BlobFolder, large } from '../../../../support/suites/blobs/blob-folder.ts'

const ROUNDS = 40
const CRASH = new Error('the archiver has crashed')
const isOutage = (error: unknown): boolean => error instanceof holdfast.HoldfastError && error.retryable

async function despiteOutage<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work()
    } catch (error) {
      if (!isOutage(error)) throw error
    }
  }
}

/** Returns true if it has crashed, which it does after `callsLeft` calls to Redis. */
async function runArchiver(url: string, callsLeft: number, isRollback: boolean): Promise<boolean> {
  const backend = await despiteOutage(() => openBackend(url, 'default'))
  const { servers } = storeOf(backend).session
  const [run, command] = [servers.run.bind(servers), servers.command.bind(servers)]
  let calls = 0
  try {
    if (!isRollback) await backend.archive.turnOn()
    servers.run = (...args) => (calls++ < callsLeft ? run(...args) : Promise.reject(CRASH))
    servers.command = (...args) => (calls++ < callsLeft ? command(...args) : Promise.reject(CRASH))
    await (isRollback ? backend.archive.turnOff() : archiveAll(backend))
  } catch (error) {
    if (error !== CRASH && !isOutage(error)) throw error
  } finally {
    await backend.close()
  }
  return calls > callsLeft
}

test.each(seeds(1))('loses no value and leaves no key (seed %i)', async (seed) => {
  const random = new SeededRandom(seed)
  const below = (limit: number): number => Math.floor(random.next() * limit)
  const redis = await RedisSentinels.start({ sentinels: 1, downAfterMs: 2_000 })
  onTestFinished(() => redis.stop())
  const url = `redis+sentinel://127.0.0.1:${redis.sentinels[0]?.port}/${redis.name}`
  const folder = new BlobFolder()
  const hf = await holdfast.connect(url, { blobs: { ...folder.blobs, grace: 2_000 }, logger: silent })
  onTestFinished(() => hf.close())
  await hf.worker({ handlers: [everyValue(holdfast)] })

  const saved = new Map<string, Awaited<ReturnType<typeof readEverything>>>()
  async function save(id: string, input: unknown): Promise<void> {
    await hf.result(id).catch(() => {})
    saved.set(id, await readEverything(hf, id))
    expect(saved.get(id)?.[0]).toMatchObject({ input, progress: `progress ${input}` })
  }
  async function change(round: number): Promise<void> {
    const text = `${below(2) === 0 ? 'fail' : 'ok'} ${round}`
    const input = below(2) === 0 ? large(text) : text
    const [id = '', [job, ...details] = []] = [...saved][below(saved.size)] ?? []
    const isRemoval = below(2) === 0
    await save((await hf.enqueue('every-value', input)).id, input)
    if (job?.state === 'dlq' && !isRemoval) {
      saved.set(id, [{ ...job, replayed: true }, ...details])
      // A restart would keep its source from being removed, which must not lose the blob that both share.
      await save((await hf.replay(id, { resume: true, reuseKeys: false })).id, job.input)
    }
    if (isRemoval && saved.delete(id)) await hf.remove(id)
  }
  const readAll = () =>
    Promise.all(
      [...saved].map(async ([id, values]) => {
        const found = await despiteOutage(() => readEverything(hf, id)).catch((error: unknown) => error)
        // A read during the replay may find the dead letter with or without its mark.
        if (saved.has(id)) expect([values, saved.get(id)], id).toContainEqual(found)
      }),
    )
  /** Cuts off the replica once it has the application's writes. It takes over without the moves that follow. */
  async function isolateReplica(): Promise<void> {
    const [master, replica] = redis.servers
    await master?.command('SET', 'replicated', 1)
    await retryUntil(async () => (await replica?.command('GET', 'replicated')) ?? undefined, 'replication')
    await replica?.command('CONFIG', 'SET', 'masterauth', 'wrong', 'masteruser', 'nobody')
    await master?.command('CLIENT', 'KILL', 'TYPE', 'replica')
    await runArchiver(url, 1_000, below(2) === 0)
  }

  const failoverRound = ROUNDS / 2 + below(ROUNDS / 4)
  let crashes = 0
  for (let round = 0; round < ROUNDS; round += 1) {
    if (round === failoverRound) await isolateReplica()
    const isRollback = below(3) === 0
    const [hasCrashed] = await Promise.all([
      runArchiver(url, below(isRollback ? 60 : 16), isRollback),
      round === failoverRound ? redis.failover('kill') : change(round),
      readAll(),
      round === failoverRound ? null : despiteOutage(() => hf.maintain()),
    ])
    crashes += Number(hasCrashed)
  }
  expect(crashes).toBeGreaterThan(0)

  const master = await redis.master()
  await runArchiver(url, 1_000, false)
  // Once a new unused blob is gone, every blob that the sweeps have missed is gone too.
  const earlierBlobs = new Set(folder.files())
  await hf.remove((await hf.enqueue('every-value', large('unused'), { delay: '1h' })).id)
  await retryUntil(
    () => hf.maintain().then(() => folder.files().every((file) => earlierBlobs.has(file)) || undefined),
    'a sweep',
  )
  await readAll()
  expect(await miscounts(master)).toEqual([])
  for (const id of saved.keys()) await hf.remove(id)
  await retryUntil(() => hf.maintain().then(() => folder.files().length === 0 || undefined), 'the last sweep')
  expect(await master.command('KEYS', 'hf:{default:default}:*')).toEqual(['hf:{default:default}:meta'])
})
