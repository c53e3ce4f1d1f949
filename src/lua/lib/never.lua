-- The due time of a job that waits for its parents, and of a follow-up: the largest 13-digit time. The job stays in
-- `scheduled`, and is never promoted.
local NEVER = '9999999999999'
