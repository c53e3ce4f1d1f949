--@include limits/keys/key_order
--@include limits/parked_member
-- Parks the new runnable jobs that have a concurrency key, so that a claim finds each key without reading the backlog.
-- They are taken out of `fifo_entries` and `ready_members`. Jobs without a key stay there, and claims index them.
local key_by_id, digests, rotation_members, parked_members = {}, {}, {}, {}
local keyless_fifo_entries, keyless_ready_members = {}, {}
for index = 1, #concurrency_fields, 2 do
  key_by_id[concurrency_fields[index]] = concurrency_fields[index + 1]
end

-- An entry is `<run_at 13><sequence 14><id>`. Returns false if the job has no key.
local function park(entry, rank)
  local key = key_by_id[string.sub(entry, 28)]
  if not key then return false end
  if not digests[key] then
    digests[key] = redis.sha1hex(key)
    rotation_members[#rotation_members + 1] = digests[key] .. key
  end
  add(parked_members, '0', digests[key] .. rank .. entry)
  return true
end

local default_rank = priority_rank(0)
for _, entry in ipairs(fifo_entries) do
  local is_parked = park(entry, default_rank)
  if is_parked then
    add(aside_members, string.sub(entry, 14, 27), string.sub(entry, 28))
  else
    keyless_fifo_entries[#keyless_fifo_entries + 1] = entry
  end
end
for index = 1, #ready_members, 2 do
  local score, entry = ready_members[index], ready_members[index + 1]
  local is_parked = park(entry, priority_rank(score))
  if not is_parked then add(keyless_ready_members, score, entry) end
end
fifo_entries, ready_members = keyless_fifo_entries, keyless_ready_members
if #parked_members > 0 then
  local was_empty = redis.call('EXISTS', parked) == 0
  write('ZADD', parked, parked_members)
  local new_key_count = join_rotation(rotation_members)
  if new_key_count > 0 or was_empty then is_sooner = true end
end
