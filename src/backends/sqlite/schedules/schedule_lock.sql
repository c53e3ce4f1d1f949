-- Reads a schedule's revision before a change. SQLite needs no row lock, because it allows only one write transaction
-- at a time.
SELECT id, revision
FROM holdfast_schedule
WHERE ns = :ns AND id = :id
