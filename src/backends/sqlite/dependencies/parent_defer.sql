-- Postpones the next retention check of a pinned parent (`look_at`), and increments the check count (`looks`).
UPDATE holdfast_parent
SET look_at = :now + :in_ms, looks = looks + 1
WHERE ns = :ns AND id = :id
