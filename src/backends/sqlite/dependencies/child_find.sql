-- Returns a child job's state and `waits`, the JSON that describes the parents it waits for.
SELECT job.id, job.state, job.token, child.waits, :now AS now
FROM holdfast_job AS job
JOIN holdfast_child AS child ON child.ns = :ns AND child.id = :id
WHERE job.ns = :ns AND job.id = :id
