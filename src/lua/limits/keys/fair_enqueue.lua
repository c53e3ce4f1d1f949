--@include limits/keys/key_order
--@include limits/parked_member
-- Parks the new runnable jobs that have a concurrency key, so that a claim finds each key without reading the backlog.
-- They are taken out of `fresh` and `prior`. Jobs without a key stay there, and claims index them.
local key_of, digests, joining, members, other_fresh, other_prior = {}, {}, {}, {}, {}, {}
for index = 1, #shares, 2 do key_of[shares[index]] = shares[index + 1] end

local function park(entry, rank)
  local key = key_of[string.sub(entry, 28)]
  if not key then return false end
  if not digests[key] then
    digests[key] = redis.sha1hex(key)
    joining[#joining + 1] = digests[key] .. key
  end
  add(members, '0', digests[key] .. rank .. entry)
  return true
end

local default_rank = rank_of(0)
for _, entry in ipairs(fresh) do
  if park(entry, default_rank) then add(index_members, string.sub(entry, 14, 27), string.sub(entry, 28))
  else other_fresh[#other_fresh + 1] = entry end
end
for index = 1, #prior, 2 do
  if not park(prior[index + 1], rank_of(prior[index])) then add(other_prior, prior[index], prior[index + 1]) end
end
fresh, prior = other_fresh, other_prior
if #members > 0 then
  local was_empty = redis.call('EXISTS', parked) == 0
  write('ZADD', parked, members)
  is_sooner = join_rotation(joining) > 0 or was_empty or is_sooner
end
