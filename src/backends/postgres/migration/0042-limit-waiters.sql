-- The waiting list of each row of `named_limit` (see shared/limit-entries.ts).
CREATE TABLE holdfast.limit_waiter (
  namespace_id integer NOT NULL,
  id text COLLATE "C" NOT NULL,
  entry text COLLATE "C" NOT NULL,
  PRIMARY KEY (namespace_id, id, entry)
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
      $grant$GRANT %s ON holdfast.limit_waiter TO %s$grant$, privilege.privilege_type, privilege.role
    );
  END LOOP;
END
$$;
