-- A row while the ends of jobs are written to the feed.
SELECT (has_moves IS TRUE)::integer AS has_moves FROM holdfast.stream WHERE ns = $1 AND stream = '$jobs' AND is_fed
