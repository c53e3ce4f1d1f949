-- The signals whose value the sender's schema has accepted. This is not a column of `job_signal`, because adding one
-- would wait for a running `pg_dump`.
CREATE TABLE holdfast.validated_signal (
  job_seq bigint NOT NULL,
  number integer NOT NULL,
  PRIMARY KEY (job_seq, number)
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000);

-- The hooks and the codec that workers have recorded for their job types (see protocol/type-messages.ts).
CREATE TABLE holdfast.type_record (
  namespace_id integer NOT NULL,
  queue text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  -- `TypeFacts` as JSON. NULL if the latest worker has neither.
  facts text,
  expires_at bigint NOT NULL,
  PRIMARY KEY (namespace_id, queue, type)
);

-- Every role gets the privileges that it has on `worker`. The grantee 0 is PUBLIC.
DO $$
DECLARE
  privilege record;
  worker holdfast.worker;
BEGIN
  FOR privilege IN
    SELECT privilege_type, coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC') AS role
    FROM pg_catalog.pg_class, aclexplode(coalesce(relacl, acldefault('r', relowner)))
    WHERE reltype = pg_typeof(worker) AND pg_get_userbyid(grantee) <> current_user
  LOOP
    EXECUTE format(
      $grant$GRANT %s ON holdfast.validated_signal, holdfast.type_record TO %s$grant$,
      privilege.privilege_type, privilege.role
    );
  END LOOP;
END
$$;
