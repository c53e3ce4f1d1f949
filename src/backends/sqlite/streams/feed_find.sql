-- Returns a row if the job event feed is enabled.
--! bind: ns
SELECT has_moves IS 1 AS has_moves FROM holdfast_stream WHERE ns = ? AND stream = '$jobs' AND is_fed = 1
