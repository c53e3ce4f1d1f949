-- Forces one index lookup per job id, regardless of table statistics. After a vacuum leaves many nearly empty pages,
-- the planner estimates an index at one page and would scan all of it. Three things prevent that:
-- - The namespace expression depends on the input row, so it cannot be evaluated before the join.
-- - `= ANY (ARRAY[…])` provides no sort order that would favour a full scan.
-- - No other non-partial index starts with the namespace.
AND job.ns = ANY (ARRAY[:ns + 0 * input.i::integer]) AND job.id = input.id
