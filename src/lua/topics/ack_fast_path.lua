--@include lib/running_record_tail
--@include jobs/claim/read_definitions
--@include jobs/lease/lease_token
-- The fast path of ack-and-claim on a topic: heads have completed, and the next job of each partition starts. It needs
-- a third of the commands of the general script. In every other case it changes nothing and falls through.

-- Returns whether the hash has a field for any of these ids.
local function is_any_in(column, ids)
  for _, value in ipairs(redis.call('HMGET', column, unpack(ids))) do
    if value then return true end
  end
  return false
end

-- Returns these jobs' members of `line`, and the ids of the jobs that follow them. Returns nil unless every job is a
-- head, is leased under its token, and is in a partition that the claim names.
local function heads_of(ids, tokens, named, tail)
  local texts, positions = redis.call('HMGET', run, unpack(ids)), redis.call('HMGET', places, unpack(ids))
  local members, followers = {}, {}
  for index, id in ipairs(ids) do
    local text, place = texts[index], positions[index]
    -- @guard redis-next-in-partition-checks-lease
    if not place or not text or not holds_lease(text, tokens[index]) or tail and not string.find(text, tail, -57) then return end
    local partition = string.sub(place, 1, 3)
    if not string.find(named, string.sub(partition, 2) .. ',', 1, true) then return end
    local first = redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', '0', '2')
    members[index] = string.sub(place, 1, 31) .. id
    if first[1] ~= members[index] then return end
    if first[2] then followers[#followers + 1] = string.sub(first[2], 32) end
  end
  return members, followers
end

-- Builds the first runs and the leases of the next jobs. Returns nil unless every job has a type that the claim covers,
-- and no priority, deadline or run time.
local function leases_of(ids, definitions, types)
  local records, expiries, expires = {}, {}, string.format('%.0f', now + lease_ms)
  local holder, times = 'R' .. string.format('%.0f', now_us) .. ':' .. worker .. ':' .. nonce .. '.', '|' .. now_text .. ',' .. now_text .. ','
  for index, id in ipairs(ids) do
    -- Matches only a definition with priority 0, no deadline and no run time (see lib/job_record.lua).
    local created, sequence, type_ = string.match(definitions[index] or '', '^(%d+) (%d+) 0  \n([^\n]*\n)')
    if not created or types ~= '\n' and not string.find(types, '\n' .. type_, 1, true) then return end
    local pair = index * 2
    records[pair - 1], records[pair] = id, holder .. (ordinal + index - 1) .. '|1|0|' .. sequence .. times .. created
    expiries[pair - 1], expiries[pair] = expires, id
  end
  return records, expiries
end

-- Returns the ids and tokens of the completed jobs. Returns nil unless all acks are completions with the same
-- retention.
local function completed_heads()
  local ids, tokens, first, step, count = {}, {}, args_read + 1, 2, tonumber(unretained_count)
  if update_count .. other_count ~= '00' then return end
  if retained_groups == '1' and count == 0 then first, step, count = args_read + 4, 4, tonumber(ARGV[args_read + 3]) end
  if not count or count == 0 or count > 999 or #ARGV ~= first + count * step - 1 or retained_groups ~= '0' and step == 2 then return end
  for index = 1, count do
    local at = first + index * step - step
    ids[index], tokens[index] = ARGV[at], ARGV[at + 1]
  end
  return ids, tokens
end

-- Returns whether any of these jobs has data outside `defs`, `run` and `places`.
local function has_extra_data(ids)
  if redis.call('EXISTS', failures, terms, history, outputs, progress, logs, keyed, concurrency, stepped) == 0 then return false end
  for _, id in ipairs(redis.call('EXISTS', stepped) == 1 and ids or {}) do
    if redis.call('ZSCORE', stepped, id) then return true end
  end
  for _, column in ipairs({ failures, terms, history, outputs, progress, logs, keyed, concurrency }) do
    if is_any_in(column, ids) then return true end
  end
  return false
end

local function retain_heads()
--@include jobs/ack/ack_retained
  ack_retained()
end

local function next_heads()
  local ids, tokens = completed_heads()
  local most, named, types = string.match(limit, '^(%d+)([,%x]*)(.*)$')
  if not ids or not most or redis.call('EXISTS', dedupe, heads, scheduled, retrying, deadlines, parked) > 0 then return end
  local state, is_retained = redis.call('HMGET', meta, 'paused', 'limits', 'before', 'waited', 'linked'), retained_groups == '1'
  if state[1] or state[2] or state[3] or state[5] then return end
  local members, followers = heads_of(ids, tokens, named .. ',', is_retained and TAIL)
  if not members or #followers > tonumber(most) or #followers > 0 and is_any_in(run, followers) then return end
  if not is_retained and has_extra_data(ids) then return end
  local definitions = read_definitions(followers)
  local records, expiries = leases_of(followers, definitions, types .. '\n')
  if not records then return end
  for _, set in ipairs(is_retained and { aside, completed, keep, keep_outputs } or { aside }) do redis.call('ZCARD', set) end
  if is_retained then redis.call('HLEN', outputs) end
  -- Redis stores a small sorted set as a list that each command scans, so remove the old leases first. For a large set
  -- remove them last, because an emptied set falls back to the list encoding.
  local is_small = redis.call('ZCARD', leases) <= 128
  -- Redis 8.6 and later check the argument count, hence the padding.
  for _, command in ipairs({ 'HSET', 'ZADD', 'ZREM' }) do if not redis.acl_check_cmd(command, meta, '0', '0') then return end end
  if is_retained then retain_heads()
  else for _, column in ipairs({ defs, run, places }) do redis.call('HDEL', column, unpack(ids)) end end
  redis.call('ZREM', line, unpack(members))
  if is_small then redis.call('ZREM', leases, unpack(ids)) end
  if #followers > 0 then
    redis.call('HSET', run, unpack(records))
    redis.call('ZREM', aside, unpack(followers))
    redis.call('ZADD', leases, unpack(expiries))
  end
  if not is_small then redis.call('ZREM', leases, unpack(ids)) end
  local flags = (tonumber(state[4] or 0) or 0) > now and 'w' or ''
  return { string.rep('a', #ids), string.format('%.0f', now_us), flags, '', followers, definitions, {}, {} }
end

local reply = next_heads()
if reply then return reply end
