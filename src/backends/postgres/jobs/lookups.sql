-- Fragments that find jobs by id or sequence number, whatever the table statistics say.

-- fragment: by_id
-- Forces one index lookup per job id, regardless of table statistics. After a vacuum leaves many nearly empty pages,
-- the planner estimates an index at one page and would scan all of it. Three things prevent that:
-- - The namespace expression depends on the input row, so it cannot be evaluated before the join.
-- - `= ANY (ARRAY[…])` provides no sort order that would favour a full scan.
-- - No other non-partial index starts with the namespace.
AND job.namespace_id = ANY (ARRAY[:ns + 0 * input.i::integer]) AND job.id = input.id

-- fragment: by_seq
-- Forces one primary key lookup per job (see by_id). `+ 0` rules out indexes that start with the namespace.
AND job.seq = ANY (ARRAY[input.seq]) AND job.namespace_id + 0 = :ns

-- fragment: record_by_id
-- Forces one index lookup per archive id (see by_id). `+ 0` rules out indexes that start with the namespace.
AND archive.namespace_id + 0 = :ns AND archive.id = ANY (ARRAY[input.id])

-- fragment: jobs_by_id
-- The unfinished jobs whose ids are in `:id`, with one index lookup each.
(
  SELECT job.*
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.job AS job ON true
    --@include by_id
) AS job
