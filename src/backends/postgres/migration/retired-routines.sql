-- Functions that nothing calls, but that must exist.

-- `migrate --role` of the previous release grants these functions by name, and fails if one is missing. A store that has
-- them keeps them unchanged. This release does not grant them, so the next one can delete this statement.
DO $body$
DECLARE
  signature text;
BEGIN
  FOREACH signature IN ARRAY ARRAY[
    'holdfast.batch_lease_holds(integer, bigint, bigint)',
    'holdfast.batch_lease_is_allowed(integer, text[], bigint)',
    'holdfast.batch_lease_may_list(integer, text, bigint)',
    'holdfast.batch_lease_spill(integer, text, integer[])',
    'holdfast.batch_leases(integer)',
    'holdfast.batch_leases_after_rewrite(integer)',
    'holdfast.batch_leases_now(integer, text[], text[], bigint)',
    'holdfast.claim_lock_wait(bigint, bigint)',
    'holdfast.shared_queue_lock(integer, text)',
    'holdfast.shared_queue_park(bigint[])',
    'holdfast.shared_queue_pick(integer, text, text[], bigint, bigint)',
    'holdfast.shared_queue_scan(integer, text, text[], bigint, bigint)'
  ] LOOP
    CONTINUE WHEN to_regprocedure(signature) IS NOT NULL;
    EXECUTE format('CREATE FUNCTION %s RETURNS void LANGUAGE plpgsql AS %L', signature, 'BEGIN END');
    EXECUTE format('GRANT EXECUTE ON FUNCTION %s TO PUBLIC', signature);
  END LOOP;
END
$body$;

-- An upgraded store can have a trigger on `queue_policy` that calls this function, with a body that no longer fits the
-- tables. Dropping the trigger would have to wait for a running dump.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_limit() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN RETURN NULL; END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit FROM PUBLIC;
