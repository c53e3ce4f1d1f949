/**
 * Client operations on topics: registering, validating jobs, listing, repartitioning and unblocking a partition. The
 * head of a partition is its oldest unfinished job, and the other jobs wait for it.
 */

import { countOf, membersOf } from '../../actors/features/topics/partition-assignment.ts'
import type { BackendActor } from '../../actors/kernel/backend-actor.ts'
import type { UnattendedCounts } from '../../actors/maintenance/unattended-counts.ts'
import type { PartitionBacklog, Topic, TopicChange } from '../../backends/protocol/index.ts'
import { queueOf } from '../../backends/shared/retention.ts'
import { HoldfastError, invalidArgument } from '../../core/errors.ts'
import type { JobDefinition, JobId } from '../../core/job.ts'
import { DEFAULTS, parseInteger, parseName, parseText, refuseUnknown } from '../../core/options/config.ts'
import type { Unset } from '../../core/options/unset.ts'
import { type Retention, retentionIn } from '../../definitions/retention.ts'
import type { PartitionInfo, TopicInfo } from '../../definitions/topic.ts'
import { PartitionOwners } from '../../partitions/owners.ts'
import { PARTITIONS_MAX } from '../../partitions/partition.ts'
import { loadRendezvous } from '../../partitions/rendezvous.ts'
import { misplaced } from '../jobs/enqueue-errors.ts'
import { refuseKeySettings } from './key-settings.ts'

export interface FailHeadOptions {
  /** The reason for failing the job. Holdfast stores it as the job's last error message. */
  readonly reason?: string | Unset
  /** Dead-letters the first job in the partition only if that job has this id. */
  readonly id?: JobId | Unset
}

export interface TopicOperationsContext {
  readonly backend: BackendActor
  readonly retention: Retention
  readonly unattendedCounts: UnattendedCounts
  /** The partition count of each topic, from the options of `connect`. */
  readonly topics: ReadonlyMap<string, number>
  /** Aborts the signal of a job if it is running in this process. */
  readonly cancelRunning: (id: JobId) => void
  readonly onFinished: (id: JobId) => void
  /** Attaches the hooks that the jobs were enqueued without. */
  readonly beforeFailure: (ids: readonly JobId[]) => Promise<void>
}

const FAIL_HEAD_OPTIONS = new Set(['reason', 'id'])
const REASON_CHARS = 2_000
/** The head can finish between reading it and failing it. `failHead` then tries the next head. */
const FAIL_HEAD_TRIES = 10

export class TopicOperations {
  readonly #context: TopicOperationsContext
  /** Caches the names that the store has confirmed as topics. */
  readonly #confirmedTopics = new Set<string>()

  constructor(context: TopicOperationsContext) {
    this.#context = context
  }

  /** The topics from the options of `connect`. */
  get named(): ReadonlyMap<string, number> {
    return this.#context.topics
  }

