/** Tests that hot statements read only the rows they need, regardless of table statistics. */
import type { Client } from 'pg'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { sessionSettings } from '#dist/src/backends/postgres/connection/own-pool.js'
import { LIMITS } from '#dist/src/backends/postgres/connection/wiring.js'
import { scanRanges } from '#dist/src/backends/postgres/jobs/claim/scan-position.js'
import { readSchemaFiles } from '#dist/src/backends/postgres/migrate.js'
import { inSchema, Statements, valuesFor } from '#dist/src/backends/postgres/statement.js'
import type { StatementName } from '#dist/src/backends/sql/statement-name.js'
import { PostgresServer } from '../../../../support/servers/postgres-server.ts'

// Guarantees: P3.

const BATCH = 50
const RUNNING = 2_000
const JOBS = 30_000

let server: PostgresServer
let admin: Client
beforeAll(async () => {
  server = await PostgresServer.start({ settings: { autovacuum: 'off' } })
  admin = await server.connect()
})
afterAll(async () => {
  await admin.end()
  await server.stop()
})
beforeEach(async () => {
  await admin.query('DROP SCHEMA IF EXISTS holdfast CASCADE; CREATE SCHEMA holdfast')
  const { tables, routines } = readSchemaFiles()
  await admin.query(inSchema(`${tables}${routines}`, 'holdfast'))
})

const statements = new Statements('holdfast')
const numbers = Array.from({ length: BATCH }, (_, index) => index)
/** A running job. */
const held = (index: number) => ({ id: `a/${index + 1}`, token: `t${index + 1}`, duration_ms: 1, if_expired: 0 })
const settled = { delay_ms: 1, failure: '{}', crashes: 0, retry: '{}', max_attempts: 9, outcome: 'failed', started: 1 }
/** Every second job has zero retention, so its key must be freed. */
const ended = (index: number) => ({ keep_ms: index % 2 === 0 ? null : 0, ...END })
const END = { output: '1', keep_output_ms: null, from: 'running', to: 'dlq', keeps_token: 0 }
const CUTOFF = { cutoff_at: 9e15, cutoff_seq: 0, set_back_ms: 0 }
const BUDGET = { max_attempts: 7, max_attempts_fixed: 0, max_crashes: 3 }
const PLAIN = { type: 't', priority: 0, delay_ms: 0, payload: '1', admitted: 1, ...BUDGET }
const keyed = (index: number) => ({ id: `b/${index}`, queue: 'b', key: `k${index}`, ...PLAIN })
/** An archived job. */
const over = (index: number) => ({ id: `c/${index + 1}` })
/** Alternates between running and archived jobs. */
const found = (index: number) => (index % 2 === 0 ? held(index) : over(index))
const due = (index: number) => ({ id: `a/${JOBS - index}` })
/** A child that waits for the archived job with the same number. */
const waiting = (index: number) => ({ id: `d/${index + 1}` })
const entity = (index: number) => ({ queue: 's', name: 'n', key: `s/${index + 1}` })
const deduplicated = (index: number) => ({ name: `n${index + 1}` })
let signalCount = 0
const newSignal = () => ({ number: ++signalCount, key: `k${signalCount}`, name: 'n', value: '1' })
const claim = { queues: ['a', 'b'], limit: BATCH, worker_id: 'w', nonce: 'n', lease_ms: 1000, force: 1, ordinal: 0 }

