-- The record of a running job ends in a fixed width: sequence 14, started 13, updated 13, run_at 13. One that does not is damaged and
-- cannot be completed: its lease runs out.
local TAIL = '^|%d%d%d%d%d%d%d%d%d%d%d%d%d%d|%d%d%d%d%d%d%d%d%d%d%d%d%d,%d%d%d%d%d%d%d%d%d%d%d%d%d,[%-%d]%d%d%d%d%d%d%d%d%d%d%d%d$'
