-- Requests the cancellation of a running job. Its worker sees the request when it next renews the lease.
UPDATE holdfast_job
SET cancel_requested = 1
WHERE ns = :ns AND id = :id AND state = 'running'
