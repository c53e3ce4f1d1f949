-- Postpones a child's next poll of its parents (`ask_at`), and increments the poll count (`asked`).
UPDATE holdfast_child
SET ask_at = :now + :in_ms, asked = asked + 1
WHERE ns = :ns AND id = :id