/** Each hot statement with its input rows and arguments. */
const HOT: readonly (readonly [StatementName, rows: (index: number) => object, args: object | undefined])[] = [
  ['job_claim', () => ({}), claim],
  ['job_ack_and_claim', (index) => ({ ...held(index), ...ended(index) }), claim],
  ['job_ack', (index) => ({ ...held(index), ...ended(index) }), undefined],
  ['lease_renew', (index) => ({ ...held(index), lease_ms: 1 }), undefined],
  ['job_update', (index) => ({ ...held(index), progress: '1', has_lines: 1, first_number: 1, room: 9 }), undefined],
  ['log_add', (index) => ({ ...held(index), number: 1, line: '{}' }), undefined],
  ['chunk_add', (index) => ({ ...held(index), last_number: 9e9, is_text: 1, data: Uint8Array.of(1) }), undefined],
  ['chunk_list', (index) => ({ ...found(index), query: index, after: 0, bytes: 9, limit: 2 }), undefined],
  ['chunk_prune', () => ({}), { limit: BATCH }],
  ['job_retry', (index) => ({ ...held(index), ...settled }), undefined],
  ['job_release', (index) => ({ ...held(index), ...settled, to: 'queued' }), undefined],
  ['job_requeue', (index) => ({ ...held(index), ...settled }), undefined],
  ['job_finish', (index) => ({ ...held(index), ...settled, ...ended(index) }), undefined],
  ['job_delete', (index) => ({ ...held(index), ...ended(index) }), undefined],
  ['cancel_request', held, undefined],
  ['job_promote', due, undefined],
  ['job_find', found, undefined],
  ['retention_owner_find', found, undefined],
  ['idempotency_key_find', (index) => ({ queue: index % 2 === 0 ? 'a' : 'c', key: `k${index + 1}` }), undefined],
  ['job_get', found, undefined],
  ['step_find_job', found, undefined],
  ['step_list', (index) => ({ ...found(index), query: index, after: 0, bytes: 1, limit: 1 }), undefined],
  ['signal_list', (index) => ({ ...found(index), query: index }), undefined],
  ['signal_try_lock', held, undefined],
  ['signal_count_finished', over, undefined],
  ['signal_keep', (index) => ({ ...over(index), ...newSignal() }), undefined],
  ['signal_add', (index) => ({ ...newSignal(), seq: index + 1, wakes: 0 }), undefined],
  ['signal_find', (index) => ({ ...held(index), key: 'k' }), undefined],
  ['attempt_list', found, undefined],
  ['attempt_trim', held, { first: 10, newest: 50 }],
  ['attempt_last', found, undefined],
  ['log_list', () => ({}), { id: 'a/7', lease_epoch: -9, number: 0, limit: BATCH }],
  ['archive_find', over, undefined],
  ['archive_lock', over, undefined],
  ['archive_expire', over, undefined],
  ['archive_clear_token', (index) => ({ ...over(index), token: `t${index + 1}` }), undefined],
  ['archive_surplus', () => ({}), { queue: 'c', state: 'completed', count: BATCH }],
  [
    'archive_trim',
    () => ({}),
    { queue: 'c', state: 'completed', after: -JOBS / 2, last: -BATCH, limit: BATCH, ...CUTOFF },
  ],
  ['archive_times', () => ({}), { queue: 'c', state: 'completed', after: -JOBS / 2, limit: BATCH }],
  ['archive_prune', () => ({}), { limit: BATCH, until: Number.MAX_SAFE_INTEGER }],
  ['output_drop', () => ({}), { limit: BATCH, until: Number.MAX_SAFE_INTEGER }],
  ['archive_list_ascending', () => ({}), { before: 9e15, floor: -JOBS, limit: BATCH }],
  ['archive_list_state_ascending', () => ({ before: 9e15, floor: -JOBS, limit: 1, state: 'dlq' }), undefined],
  ['archive_list', () => ({}), { before: 9e15, floor: -JOBS, limit: BATCH }],
  [
    'archive_list_queue',
    (index) => ({
      before: 9e15,
      floor: -JOBS,
      limit: 1,
      queue: 'c',
      state: ['completed', 'dlq', 'cancelled'][index % 3],
    }),
    undefined,
  ],
  ['archive_list_state', () => ({ before: 9e15, floor: -JOBS, limit: 1, state: 'dlq' }), undefined],
  ['job_list_seqs', () => ({}), { states: '["queued", "scheduled", "waiting"]', first: 'b', last: 'd', limit: BATCH }],
  ['job_list_by_seq', () => ({}), { seqs: JSON.stringify(numbers.map((index) => JOBS / 2 + index)), limit: BATCH }],
  ['job_list_sequence', () => ({}), { queue: 's', key: 'k7', before: 9e15, floor: -JOBS, limit: BATCH }],
  ['archive_list_sequence', () => ({}), { queue: 'c', key: 'k7', before: 9e15, floor: -JOBS, limit: BATCH }],
  ['partition_queue_list', () => ({}), { queue: 'o' }],
  ['job_list_scan_count', () => ({}), { live: 1, every: 1, states: '[]', before: BATCH, floor: -BATCH }],
  ['job_position', (index) => ({ id: `a/${JOBS / 2 + index}`, limit: 1 }), undefined],
  ['job_enqueue', keyed, undefined],
  ['lease_clear_token', held, undefined],
  ['due_promote', () => ({ queue: 'a', limit: 1 }), undefined],
  ['lease_expired', () => ({}), { limit: BATCH }],
  ['running_count_by_key', () => ({ queue: 'a' }), undefined],
  ['ready_keys', () => ({}), { queue: 'a', limit: BATCH }],
  ['parked_keys', () => ({}), { queue: 'a', after: '', limit: BATCH }],
  ['parked_first', () => ({ queue: 'a', key: 'k', limit: 1 }), undefined],
  ['key_status', () => ({}), { queue: 'a' }],
  ['key_rotate', (i) => ({ first_turn: 2 * i, last_turn: 2 * i + 1, shift: JOBS }), { queue: 'a', rank_priority: 0 }],
  ['key_page', () => ({}), { queue: 'a', after: '', with_settings: 0, limit: BATCH }],
  ['key_find', (index) => ({ key: `g${index + 1}` }), { queue: 'a' }],
  ['key_drop', (index) => ({ key: `g${index + 1}` }), { queue: 'a' }],
  ['key_count', (index) => ({ key: `g${index + 1}` }), { queue: 'a', limit: BATCH }],
  ['hint_queues', () => ({}), {}],
  ['partition_head_list', (index) => ({ queue: 'o', partition_queue: index }), undefined],
  ['partition_head_claim', () => ({}), { ...claim, queue: 'o', partitions: numbers }],
  ['topic_enqueue', (index) => ({ ...keyed(index), queue: 'o', key_hash: index, position: index + 1 }), undefined],
  ['enqueue_tokens_count', () => ({}), { queue: 'o', is_topic: true, wanted: BATCH }],
  ['enqueue_tokens_charge', (index) => ({ ...found(index), key: `k${index}` }), { queue: 'o', is_topic: true }],
  ['schedule_due', () => ({ limit: BATCH }), undefined],
  ['schedule_list', () => ({ after: 's/2', limit: BATCH }), undefined],
  ['schedule_find', (index) => ({ id: `s/${index + 1}` }), undefined],
  ['schedule_lock', (index) => ({ id: `s/${index + 1}` }), undefined],
  ['schedule_set', (index) => ({ id: `s/${index + 1}`, revision: 'r', check_at: 2, body: '1' }), undefined],
  ['schedule_remove', (index) => ({ id: `s/${index + 1}` }), undefined],
  ['worker_heartbeat', (index) => ({ id: `w/${index}`, info: '{}', forget_ms: 1 }), undefined],
  [
    'series_add',
    (index) => ({ every_ms: 1, keep_ms: index === 0 ? 1 : null, queue: 'a', type: `t${index}`, numbers: '[1]' }),
    undefined,
  ],
  ['backlog_add', () => ({}), { every_ms: 1, keep_ms: 1, backlogs_json: '[]' }],
  ['backlog_list', () => ({}), { every_ms: 1, span_ms: BATCH }],
  ['series_list', () => ({}), { every_ms: 1, since: JOBS - BATCH }],
  ['stats_count', () => ({}), { queues_json: null, limit: BATCH }],
  ['child_find', waiting, undefined],
  ['child_block', (index) => ({ ...due(index), queue: 'a', in_ms: 1, waits: '{}' }), undefined],
  ['child_set', (index) => ({ ...waiting(index), waits: '{}' }), undefined],
  ['child_release', (index) => ({ ...waiting(index), delay_ms: 1 }), undefined],
  ['child_drop', waiting, undefined],
  ['child_poll', () => ({ limit: BATCH }), undefined],
  ['child_defer', (index) => ({ ...waiting(index), in_ms: 1 }), undefined],
  ['dependency_add', (index) => ({ parent: 'c/1', child: `e/${index}`, notified_version: 0 }), undefined],
  ['dependency_count', over, undefined],
  ['dependency_list', (index) => ({ ...over(index), after: '', limit: 1 }), undefined],
  ['dependency_pending', (index) => ({ ...over(index), outcome_version: 1, limit: 1 }), undefined],
  ['dependency_pending_trigger', over, undefined],
  ['dependency_purge_trigger', over, undefined],
  ['dependency_notified', (index) => ({ parent: over(index).id, child: waiting(index).id }), undefined],
  ['dependency_due', () => ({}), undefined],
  ['parent_find', waiting, undefined],
  ['parent_states', found, undefined],
  ['parent_add', held, undefined],
  ['parent_mark', (index) => ({ ...held(index), waits: 0 }), undefined],
  ['parent_pin', (index) => ({ id: `c/${JOBS - index}` }), undefined],
  ['parent_finish', (index) => ({ ...over(index), queue: 'c', state: 'dlq', keep_ms: 1, check_in_ms: 1 }), undefined],
  ['parent_resolve', (index) => ({ ...over(index), by: 'a/1' }), undefined],
  ['parent_list_pending', () => ({ limit: BATCH }), undefined],
  ['parent_notified', over, undefined],
  ['parent_drop', (index) => ({ id: `x/${JOBS - index}` }), undefined],
  ['parent_expiring', () => ({ limit: BATCH }), undefined],
  ['parent_expire', over, undefined],
  ['parent_defer', (index) => ({ ...over(index), in_ms: 1 }), undefined],
  ['parent_unpin', over, undefined],
  ['deduplication_find', (index) => ({ ...deduplicated(index), queue: 'a' }), undefined],
  ['deduplication_try_lock', deduplicated, undefined],
  ['deduplication_set', (index) => ({ ...deduplicated(index), owner_id: 'a/1' }), undefined],
  ['deduplication_drop', deduplicated, undefined],
  ['deduplication_prune', () => ({}), { limit: BATCH }],
  ['deduplication_take_deferred', () => ({}), { limit: BATCH }],
  ['sequence_get', () => ({}), { queue: 's', key: 'k7', id: 's/7', limit: BATCH }],
  ['sequence_move', (index) => ({ id: `s/${index + 1}`, queue: 's', key: 'k7' }), undefined],
  ['sequence_find_hold', (index) => ({ id: `s/${index + 1}` }), undefined],
  ['sequence_take_deferred', () => ({ queue: 's', limit: 1 }), undefined],
  ['deferred_work', () => ({}), undefined],
  ['enqueue_receipt_set', (index) => ({ queue: 's', sender: `s/${index + 1}`, number: 2 }), undefined],
  ['enqueue_receipt_prune', () => ({}), { keep_ms: 1, limit: BATCH }],
  ['entity_get', entity, undefined],
  ['entity_drop', entity, undefined],
  ['entity_list', () => ({}), { queue: 's', name: 'n', prefix: 's/', after: 's/4', limit: BATCH }],
  ['entity_kinds', () => ({}), { limit: BATCH }],
  ['job_replace', (index) => ({ ...due(index), ...PLAIN, state: 'queued', updated_at: 1, run_at: 1 }), undefined],
  ['follow_up_redirect', (index) => ({ ...due(index), deduplication: '{}' }), undefined],
  ['job_edit', () => ({}), { seq: JOBS / 2, priority: 1, sets_metadata: 0 }],
  ['event_list', (i) => ({ i, stream: `s${i}`, partition: 0, after: JOBS / 2, limit: 1, bytes: 9 }), undefined],
  [
    'event_publish',
    (index) => ({ partition: index, nth: 1, type: 't', key: null, payload: '1' }),
    { stream: 'wide', nonce: 'n', force: 0 },
  ],
  ['event_assign_offsets', (index) => ({ partition_id: index + 1 }), undefined],
  ['step_add_in_transaction', () => ({}), { id: 'a/7', token: 't7', number: 1, head: '{}', value: '1' }],
  ['event_first_unexpired', (index) => ({ partition_id: index + 1, first: 9, limit: BATCH, older_ms: 1 }), undefined],
  ['event_drop', (index) => ({ partition_id: index + 1, first: 9, until: 9 + BATCH }), undefined],
  ['partition_list', (index) => ({ stream_id: index + 1 }), undefined],
  ['partition_set_first_offset', (index) => ({ partition_id: index + 1, first: 9 }), undefined],
  ['group_find', (index) => ({ stream: `s${index}`, name: 'g7' }), undefined],
  [
    'group_ack_and_renew',
    (index) => ({ stream: `s${index}`, name: 'g7', partition: 0, acked_offset: 9, epoch: 1 }),
    undefined,
  ],
  [
    'group_set',
    (index) => ({ stream_id: index + 1, name: 'g7', partition: 1, acked_offset: 9, epoch: 1, lease_expires_at: 1 }),
    undefined,
  ],
  ['publish_receipt_find', (index) => ({ stream_id: 1, nonce: `n${index + 1}` }), undefined],
  ['publish_receipt_trim', () => ({}), { keep_ms: 1, limit: BATCH }],
]

