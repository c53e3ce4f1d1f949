-- Makes the guard trigger write a member's lease into its row. It runs in the application's transaction, which must not
-- lock the batch: that would block the acks of the other members.
--! args: id text
WITH touched AS (
  UPDATE holdfast.job AS job
  SET state = job.state
  WHERE job.ns = :ns AND job.id = :id AND job.state || '' = 'queued'
)
SELECT 1 AS written
