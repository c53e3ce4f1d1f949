-- Returns the status of a parent. `is_noted` is 1 if the live job or its archived record is registered as a parent.
-- `made_good_by` is the replay that resolved a failed job.
SELECT job.id, job.state, job.replay_of, parent.id IS NOT NULL AS is_noted, NULL AS made_good_by
FROM holdfast_job AS job
LEFT JOIN holdfast_parent AS parent ON parent.ns = :ns AND parent.id = :id
WHERE job.ns = :ns AND job.id = :id
UNION ALL
SELECT archive.id, archive.state, archive.replay_of, parent.state IS NOT NULL, archive.made_good_by
FROM holdfast_archive AS archive
LEFT JOIN holdfast_parent AS parent ON parent.ns = :ns AND parent.id = :id
WHERE archive.ns = :ns AND archive.id = :id
LIMIT 1
