/**
 * The SQL schema that these tests were written for. The tests also run unedited against later releases, which may add
 * migrations, tables and columns. An assertion about the schema is exact only on the build of the tests' own release.
 */
import { readFileSync } from 'node:fs'

/** The release that these tests belong to. */
const OWN_VERSION = '1.2.0'

const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))

export const IS_LATER_BUILD = version !== OWN_VERSION

/** The tables of SQLite and PostgreSQL. `move/sql.test.ts` checks that none is missing. */
export const KNOWN_TABLES: readonly string[] = [
  'archive',
  'attempt',
  'batch_lease',
  'child',
  'counter',
  'deduplication',
  'deduplication_deferred',
  'dependency',
  'enqueue_limiter',
  'enqueue_receipt',
  'entity',
  'event',
  'event_waiting',
  'job',
  'job_chunk',
  'job_emitter',
  'job_log',
  'job_signal',
  'job_step',
  'key',
  'key_hint',
  'key_state',
  'limit_waiter',
  'member',
  'migration',
  'named_limit',
  'namespace',
  'parent',
  'publish_receipt',
  'queue_policy',
  'retention_owner',
  'schedule',
  'sequence',
  'sequence_deferred',
  'sequence_hold',
  'series',
  'stream',
  'stream_group',
  'stream_partition',
  'task_lock',
  'throttle',
  'topic',
  'unknown_type',
  'worker',
]

/** Whether a later release has added the table. The name may have SQLite's prefix. */
export const isLaterTable = (name: string): boolean =>
  IS_LATER_BUILD && !KNOWN_TABLES.includes(name.replace(/^holdfast_/, ''))
