-- Whoever puts the job away waits for this, and sees it.
--! rows: id text
SELECT job.seq, job.id, job.state, job.awaits, coalesce(job.signals, 0) AS signals
FROM unnest($2::text[]) WITH ORDINALITY AS input (id, i) JOIN holdfast.job AS job ON true
--@include by_id
FOR NO KEY UPDATE OF job
