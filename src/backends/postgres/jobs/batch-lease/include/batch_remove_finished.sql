-- Removes the jobs in `finished` from the batches in `acked_batch`, and deletes the batches that are then empty.
remaining_batch AS MATERIALIZED (
  SELECT
    token,
    CASE
      WHEN cardinality(array_remove(seqs, 0::bigint)) > (SELECT count(*) FROM finished WHERE batch = number)
      THEN ARRAY(
        SELECT CASE WHEN member.seq IN (SELECT seq FROM finished) THEN 0 ELSE member.seq END
        FROM unnest(seqs) AS member (seq)
      )
    END AS seqs
  FROM acked_batch
  WHERE epoch IS NOT NULL
),
emptied_batch AS (
  DELETE FROM holdfast.batch_lease AS lease
  USING remaining_batch
  WHERE remaining_batch.seqs IS NULL
    --@include batch_by_token
),
reduced_batch AS (
  UPDATE holdfast.batch_lease AS lease
  SET seqs = remaining_batch.seqs
  FROM remaining_batch
  WHERE remaining_batch.seqs IS NOT NULL
    --@include batch_by_token
)
