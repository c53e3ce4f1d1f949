-- Extends a job's lease if the token still matches, and returns whether cancellation was requested.
UPDATE holdfast_job
SET lease_expires_at = :now + :lease_ms
WHERE ns = :ns
  AND id = :id
  AND state = 'running'
  -- @guard sqlite-renew-checks-token
  AND token = :token
RETURNING id, token, cancel_requested
