-- Returns a row if the job event feed is enabled (`is_fed`). `has_moves` is 1 if the feed reports every state change,
-- and not only finished jobs.
SELECT (has_moves IS TRUE)::integer AS has_moves
FROM holdfast.stream
WHERE ns = :ns AND stream = '$jobs' AND is_fed
