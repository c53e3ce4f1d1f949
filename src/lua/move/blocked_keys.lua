-- In a closed namespace, certain keys are strings, and their contents are under `closed_key`. Opening deletes such a
-- key if it has no `closed_key`, so closing must always move it.

-- Call this only when `is_blocked` changes.
local function set_blocked(key, closed_key, is_blocked)
  if is_blocked then
    if redis.call('EXISTS', key) == 1 then redis.call('RENAME', key, closed_key) end
    redis.call('SET', key, Closed.TEXT)
  elseif redis.call('EXISTS', closed_key) == 1 then
    redis.call('RENAME', closed_key, key)
  else
    redis.call('DEL', key)
  end
end

return { set_blocked = set_blocked }
