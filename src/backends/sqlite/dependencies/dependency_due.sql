-- Returns a row if a notification is pending (`telling`), a child is due to poll its parents (`ask_at`), or a pinned
-- parent is due for a retention check (`look_at`).
SELECT 1 AS due
WHERE EXISTS (
  SELECT 1
  FROM holdfast_parent INDEXED BY holdfast_parent_telling
  WHERE ns = :ns AND telling = 1
)
  OR EXISTS (
    SELECT 1
    FROM holdfast_child INDEXED BY holdfast_child_ask
    WHERE ns = :ns AND ask_at <= :now
  )
  OR EXISTS (
    SELECT 1
    FROM holdfast_parent INDEXED BY holdfast_parent_leaving
    WHERE ns = :ns AND look_at <= :now
  )
