/** Prepares the store for one case. The case has its own queue, whose name is also that of its stream. */
import type { Client } from 'pg'
import type { Backend } from '#dist/src/backends/backend.js'
import type {
  Claim,
  ClaimedJob,
  GroupChange,
  PolicyChange,
  Request,
  TopicChange,
} from '#dist/src/backends/protocol/index.js'
import type { JobDefinition } from '#dist/src/core/job.js'
import type { ServerClock } from '../../../../support/clock/server-clock.ts'
import { claimOf, claimOne, complete, definition, put, sendAck, ulid } from '../../../../support/protocol.ts'

export type JobFields = Partial<JobDefinition>
export type Policy = Omit<PolicyChange, 'queue'>

/** Every delay and lease of a case has this length, so only `passTime` ends it. */
export const PERIOD_MS = 600_000

export const feedChange = (isFeedEnabled: boolean, reportsAllChanges = false): Request<'stream.describe'> => ({
  changes: [
    { stream: '$jobs', partitions: 1, keep: { ageMs: PERIOD_MS, events: null }, isFeedEnabled, reportsAllChanges },
  ],
  names: null,
})

export class Scene {
  readonly queue = `q${ulid().toLowerCase()}`

  constructor(
    readonly backend: Backend,
    readonly sql: Client,
    private readonly clock: ServerClock,
  ) {}

  passTime(): void {
    this.clock.advance(PERIOD_MS + 1_000)
  }

  async now(): Promise<number> {
    return (await this.backend.call('store.health', {})).nowMs
  }

  /** Returns a job without storing it. */
  job(fields: JobFields = {}): JobDefinition {
    return definition({ queue: this.queue, ...fields })
  }

  async add(fields: JobFields = {}): Promise<string> {
    return (await put(this.backend, this.job(fields))).id
  }

  claim(fields: Partial<Claim> = {}): Claim {
    return claimOf({ queues: [this.queue], leaseMs: PERIOD_MS, ...fields })
  }

  async running(fields: JobFields = {}): Promise<ClaimedJob> {
    await this.add(fields)
    return claimOne(this.backend, this.claim(fields.keyHash === undefined ? {} : { partitions: { [this.queue]: [0] } }))
  }

  async completed(): Promise<string> {
    const job = await this.running()
    await sendAck(this.backend, { ...complete(job), retentionMs: PERIOD_MS })
    return job.id
  }

  async overdue(): Promise<void> {
    await this.add({ deadlineAt: (await this.now()) + PERIOD_MS })
    this.passTime()
  }

  /** Marks a sequence as an enqueue in the application's transaction does. */
  async deferredSequence(): Promise<void> {
    await this.add({ sequence: 'a' })
    await this.sql.query(
      'INSERT INTO holdfast.sequence_deferred (namespace_id, queue, key) SELECT namespace_id, queue, key FROM holdfast.sequence',
    )
  }

  /** Stores a running parent and its waiting child. */
  async family(): Promise<{ parent: ClaimedJob; child: string }> {
    const { id } = this.job()
    const parent = await this.running({ children: [id] })
    return { parent, child: await this.add({ id, after: { parents: [parent.id], onFailure: 'cancel' } }) }
  }

  policy(policy: Policy): Promise<unknown> {
    return this.backend.call('queue.policy', { changes: [{ queue: this.queue, ...policy }] })
  }

  topic(kind: TopicChange['kind'] = 'register', partitions = 2): Promise<unknown> {
    return this.backend.call('topic.describe', { changes: [{ topic: this.queue, partitions, kind }], backlogs: [] })
  }

  feed(): Promise<unknown> {
    return this.backend.call('stream.describe', feedChange(true, true))
  }

  /** Creates a stream with one event, and applies `changes` to its group `g`. */
  async stream(...changes: GroupChange[]): Promise<string> {
    const stream = this.queue
    await this.backend.call('stream.describe', { changes: [{ stream, partitions: 1, keep: null }], names: [] })
    await this.backend.call('stream.publish', publishTo(stream))
    if (changes.length > 0) await this.backend.call('stream.group', { stream, group: 'g', changes })
    return stream
  }
}

export const publishTo = (stream: string, resend = false): Request<'stream.publish'> => ({
  stream,
  nonce: ulid(),
  resend,
  events: [{ partition: 0, type: 'event', key: null, payload: '1' }],
})
