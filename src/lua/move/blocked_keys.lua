-- Stops the scripts of earlier releases, which do not know `Key.closed`. They read certain keys before their first
-- write, and fail if such a key is a string. Its contents are under `closed_key` meanwhile.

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
