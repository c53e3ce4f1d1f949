--@include jobs/claim/ready_order
--@include lib/permissions
--@include lib/move_hook
-- Leases claimed jobs. The epoch of a first attempt is the server's time in microseconds. The epoch of a later attempt
-- is also higher than the previous one, even if the clock went backwards.
local function epoch_after(token)
  local last = tonumber(string.match(token, '^(%d+)') or 0)
  return string.format('%.0f', math.max(last + 1, now_us))
end

-- Returns the previous runs by position, and the ids of the jobs from `ready`. Only those can have run before.
local function previous_runs(ids, is_ready, count)
  local ready_ids, places, runs = {}, {}, {}
  for index = 1, next(is_ready) and count or 0 do
    if is_ready[index] then
      ready_ids[#ready_ids + 1] = ids[index]
      places[#places + 1] = index
    end
  end
  for index, text in ipairs(read('HMGET', run, ready_ids)) do runs[places[index]] = text end
  return runs, ready_ids
end

-- Reads as many waiting jobs as fit into one reply, in the form that `lease_jobs` takes. Writes nothing.
local function read_claimable(limit, removed)
  local entries, is_ready, fifo_taken, taken = first_waiting(limit, removed)
  local ids, sub = {}, string.sub
  for index = 1, #entries do ids[index] = sub(entries[index], 28) end
  local all = read_definitions(ids)
  local runs, ready_ids = previous_runs(ids, is_ready, #all)
  if #all < #entries then taken = { #ready_ids, fifo_taken[#all] or #all } end
  local skipped = taken[2] - (#all - #ready_ids)
  return { entries = entries, ids = ids, definitions = all, runs = runs, ready_ids = ready_ids, taken = taken, skipped = skipped }
end

-- Leases the jobs. Returns their ids, definitions, previous runs and retry terms, all in the same order. The last two
-- lists are empty if no job has run before.
local function lease_jobs(found, removed)
  if move_feed then move_feed.flush_moves() end
  local expires, tail = string.format('%.0f', now + lease_ms), '|' .. now_text .. ',' .. now_text .. ','
  local first_epoch, rest = string.format('%.0f', now_us), ':' .. worker .. ':' .. nonce .. '.'
  local ids, definitions, before, records, expiries, has_run = {}, {}, {}, {}, {}, false
  local DIGITS = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }
  local n, sub, first, tens = 0, string.sub, ordinal - 1, nil
  for index = 1, #found.definitions do
    local def = found.definitions[index]
    if def then
      n = n + 1
      local id, entry, epoch, counts = found.ids[index], found.entries[index], first_epoch, '|1|0|'
      -- Lua formats numbers as floats, which is the slowest step here, so only one in ten ordinals is formatted.
      local unit = (first + n) % 10
      if unit == 0 or not tens then tens = first + n < 10 and rest or rest .. (first + n - unit) / 10 end
      ids[n], definitions[n], before[n] = id, def, found.runs[index] or ''
      local last = found.runs[index] and parse_run(found.runs[index])
      if last then
        has_run, epoch = true, epoch_after(last.token)
        counts = '|' .. (last.attempts + 1) .. '|' .. last.crashes .. '|'
      end
      local pair = n * 2
      records[pair - 1] = id
      records[pair] = 'R' .. epoch .. tens .. DIGITS[unit + 1] .. counts .. sub(entry, 14, 27) .. tail .. sub(entry, 1, 13)
      expiries[pair - 1], expiries[pair] = expires, id
    end
  end
  local retry_terms = has_run and read('HMGET', terms, ids) or {}
  local count = #found.definitions
  if count == 0 and removed == 0 and not found.update_parked then return ids, definitions, {}, {} end
  if has_later or has_ready or removed > 0 or found.update_parked then check_permissions(meta, MOVE_COMMANDS) else check_permissions(meta, PLAIN_MOVE_COMMANDS, 2) end
  write('HSET', run, records)
  remove_claimed(found.taken, found.skipped, removed)
  if found.update_parked then found.update_parked(found) end
  if count > #ids then redis.call('HINCRBY', meta, 'orphans', count - #ids) end
  write('ZREM', aside, found.ready_ids)
  if has_later then write('ZREM', deadlines, ids) end
  write('ZADD', leases, expiries)
  if move_feed then
    for _, id in ipairs(ids) do move_feed.add_move(id, 'R') end
  end
  return ids, definitions, has_run and before or {}, retry_terms
end
