/** The types with which the dashboard and the CLI inspect entities. The conventions in `api.ts` apply. */

import type { EntityAddress, EntityKind } from '../backends/protocol/index.ts'
import type { JobId, JobRecord } from '../core/job.ts'
import type { EntityHeader } from '../rules/entities/header.ts'
import type { InstanceFilter } from '../rules/entities/instance-filter.ts'
import type { StateFilter } from '../rules/entities/state-visits.ts'
import type { ApiResponse, Count, JobRow } from './job-api.ts'
import type { MachineInstance, PublishedCharts } from './machine-api.ts'

export interface KindInfo extends EntityKind {
  readonly keys: Count
  /** The number of live workers that handle the kind. */
  readonly workers: number
  /** The message types that those workers have published. */
  readonly messageTypes: readonly string[]
}

export interface EntityRecord extends Pick<EntityHeader, 'version' | 'timers' | 'tasks' | 'machine'> {
  readonly key: string
  readonly updatedAt: number
  /** The message that wrote the record. Its job may no longer be retained. */
  readonly writtenBy: JobId
}

export interface RecordQuery {
  readonly prefix?: string | undefined
  readonly cursor?: string | null | undefined
  readonly limit?: number | undefined
}

export interface RecordPage {
  readonly entities: readonly EntityRecord[]
  /** Null on the last page. */
  readonly cursor: string | null
}

export interface EntitySnapshot<Message = JobRecord> {
  /** Null if the entity has neither a state nor a timer. */
  readonly record: EntityRecord | null
  /** The sequence key of the entity's messages. */
  readonly sequence: string
  /** The first unfinished messages, in the order in which they run. */
  readonly pending: readonly Message[]
  readonly pendingCount: number
  /** The reason why a worker has postponed the first pending message with ENTITY_MISMATCH, or null. */
  readonly mismatch: string | null
}

export interface MessageRequest {
  readonly type: string
  readonly input: unknown
  /** Sends the message even if no live worker is known to handle its type. */
  readonly force?: boolean
  readonly idempotencyKey?: string
}

export interface SentMessage {
  readonly id: JobId
  readonly deduplicated: boolean
  /** Text to show to the sender, or null. */
  readonly warning: string | null
}

/** The instances of a machine that match a state, a status or both. */
export interface StateSelection {
  readonly filter: StateFilter
  readonly isMatch: InstanceFilter
  /** The names of the deployed machine's states if none of them matches, and otherwise empty. */
  readonly alternatives: readonly string[]
  enteredAt(record: EntityRecord): number | null
  /** Scans until the page is full, or until `mayContinue` returns false. */
  search(query: RecordQuery, mayContinue: (looked: number) => boolean): Promise<RecordPage>
  /** Yields all records, whether or not they match. */
  pages(query: RecordQuery): AsyncIterable<RecordPage>
}

/** Reads entities and sends messages without the application's definitions. Every method validates its arguments. */
export interface EntityAdmin {
  /** Returns the kinds that have records or a live worker, ordered by name. */
  kinds(): Promise<readonly KindInfo[]>
  /** Returns the stored kinds that are machines. */
  machineKinds(): Promise<readonly EntityKind[]>
  list(kind: EntityKind, options: RecordQuery): Promise<RecordPage>
  select(kind: EntityKind, state: string | undefined, enteredBefore: unknown, status?: string): Promise<StateSelection>
  charts(kind: EntityKind): Promise<PublishedCharts>
  /** `state` is not migrated. It is undefined if the entity has none. */
  get(address: EntityAddress): Promise<EntitySnapshot & { readonly state: unknown }>
  send(address: EntityAddress, message: MessageRequest): Promise<SentMessage>
  /** Validates an event. The returned function sends it to the matching records like `sendToAll`, and counts them. */
  bulkSender(
    kind: EntityKind,
    filter: StateFilter,
    message: MessageRequest,
  ): Promise<(records: readonly EntityRecord[]) => Promise<number>>
  /** Resumes those of the records that have the status `error`, and counts them. */
  resume(kind: EntityKind, records: readonly EntityRecord[]): Promise<number>
  delete(address: EntityAddress, options?: DeleteRequest): Promise<SentMessage>
}

/** `GET entities` */
export interface EntityKinds extends ApiResponse {
  readonly kinds: readonly KindInfo[]
}

/** `GET entities/:queue/:name?prefix=…&state=…&enteredBefore=…&status=…&limit=50&cursor=…` */
export interface EntityKeys extends ApiResponse, RecordPage {
  /** True if the list is known to omit keys that `redact` changes. */
  readonly hasHiddenKeys: boolean
  /** The number of visible keys up to the cursor. With a filter, even an empty page can have a cursor. */
  readonly searched: number
}

/** `POST entities/:queue/:name/send-all` and `resume-all` */
export interface BulkSendPage extends ApiResponse, Pick<EntityKeys, 'cursor' | 'searched' | 'hasHiddenKeys'> {
  readonly sent: number
}

/** `GET entities/:queue/:name/entity?key=…` */
export interface EntityDetail extends ApiResponse, EntitySnapshot<JobRow> {
  readonly hasState: boolean
  /** The dead letter of a timer or of a promise's result that the machine still waits for, or null. */
  readonly stuckOn: JobRow | null
  /** Null unless the entity is a started machine. */
  readonly machine: MachineInstance | null
}

export interface DeleteRequest extends Pick<MessageRequest, 'idempotencyKey'> {
  /** Also removes the retained jobs of the entity. */
  readonly erase?: boolean
}
