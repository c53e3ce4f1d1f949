-- The `run` record of a running job ends in fixed-width fields: sequence 14, started 13, updated 13, run_at 13. A
-- record that does not match is corrupt. Its job cannot be completed, so its lease expires.
local TAIL = '^|%d%d%d%d%d%d%d%d%d%d%d%d%d%d|%d%d%d%d%d%d%d%d%d%d%d%d%d,%d%d%d%d%d%d%d%d%d%d%d%d%d,[%-%d]%d%d%d%d%d%d%d%d%d%d%d%d$'
