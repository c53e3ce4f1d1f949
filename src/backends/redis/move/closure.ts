/** Closes, opens and clears a namespace, one hash tag at a time. */
import { batchesOf } from '../../../core/values/chunks.ts'
import { Flag } from '../../../lua/key-map/codes.ts'
import { Key, Meta, StreamMeta } from '../../../lua/key-map/keys.ts'
import { Closed, Score } from '../../../lua/key-map/records.ts'
import { loadScript } from '../../../lua/loader.ts'
import { type MoveMark, moveTakenOver } from '../../mover.ts'
import { limitWaitersKey, namedLimitKey, QueueKeys } from '../key.ts'
import { optionalText } from '../reply.ts'
import { BATCH } from '../session.ts'
import type { RedisStore } from '../store.ts'
import { partitionQueueNames } from '../streams/stream-partition.ts'
import { KEY_FATES } from './key-fates.ts'
import { Slot } from './slot.ts'

const { moved, derived, flushed, transient } = KEY_FATES
const CLEARED_ROLES = [...moved, ...derived, ...flushed, ...transient].map((name) => Key[name])
/** The namespace's keys that move_mark.lua replaces with strings. */
const BLOCKED_ROLES: readonly string[] = [Key.feed, Key.streams, Key.schedule_jobs]

export class Closure {
  private readonly shared: Slot
  /** A full server is a reason to move, and a target that has filled up must be cleared. */
  private readonly writeWhenFull = loadScript('move_write', { allowsOom: true })

  constructor(private readonly store: RedisStore) {
    this.shared = new Slot(store.session)
  }

  async mark(): Promise<MoveMark | null> {
    const stored = optionalText(await this.shared.read('GET', Key.move_mark))
    return stored === null ? null : { isClosed: stored.startsWith(Flag.ON), text: stored.slice(1) }
  }

  async setMark(from: string | null, { isClosed, text }: MoveMark): Promise<boolean> {
    const { session, registry, streams } = this.store
    const version = optionalText(await session.runShared('move_mark', [from ?? '', text, Number(isClosed)]))
    if (version === null) return false
    if (isClosed) {
      const records = [...(await streams.groups.records.all())]
      const partitions = records.flatMap(([stream, record]) => partitionQueueNames(stream, record.partitions))
      await this.remember(text, [...(await registry.list()), ...partitions])
    }
    for await (const page of this.shared.members(Key.move_slots))
      await this.apply(
        page.map(([name]) => name),
        version,
        isClosed ? text : '',
      )
    return true
  }

  /** Closes queues or stream partitions before their first import. */
  async extend(fence: string, names: readonly string[]): Promise<void> {
    if (names.length === 0) return
    // The fenced write that follows proves that this version is the caller's.
    const version = optionalText(await this.shared.read('GET', Key.move_version)) ?? ''
    await this.remember(fence, names)
    await this.apply(names, version, fence)
  }

  async clear(fence: string): Promise<void> {
    const { shared, store } = this
    for await (const page of shared.members(Key.move_slots))
      for (const [name] of page) await this.clearSlot(fence, new Slot(store.session, name))
    for (const index of [Key.named_limits, Key.limit_index])
      for (const keyOf of [namedLimitKey, limitWaitersKey])
        await this.unlinkListed(fence, shared, index, (id) => keyOf(store.session.namespace, id))
    for (const role of CLEARED_ROLES) if (!BLOCKED_ROLES.includes(role)) shared.write('UNLINK', shared.key(role))
    await shared.save(fence, this.writeWhenFull)
    store.session.forgetTopics()
    store.registry.forget()
    store.streams.groups.records.forget()
  }

  private async clearSlot(fence: string, slot: Slot): Promise<void> {
    const { session, name } = slot
    await this.unlinkListed(fence, slot, Key.archive, (bucket) => session.keys(name).bucket(bucket))
    // These writes fit into one call, so the queue is never open in between.
    for (const isTopic of [false, true]) {
      const keys = new QueueKeys(session.namespace, name, isTopic)
      for (const role of CLEARED_ROLES) slot.write('UNLINK', keys.key(role))
      slot.write('SET', keys.key(Key.step_index), Closed.TEXT)
      slot.write('HSET', keys.key(Key.meta), Meta.PLACEHOLDER_COUNT, Closed.COUNT_PREFIX)
      slot.write('HSET', keys.key(Key.meta), Meta.SEQUENCE, -Closed.SEQUENCE_OFFSET)
      slot.write(
        'HSET',
        keys.key(Key.meta),
        Meta.ORPHAN_COUNT,
        Closed.COUNT_PREFIX,
        StreamMeta.AWAITED_UNTIL,
        Closed.TEXT,
      )
    }
    await slot.save(fence, this.writeWhenFull)
  }

  private async unlinkListed(
    fence: string,
    slot: Slot,
    index: string,
    keyOf: (member: string) => string,
  ): Promise<void> {
    for await (const page of slot.members(index)) {
      for (const [member] of page) slot.write('UNLINK', keyOf(member))
      await slot.save(fence, this.writeWhenFull)
    }
  }

  private remember(fence: string, names: readonly string[]): Promise<void> {
    for (const name of names) this.shared.add(Key.move_slots, Score.LEXICAL, name)
    return this.shared.save(fence, this.writeWhenFull)
  }

  private async apply(names: readonly string[], version: string, text: string): Promise<void> {
    const { servers, scripts, namespace } = this.store.session
    const script = scripts.move_slot
    const run = (name: string) => {
      const [plain, topic] = [new QueueKeys(namespace, name), new QueueKeys(namespace, name, true)]
      const layouts = [plain, topic].flatMap((keys) => script.repeatedKeys.map((role) => keys.key(role)))
      return servers.run(script, [plain.key(Key.closed), plain.key(Key.move_version), ...layouts], [version, text])
    }
    for (const batch of batchesOf(names, BATCH.reads))
      if ((await Promise.all(batch.map(run))).includes(0)) throw moveTakenOver()
  }
}
