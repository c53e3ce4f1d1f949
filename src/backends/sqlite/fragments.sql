-- Fragments that the statements of several features use. sql/sql-texts.ts describes the syntax.

-- fragment: key_without_label
-- The value of `concurrency_key` once the job is unparked. A job that a worker deferred because of its type has a label
-- in that column, and its key in `own_key`. Only labels sort below byte 0x02 (see `deferred-types.ts`).
CASE WHEN concurrency_key < char(2) THEN own_key ELSE concurrency_key END

-- fragment: real_concurrency_key
-- The concurrency key that the job was enqueued with. Unlike `key_without_label`, this covers topic jobs, which have
-- NULL in `concurrency_key` and their key in `own_key`.
CASE WHEN concurrency_key >= char(2) THEN concurrency_key ELSE own_key END
