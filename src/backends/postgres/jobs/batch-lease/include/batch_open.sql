-- The batches whose members a claim must skip. They are read after the wait for `claim_lock`.
open_batch AS MATERIALIZED (
  SELECT token, worker_id, started_at, max_seq, last_queue, last_priority, last_run_at, last_seq, seqs
  FROM holdfast.batch_leases_now(:ns, :queues, '{}', (SELECT length(result) FROM claim_lock))
)
