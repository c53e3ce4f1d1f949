-- The members of batches that were committed while the claim was locking `picked`. A batch does not change the rows of
-- its members, so a row lock alone does not show that a job is free. This check runs after all locks are held.
late_member AS MATERIALIZED (
  SELECT unnest(seqs) AS seq
  FROM holdfast.batch_leases_now(:ns, :queues, ARRAY(SELECT token FROM open_batch), (SELECT jobs FROM picked_total))
)
