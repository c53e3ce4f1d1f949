/** Decides when a server is full: it refuses a write for memory, or it is above 90% of its limit and cannot evict. */
import { Key } from '../../../lua/key-map/keys.ts'
import type { Request } from '../../protocol/index.ts'
import { refusedBytesKey } from '../key.ts'
import { isBeyondReserve } from '../maintenance/reserve.ts'
import { checkWrite, readServerMemory, type ServerMemory } from '../maintenance/server-memory.ts'
import { numberOf, optionalNumber } from '../reply.ts'
import { type RedisSession, serverTimeMs } from '../session.ts'
import type { QueueContext } from './buckets.ts'
import { measureHistory } from './queue-archiver.ts'

/** Deletion starts above the first share of the limit, and ends below the second. */
export const USED_SHARE = { high: 0.9, low: 0.8 } as const
/** Limits each process to measuring one queue per second on average. */
export const REUSE_MS_PER_QUEUE = 1_000
/** The approximate memory of a job without its values. */
export const RECORD_BYTES = 600
/** Allows for the buffers of the producer's connection, which may have closed since. */
const CONNECTION_BYTES = 128 * 1024
/** One oversized request must not cost the whole history. */
const REFUSED_BYTES_MAX = 4 * 2 ** 20

/** Above this share of the limit, each change by this step shows that the server may fill up before the next check. */
const CHANGE = { aboveShare: 0.7, step: 0.02 } as const

/** From this share of the limit, jobs that have finished late are compressed before history may have to be deleted. */
const LITTLE_ROOM_SHARE = 0.7

type ServerQueues = readonly [string, ...string[]]

/** `allkeys-*` does not count, because such a server would make room by evicting jobs. */
const evictsCache = ({ policy }: ServerMemory): boolean => policy.startsWith('volatile-')
/** Null if the usage does not show how much room is left. A cache takes all the memory that is free. */
const firmShare = (memory: ServerMemory): number | null => (evictsCache(memory) ? null : memory.usedShare)

export const memoryOf = ({ session, queue }: QueueContext): Promise<ServerMemory> =>
  readServerMemory(session, session.keys(queue).key(Key.meta))

export async function countCompleted({ session, queue }: QueueContext): Promise<number> {
  const key = session.keys(queue).key(Key.completed)
  return numberOf(await session.servers.command('ZCARD', key, [key]))
}

export class MemoryPressure {
  /** True if the last `mayBeFull` found a server without a memory limit. */
  isUnlimited = false
  /** The queues whose server was beyond its reserve at its last check. */
  readonly overrunQueues = new Set<string>()
  usageChanges = 0
  private readonly lastShareByNode = new Map<string | undefined, number>()
  /** By the first queue of a server: the server's time at which its history was last found to be small. */
  private readonly smallHistoryAt = new Map<string, number>()

  constructor(private readonly session: RedisSession) {}

  async queuesOfFullServers(queues: readonly string[]): Promise<readonly string[]> {
    const groups = this.groupByServer(queues)
    const refusedBytes = await this.refusedBytes()
    const isFull = await Promise.all(groups.map((group) => this.isFull(group, refusedBytes)))
    if (refusedBytes > 0 && !isFull.includes(true)) await this.setRefusedBytes('')
    return groups.filter((_group, index) => isFull[index]).flat()
  }

  /** False if one command shows that the queue's server is not full, as it does on most servers. */
  async mayBeFull(queue: string): Promise<boolean> {
    const { session } = this
    const { usedShare, limitBytes } = await this.observe(queue)
    this.isUnlimited = limitBytes === Infinity
    if ((usedShare ?? 0) <= USED_SHARE.low) this.overrunQueues.clear()
    return usedShare === null || usedShare > USED_SHARE.low || session.maxmemoryBytes !== undefined
  }

  /** Returns a check for little room, which reads each server once. A server that hides its room may have none. */
  newRoomCheck(): (queue: string) => Promise<boolean> {
    const { session } = this
    const shareByNode = new Map<string | undefined, number>()
    return async (queue) => {
      const node = session.servers.nodeOf?.(session.keys(queue).key(Key.meta))
      // The check for a full server reports a failed read.
      const share = shareByNode.get(node) ?? (await memoryOf({ session, queue }).catch(() => null))?.usedShare ?? 1
      shareByNode.set(node, share)
      return share >= LITTLE_ROOM_SHARE
    }
  }

  /**
   * Returns a check of whether the deletion of history can wait. It cannot once the usage of a server grows, or while a
   * server refuses writes and nothing else frees memory.
   */
  async newDelayCheck(queues: readonly string[]): Promise<(isFreeingMemory: boolean) => Promise<boolean>> {
    const shareOf = async (queue: string): Promise<number> =>
      firmShare(await memoryOf({ session: this.session, queue })) ?? 0
    const checks = await Promise.all(
      this.groupByServer(queues).map(async ([queue]) => {
        let lowest = await shareOf(queue)
        return async (isFreeingMemory: boolean): Promise<boolean> => {
          const share = await shareOf(queue)
          lowest = Math.min(lowest, share)
          if (share - lowest >= CHANGE.step) return false
          return isFreeingMemory || !(await this.refuses(queue, await this.refusedBytes()))
        }
      }),
    )
    return async (isFreeingMemory) => (await Promise.all(checks.map((check) => check(isFreeingMemory)))).every(Boolean)
  }

