/** Finds the privileges that the current role lacks on the store's tables and functions, using only public catalogs. */
import { calledFunctions } from '../routines.ts'
import type { Database } from './database.ts'

/**
 * Partitions are accessed through their parent, except `archive_rest`, which maintenance prunes directly. The
 * `migration` table needs only SELECT.
 */
const MISSING_ON_TABLES = `SELECT "right" || ' on ' || c.relname AS missing
FROM pg_catalog.pg_class AS c JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace
CROSS JOIN unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS "right"
WHERE n.nspname = $1 AND c.relkind IN ('r', 'p') AND (NOT c.relispartition OR c.relname = 'archive_rest')
  AND (c.relname <> 'migration' OR "right" = 'SELECT') AND NOT has_table_privilege(c.oid, "right")
ORDER BY c.relname, "right"`

const MISSING_ON_FUNCTIONS = `SELECT DISTINCT 'EXECUTE on ' || p.proname AS missing
FROM unnest(string_to_array($2, ';')) AS signature
JOIN pg_catalog.pg_proc AS p ON p.oid = to_regprocedure(quote_ident($1) || '.' || signature)
WHERE NOT has_function_privilege(p.oid, 'EXECUTE')
ORDER BY missing`

/** Returns a list such as `UPDATE on job, EXECUTE on step_take`, or an empty string if nothing is missing. */
export async function missingRights(db: Database, schema: string, routines: string): Promise<string> {
  const signatures = calledFunctions(routines).join(';')
  const results = await Promise.all([
    db.query({ name: 'table_rights', text: MISSING_ON_TABLES, isOnce: true }, [schema]),
    db.query({ name: 'function_rights', text: MISSING_ON_FUNCTIONS, isOnce: true }, [schema, signatures]),
  ])
  return results
    .flatMap(({ rows }) => rows as readonly { readonly missing: string }[])
    .map(({ missing }) => missing)
    .join(', ')
}
