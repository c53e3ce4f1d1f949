-- The earliest time at which any schedule must be checked, or NULL if there is none.
(
  SELECT earliest.look_at
  FROM holdfast.schedule AS earliest
  WHERE earliest.ns = :ns AND earliest.look_at IS NOT NULL
  ORDER BY earliest.look_at
  LIMIT 1
) AS next_at
