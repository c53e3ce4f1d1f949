-- The unfinished jobs whose ids are in `:id`, with one index lookup each.
(
  SELECT job.*
  FROM unnest(:id) WITH ORDINALITY AS input (id, i)
  JOIN holdfast.job AS job ON true
    --@include by_id
) AS job