function literal(value: unknown): string {
  if (value === null || value === undefined) return 'NULL'
  return typeof value === 'number' ? String(value) : `'${String(value).replaceAll("'", "''")}'`
}

function execute(name: StatementName, [rows, args]: readonly [(index: number) => object, object | undefined]): string {
  const statement = statements.get(name)
  const values = valuesFor(statement, 1, { rows: numbers.map(rows) as never, ...(args ? { args: args as never } : {}) })
  return `EXECUTE ${name} (${values.map(literal).join(', ')})`
}

async function prepare(client: Client): Promise<void> {
  for (const [name, rows, args] of HOT) {
    await client.query(`PREPARE ${name} AS ${statements.get(name).text}`)
    // Execute once, so that the plan is made while the tables are empty.
    await client.query(execute(name, [rows, args]))
  }
}

/**
 * Inserts running, queued and scheduled jobs, in that order. Each has an attempt and a log line, and most have a key.
 * One in a hundred queued jobs is parked under its concurrency key.
 */
const fill = (jobs = JOBS, running = RUNNING) =>
  admin.query(`INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts, max_crashes,
      max_attempts_fixed, id, queue, state, type, payload, token, lease_expires_at, started_at, worker_id, idempotency_key, has_history,
      parked, concurrency_key)
    SELECT 1, 1, CASE WHEN state = 'scheduled' THEN 9e15 ELSE 1 END, 1, 0, 7, 3, false, 'a/' || i, 'a', state, 't', '{}',
      CASE WHEN i <= ${running} THEN 't' || i END, CASE WHEN i <= ${running} THEN 1 END, 1, 'w', CASE WHEN i % 4 <> 1 THEN 'k' || i END, i % 4 = 0,
      state = 'queued' AND i % 100 = 7, CASE WHEN i % 100 = 7 THEN 'g' || i END
    FROM generate_series(1, ${jobs}) AS i, LATERAL (
      SELECT CASE WHEN i <= ${running} THEN 'running' WHEN i > ${jobs - 2 * BATCH} THEN 'scheduled' ELSE 'queued' END AS state
    ) AS chosen;
    INSERT INTO holdfast.attempt (job_seq, lease_epoch, started_at, finished_at, attempt, outcome, worker_id)
    SELECT seq, -1, 1, 1, 1, 'failed', 'w' FROM holdfast.job WHERE queue = 'a';
    INSERT INTO holdfast.job_log (job_seq, lease_epoch, number, line) SELECT seq, -1, 1, '{}' FROM holdfast.job WHERE queue = 'a';
    INSERT INTO holdfast.key (namespace_id, queue, key, id) SELECT 1, queue, idempotency_key, id FROM holdfast.job WHERE queue = 'a' AND idempotency_key IS NOT NULL`)

