-- Trims a job's attempt history to the `first` oldest and the `newest` latest attempts, and adds the number deleted to
-- `left_out`. That is usually one row, but release 0.1.0 may have stored many.
DELETE FROM holdfast_attempt
WHERE job_seq = (SELECT seq FROM holdfast_job WHERE ns = :ns AND id = :id)
  AND lease_epoch > (
    SELECT lease_epoch
    FROM holdfast_attempt
    WHERE job_seq = (SELECT seq FROM holdfast_job WHERE ns = :ns AND id = :id)
    ORDER BY lease_epoch
    LIMIT 1 OFFSET :first - 1
  )
  AND lease_epoch < (
    SELECT lease_epoch
    FROM holdfast_attempt
    WHERE job_seq = (SELECT seq FROM holdfast_job WHERE ns = :ns AND id = :id)
    ORDER BY lease_epoch DESC
    LIMIT 1 OFFSET :newest - 1
  );

-- `changes()` is the number of rows that the DELETE above has removed.
UPDATE holdfast_job
SET left_out = coalesce(left_out, 0) + changes()
WHERE ns = :ns AND id = :id AND changes() > 0
