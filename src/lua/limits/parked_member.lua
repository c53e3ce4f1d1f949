-- `parked` holds runnable jobs whose concurrency key is at its limit. A member is `<key digest 40><inverted priority
-- 10><entry>` and members sort lexically, so one lookup finds the first job of a key, or the next key. Like every
-- waiting job outside `fifo`, a parked job is also in `aside`.
local PRIORITY_MAX = 2147483647

local function rank_of(score)
  return string.format('%010.0f', PRIORITY_MAX + score)
end

local function parked_member(key, priority, entry)
  return redis.sha1hex(key) .. rank_of(-priority) .. entry
end
