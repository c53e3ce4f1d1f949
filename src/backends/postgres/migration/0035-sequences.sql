-- Adds sequences, enqueue receipts and entities. schema.sql describes the columns.
ALTER TABLE holdfast.job ADD COLUMN sequence text COLLATE "C";
ALTER TABLE holdfast.archive ADD COLUMN sequence text COLLATE "C";
CREATE INDEX job_sequence ON holdfast.job (namespace_id, queue, sequence, seq)
  WHERE sequence IS NOT NULL AND state = 'waiting';

CREATE TABLE holdfast.sequence (
  head_seq bigint,
  namespace_id integer NOT NULL,
  queue text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  PRIMARY KEY (namespace_id, queue, key)
) WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

CREATE TABLE holdfast.sequence_deferred (
  seq bigint GENERATED ALWAYS AS IDENTITY,
  namespace_id integer NOT NULL,
  queue text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  PRIMARY KEY (namespace_id, queue, seq)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000, autovacuum_vacuum_cost_delay = 0);

CREATE TABLE holdfast.enqueue_receipt (
  number bigint NOT NULL,
  updated_at bigint NOT NULL,
  namespace_id integer NOT NULL,
  queue text COLLATE "C" NOT NULL,
  sender text COLLATE "C" NOT NULL,
  PRIMARY KEY (sender, queue, namespace_id)
) WITH (fillfactor = 50, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 1000);
CREATE INDEX enqueue_receipt_age ON holdfast.enqueue_receipt (namespace_id, updated_at);

CREATE TABLE holdfast.entity (
  updated_at bigint NOT NULL,
  namespace_id integer NOT NULL,
  queue text COLLATE "C" NOT NULL,
  name text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  written_by text COLLATE "C" NOT NULL,
  header text NOT NULL,
  state text,
  state_bytes bytea,
  PRIMARY KEY (namespace_id, queue, name, key)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

-- Two functions get a new last parameter, which PostgreSQL cannot add in place. Each is replaced by an empty function
-- with the same owner and privileges, which gets its body with the other routines. A store from before 0.6.1 has none.
DO $body$
DECLARE
  earlier record;
  privilege record;
BEGIN
  FOR earlier IN
    SELECT
      changed.*, proowner::regrole AS owner, coalesce(proacl, acldefault('f', proowner)) AS privileges,
      proname || '_without_sequence' AS retired_name, pg_get_function_arguments(oid) AS parameters,
      pg_get_function_result(oid) AS result,
      (SELECT string_agg('$' || number, ', ') FROM generate_series(1, pronargs) AS number) AS arguments
    FROM (VALUES ('holdfast.enqueue', 'sequence'), ('holdfast.job_enqueue_tx', 'in_sequence')) AS changed (name, added)
    JOIN pg_catalog.pg_proc ON oid = to_regproc(changed.name)
  LOOP
    EXECUTE format('ALTER FUNCTION %s RENAME TO %I', earlier.name, earlier.retired_name);
    EXECUTE format(
      'CREATE FUNCTION %1$s(%2$s, %3$s text DEFAULT NULL) RETURNS %4$s LANGUAGE plpgsql AS ''BEGIN END''; '
      'ALTER FUNCTION %1$s OWNER TO %5$s',
      earlier.name, earlier.parameters, earlier.added, earlier.result, earlier.owner
    );
    -- Revoke the default privileges, then grant the earlier ones. The grantee 0 is PUBLIC.
    FOR privilege IN
      SELECT 1 AS step, 'REVOKE ALL ON FUNCTION %s FROM %s' AS command, grantee
      FROM pg_catalog.pg_proc, aclexplode(coalesce(proacl, acldefault('f', proowner)))
      WHERE oid = to_regproc(earlier.name)
      UNION ALL
      SELECT 2, concat('GRANT ALL ON FUNCTION %s TO %s', CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END), grantee
      FROM aclexplode(earlier.privileges)
      ORDER BY step
    LOOP
      EXECUTE format(privilege.command, earlier.name, coalesce(nullif(privilege.grantee, 0)::regrole::text, 'PUBLIC'));
    END LOOP;
    BEGIN
      EXECUTE format('DROP FUNCTION %s_without_sequence', earlier.name);
    EXCEPTION WHEN dependent_objects_still_exist THEN
      -- A user's view, rule or function is bound to the earlier function, which now forwards its calls.
      EXECUTE format(
        'CREATE OR REPLACE FUNCTION %s_without_sequence(%s) RETURNS %s LANGUAGE sql AS %L',
        earlier.name, earlier.parameters, earlier.result, format('SELECT %s(%s)', earlier.name, earlier.arguments)
      );
    END;
  END LOOP;
END
$body$;
