-- Moves keys to the end of a fair queue's rotation, by adding `shift` to each turn from `first_turn` to `last_turn`.
UPDATE holdfast_key_state INDEXED BY holdfast_key_state_next
SET rank_seq = rank_seq + :shift
WHERE ns = :ns
  AND lane = :queue
  -- An empty type selects the main rotation, as opposed to the rotations of deferred job types.
  AND type = ''
  AND rank_priority = :rank_priority
  AND rank_at = 0
  AND rank_seq BETWEEN :first_turn AND :last_turn
  AND wake_at IS NULL
