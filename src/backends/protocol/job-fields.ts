/**
 * Declares how every backend stores each field of a job. The encoders and the fast paths are driven by this table, so a new
 * field of `JobDefinition` does not compile until it has an entry, and cannot be dropped silently.
 */
import type { JobDefinition } from '../../core/job.ts'

type FieldName = keyof JobDefinition

/** The backend writes this field with code of its own, outside the job's row or options. */
const SEPARATE = 'separate'

/** The type of a column on PostgreSQL. Both dialects send and return a boolean as 0 or 1, and JSON as text. */
type ColumnType = 'bigint' | 'integer' | 'boolean' | 'text' | 'json'

interface SqlField {
  /** The parameter of the SQLite and PostgreSQL enqueue statements. */
  readonly param: string
  readonly type?: ColumnType
  /**
   * Set for a plain option: a column named `param` that statements only store, copy and return. The SQL files do not
   * list these columns by hand (see `sql/jobs/option-columns.ts`).
   */
  readonly option?: 'required' | 'nullable'
}

const required = (param: string, type: 'integer' | 'boolean') => ({ param, type, option: 'required' }) as const
const nullable = (param: string, type: ColumnType) => ({ param, type, option: 'nullable' }) as const

interface JobField<Value> {
  readonly sql: SqlField | typeof SEPARATE
  /**
   * How PostgreSQL's bulk insert (`job_enqueue_bulk`) treats the field: one value per `job`, or one for the whole `batch`. A job in
   * which an `unset` field has a value takes the general statement.
   */
  readonly bulk: 'job' | 'batch' | 'unset'
  /** An option in the JSON line of the Redis definition is omitted when it has its default. Defaults are part of the format. */
  readonly redis: { readonly default: Value } | typeof SEPARATE
  /**
   * True if the field is part of `StoredJob`, so that every backend's reader must return it. The memory backend keeps the
   * whole definition and needs nothing else.
   */
  readonly isRead: boolean
}

const NULL_DEFAULT = { default: null }

// Redis writes its options in this order.
// biome-ignore format: one row per field
export const JOB_FIELDS = {
  id:               { sql: { param: 'id' },                           bulk: 'job',   redis: SEPARATE,               isRead: true },
  type:             { sql: { param: 'type' },                         bulk: 'batch', redis: SEPARATE,               isRead: true },
  queue:            { sql: { param: 'queue' },                        bulk: 'batch', redis: SEPARATE,               isRead: true },
  payload:          { sql: { param: 'payload' },                      bulk: 'job',   redis: SEPARATE,               isRead: true },
  priority:         { sql: { param: 'priority' },                     bulk: 'batch', redis: SEPARATE,               isRead: true },
  runAt:            { sql: { param: 'run_at' },                       bulk: 'batch', redis: SEPARATE,               isRead: false },
  delayMs:          { sql: { param: 'delay_ms' },                     bulk: 'batch', redis: SEPARATE,               isRead: false },
  deadlineAt:       { sql: nullable('deadline_at', 'bigint'),         bulk: 'batch', redis: SEPARATE,               isRead: true },
  timeoutMs:        { sql: nullable('timeout_ms', 'bigint'),          bulk: 'batch', redis: NULL_DEFAULT,           isRead: true },
  maxAttempts:      { sql: required('max_attempts', 'integer'),       bulk: 'batch', redis: { default: 7 },         isRead: true },
  maxAttemptsFixed: { sql: required('max_attempts_fixed', 'boolean'), bulk: 'batch', redis: { default: false },     isRead: true },
  maxCrashes:       { sql: required('max_crashes', 'integer'),        bulk: 'batch', redis: { default: 3 },         isRead: true },
  retry:            { sql: nullable('retry', 'json'),                 bulk: 'unset', redis: NULL_DEFAULT,           isRead: true },
  idempotencyKey:   { sql: { param: 'key' },                          bulk: 'unset', redis: NULL_DEFAULT,           isRead: true },
  concurrencyKey:   { sql: { param: 'concurrency_key' },              bulk: 'unset', redis: NULL_DEFAULT,           isRead: true },
  metadata:         { sql: nullable('metadata', 'json'),              bulk: 'batch', redis: NULL_DEFAULT,           isRead: true },
  traceId:          { sql: nullable('trace_id', 'text'),              bulk: 'unset', redis: NULL_DEFAULT,           isRead: true },
  keepResultMs:     { sql: nullable('keep_result_ms', 'bigint'),      bulk: 'batch', redis: NULL_DEFAULT,           isRead: true },
  replayOf:         { sql: { param: 'replay_of' },                    bulk: 'unset', redis: NULL_DEFAULT,           isRead: true },
  keyHash:          { sql: SEPARATE,                                  bulk: 'unset', redis: { default: undefined }, isRead: true },
  position:         { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: true },
  deduplication:    { sql: { param: 'deduplication', type: 'json' },  bulk: 'unset', redis: SEPARATE,               isRead: false },
  sequence:         { sql: nullable('sequence', 'text'),              bulk: 'unset', redis: { default: undefined }, isRead: true },
  after:            { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: false },
  children:         { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: false },
  steps:            { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: false },
  signals:          { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: false },
  signalsSeen:      { sql: SEPARATE,                                  bulk: 'unset', redis: SEPARATE,               isRead: false },
} as const satisfies { readonly [Field in FieldName]-?: JobField<JobDefinition[Field]> }

/** The names of the fields whose entry matches `Shape`. */
export type FieldsWith<Shape> = {
  [Field in FieldName]-?: (typeof JOB_FIELDS)[Field] extends Shape ? Field : never
}[FieldName]

export const JOB_FIELD_LIST = Object.entries(JOB_FIELDS) as readonly (readonly [FieldName, JobField<unknown>])[]