/** Inserts as many archived jobs as unfinished ones. Each has a key, and every third is dead-lettered. */
const fillArchive = () =>
  admin.query(`INSERT INTO holdfast.archive (seq, created_at, updated_at, run_at, lease_epoch, finished_at, keep_until, output_until,
      expiry_day, namespace_id, priority, attempts, max_attempts, crashes, max_crashes, max_attempts_fixed, cancel_requested, id, queue, state,
      type, token, idempotency_key, output)
    SELECT -i, 1, 1, 1, 1, 1, i, i, 0, 1, 0, 1, 7, 0, 3, false, false, 'c/' || i, 'c', CASE WHEN i % 3 = 0 THEN 'dlq' ELSE 'completed' END,
      't', 't' || i, 'k' || i, '1'
    FROM generate_series(1, ${JOBS}) AS i;
    INSERT INTO holdfast.key (namespace_id, queue, key, id) SELECT 1, queue, idempotency_key, id FROM holdfast.archive;
    INSERT INTO holdfast.counter (namespace_id, queue, state, jobs) SELECT 1, queue, state, count(*) FROM holdfast.archive GROUP BY 2, 3`)

/** Inserts one chunk for many jobs, and more chunks than a good plan may read for the first one. */
const fillChunks = () =>
  admin.query(`INSERT INTO holdfast.job_emitter (job_seq, check_at, namespace_id, id)
    SELECT seq, 1, namespace_id, id FROM holdfast.job WHERE split_part(id, '/', 2)::integer <= ${2 * BATCH * BATCH} AND queue = 'a'
    UNION ALL SELECT seq, 2, namespace_id, id FROM holdfast.archive WHERE seq >= ${-2 * BATCH};
    INSERT INTO holdfast.job_chunk SELECT job_seq, 1, true, '1' FROM holdfast.job_emitter;
    INSERT INTO holdfast.job_chunk SELECT seq, i, true, '1' FROM holdfast.job, generate_series(2, ${2 * BATCH * BATCH}) AS i WHERE id = 'a/1'`)

