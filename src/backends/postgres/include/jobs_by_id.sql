-- The unfinished jobs whose ids are in `$2`, with one index lookup each.
(
  SELECT job.* FROM unnest($2::text[]) WITH ORDINALITY AS input (id, i) JOIN holdfast.job AS job ON true
--@include by_id
) AS job
