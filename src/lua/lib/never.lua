-- The largest 13-digit time. It is the due time of a job that waits for its parents, or for another job to free its
-- deduplication key. Such a job stays in `scheduled`, and is never promoted.
local NEVER = '9999999999999'