  /** Applies `changes` and returns all topics. Those in `backlogsOf` include their backlogs, and null selects all. */
  async #describe(changes: readonly TopicChange[], backlogsOf: readonly string[] | null): Promise<readonly Topic[]> {
    const { backend } = this.#context
    const { topics } = await backend.ask('topic.describe', { changes, backlogs: backlogsOf })
    for (const { topic } of topics) this.#confirmedTopics.add(topic)
    return topics
  }

  /** Registers the topics from the options of `connect`, and checks their partition counts against the stored ones. */
  async register(): Promise<void> {
    const requested = [...this.#context.topics]
    if (requested.length === 0) return
    const changes = requested.map(([topic, partitions]) => ({ topic, partitions, kind: 'register' as const }))
    const existing = new Set((await this.#describe([], [])).map(({ topic }) => topic))
    const newTopics = [...this.named.keys()].filter((name) => !existing.has(name))
    await refuseKeySettings(this.#context.backend, newTopics).catch((error: HoldfastError) => {
      // A producer may lack the right to read the settings, and must still connect.
      if (error.code !== 'STORE_DENIED') throw error
    })
    const topics = await this.#describe(changes, [])
    for (const [name, partitions] of requested) {
      const stored = topics.find(({ topic }) => topic === name)?.partitions
      if (stored === partitions) continue
      if (stored === undefined)
        throw invalidArgument(
          `topics.${name}`,
          `queue ${name} has ordinary jobs, so it cannot be a topic. Choose another name`,
        )
      const problem = `the topic has ${stored} partitions, not ${partitions}. Set it to ${stored}, or change the count with hf.repartition('${name}', ${partitions})`
      throw invalidArgument(`topics.${name}.partitions`, problem, { stored })
    }
  }

  /** Rejects a whole batch before it is written if any job is known to confuse a topic with an ordinary queue. */
  async check(definitions: readonly JobDefinition[]): Promise<void> {
    if (definitions.some(({ queue, keyHash }) => keyHash !== undefined && !this.#confirmedTopics.has(queue)))
      await this.#describe([], [])
    const misplacedJob = definitions.find(
      ({ queue, keyHash }) => this.#confirmedTopics.has(queue) !== (keyHash !== undefined),
    )
    if (misplacedJob !== undefined) throw misplaced(misplacedJob.queue, misplacedJob.keyHash === undefined)
  }

  /** Without owners, the call reads no heartbeats, and only a partition with a running job has an `owner`. */
  async list({ withOwners } = { withOwners: true }): Promise<readonly TopicInfo[]> {
    const topics = await this.#describe([], null)
    if (topics.length === 0) return []
    const { ownerSilentMs: forgetAfterMs, workerListMax: limit } = DEFAULTS
    const { workers } = withOwners
      ? await this.#context.backend.ask('worker.list', { forgetAfterMs, limit })
      : { workers: [] }
    const rendezvous = await loadRendezvous()
    return topics.map((topic) => {
      const { topic: name, partitions, backlogs = [] } = topic
      const assignedWorkers = new PartitionOwners(name, rendezvous).among(membersOf(name, workers), countOf(topic))
      const toPartitionInfo = (partition: number, backlog: PartitionBacklog | undefined): PartitionInfo => {
        const { id, state, ageMs, workerId = null, leaseEpoch = null } = backlog?.head ?? {}
        const head = id === undefined || state === undefined || ageMs === undefined ? null : { id, state, ageMs }
        const owner = workerId ?? assignedWorkers[partition] ?? null
        return { partition, depth: backlog?.depth ?? 0, head, owner, epoch: leaseEpoch }
      }
      const backlogOf = (partition: number) => backlogs.find((each) => !each.isOld && each.partition === partition)
      const current = Array.from({ length: partitions }, (_, index) => toPartitionInfo(index, backlogOf(index)))
      const draining = backlogs
        .filter(({ isOld }) => isOld)
        .map((backlog) => toPartitionInfo(backlog.partition, backlog))
      return { topic: name, partitions: current, draining }
    })
  }

  async #describeWithBacklogs(name: string): Promise<Topic> {
    const topic = (await this.#describe([], [name])).find((each) => each.topic === name)
    if (topic === undefined) throw misplaced(name, false)
    return topic
  }

  async repartition(name: string, partitions: number): Promise<void> {
    const topic = parseName(name, 'topic')
    const requested = parseInteger(partitions, 'partitions', 1, PARTITIONS_MAX)
    const topics = await this.#describe([{ topic, partitions: requested, kind: 'repartition' }], [topic])
    const updated = topics.find((each) => each.topic === topic)
    if (updated === undefined) throw misplaced(topic, false)
    if (updated.partitions === requested) return
    const drainingJobs = (updated.backlogs ?? [])
      .filter(({ isOld }) => isOld)
      .reduce((sum, { depth }) => sum + depth, 0)
    const problem = `topic ${topic} still has ${drainingJobs} jobs in its previous ${updated.partitionsBefore} partitions. Wait for them to finish before repartitioning again`
    throw new HoldfastError('INVALID_STATE', problem, { details: { topic, left: drainingJobs } })
  }

  async failHead(name: string, partition: number, options: FailHeadOptions = {}): Promise<JobId> {
    refuseUnknown(options, FAIL_HEAD_OPTIONS, 'options')
    const topic = parseName(name, 'topic')
    const { id, reason } = options
    const message = reason === undefined ? 'failed manually' : parseText(reason, 'reason', REASON_CHARS)
    for (let tries = 0; tries < FAIL_HEAD_TRIES; tries += 1) {
      const described = await this.#describeWithBacklogs(topic)
      parseInteger(partition, 'partition', 0, countOf(described) - 1)
      const heads = (described.backlogs ?? [])
        .filter((backlog) => backlog.partition === partition)
        .map(({ head }) => head.id)
      const head = heads.find((each) => id === undefined || each === id)
      if (head === undefined) {
        const problem = heads[0] === undefined ? 'is empty' : `has the head ${heads[0]}, not ${id}`
        const details = { topic, partition, head: heads[0] ?? null }
        throw new HoldfastError('INVALID_STATE', `partition ${partition} of ${topic} ${problem}`, { details })
      }
      if (await this.#deadLetter(head, message)) return head
    }
    throw new HoldfastError(
      'INVALID_STATE',
      `partition ${partition} of ${topic} is not blocked: its head kept finishing before it could be failed`,
    )
  }

  /** Returns false if the job had already finished. */
  async #deadLetter(id: JobId, message: string): Promise<boolean> {
    const { backend, retention, cancelRunning, onFinished } = this.#context
    const retentionMs = retentionIn(retention, queueOf(id)).deadMs
    const dead = { code: 'HEAD_FAILED', message }
    await this.#context.beforeFailure([id])
    const { outcomes } = await backend.ask('job.cancel', { ids: [id], force: true, retentionMs, dead })
    if (outcomes[0] === 'cancelled') this.#context.unattendedCounts.deadLettered([id])
    // The call may be a resend after a lost reply. If the job has our code or is no longer stored, the call counts as
    // successful, so that the next head is not failed as well.
    if (outcomes[0] !== 'cancelled') {
      const [finishedJob = null] = (await backend.ask('job.get', { ids: [id] })).jobs
      if (finishedJob !== null && finishedJob.dlqCode !== dead.code) return false
    }
    cancelRunning(id)
    onFinished(id)
    return true
  }
}

/** The topic methods of a client. */
export interface TopicClient {
  /**
   * Lists all topics. For each partition, the result includes the number of unfinished jobs, the first job (the head)
   * and the worker that owns it.
   */
  topics(): Promise<readonly TopicInfo[]>
  /**
   * Immediately dead-letters the first job in a partition (the head), even if it is running, so that the next job can
   * start. Returns the id of the dead-lettered job. Rejects with INVALID_STATE if the partition is empty, or if you
   * pass the `id` option and the head is a different job.
   */
  failHead(topic: string, partition: number, options?: FailHeadOptions): Promise<JobId>
  /**
   * Changes the partition count of a topic and keeps jobs with the same key in order. Afterwards, update the count in
   * the `topics` option of `connect()`. Rejects with INVALID_STATE if the old partitions from an earlier
   * `repartition()` still contain unfinished jobs.
   */
  repartition(topic: string, partitions: number): Promise<void>
}

export const topicCalls = (topics: TopicOperations): TopicClient => ({
  topics: () => topics.list(),
  failHead: (topic, partition, options) => topics.failHead(topic, partition, options),
  repartition: (topic, partitions) => topics.repartition(topic, partitions),
})
