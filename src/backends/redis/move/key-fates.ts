/** Says what a move does with each kind of key. A test fails for a kind that is not listed. */
import type { Key } from '../../../lua/key-map/keys.ts'

// biome-ignore format: one line per feature
export const KEY_FATES = {
  /** The records of a move have their contents. */
  moved: [
    'meta', 'topic_meta', 'definitions', 'runs', 'failures', 'retry_settings', 'history', 'outputs', 'progress', 'logs',
    'steps', 'scheduled', 'retrying', 'job_expiry', 'output_expiry', 'archive_bucket', 'dedupe', 'key_state',
    'parents', 'children', 'blocked_children', 'pending_parents', 'sequence_positions', 'entities', 'placements',
    'streams', 'events', 'positions', 'closed_feed', 'closed_streams', 'schedules', 'named_limit', 'limit_waiters',
    'type_records', 'type_expiry',
  ],
  /** The import, or the target's maintenance, builds them from those records. */
  derived: [
    'fifo', 'ready', 'parked', 'waiting_index', 'deadlines', 'completed', 'cancelled', 'dlq', 'step_index', 'archive',
    'idempotency_owners', 'idempotency_keys', 'concurrency_keys', 'throttles', 'key_order', 'key_expiry', 'key_settings',
    'pending_notifications', 'pinned_parents', 'parent_polls', 'released_children',
    'sequences', 'sequence_history', 'entity_index', 'partition_queues', 'heads',
    'topics', 'dependency_queues', 'schedule_ids', 'schedule_checks', 'named_limits', 'closed_step_index', 'limit_index',
  ],
  /** The source must have emptied them. */
  flushed: ['leases', 'outbox', 'feed', 'schedule_jobs', 'closed_schedule_jobs'],
  transient: ['archive_trash', 'receipts', 'receipt_times', 'events_copy', 'nonces_even', 'nonces_odd', 'shortened_history',
    'refused_bytes', 'recheck_position', 'walk_position'],
  /** They describe the server and its processes, so clearing the target keeps them. */
  local: [
    'keyspace', 'provisional_keyspace', 'queues', 'effect_queues', 'wake', 'wake_interrupt', 'clock_mark',
    'workers', 'heartbeats', 'members', 'member_changes', 'member_expiry', 'task_locks', 'task_lock_expiry',
    'series', 'series_names', 'closed', 'move_version', 'move_mark', 'move_slots', 'owner_queues',
  ],
} as const satisfies Record<string, readonly (keyof typeof Key)[]>
