/** Finds the privileges that the current role lacks on the store's tables, using only public catalogs. */
import type { Database } from './database.ts'

/**
 * Partitions are accessed through their parent, except `archive_rest`, which maintenance prunes directly. The
 * `migration` table needs only SELECT.
 */
const MISSING_PRIVILEGES = `SELECT "right" || ' on ' || c.relname AS missing
FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace
CROSS JOIN unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS "right"
WHERE n.nspname = $1 AND c.relkind IN ('r', 'p') AND (NOT c.relispartition OR c.relname = 'archive_rest')
  AND (c.relname <> 'migration' OR "right" = 'SELECT') AND NOT has_table_privilege(c.oid, "right")
ORDER BY c.relname, "right"`

/** Returns a list such as `UPDATE on job, DELETE on archive`, or an empty string if nothing is missing. */
export async function missingRights(db: Database, schema: string): Promise<string> {
  const { rows } = await db.query({ name: 'rights', text: MISSING_PRIVILEGES, isOnce: true }, [schema])
  return (rows as readonly { readonly missing: string }[]).map(({ missing }) => missing).join(', ')
}
