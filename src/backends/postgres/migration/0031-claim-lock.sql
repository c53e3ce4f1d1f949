-- Waits for an advisory lock. Returns false after `wait_ms`, without failing the transaction, so that the acks in the
-- same statement still commit. The SET clause restores the caller's `lock_timeout`.
CREATE FUNCTION holdfast.claim_lock_wait(key bigint, wait_ms bigint) RETURNS boolean
LANGUAGE plpgsql VOLATILE SET lock_timeout = 0 AS $body$
BEGIN
  PERFORM set_config('lock_timeout', greatest(wait_ms, 1)::text, true);
  PERFORM pg_advisory_xact_lock(key);
  RETURN true;
EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
  RETURN false;
END
$body$;
GRANT EXECUTE ON FUNCTION holdfast.claim_lock_wait TO PUBLIC;
