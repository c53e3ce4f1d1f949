SELECT EXISTS (SELECT 1 FROM holdfast_job_signal WHERE job_seq = :seq AND key = :key) AS is_known,
  count(*) AS waiting, coalesce(sum(octet_length(value)), 0) AS bytes
FROM holdfast_job_signal WHERE job_seq = :seq AND name IS NOT NULL
