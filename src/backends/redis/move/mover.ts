/** The Redis side of `holdfast move`. */

import { delay } from '../../../core/clock.ts'
import { batchesOf } from '../../../core/values/chunks.ts'
import { Key } from '../../../lua/key-map/keys.ts'
import { MOVE_PAGE, type MoveMark, type Mover, moveTakenOver } from '../../mover.ts'
import { type ExportedKind, FEED, type MoveKind, type MoveRecords } from '../../protocol/index.ts'
import { resumePending } from '../schedules/schedule.ts'
import { BATCH } from '../session.ts'
import type { RedisStore } from '../store.ts'
import { Closure } from './closure.ts'
import { exportJobs } from './export-jobs.ts'
import { Importer } from './importer.ts'
import { exportKeptKeys } from './kept-keys.ts'
import { exportKeys, exportLimits, exportQueue } from './limits.ts'
import { exportDeduplication, exportDependencies, hasRemovedParentToReport } from './relations.ts'
import { exportOwners } from './retention-owners.ts'
import { Slot } from './slot.ts'
import { exportStreams } from './streams.ts'

type Pages<Kind extends MoveKind> = AsyncIterable<readonly MoveRecords[Kind][]>

/** With `appendfsync everysec`, Redis can take this long to write a change to disk. */
const FSYNC_MS = 2_000

export class RedisMover implements Mover {
  private readonly closure: Closure
  private readonly shared: Slot
  private importer: Importer

  constructor(private readonly store: RedisStore) {
    this.closure = new Closure(store)
    this.shared = new Slot(store.session)
    this.importer = new Importer(store, this.closure)
  }

  mark(): Promise<MoveMark | null> {
    return this.closure.mark()
  }

  async setMark(from: string | null, to: MoveMark): Promise<boolean> {
    const isClosing = to.isClosed && !(await this.isClosed())
    if (!(await this.closure.setMark(from, to))) return false
    if (isClosing) await this.waitForDisk()
    return true
  }

  async flush(): Promise<boolean> {
    const { store, shared } = this
    const isClosed = await this.isClosed()
    if (!isClosed) {
      for await (const page of shared.entries(Key.schedule_jobs))
        if (page.length > 0)
          await resumePending(
            store.context,
            page.map(([name]) => name),
          )
      await store.registry.list()
      await store.outbox.relayAll()
      await store.streams.describe({ changes: [], names: [FEED] })
    }
    for (const slot of await this.queues()) {
      const pending = [slot.count('ZCARD', Key.outbox), slot.count('XLEN', Key.feed), hasRemovedParentToReport(slot)]
      if ((await Promise.all(pending)).some(Boolean)) return false
    }
    return (await shared.count('HLEN', isClosed ? Key.closed_schedule_jobs : Key.schedule_jobs)) === 0
  }

  async *export<Kind extends ExportedKind>(kind: Kind): Pages<Kind> {
    const [queues, isClosed] = await Promise.all([this.queues(), this.isClosed()])
    const sources: { readonly [Each in ExportedKind]: () => readonly Pages<Each>[] } = {
      limit: () => [exportLimits(this.shared)],
      queue: () => queues.map(exportQueue),
      key: () => queues.map(exportKeys),
      retention: () => [exportOwners(this.shared)],
      job: () => [...queues.map(exportKeptKeys), exportJobs(queues, isClosed)],
      dependency: () => queues.map(exportDependencies),
      deduplication: () => queues.map(exportDeduplication),
      stream: () => [exportStreams(this.store.streams, this.shared, isClosed)],
    }
    for (const pages of sources[kind]()) for await (const page of pages) yield* batchesOf(page, MOVE_PAGE.records)
  }

  import<Kind extends MoveKind>(fence: string, kind: Kind, records: readonly MoveRecords[Kind][]): Promise<void> {
    return this.importer.add(fence, kind, records)
  }

  async finishImport(fence: string): Promise<void> {
    await this.importer.finish(fence)
    await this.waitForDisk()
    if ((await this.mark())?.text !== fence) throw moveTakenOver()
  }

  clear(fence: string): Promise<void> {
    this.importer = new Importer(this.store, this.closure)
    return this.closure.clear(fence)
  }

  private async isClosed(): Promise<boolean> {
    return (await this.mark())?.isClosed === true
  }

  private async queues(): Promise<readonly Slot[]> {
    const { session, registry } = this.store
    const names = await registry.list()
    // A crash can leave a topic out of the list of topics.
    for (const batch of batchesOf(names, BATCH.reads)) await Promise.all(batch.map((name) => session.detectTopic(name)))
    return names.map((name) => new Slot(session, name))
  }

  /** WAITAOF would need Redis 7.2 and another permission. */
  private async waitForDisk(): Promise<void> {
    const { isAofEnabled, appendFsync } = this.store.session.servers.facts()
    if (isAofEnabled && appendFsync !== 'always') await delay(FSYNC_MS, this.store.context.timers)
  }
}