/** Inserts more topic jobs than a good plan may read. */
const fillTopic = () =>
  admin.query(`INSERT INTO holdfast.topic VALUES (1, 'o', ${BATCH}, NULL, 0, 0, 1, 0, 0);
    INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts, max_crashes, max_attempts_fixed, id, queue, state,
      type, payload, parked, partition_queue, key_hash)
    SELECT 1, 1, 1, 1, 0, 7, 3, false, 'o/' || i, 'o', 'queued', 't', '{}', true, i % ${BATCH}, i FROM generate_series(1, ${2 * BATCH * BATCH}) AS i`)

/** Inserts many keys, half of them blocked, and a hint for each. */
const fillKeys = () =>
  admin.query(`INSERT INTO holdfast.key_state (namespace_id, queue, key, rank_priority, rank_at, rank_seq, wake_at, limited_until)
    SELECT 1, 'a', 'g' || i, 0, 0, i, CASE WHEN i % 2 = 0 THEN i END, i FROM generate_series(1, ${4 * BATCH * BATCH}) AS i;
    INSERT INTO holdfast.key_hint (namespace_id, queue, key, seq) SELECT namespace_id, queue, key, rank_seq FROM holdfast.key_state`)

/** Inserts schedules, of which only the first few are due. */
const fillSchedules = () =>
  admin.query(`INSERT INTO holdfast.schedule (namespace_id, id, revision, check_at, body)
    SELECT 1, 's/' || i, 'r', CASE WHEN i <= ${2 * BATCH} THEN i ELSE 9e15 END, '{}' FROM generate_series(1, ${2 * BATCH * BATCH}) AS i`)

