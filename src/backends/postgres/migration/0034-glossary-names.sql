--! breaking
-- Renames tables, columns, indexes and functions to the terms of the glossary. Only the catalog changes. Grants, views
-- and publications follow a renamed object.
ALTER TABLE holdfast.job RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.job RENAME COLUMN line TO partition_queue;
ALTER TABLE holdfast.job RENAME COLUMN place TO position;
ALTER TABLE holdfast.job RENAME COLUMN left_out TO trimmed_attempts;
ALTER TABLE holdfast.job RENAME COLUMN recorded TO has_history;
ALTER TABLE holdfast.job RENAME COLUMN linked TO has_dependencies;
ALTER TABLE holdfast.archive RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.archive RENAME COLUMN line TO partition_queue;
ALTER TABLE holdfast.archive RENAME COLUMN place TO position;
ALTER TABLE holdfast.archive RENAME COLUMN left_out TO trimmed_attempts;
ALTER TABLE holdfast.archive RENAME COLUMN made_good_by TO resolved_by;
ALTER TABLE holdfast.key RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.counter RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.lane RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.gate RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.throttle RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.unknown_type RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.unknown_type RENAME COLUMN said_at TO reported_at;
ALTER TABLE holdfast.key_state RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.key_hint RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.topic RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.topic RENAME COLUMN first_line TO first_partition_queue;
ALTER TABLE holdfast.schedule RENAME COLUMN look_at TO check_at;
ALTER TABLE holdfast.child RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.child RENAME COLUMN ask_at TO poll_at;
ALTER TABLE holdfast.child RENAME COLUMN asked TO polls;
ALTER TABLE holdfast.link RENAME COLUMN told TO notified_version;
ALTER TABLE holdfast.parent RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.parent RENAME COLUMN news TO outcome_version;
ALTER TABLE holdfast.parent RENAME COLUMN telling TO is_notifying;
ALTER TABLE holdfast.parent RENAME COLUMN ended_at TO finished_at;
ALTER TABLE holdfast.parent RENAME COLUMN look_at TO check_at;
ALTER TABLE holdfast.parent RENAME COLUMN looks TO checks;
ALTER TABLE holdfast.worker RENAME COLUMN beat_at TO heartbeat_at;
ALTER TABLE holdfast.series RENAME COLUMN lane TO queue;
ALTER TABLE holdfast.stream RENAME COLUMN is_fed TO is_feed_enabled;
ALTER TABLE holdfast.stream RENAME COLUMN has_moves TO has_all_changes;
ALTER TABLE holdfast.part RENAME COLUMN part TO partition_id;
ALTER TABLE holdfast.event_waiting RENAME COLUMN part TO partition_id;
ALTER TABLE holdfast.event RENAME COLUMN part TO partition_id;
ALTER TABLE holdfast.event RENAME COLUMN place TO event_offset;
ALTER TABLE holdfast.sent RENAME COLUMN firsts TO first_offsets;
ALTER TABLE holdfast.stream_group RENAME COLUMN place TO acked_offset;
ALTER TABLE holdfast.stream_group RENAME COLUMN held_until TO lease_expires_at;

-- Every operation of an earlier release uses `ns`, so none of them can change the store after this migration.
ALTER TABLE holdfast.namespace RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.job RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.batch_lease RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.archive RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.counter RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.key RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.deduplication RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.deduplication_deferred RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.job_emitter RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.lane RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.gate RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.throttle RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.key_state RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.key_hint RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.unknown_type RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.topic RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.child RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.link RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.parent RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.schedule RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.stream RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.part RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.sent RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.stream_group RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.worker RENAME COLUMN ns TO namespace_id;
ALTER TABLE holdfast.series RENAME COLUMN ns TO namespace_id;

ALTER TABLE holdfast.lane RENAME TO queue_policy;
ALTER TABLE holdfast.gate RENAME TO enqueue_limiter;
ALTER TABLE holdfast.link RENAME TO dependency;
ALTER TABLE holdfast.part RENAME TO stream_partition;
ALTER TABLE holdfast.sent RENAME TO publish_receipt;

ALTER INDEX holdfast.archive_lane RENAME TO archive_by_queue;
ALTER INDEX holdfast.job_line RENAME TO job_partition_queue;
ALTER INDEX holdfast.child_ask RENAME TO child_poll;
ALTER INDEX holdfast.child_lane RENAME TO child_queue;
ALTER INDEX holdfast.parent_telling RENAME TO parent_notifying;
ALTER INDEX holdfast.parent_leaving RENAME TO parent_check;
ALTER INDEX holdfast.schedule_look RENAME TO schedule_check;
ALTER INDEX holdfast.sent_at RENAME TO publish_receipt_at;
ALTER INDEX holdfast.counter_lane RENAME TO counter_queue;
ALTER INDEX holdfast.lane_pkey RENAME TO queue_policy_pkey;
ALTER INDEX holdfast.gate_pkey RENAME TO enqueue_limiter_pkey;
ALTER INDEX holdfast.link_pkey RENAME TO dependency_pkey;
ALTER INDEX holdfast.part_pkey RENAME TO stream_partition_pkey;
ALTER INDEX holdfast.sent_pkey RENAME TO publish_receipt_pkey;
ALTER INDEX holdfast.part_stream_id_partition_key RENAME TO stream_partition_stream_id_partition_key;
ALTER SEQUENCE holdfast.namespace_ns_seq RENAME TO namespace_namespace_id_seq;
ALTER SEQUENCE holdfast.part_part_seq RENAME TO stream_partition_partition_id_seq;

-- PostgreSQL has named the indexes of each archive partition after their columns.
DO $body$
DECLARE
  child record;
BEGIN
  FOR child IN
    SELECT oid::regclass AS index, replace(replace(relname, '_ns_', '_namespace_id_'), '_lane_', '_queue_') AS name
    FROM pg_catalog.pg_inherits
    JOIN pg_catalog.pg_index ON indrelid = inhrelid
    JOIN pg_catalog.pg_class ON oid = indexrelid
    WHERE inhparent = 'holdfast.archive'::regclass AND relispartition AND strpos(relname, '_ns_') > 0
  LOOP
    EXECUTE format('ALTER INDEX %s RENAME TO %I', child.index, child.name);
  END LOOP;
END
$body$;

-- Under their old names, these functions would still let an earlier release write. Renaming keeps their privileges.
-- A store from before 0.6.1 lacks them, and gets them with the other routines.
DROP FUNCTION IF EXISTS holdfast.event_write(integer, text, bigint[], text[], text[], text[]);
DO $body$
BEGIN
  IF to_regproc('holdfast.event_write') IS NOT NULL THEN
    ALTER FUNCTION holdfast.event_write RENAME TO event_publish_tx;
  END IF;
  IF to_regproc('holdfast.job_insert') IS NOT NULL THEN
    ALTER FUNCTION holdfast.job_insert RENAME TO job_enqueue_tx;
  END IF;
END
$body$;

-- If this function were missing, `enqueueTx` of release 0.6.1 would report a transaction on the wrong database.
CREATE FUNCTION holdfast.job_insert(
  uuid, text, text, text, text, integer, bigint, bigint, bigint, bigint, integer, integer, integer, text, text, text,
  text, bigint, text, text, text, integer
) RETURNS SETOF bigint LANGUAGE plpgsql AS $body$
BEGIN
  RAISE 'the store was migrated by a later release of Holdfast; upgrade this process to use it';
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.job_insert TO PUBLIC;
