-- Returns a row if the job event feed is enabled.
SELECT (has_moves IS TRUE)::integer AS has_moves FROM holdfast.stream WHERE ns = $1 AND stream = '$jobs' AND is_fed
