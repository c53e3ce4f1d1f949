-- Matches the job if it is running under this token and no cancellation was requested. The reaper sets `if_expired`, so
-- that a renewed lease does not match.
WHERE ns = :ns
  AND id = :id
  AND state = 'running'
  AND token = :token
  AND cancel_requested = 0
  AND (:if_expired = 0 OR lease_expires_at <= :now)
