/**
 * Protocol messages for entities. A store keeps one opaque record per entity. Only the ack that completes a job can
 * write a record, so the write is fenced by the job's lease, and the record always agrees with the job's outcome.
 */
import type { JobDefinition, JobId, Payload } from '../../core/job.ts'

/** The entities of one definition. `name` is a valid job type. */
export interface EntityKind {
  readonly queue: string
  readonly name: string
}

export interface EntityAddress extends EntityKind {
  readonly key: string
}

export interface EntityContent {
  /** The version and the timers, as one line of JSON. */
  readonly header: string
  readonly state: Payload
}

/** Replaces the record of an entity in the queue of the completed job. */
export interface EntityWrite extends Pick<EntityAddress, 'name' | 'key'> {
  /** Null deletes the record. */
  readonly content: EntityContent | null
}

/** The changes that take effect if, and only if, the result of a `complete` ack is `applied`. */
export interface CompletionEffects {
  /** Written atomically with the completion, so the next job of the sequence reads it. */
  readonly entity: EntityWrite | null
  /**
   * New jobs, in any queues. Each is enqueued exactly once, even if the process dies or the job is deleted right after
   * it has run. The jobs for one queue keep their order, also across the completions of one sequence. A store that
   * cannot enqueue them atomically saves them atomically, and delivers them before it replies, or else in `lease.reap`.
   *
   * These jobs have no idempotency key, deduplication, parents or topic key. They may have triggers. They cannot be
   * refused, so enqueue rate limits ignore them. If the queue is a topic, a job is stored with the `keyHash` 0 and
   * without its sequence.
   */
  readonly jobs: readonly JobDefinition[]
}

export interface ListedEntity extends Pick<EntityContent, 'header'> {
  readonly key: string
  /** The job whose completion wrote the record. */
  readonly writtenBy: JobId
  /** When the record was written, on the store's clock. */
  readonly updatedAt: number
}

export interface StoredEntity extends ListedEntity, EntityContent {}

/** As `unlessWrittenBy`, it matches every record, for a caller that needs only the header. */
export const ANY_WRITER = '*'

export interface EntityQuery extends EntityAddress {
  /** If this job wrote the record, the caller already has the state, and the reply leaves it empty. See `ANY_WRITER`. */
  readonly unlessWrittenBy?: JobId
}

export interface EntityListQuery extends EntityKind {
  /** Returns only keys that start with this text. It may be empty. */
  readonly prefix: string
  /** Returns only keys after this one. */
  readonly after: string | null
  readonly limit: number
}

export interface EntityProtocol {
  /** Enqueues the jobs that earlier completions in a queue have saved for that same queue, if any are left. */
  'effects.deliver': { request: { readonly queue: string }; reply: Record<string, never> }
  /** An entry is null if the entity has no record. */
  'entity.get': {
    request: { readonly queries: readonly EntityQuery[] }
    reply: { readonly entities: readonly (StoredEntity | null)[]; readonly nowMs: number }
  }
  /** Keys are ordered by their UTF-8 bytes. A page shorter than `limit` is the last one. */
  'entity.list': { request: EntityListQuery; reply: { readonly entities: readonly ListedEntity[] } }
  /** Returns the kinds that have records, in any order. `count` is capped at `countMax`, which is at least 1. */
  'entity.kinds': {
    request: { readonly countMax: number }
    reply: { readonly kinds: readonly (EntityKind & { readonly count: number })[] }
  }
}
