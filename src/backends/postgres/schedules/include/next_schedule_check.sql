-- The earliest time at which any schedule must be checked, or NULL if there is none.
(
  SELECT first.look_at FROM holdfast.schedule AS first
  WHERE first.ns = :ns AND first.look_at IS NOT NULL ORDER BY first.look_at LIMIT 1
) AS next_at
