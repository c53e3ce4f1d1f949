/** Puts moved jobs into their sequences and topic partitions. A head can arrive after the jobs that wait behind it. */
import { holdsSequence } from '../../../core/origin.ts'
import { Key, Meta } from '../../../lua/key-map/keys.ts'
import {
  Digest,
  Generation,
  Placement,
  Score,
  SequenceHistory,
  SequenceHold,
  SequenceMember,
  Time,
} from '../../../lua/key-map/records.ts'
import { listOf, optionalText, textOf } from '../reply.ts'
import { sequenceText, sha1, timeText } from './format.ts'
import type { NumberedJob } from './job-records.ts'
import type { Slot } from './slot.ts'

const HEAD_NUMBER = sequenceText(0)
const frontNumber = (rank: number): string => `-${timeText(SequenceMember.COUNTDOWN_START + rank)}`

export class ImportedSequences {
  /** By digest, for the sequences in which jobs were moved to the front. */
  private readonly lowestRanks = new Map<string, number>()
  isUsed = false

  constructor(private readonly slot: Slot) {}

  add({ job, id, number }: NumberedJob, key: string): void {
    const [digest, { frontRank }] = [sha1(key).slice(0, Digest.SHORT_LENGTH), job]
    this.isUsed = true
    this.slot.add(Key.sequence_history, Score.LEXICAL, digest + number + id)
    this.slot.set(Key.sequence_positions, SequenceHistory.FIELD_PREFIX + id, digest + number)
    if (job.holdsSequence) this.place(id, digest + HEAD_NUMBER, SequenceHold.HOLDING)
    if (job.finishedAt !== null) return
    if (frontRank) this.lowestRanks.set(digest, Math.min(frontRank, this.lowestRanks.get(digest) ?? 0))
    const behindHead = frontRank ? frontNumber(frontRank) : number
    const hold = holdsSequence(job.metadata) ? SequenceHold.IF_DEAD : ''
    this.place(id, digest + (job.state === 'waiting' ? behindHead : HEAD_NUMBER), hold)
  }

  async finish(): Promise<void> {
    const { slot } = this
    if (this.isUsed) slot.set(Key.meta, Meta.HAS_SEQUENCES, SequenceHistory.COMPLETE)
    for (const [digest, rank] of this.lowestRanks) {
      const position = digest + HEAD_NUMBER
      const head = optionalText(
        listOf(await slot.read('ZRANGEBYLEX', Key.sequences, `[${position}`, '+', 'LIMIT', 0, 1))[0],
      )
      if (!head?.startsWith(position)) continue
      const id = head.slice(position.length)
      const hold = textOf(await slot.read('HGET', Key.sequence_positions, id)).slice(position.length)
      slot.write('ZREM', slot.key(Key.sequences), head)
      this.place(id, digest + frontNumber(rank - 1), hold)
    }
  }

  private place(id: string, position: string, hold: string): void {
    this.slot.add(Key.sequences, Score.LEXICAL, position + id)
    this.slot.set(Key.sequence_positions, id, position + hold)
  }
}

interface Placed extends Omit<NumberedJob, 'job'> {
  /** The position and the number. */
  readonly order: string
  readonly runAt: string
  readonly isQueued: boolean
}

const earlier = (known: Placed | undefined, next: Placed): Placed => (known && known.order < next.order ? known : next)

export class ImportedPartitions {
  private readonly first = new Map<string, Placed>()
  private readonly started = new Map<string, Placed>()

  constructor(private readonly slot: Slot) {}

  add({ job, id, number }: NumberedJob, index: number): void {
    const partition =
      (job.isInOldPartition ? Generation.SECOND : Generation.FIRST) + index.toString(16).padStart(2, '0')
    const [order, runAt] = [sequenceText(job.position ?? 0) + number, timeText(job.waits ? Time.FOREVER : job.runAt)]
    this.slot.set(Key.placements, id, partition + order + runAt)
    if (job.finishedAt !== null) return
    this.slot.add(Key.partition_queues, Score.LEXICAL, partition + order + id)
    const placed = { id, number, order, runAt, isQueued: job.state === 'queued' }
    this.first.set(partition, earlier(this.first.get(partition), placed))
    if (job.leaseEpoch !== null) this.started.set(partition, earlier(this.started.get(partition), placed))
  }

  finish(): void {
    const { slot } = this
    for (const [partition, first] of this.first) {
      const { id, number, order, runAt, isQueued } = this.started.get(partition) ?? first
      if (isQueued) slot.add(Key.heads, runAt, number + partition + id)
      if (id === first.id) continue
      // A job that has started stays ahead of a replay, as in topic_enqueue.lua.
      slot.write('ZREM', slot.key(Key.partition_queues), partition + order + id)
      slot.add(Key.partition_queues, Score.LEXICAL, partition + Placement.FRONT_POSITION + id)
      slot.set(Key.placements, id, partition + Placement.FRONT_POSITION + runAt + order)
    }
  }
}
