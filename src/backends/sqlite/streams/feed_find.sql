-- Returns a row if the job event feed is enabled (`is_fed`). `has_moves` is 1 if the feed reports every state change,
-- and not only finished jobs.
--! bind: ns
SELECT has_moves IS 1 AS has_moves
FROM holdfast_stream
WHERE ns = ? AND stream = '$jobs' AND is_fed = 1
