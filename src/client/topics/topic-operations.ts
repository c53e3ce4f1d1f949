/** What a client does with topics: registers them, checks jobs against them, shows them, and frees one that a job holds up. */
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import { countOf, membersOf } from '../../actors/topics/partition-assignment.ts'
import { refuseWithout } from '../../backends/capabilities.ts'
import type { PartitionLine, Topic, TopicChange } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobDefinition, JobId, JobState } from '../../core/job.ts'
import { DEFAULTS, parseInteger, parseName, parseText, refuseUnknown } from '../../core/options/config.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import { Winners } from '../../partitions/owners.ts'
import { PARTITIONS_MAX } from '../../partitions/partition.ts'
import { loadRendezvous } from '../../partitions/rendezvous.ts'
import { misplaced } from '../jobs/enqueue-errors.ts'

/** A partition of a topic: jobs in it run one after the other. */
export interface PartitionInfo {
  readonly partition: number
  /** Unfinished jobs, the head too. */
  readonly depth: number
  /** The job that runs, or is the next to run; null: there is none. */
  readonly head: { readonly id: JobId; readonly state: JobState; readonly ageMs: number } | null
  /** The worker that claimed the head, or else the worker that gets the first chance to. Null if the topic has no live worker. */
  readonly owner: string | null
  /** Of the lease of the head; null: nobody was granted it yet. */
  readonly epoch: number | null
}

export interface TopicInfo {
  readonly topic: string
  readonly partitions: readonly PartitionInfo[]
  /** After `repartition`: what is left in partitions of the number before. New ones begin when those that have their keys are empty. */
  readonly draining: readonly PartitionInfo[]
}

export interface FailHeadOptions {
  /** Kept with the job as its last error. */
  readonly reason?: string
  /** Only if this job is the head. */
  readonly id?: JobId
}

export interface TopicOperationsContext {
  readonly backend: BackendActor
  readonly retention: Retention
  /** By name, with their numbers of partitions, as `connect` was told. */
  readonly topics: ReadonlyMap<string, number>
  /** Fires the signal of a job that runs in this process. */
  readonly cancelRunning: (id: JobId) => void
  readonly onEnded: (id: JobId) => void
}

const FAIL_HEAD_OPTIONS = new Set(['reason', 'id'])
const REASON_CHARS = 2_000
/** Heads may end by themselves while one is about to be failed. */
const TRIES = 10

export class TopicOperations {
  readonly #context: TopicOperationsContext
  /** Names that are topics, for sure. */
  readonly #known = new Set<string>()

  constructor(context: TopicOperationsContext) {
    this.#context = context
  }

  /** Those that `connect` was told of. */
  get named(): ReadonlyMap<string, number> {
    return this.#context.topics
  }

