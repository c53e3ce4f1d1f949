-- Skips a debounced job that an open transaction is replacing, so that the claim does not wait for it. Otherwise it
-- locks the job, which then cannot be replaced before the claim commits. Jobs without deduplication are not locked.
-- Only a transaction that has locked the queue's policy has an id, so a listing neither locks nor skips anything.
AND (job.deduplication IS NULL OR pg_current_xact_id_if_assigned() IS NULL OR holdfast.job_try_lock(job.seq, job.xmin))
