-- Spills members of batches. The batches are locked in the order of the input.
--! rows: batch text, ordinal integer
SELECT holdfast.batch_lease_spill(:ns, batch, ordinals)
FROM (
  SELECT batch, array_agg(ordinal) AS ordinals
  FROM unnest(:rows) WITH ORDINALITY AS input (batch, ordinal, i)
  GROUP BY batch
  ORDER BY min(i)
) AS wanted