/** Inserts deduplication keys. Every second one is an expired throttle key, and all are deferred. */
const fillDeduplication = () =>
  admin.query(`INSERT INTO holdfast.deduplication (namespace_id, name, owner_id, follow_up_id, debounced_id, expires_at)
    SELECT 1, 'n' || i, 'a/' || i, 'd/' || i, 'd/' || i, CASE WHEN i % 2 = 0 THEN i END FROM generate_series(1, ${2 * BATCH * BATCH}) AS i;
    INSERT INTO holdfast.deduplication_deferred (namespace_id, name) SELECT namespace_id, name FROM holdfast.deduplication`)

/** Inserts waiting jobs in short sequences, and as many rows in each table of sequences and entities. */
const fillSequences = () =>
  admin.query(`WITH added AS (
      INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts, max_crashes, max_attempts_fixed, id, queue, state, type, sequence)
      SELECT 1, 1, 1, 1, 0, 7, 3, false, 's/' || i, 's', 'waiting', 't', 'k' || i % ${BATCH} FROM generate_series(1, ${2 * BATCH * BATCH}) AS i RETURNING id
    ),
    archived AS (UPDATE holdfast.archive SET sequence = 'k' || abs(seq) / 10 WHERE abs(seq) < 3000),
    sequences AS (INSERT INTO holdfast.sequence SELECT 1, 1, 's', id FROM added),
    deferred AS (INSERT INTO holdfast.sequence_deferred (namespace_id, queue, key) SELECT 1, 's', id FROM added),
    receipts AS (INSERT INTO holdfast.enqueue_receipt SELECT 1, 1, 1, 's', id FROM added)
    INSERT INTO holdfast.entity SELECT 1, 1, 's', 'n', id, id, '{}', '1' FROM added`)

/** Inserts metric buckets. */
const fillSeries = () =>
  admin.query(`INSERT INTO holdfast.series (namespace_id, every_ms, at, queue, type, numbers)
    SELECT 1, 1, i, 'a', 't', '{1}' FROM generate_series(1, ${JOBS}) AS i`)

/** Inserts children of the first archived jobs, and many parents whose records no longer exist. */
const fillLinks = () =>
  admin.query(`INSERT INTO holdfast.job (created_at, updated_at, run_at, namespace_id, priority, max_attempts, max_crashes, max_attempts_fixed, id, queue, state,
      type, payload, has_dependencies)
    SELECT 1, 1, 1, 1, 0, 7, 3, false, 'd/' || i, 'd', 'waiting', 't', '{}', true FROM generate_series(1, ${2 * BATCH * BATCH}) AS i;
    INSERT INTO holdfast.child (namespace_id, id, queue, poll_at, polls, waits)
    SELECT 1, 'd/' || i, 'd', CASE WHEN i <= ${2 * BATCH} THEN i ELSE 9e15 END, 0, '{}' FROM generate_series(1, ${2 * BATCH * BATCH}) AS i;
    INSERT INTO holdfast.dependency (namespace_id, parent, child, notified_version)
    SELECT 1, 'c/' || 1 + (i - 1) % ${4 * BATCH}, 'd/' || i, 0 FROM generate_series(1, ${2 * BATCH * BATCH}) AS i;
    INSERT INTO holdfast.parent (namespace_id, id, queue, state, seq, outcome_version, is_notifying, check_at)
    SELECT 1, 'c/' || i, 'c', CASE WHEN i % 3 = 0 THEN 'dlq' ELSE 'completed' END, -i, 1, true, i FROM generate_series(1, ${2 * BATCH}) AS i;
    INSERT INTO holdfast.parent (namespace_id, id, queue, state, outcome_version, check_at) SELECT 1, 'x/' || i, 'x', 'dlq', 1, 9e15 FROM generate_series(1, ${JOBS}) AS i`)

/**
 * Inserts single-partition streams with many events, some still without offsets, one stream with many partitions, and
 * consumer groups for each.
 */
