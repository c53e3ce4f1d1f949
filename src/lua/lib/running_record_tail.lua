-- Matches the last 57 characters of a running job's `run` record: `|sequence|started,updated,run_at`. The sequence has
-- 14 digits, and each timestamp has 13 characters. A record that does not match is corrupt. Its job cannot be
-- completed, so its lease expires.
-- The digits are spelled out because Lua patterns have no repetition counts.
local RUNNING_RECORD_TAIL =
  '^|%d%d%d%d%d%d%d%d%d%d%d%d%d%d|%d%d%d%d%d%d%d%d%d%d%d%d%d,%d%d%d%d%d%d%d%d%d%d%d%d%d,[%-%d]%d%d%d%d%d%d%d%d%d%d%d%d$'