  async #look(changes: readonly TopicChange[], lines: readonly string[] | null): Promise<readonly Topic[]> {
    const { backend } = this.#context
    requirePartitions(backend)
    const { topics } = await backend.ask('topic.describe', { changes, lines })
    for (const { topic } of topics) this.#known.add(topic)
    return topics
  }

  /** Registers the topics that `connect` names, and holds their numbers against what is stored. */
  async register(): Promise<void> {
    const wanted = [...this.#context.topics]
    if (wanted.length === 0) return
    const changes = wanted.map(([topic, partitions]) => ({ topic, partitions, kind: 'register' as const }))
    const topics = await this.#look(changes, [])
    for (const [name, partitions] of wanted) {
      const stored = topics.find(({ topic }) => topic === name)?.partitions
      if (stored === partitions) continue
      if (stored === undefined)
        throw invalidArgument(
          `topics.${name}`,
          `queue ${name} has ordinary jobs; a name is a topic or a queue, not both`,
        )
      const problem = `the store has ${stored}, not ${partitions}: say ${stored}, or change it with hf.repartition('${name}', ${partitions})`
      throw invalidArgument(`topics.${name}.partitions`, problem, { stored })
    }
  }

  /** Before a batch is written: what the store would refuse of it is refused whole, as far as that is known here. */
  async check(definitions: readonly JobDefinition[]): Promise<void> {
    if (definitions.some(({ queue, keyHash }) => keyHash !== undefined && !this.#known.has(queue)))
      await this.#look([], [])
    const wrong = definitions.find(({ queue, keyHash }) => this.#known.has(queue) !== (keyHash !== undefined))
    if (wrong !== undefined) throw misplaced(wrong.queue, wrong.keyHash === undefined)
  }

  async list(): Promise<readonly TopicInfo[]> {
    const topics = await this.#look([], null)
    if (topics.length === 0) return []
    const { ownerSilentMs: forgetAfterMs, workerListMax: limit } = DEFAULTS
    const { workers } = await this.#context.backend.ask('worker.list', { forgetAfterMs, limit })
    const choose = await loadRendezvous()
    return topics.map((topic) => {
      const { topic: name, partitions, lines = [] } = topic
      const winners = new Winners(name, choose).among(membersOf(name, workers), countOf(topic))
      const infoOf = (partition: number, line: PartitionLine | undefined): PartitionInfo => {
        const { id, state, ageMs, workerId = null, leaseEpoch = null } = line?.head ?? {}
        const head = id === undefined || state === undefined || ageMs === undefined ? null : { id, state, ageMs }
        const owner = workerId ?? winners[partition] ?? null
        return { partition, depth: line?.depth ?? 0, head, owner, epoch: leaseEpoch }
      }
      const current = Array.from({ length: partitions }, (_, partition) =>
        infoOf(
          partition,
          lines.find((line) => !line.isOld && line.partition === partition),
        ),
      )
      const old = lines.filter(({ isOld }) => isOld)
      return { topic: name, partitions: current, draining: old.map((line) => infoOf(line.partition, line)) }
    })
  }

  async #lines(name: string): Promise<Topic> {
    const topic = (await this.#look([], [name])).find((each) => each.topic === name)
    if (topic === undefined) throw misplaced(name, false)
    return topic
  }

  async repartition(name: string, partitions: number): Promise<void> {
    const topic = parseName(name, 'topic')
    const wanted = parseInteger(partitions, 'partitions', 1, PARTITIONS_MAX)
    const topics = await this.#look([{ topic, partitions: wanted, kind: 'repartition' }], [topic])
    const now = topics.find((each) => each.topic === topic)
    if (now === undefined) throw misplaced(topic, false)
    if (now.partitions === wanted) return
    const left = (now.lines ?? []).filter(({ isOld }) => isOld).reduce((sum, { depth }) => sum + depth, 0)
    const problem = `topic ${topic} still has ${left} jobs of its ${now.partitionsBefore} partitions before the last change; wait until they have ended`
    throw new HoldfastError('INVALID_STATE', problem, { details: { topic, left } })
  }

  async failHead(name: string, partition: number, options: FailHeadOptions = {}): Promise<JobId> {
    refuseUnknown(options, FAIL_HEAD_OPTIONS, 'options')
    const topic = parseName(name, 'topic')
    const { id, reason } = options
    const message = reason === undefined ? 'failed by hand' : parseText(reason, 'reason', REASON_CHARS)
    for (let tries = 0; tries < TRIES; tries += 1) {
      const found = await this.#lines(topic)
      parseInteger(partition, 'partition', 0, countOf(found) - 1)
      const heads = (found.lines ?? []).filter((line) => line.partition === partition).map(({ head }) => head.id)
      const head = heads.find((each) => id === undefined || each === id)
      if (head === undefined) throw noHead({ topic, partition, heads, id })
      if (await this.#fail(head, message)) return head
    }
    throw new HoldfastError('INVALID_STATE', `the heads of partition ${partition} of ${topic} end by themselves`)
  }

  /** False when it has ended by itself. */
  async #fail(id: JobId, message: string): Promise<boolean> {
    const { backend, retention, cancelRunning, onEnded } = this.#context
    const keepMs = retentionIn(retention, queueOf(id)).deadMs
    const dead = { code: 'HEAD_FAILED', message }
    const { outcomes } = await backend.ask('job.cancel', { ids: [id], force: true, keepMs, dead })
    // The same call may have been sent before, and its answer lost: the next head must not go for it. Nor for one that is kept no more.
    if (outcomes[0] !== 'cancelled') {
      const [ended = null] = (await backend.ask('job.get', { ids: [id] })).jobs
      if (ended !== null && ended.dlqCode !== dead.code) return false
    }
    cancelRunning(id)
    onEnded(id)
    return true
  }
}

interface NoHead {
  readonly topic: string
  readonly partition: number
  readonly heads: readonly JobId[]
  readonly id: JobId | undefined
}

function noHead({ topic, partition, heads: [head], id }: NoHead): HoldfastError {
  const what = head === undefined ? 'is empty' : `has the head ${head}, not ${id}`
  const details = { topic, partition, head: head ?? null }
  return new HoldfastError('INVALID_STATE', `partition ${partition} of ${topic} ${what}`, { details })
}

/** Throws UNSUPPORTED where the store has no topics. */
export const requirePartitions = ({ backend }: BackendActor): void => refuseWithout('partitions', backend, 'topics')

/** The calls of a client about topics. */
export interface TopicClient {
  /** All topics, with the depth, head and owner of each partition. Rejects with UNSUPPORTED unless `capabilities.partitions`. */
  topics(): Promise<readonly TopicInfo[]>
  /**
   * Ends the head of a partition in the dead letters at once, whoever holds it, so that the next one starts; resolves with its id. Rejects with
   * INVALID_STATE when the partition is empty or has another head than `id`.
   */
  failHead(topic: string, partition: number, options?: FailHeadOptions): Promise<JobId>
  /**
   * Changes the number of partitions of a topic, and breaks the order of no key. Rejects with INVALID_STATE while jobs are left from before the
   * last change. Then tell `connect` the new number.
   */
  repartition(topic: string, partitions: number): Promise<void>
}

export const topicCalls = (topics: TopicOperations): TopicClient => ({
  topics: () => topics.list(),
  failHead: (topic, partition, options) => topics.failHead(topic, partition, options),
  repartition: (topic, partitions) => topics.repartition(topic, partitions),
})
