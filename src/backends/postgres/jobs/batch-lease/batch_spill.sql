-- Spills members of batches. The batches are locked in the order of the input.
-- The fence comes first. A transaction that finishes the job needs it later, and a new limit takes it before it spills.
--! rows: batch text, ordinal integer
WITH
--@include fence
SELECT holdfast.batch_lease_spill(:ns, batch, ordinals)
FROM (
  SELECT batch, array_agg(ordinal) AS ordinals
  FROM unnest(:rows) WITH ORDINALITY AS input (batch, ordinal, i)
  WHERE NOT EXISTS (SELECT FROM fence)
  GROUP BY batch
  ORDER BY min(i)
) AS wanted
