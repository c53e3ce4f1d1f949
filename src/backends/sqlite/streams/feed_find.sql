-- A row while the ends of jobs are written to the feed.
--! bind: ns
SELECT has_moves IS 1 AS has_moves FROM holdfast_stream WHERE ns = ? AND stream = '$jobs' AND is_fed = 1
