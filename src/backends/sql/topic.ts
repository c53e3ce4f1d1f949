/** Topics: registered, given another number of partitions, shown, and what upkeep and counts ask of them. */
import { isTerminal } from '../../core/job.ts'
import type { PartitionLine, Reply, Request, Topic, TopicChange } from '../protocol/index.ts'
import { type HeadRow, headsIn } from './heads.ts'
import { isLate, isOld, linesIn, nextLines, partitionIn, type TopicLines } from './line.ts'
import { atomically, change, type Plan, read } from './plan.ts'
import type { GateRow } from './policy-row.ts'
import { readState } from './row.ts'

export function* lookAtTopics({ changes, lines }: Request<'topic.look'>): Plan<Reply<'topic.look'>> {
  for (const one of changes) yield* atomically(() => (one.kind === 'register' ? register(one) : repartition(one)))
  const topics: Topic[] = []
  for (const topic of yield* listTopics()) topics.push(yield* show(topic, lines === null || lines.includes(topic.lane)))
  return { topics }
}

export function* listTopics(): Plan<readonly TopicLines[]> {
  return (yield* read<GateRow>('gate_list', [{}])).flatMap((gate) => linesIn(gate) ?? [])
}

function* find(lane: string): Plan<TopicLines | null> {
  return linesIn((yield* read<GateRow>('gate_lock', [{ lane }]))[0])
}

function* register({ topic: lane, partitions }: TopicChange): Plan<void> {
  if ((yield* find(lane)) !== null) return
  const counts = yield* read<{ state: string; jobs: number }>('stats_count', [
    { wanted: JSON.stringify([lane]), limit: 1 },
  ])
  if (counts.some(({ state, jobs }) => jobs > 0 && !isTerminal(readState(state, lane)))) return
  yield* change('topic_add', [{ lane, partitions }])
  yield* change('topic_close', [{ lane }])
}

function* repartition({ topic: lane, partitions }: TopicChange): Plan<void> {
  const topic = yield* find(lane)
  if (topic === null || topic.partitions === partitions) return
  if ((yield* linesOf(lane)).some(({ line }) => isOld(topic, line))) return
  const next = { partitions_before: topic.partitions, first_line: nextLines(topic) }
  yield* change('topic_set', [{ lane, partitions, ...next }])
}

interface LineRow {
  readonly line: number
  readonly depth: number
}

const countLines = (lane: string): Plan<readonly LineRow[]> => read<LineRow>('line_list', [{ lane }])
/** Those that have a job. */
const linesOf = (lane: string) => read<Pick<LineRow, 'line'>>('line_numbers', [{ lane }])

function* show(topic: TopicLines, isWanted: boolean): Plan<Topic> {
  const { lane, partitions, before } = topic
  const counts = isWanted ? yield* countLines(lane) : []
  const held = isWanted || before === null ? counts : yield* linesOf(lane)
  const isDraining = held.some(({ line }) => isOld(topic, line))
  const shown = { topic: lane, partitions, partitionsBefore: isDraining ? before : null }
  if (!isWanted) return shown
  const heads = yield* headsIn(
    lane,
    counts.map(({ line }) => line),
  )
  const depths = new Map(counts.map(({ line, depth }) => [line, depth]))
  const lines = heads.map((head) => lineOf(head, { isOld: isOld(topic, head.line), depth: depths.get(head.line) ?? 1 }))
  return { ...shown, lines }
}

function lineOf(head: HeadRow, line: Pick<PartitionLine, 'isOld' | 'depth'>): PartitionLine {
  const { id, lease_epoch, worker_id: workerId, now, created_at } = head
  return {
    ...line,
    partition: partitionIn(head.line),
    head: {
      id,
      state: readState(head.state, id),
      ageMs: now - created_at,
      workerId,
      leaseEpoch: lease_epoch === 0 ? null : lease_epoch,
    },
  }
}

/** The head of each partition of a topic that has jobs. */
export function* allHeads(lane: string): Plan<readonly HeadRow[]> {
  const lines = (yield* linesOf(lane)).map(({ line }) => line)
  return yield* headsIn(lane, lines)
}

/** The heads of a topic that are ready. */
export function* readyHeads(lane: string): Plan<readonly HeadRow[]> {
  return (yield* allHeads(lane)).filter(({ state }) => state === 'queued')
}

/** Jobs that a transaction had put into lines that are over when it ended go to those of now. On SQLite nobody else writes meanwhile. */
export function* moveLate(topic: TopicLines): Plan<void> {
  const late = (yield* linesOf(topic.lane)).filter(({ line }) => isLate(topic, line))
  yield* change(
    'line_move',
    late.map(({ line }) => ({ lane: topic.lane, line })),
  )
}
