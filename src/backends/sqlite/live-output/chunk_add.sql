-- Appends a chunk of live output to a running job, unless the chunk is not after the job's last one.
INSERT OR IGNORE INTO holdfast_job_emitter (ns, job_seq, job_created_at)
SELECT ns, seq, created_at
FROM holdfast_job
WHERE ns = :ns AND id = :id AND state = 'running' AND token = :token;

INSERT INTO holdfast_job_chunk (job_seq, job_created_at, last_number, is_text, data)
SELECT job.seq, job.created_at, :last_number, :is_text, :data
FROM holdfast_job AS job
WHERE job.ns = :ns
  AND job.id = :id
  AND job.state = 'running'
  AND job.token = :token
  AND NOT EXISTS (
    SELECT 1
    FROM holdfast_job_chunk AS chunk
    WHERE chunk.job_seq = job.seq AND chunk.job_created_at = job.created_at AND chunk.last_number >= :last_number
  )