  /** If the usage does not show when to stop, `keptShare` does: the share of the completed jobs that remains. */
  async needsMoreRoom(queue: string, keptShare: number): Promise<boolean> {
    const share = firmShare(await memoryOf({ session: this.session, queue })) ?? keptShare
    return share >= USED_SHARE.low || this.refuses(queue, await this.refusedBytes())
  }

  /**
   * A request counts as used memory, so a server can refuse every enqueue and still accept an empty write check. The
   * producer therefore leaves the size for the next check. Never rejects.
   */
  async recordRefusal({ jobs }: Request<'job.enqueue'>): Promise<void> {
    const bytes = jobs.reduce((sum, { payload }) => sum + (payload?.length ?? 0) + RECORD_BYTES, 0)
    try {
      const share = firmShare(await memoryOf({ session: this.session, queue: jobs[0]?.queue ?? 'default' }))
      // Redis holds a request twice: in its input buffer, and as arguments. Its allocator adds up to a quarter.
      if (share === null) await this.setRefusedBytes(Math.ceil(2.5 * bytes) + CONNECTION_BYTES)
    } catch {
      // The next refusal tries again.
    }
  }

  private groupByServer(queues: readonly string[]): readonly ServerQueues[] {
    const { session } = this
    const queuesByNode = new Map<string | undefined, [string, ...string[]]>()
    for (const queue of queues) {
      const node = session.servers.nodeOf?.(session.keys(queue).key(Key.meta))
      if (queuesByNode.get(node)?.push(queue) === undefined) queuesByNode.set(node, [queue])
    }
    return [...queuesByNode.values()]
  }

  private async observe(queue: string): Promise<ServerMemory> {
    const { session } = this
    const memory = await memoryOf({ session, queue })
    const node = session.servers.nodeOf?.(session.keys(queue).key(Key.meta))
    const share = firmShare(memory) ?? 0
    const last = this.lastShareByNode.get(node)
    if (last !== undefined && Math.abs(share - last) < CHANGE.step) return memory
    this.lastShareByNode.set(node, share)
    if (last !== undefined && share > CHANGE.aboveShare) this.usageChanges += 1
    return memory
  }

  private async isFull(queues: ServerQueues, refusedBytes: number): Promise<boolean> {
    const [queue] = queues
    const memory = await this.observe(queue)
    for (const each of queues) {
      if (isBeyondReserve(memory)) this.overrunQueues.add(each)
      else this.overrunQueues.delete(each)
    }
    const isHigh = (memory.usedShare ?? 0) > USED_SHARE.high
    return (isHigh && !(await this.canEvict(memory, queues))) || this.refuses(queue, refusedBytes)
  }

  /**
   * Redis does not report how much it could evict. A server that holds mostly history may have no cache at all. It would
   * evict Holdfast's heartbeats and limits, and then refuse enqueues.
   */
  private async canEvict(memory: ServerMemory, queues: ServerQueues): Promise<boolean> {
    if (!evictsCache(memory)) return false
    const { session } = this
    const nowMs = await serverTimeMs(session)
    const measuredAgoMs = Math.abs(nowMs - (this.smallHistoryAt.get(queues[0]) ?? 0))
    if (measuredAgoMs < (queues.length - 1) * REUSE_MS_PER_QUEUE) return true
    let bytes = 0
    for (const queue of queues) bytes += await historyBytes({ session, queue })
    const isSmall = bytes < (memory.limitBytes ?? Infinity) / 2
    if (isSmall) this.smallHistoryAt.set(queues[0], nowMs)
    return isSmall
  }

  private async refuses(queue: string, bytes: number): Promise<boolean> {
    return (await checkWrite(this.session, this.session.keys(queue).key(Key.meta), bytes))?.code === 'STORE_FULL'
  }

  private async refusedBytes(): Promise<number> {
    const key = refusedBytesKey(this.session.namespace)
    return Math.min(REFUSED_BYTES_MAX, optionalNumber(await this.session.servers.command('GET', key, [key])) ?? 0)
  }

  private async setRefusedBytes(bytes: number | ''): Promise<void> {
    const { servers, scripts, namespace } = this.session
    await servers.run(scripts.archive_setting, [refusedBytesKey(namespace)], ['', bytes])
  }
}

async function historyBytes(context: QueueContext): Promise<number> {
  const count = await countCompleted(context)
  if (count === 0) return 0
  const { archiveBytes, estimatedBytes, unarchivedBytes } = await measureHistory(context)
  // Large jobs that stay in place can be anywhere in the history, not only among its recent jobs.
  const valueBytes = Math.max(archiveBytes + unarchivedBytes, context.session.archivesLargeJobs ? 0 : estimatedBytes)
  return count * RECORD_BYTES + valueBytes
}
