--@include jobs/read/state_letters
-- Returns the states of the jobs that absorbed duplicates, which saves the client a second call. If all of them exist,
-- none has a run and nothing is scheduled, then all are queued and need no command of their own.
local function holder_states(ids, all_exist)
  local is_queued = all_exist and redis.call('EXISTS', scheduled) == 0
  for _, text in ipairs(is_queued and read('HMGET', run, ids) or {}) do is_queued = is_queued and not text end
  return is_queued and string.rep('q', #ids) or table.concat(state_letters(ids))
end
