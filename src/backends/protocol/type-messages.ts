/**
 * The facts about a job type that other processes need while its workers are down. A worker stores them with
 * `retention.record`, and they last as long as its ages. The latest worker of a queue and type decides.
 */
import type { HookTargets } from '../../core/hooks.ts'
import type { QueueType } from './store-messages.ts'

export interface TypeFacts {
  readonly hasCodec?: true
  readonly hooks?: HookTargets
}

/** The type can be `OTHER_TYPES`. */
export interface TypeRecord extends QueueType {
  /** `TypeFacts` as JSON, which stores do not parse. Null removes the record. */
  readonly facts: string | null
}

export interface StoredType extends TypeRecord {
  readonly facts: string
  readonly expiresAt: number
}

export interface TypeProtocol {
  /** Returns the records that have facts and have not expired, in any order. */
  'type.list': {
    request: Record<never, never>
    reply: { readonly types: readonly StoredType[] }
  }
}
