--@include held
-- What stands behind heads of a topic that have completed, and its first leases.
local function is_any_in(column, ids)
  for _, value in ipairs(redis.call('HMGET', column, unpack(ids))) do
    if value then return true end
  end
  return false
end

-- The members of `line` that these jobs are, and the ids behind them; nothing unless each is the head, is held by its token, and is named.
local function heads_of(ids, tokens, named, tail)
  local texts, stood = redis.call('HMGET', run, unpack(ids)), redis.call('HMGET', places, unpack(ids))
  local members, followers = {}, {}
  for index, id in ipairs(ids) do
    local text, place = texts[index], stood[index]
    -- @guard redis-next-in-partition-checks-lease
    if not place or not text or not is_held(text, tokens[index]) or tail and not string.find(text, tail, -57) then return end
    local partition = string.sub(place, 1, 3)
    if not string.find(named, string.sub(partition, 2) .. ',', 1, true) then return end
    local first = redis.call('ZRANGEBYLEX', line, '[' .. partition, '(' .. partition .. '~', 'LIMIT', '0', '2')
    members[index] = string.sub(place, 1, 31) .. id
    if first[1] ~= members[index] then return end
    if first[2] then followers[#followers + 1] = string.sub(first[2], 32) end
  end
  return members, followers
end

-- Their first runs and their leases; nothing unless all are fresh, of a type that is wanted, and as usual in whatever says when they may run.
local function leases_of(ids, definitions, types)
  local records, expiries, expires = {}, {}, string.format('%.0f', now + lease_ms)
  local holder, times = 'R' .. string.format('%.0f', now_us) .. ':' .. worker .. ':' .. nonce .. '.', '|' .. now_text .. ',' .. now_text .. ','
  for index, id in ipairs(ids) do
    local created, sequence, type_ = string.match(definitions[index] or '', '^(%d+) (%d+) 0  \n([^\n]*\n)')
    if not created or types ~= '\n' and not string.find(types, '\n' .. type_, 1, true) then return end
    local pair = index * 2
    records[pair - 1], records[pair] = id, holder .. (ordinal + index - 1) .. '|1|0|' .. sequence .. times .. created
    expiries[pair - 1], expiries[pair] = expires, id
  end
  return records, expiries
end
