-- Functions that nothing calls, but that must exist.

-- An upgraded store can have a trigger on `queue_policy` that calls this function, with a body that no longer fits the
-- tables. Dropping the trigger would have to wait for a running dump.
CREATE OR REPLACE FUNCTION holdfast.batch_lease_limit() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN RETURN NULL; END
$body$;
REVOKE ALL ON FUNCTION holdfast.batch_lease_limit FROM PUBLIC;
