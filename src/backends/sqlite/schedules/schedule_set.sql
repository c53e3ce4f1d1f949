-- Updates a schedule's revision, body and next check time (`look_at`).
UPDATE holdfast_schedule
SET
  revision = :revision,
  look_at = :look_at,
  body = :body
WHERE ns = :ns AND id = :id
