-- Moves keys to the end of a fair queue's rotation, by adding `shift` to each turn from `first_turn` to `last_turn`.
-- One index scan per range is much cheaper than `key_save`, which looks up each key. The ranges must be in ascending
-- order, because `width_bucket` finds the range of a row by binary search. A join could be planned as a table scan.
--! args: queue text, rank_priority bigint
--! rows: first_turn bigint, last_turn bigint, shift bigint
UPDATE holdfast.key_state
SET rank_seq = rank_seq + (:shift)[width_bucket(rank_seq, :first_turn)]
WHERE ctid = ANY (ARRAY(
  SELECT served_key.ctid
  FROM unnest(:first_turn, :last_turn) AS input (first_turn, last_turn)
  CROSS JOIN LATERAL (
    SELECT ctid
    FROM holdfast.key_state
    WHERE ns = :ns
      AND lane = :queue
      -- An empty type selects the main rotation, as opposed to the rotations of deferred job types.
      AND type = ''
      AND rank_priority = :rank_priority
      AND rank_at = 0
      AND rank_seq BETWEEN input.first_turn AND input.last_turn
      AND wake_at IS NULL
    ORDER BY rank_seq
  ) AS served_key
))
