-- Matches the job if it still has the expected state (`from`) and token. The reaper sets `if_expired`, so that a
-- renewed lease does not match. A job with dependencies, or a replay that completes, matches only if `linked` is 1.
WHERE ns = :ns
  AND id = :id
  AND state = :from
  AND token IS :token
  AND (:if_expired = 0 OR lease_expires_at <= :now)
  AND (:linked = 1 OR (linked IS NULL AND (replay_of IS NULL OR :to <> 'completed')))
