--! breaking
-- Renames tables, columns and indexes to the terms of the glossary. SQLite also updates the triggers and views that use
-- these names.
ALTER TABLE holdfast_job RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_job RENAME COLUMN line TO partition_queue;
ALTER TABLE holdfast_job RENAME COLUMN place TO position;
ALTER TABLE holdfast_job RENAME COLUMN left_out TO trimmed_attempts;
ALTER TABLE holdfast_job RENAME COLUMN recorded TO has_history;
ALTER TABLE holdfast_job RENAME COLUMN linked TO has_dependencies;
ALTER TABLE holdfast_archive RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_archive RENAME COLUMN line TO partition_queue;
ALTER TABLE holdfast_archive RENAME COLUMN place TO position;
ALTER TABLE holdfast_archive RENAME COLUMN left_out TO trimmed_attempts;
ALTER TABLE holdfast_archive RENAME COLUMN recorded TO has_history;
ALTER TABLE holdfast_archive RENAME COLUMN made_good_by TO resolved_by;
ALTER TABLE holdfast_lane RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_gate RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_throttle RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_unknown_type RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_unknown_type RENAME COLUMN said_at TO reported_at;
ALTER TABLE holdfast_key_state RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_key_hint RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_topic RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_topic RENAME COLUMN first_line TO first_partition_queue;
ALTER TABLE holdfast_schedule RENAME COLUMN look_at TO check_at;
ALTER TABLE holdfast_child RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_child RENAME COLUMN ask_at TO poll_at;
ALTER TABLE holdfast_child RENAME COLUMN asked TO polls;
ALTER TABLE holdfast_link RENAME COLUMN told TO notified_version;
ALTER TABLE holdfast_parent RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_parent RENAME COLUMN news TO outcome_version;
ALTER TABLE holdfast_parent RENAME COLUMN telling TO is_notifying;
ALTER TABLE holdfast_parent RENAME COLUMN ended_at TO finished_at;
ALTER TABLE holdfast_parent RENAME COLUMN look_at TO check_at;
ALTER TABLE holdfast_parent RENAME COLUMN looks TO checks;
ALTER TABLE holdfast_worker RENAME COLUMN beat_at TO heartbeat_at;
ALTER TABLE holdfast_series RENAME COLUMN lane TO queue;
ALTER TABLE holdfast_stream RENAME COLUMN is_fed TO is_feed_enabled;
ALTER TABLE holdfast_stream RENAME COLUMN has_moves TO has_all_changes;
ALTER TABLE holdfast_part RENAME COLUMN part TO partition_id;
ALTER TABLE holdfast_sent RENAME COLUMN firsts TO first_offsets;
ALTER TABLE holdfast_stream_group RENAME COLUMN place TO acked_offset;
ALTER TABLE holdfast_stream_group RENAME COLUMN held_until TO lease_expires_at;

-- Every operation of an earlier release uses `ns`, so none of them can change the store after this migration.
ALTER TABLE holdfast_namespace RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_job RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_archive RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_deduplication RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_lane RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_gate RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_throttle RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_key_state RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_key_hint RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_unknown_type RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_topic RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_child RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_link RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_parent RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_schedule RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_stream RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_worker RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast_series RENAME COLUMN ns TO namespace_id;

ALTER TABLE holdfast_lane RENAME TO holdfast_queue_policy;
ALTER TABLE holdfast_gate RENAME TO holdfast_enqueue_limiter;
ALTER TABLE holdfast_link RENAME TO holdfast_dependency;
ALTER TABLE holdfast_part RENAME TO holdfast_stream_partition;
ALTER TABLE holdfast_sent RENAME TO holdfast_publish_receipt;

-- A 0.2.0 worker that ran beside 0.6.1 could delete a job and leave its live output behind. The table that tracked such
-- jobs is needed one last time.
DELETE FROM holdfast_job_chunk
WHERE (job_seq, job_created_at) IN (
  SELECT job_seq, job_created_at
  FROM holdfast_job_emitter
  WHERE NOT EXISTS (SELECT 1 FROM holdfast_job WHERE seq = job_seq AND created_at = job_created_at)
    AND NOT EXISTS (SELECT 1 FROM holdfast_archive WHERE seq = job_seq AND created_at = job_created_at)
);
DROP TABLE holdfast_job_emitter;

-- SQLite cannot rename an index.
DROP INDEX holdfast_archive_lane;
CREATE INDEX holdfast_archive_by_queue ON holdfast_archive (namespace_id, queue, state);
DROP INDEX holdfast_job_line;
CREATE INDEX holdfast_job_partition_queue ON holdfast_job (namespace_id, queue, partition_queue,
position) WHERE partition_queue IS NOT NULL;
DROP INDEX holdfast_child_ask;
CREATE INDEX holdfast_child_poll ON holdfast_child (namespace_id, poll_at);
DROP INDEX holdfast_child_lane;
CREATE INDEX holdfast_child_queue ON holdfast_child (namespace_id, queue);
DROP INDEX holdfast_parent_telling;
CREATE INDEX holdfast_parent_notifying ON holdfast_parent (namespace_id) WHERE is_notifying = 1;
DROP INDEX holdfast_parent_leaving;
CREATE INDEX holdfast_parent_check ON holdfast_parent (namespace_id, check_at) WHERE check_at IS NOT NULL;
DROP INDEX holdfast_schedule_look;
CREATE INDEX holdfast_schedule_check ON holdfast_schedule (namespace_id, check_at) WHERE check_at IS NOT NULL;
DROP INDEX holdfast_sent_at;
CREATE INDEX holdfast_publish_receipt_at ON holdfast_publish_receipt (at);
DROP INDEX holdfast_gate_fair;
CREATE INDEX holdfast_enqueue_limiter_fair ON holdfast_enqueue_limiter (namespace_id) WHERE fair = 1;