const fillStreams = () =>
  admin.query(`INSERT INTO holdfast.stream (namespace_id, stream, partitions) SELECT 1, 's' || i, 1 FROM generate_series(0, ${BATCH - 1}) AS i;
    INSERT INTO holdfast.stream (namespace_id, stream, partitions) VALUES (1, 'wide', ${BATCH});
    INSERT INTO holdfast.stream_partition (namespace_id, stream_id, partition, last)
    SELECT 1, stream_id, partition, ${JOBS} FROM holdfast.stream, generate_series(0, partitions - 1) AS partition ORDER BY stream_id;
    INSERT INTO holdfast.event (partition_id, event_offset, at, type, payload)
    SELECT partition_id, event_offset, 1, 't', '1' FROM generate_series(1, ${BATCH}) AS partition_id, generate_series(1, ${2 * BATCH}) AS event_offset;
    INSERT INTO holdfast.event (partition_id, event_offset, at, type, payload)
    SELECT 1, event_offset, 1, 't', '1' FROM generate_series(${2 * BATCH + 1}, ${JOBS}) AS event_offset;
    INSERT INTO holdfast.event_waiting (partition_id, at, type, payload)
    SELECT partition_id, 1, 't', '1' FROM generate_series(1, ${BATCH}) AS partition_id, generate_series(1, ${BATCH / 2}) AS event_offset;
    INSERT INTO holdfast.stream_group (namespace_id, stream_id, name, partition, acked_offset, epoch, lease_expires_at)
    SELECT 1, stream_id, 'g' || i, 0, 1, 1, 1 FROM holdfast.stream, generate_series(1, ${2 * BATCH}) AS i;
    INSERT INTO holdfast.publish_receipt (at, namespace_id, stream_id, nonce, first_offsets) SELECT i, 1, 1, 'n' || i, '[]' FROM generate_series(1, ${JOBS}) AS i`)

interface PlanNode {
  readonly 'Node Type': string
  readonly 'Actual Rows': number
  readonly 'Actual Loops': number
  readonly 'Rows Removed by Filter'?: number
  readonly 'Rows Removed by Join Filter'?: number
  readonly Plans?: readonly PlanNode[]
}

/** Returns the number of rows that the busiest plan node processed. */
function mostRows(node: PlanNode): number {
  const removed = (node['Rows Removed by Filter'] ?? 0) + (node['Rows Removed by Join Filter'] ?? 0)
  const own = (node['Actual Rows'] + removed) * node['Actual Loops']
  return Math.max(own, ...(node.Plans ?? []).map(mostRows))
}

async function explain(client: Client, text: string): Promise<number> {
  await client.query('BEGIN')
  const { rows } = await client.query(`EXPLAIN (ANALYZE, FORMAT JSON) ${text}`)
  await client.query('ROLLBACK')
  return mostRows(rows[0]['QUERY PLAN'][0].Plan)
}

const LIMITED = { ...claim, queue: 'a', types: ['t'], is_lifted: false, lifted_keys: [], ignores_due_backlog: true }
/** Statements that work inside functions, each with the policy under which it runs. */
const FUNCTIONS: readonly (readonly [StatementName, policy: string, args: object])[] = [
  ['job_claim_limited', `max_in_flight = ${JOBS}`, LIMITED],
  ['job_claim_limited', 'max_per_key = 1, is_rescanning = true', LIMITED],
  ['job_claim_limited', 'fair = true, key_rate_limit = 1, key_rate_per_ms = 1, key_rate_burst = 1', LIMITED],
  ['job_claim_limited', `queue = 'o', max_in_flight = ${BATCH}`, { ...LIMITED, queue: 'o', partitions: numbers }],
  ['key_maintain', 'fair = true', { queue: 'a', keys_max: BATCH, expired_max: BATCH }],
]

/** EXPLAIN does not look inside a function. Returns the indexes and tables of which one has read a large part. */
async function readsOfFunctions(client: Client): Promise<string[]> {
  const counters = async (): Promise<{ relname: string; count: string }[]> =>
    (
      await client.query(`SELECT relname, pg_stat_get_xact_tuples_returned(oid) AS count FROM pg_class
        WHERE relnamespace = 'holdfast'::regnamespace ORDER BY oid`)
    ).rows
  const excessive: string[] = []
  for (const [name, policy, args] of FUNCTIONS) {
    await client.query(`BEGIN;
      INSERT INTO holdfast.queue_policy (namespace_id, queue, paused, limited, by_key) VALUES (1, 'a', false, true, true);
      UPDATE holdfast.queue_policy SET ${policy}`)
    const before = await counters()
    const statement = statements.get(name)
    await client.query(statement.text, valuesFor(statement, 1, { rows: [{ ...args }] }))
    const reads = (await counters()).map(({ count }, index) => Number(count) - Number(before[index]?.count))
    await client.query('ROLLBACK')
    expect(Math.max(...reads)).toBeGreaterThanOrEqual(BATCH)
    // The smallest of the tables has 10,000 rows.
    for (const [index, count] of reads.entries())
      if (count >= 4 * BATCH * BATCH) excessive.push(`${policy}: ${count} of ${before[index]?.relname}`)
  }
  return excessive
}

/** Fakes the statistics after a vacuum that left only `rows` live rows and could not release any pages. */
const vacuumedWith = (rows: number) =>
  admin.query(`UPDATE pg_class SET reltuples = ${rows}, relpages = pg_relation_size(oid) / 8192
    WHERE relnamespace = 'holdfast'::regnamespace AND relkind IN ('r', 'i')`)
