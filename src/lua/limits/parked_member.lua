-- `parked` holds runnable jobs whose concurrency key is at its limit. A member is `<key digest 40><inverted priority
-- 10><entry>` and members sort lexically, so one lookup finds the first job of a key, or the next key. Like every
-- waiting job outside `fifo`, a parked job is also in `aside`. A fair queue parks all of its runnable jobs.
--
-- Positions in a member: the digest is 1 to 40, the job's order starts at 41, its entry at 51 and its id at 78. In an
-- order, the entry starts at 11, the sequence at 24 and the id at 38.
local PRIORITY_MAX = 2147483647

local function priority_rank(score)
  return string.format('%010.0f', PRIORITY_MAX + score)
end

-- A fair queue parks a job for another worker under `<type label>\2<key>`. Its digest is the first half of each of the
-- two digests, so that the groups of one type are adjacent.
local function parked_member(group, priority, entry)
  local label, key = string.match(group, '^(\1[^\2]*)\2(.*)$')
  local digest
  if label then
    digest = string.sub(redis.sha1hex(label), 1, 20) .. string.sub(redis.sha1hex(key), 1, 20)
  else
    digest = redis.sha1hex(group)
  end
  return digest .. priority_rank(-priority) .. entry
end
