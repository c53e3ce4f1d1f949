-- The hooks and the codec that workers have recorded for their job types (see protocol/type-messages.ts).

-- name: type_record_set
-- Stores a record for `keep_ms`. A type without facts gets no new row. An equal record that is younger than
-- `refresh_ms` is not written. With `prunes`, it also deletes the expired records.
--! when: prunes
DELETE FROM holdfast_type_record
WHERE namespace_id = :ns AND expires_at <= :now;

INSERT INTO holdfast_type_record (namespace_id, queue, type, facts, expires_at)
SELECT :ns, :queue, :type, :facts, :now + :keep_ms
WHERE :facts IS NOT NULL
  OR EXISTS (SELECT 1 FROM holdfast_type_record WHERE namespace_id = :ns AND queue = :queue AND type = :type)
ON CONFLICT (namespace_id, queue, type) DO UPDATE SET facts = excluded.facts, expires_at = excluded.expires_at
WHERE facts IS NOT excluded.facts OR abs(excluded.expires_at - expires_at) >= :refresh_ms

-- name: type_record_list
-- Lists the records that have facts and have not expired.
SELECT queue, type, facts, expires_at
FROM holdfast_type_record
WHERE namespace_id = :ns AND facts IS NOT NULL AND expires_at > :now