const VACUUMED = { 'vacuumed with one row left': 1, 'vacuumed with 5 rows left': 5, 'vacuumed with 100 rows left': 100 }

describe.each(['never analysed', 'analysed while empty', 'analysed', ...Object.keys(VACUUMED)])(
  'with tables %s',
  (state) => {
    it('the hot statements read little more than the rows they need', async () => {
      const client = await server.connect(sessionSettings(LIMITS))
      if (state === 'analysed while empty') await admin.query('VACUUM ANALYZE')
      await prepare(client)
      await fill()
      await fillArchive()
      await fillChunks()
      await fillTopic()
      await fillKeys()
      await fillSchedules()
      await fillLinks()
      await fillSeries()
      await fillDeduplication()
      await fillSequences()
      await fillStreams()
      if (state === 'analysed') await admin.query('ANALYZE')
      const rowsLeft = new Map(Object.entries(VACUUMED)).get(state)
      if (rowsLeft !== undefined) await vacuumedWith(rowsLeft)
      await client.query('DISCARD PLANS')
      const worked: [string, number][] = []
      for (const [name, rows, args] of HOT) worked.push([name, await explain(client, execute(name, [rows, args]))])
      // Each statement must do some work. It may compare the batch's rows with each other, but not with the rest of the
      // table.
      expect(worked.filter(([, count]) => count === 0 || count > BATCH * BATCH)).toEqual([])
      expect(await readsOfFunctions(client)).toEqual([])
      await client.end()
    })
  },
)

it('a move within a sequence reads the same number of pages per job, however many jobs it moves', async () => {
  const client = await server.connect(sessionSettings(LIMITS))
  await prepare(client)
  await fill()
  await fillSequences()
  await admin.query("UPDATE holdfast.job SET sequence = 'long' WHERE queue = 's'")
  async function pagesPerJob(length: number): Promise<number> {
    const rows = Array.from({ length }, (_, index) => ({ id: `s/${index + 1}`, queue: 's', key: 'long' }))
    const values = valuesFor(statements.get('sequence_move'), 1, { rows }).map(literal)
    await client.query('BEGIN')
    const reply = await client.query(`EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) EXECUTE sequence_move (${values})`)
    await client.query('ROLLBACK')
    const { Plan: plan } = reply.rows[0]['QUERY PLAN'][0]
    expect(mostRows(plan)).toBeGreaterThanOrEqual(length)
    return (plan['Shared Hit Blocks'] + plan['Shared Read Blocks']) / length
  }
  const few = await pagesPerJob(100)
  expect(await pagesPerJob(2_000)).toBeLessThan(1.5 * few)
  await client.end()
})

it('a claim that starts at a position reads little more than the rows it needs', async () => {
  const client = await server.connect(sessionSettings(LIMITS))
  await prepare(client)
  await fill()
  const text = execute('job_claim', [() => ({}), { ...claim, ranges: scanRanges([`a/0/1/${JOBS / 2}`]) }])
  expect(await explain(client, text)).toBeLessThan(BATCH * BATCH)
  await client.end()
})

it('a claim planned on empty tables stays efficient after they fill', async () => {
  const client = await server.connect(sessionSettings(LIMITS))
  await prepare(client)
  await fill()
  const [name, rows, args] = HOT[0] ?? []
  if (name === undefined || rows === undefined) throw new Error('no claim')
  expect(await explain(client, execute(name, [rows, args]))).toBeLessThan(BATCH * BATCH)
  await client.end()
})

const SWITCHES = [
  'hashjoin',
  'mergejoin',
  'nestloop',
  'material',
  'indexscan',
  'indexonlyscan',
  'bitmapscan',
  'sort',
  'seqscan',
]
it.each([...SWITCHES.map((each) => [each]), ['hashjoin', 'mergejoin', 'material', 'indexscan', 'sort']])(
  'a claim respects its limit with %s disabled',
  async (...off) => {
    const options = ['plan_cache_mode=force_generic_plan', 'jit=off', ...off.map((each) => `enable_${each}=off`)]
    const client = await server.connect({ options: options.map((each) => `-c ${each}`).join(' ') })
    await prepare(client)
    await fill(500, 50)
    const running = async () =>
      Number((await client.query("SELECT count(*) AS n FROM holdfast.job WHERE state = 'running'")).rows[0].n)
    for (let round = 0; round < 2; round += 1) {
      const before = await running()
      const { rows } = await client.query(execute('job_claim', [() => ({}), { ...claim, limit: 3 }]))
      expect(rows.filter(({ kind }: { kind: number }) => kind === 1).length).toBe(3)
      expect(await running()).toBe(before + 3)
      await admin.query('ANALYZE')
    }
    await client.end()
  },
)
