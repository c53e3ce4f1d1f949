-- Leases the jobs in `taken` that can be members with one row, if there are at least `batch_min` of them. A member's
-- ordinal is its index in `seqs`, so only the first statement of a claim adds a batch. The feed needs row leases.
batch_jobs AS MATERIALIZED (
  SELECT
    array_agg(CASE WHEN member_text IS NULL THEN 0 ELSE seq END) AS seqs, array_agg(tid) AS tids,
    string_agg(coalesce(member_text, E'\x01\x01\x01'), E'\x01') AS member_list, count(member_text) AS members,
    count(*) AS jobs, max(seq) AS max_seq, greatest(max(lease_epoch) + 1, (SELECT now_us FROM clock)) AS epoch
  FROM taken
  WHERE (SELECT jobs FROM picked_total) >= :batch_min AND :ordinal = 0 AND NOT EXISTS (SELECT FROM feed)
  HAVING CASE
    -- @guard postgres-batch-checks-new-limit
    WHEN NOT holdfast.batch_lease_is_allowed(:ns, ARRAY(SELECT lane FROM claimable_queue), count(*)) THEN false
    WHEN count(member_text) >= :batch_min THEN true
  END
),
new_batch AS (
  INSERT INTO holdfast.batch_lease (
    epoch, started_at, expires_at, ns, token, worker_id, queues, seqs, tids, max_seq, last_queue, last_priority,
    last_run_at, last_seq
  )
  SELECT
    epoch, clock.now, clock.now + :lease_ms, :ns, epoch || ':' || :worker_id || ':' || :nonce || '.b.', :worker_id,
    :queues, seqs, tids, max_seq, last.lane, last.priority, last.run_at, last.seq
  FROM clock, batch_jobs
  CROSS JOIN LATERAL (
    SELECT lane, priority, run_at, seq
    FROM picked
    WHERE tid = tids[cardinality(tids)]
    LIMIT 1
  ) AS last
  RETURNING token, (SELECT member_list FROM batch_jobs) AS member_list
)
