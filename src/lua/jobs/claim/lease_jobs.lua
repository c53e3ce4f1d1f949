--@include jobs/claim/ready_order
--@include lib/permissions
--@include lib/move_hook
-- Leases claimed jobs. The epoch of a first attempt is the server's time in microseconds. The epoch of a later attempt
-- is also higher than the previous one, even if the clock went backwards.
local function epoch_after(token)
  local previous_epoch = tonumber(string.match(token, '^(%d+)') or 0)
  return string.format('%.0f', math.max(previous_epoch + 1, now_us))
end

-- Returns the previous runs by position, and the ids of the jobs from `ready`. Only those can have run before.
local function previous_runs(ids, is_ready, count)
  local ready_ids, positions, runs = {}, {}, {}
  for index = 1, next(is_ready) and count or 0 do
    if is_ready[index] then
      ready_ids[#ready_ids + 1] = ids[index]
      positions[#positions + 1] = index
    end
  end
  for index, run_text in ipairs(read('HMGET', run, ready_ids)) do
    runs[positions[index]] = run_text
  end
  return runs, ready_ids
end

-- Reads as many waiting jobs as fit into one reply, in the form that `lease_jobs` takes. Writes nothing. `taken` is the
-- number of entries to remove from `ready` and from `fifo`, and `skipped` counts the placeholders among the latter.
local function read_claimable(limit, placeholder_count)
  local entries, is_ready, fifo_taken, taken = first_waiting(limit, placeholder_count)
  local ids, sub = {}, string.sub
  -- An entry is `<run_at 13><sequence 14><id>`.
  for index = 1, #entries do
    ids[index] = sub(entries[index], 28)
  end
  local definitions = read_definitions(ids)
  local runs, ready_ids = previous_runs(ids, is_ready, #definitions)
  if #definitions < #entries then taken = { #ready_ids, fifo_taken[#definitions] or #definitions } end
  local skipped = taken[2] - (#definitions - #ready_ids)
  return {
    entries = entries,
    ids = ids,
    definitions = definitions,
    runs = runs,
    ready_ids = ready_ids,
    taken = taken,
    skipped = skipped,
  }
end

-- Leases the jobs. Returns their ids, definitions, previous runs and retry terms, all in the same order. The last two
-- lists are empty if no job has run before.
local function lease_jobs(claimable, placeholder_count)
  if move_feed then move_feed.flush_moves() end
  local expires_at, times_text = string.format('%.0f', now + lease_ms), '|' .. now_text .. ',' .. now_text .. ','
  local first_epoch, token_owner = string.format('%.0f', now_us), ':' .. worker .. ':' .. nonce .. '.'
  local ids, definitions, previous_run_texts, run_fields, lease_members, has_run = {}, {}, {}, {}, {}, false
  local DIGITS = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }
  local leased_count, sub, ordinal_base, token_prefix = 0, string.sub, ordinal - 1, nil
  for index = 1, #claimable.definitions do
    local def = claimable.definitions[index]
    if def then
      leased_count = leased_count + 1
      local id, entry, epoch, counts_text = claimable.ids[index], claimable.entries[index], first_epoch, '|1|0|'
      -- Lua formats numbers as floats, which is the slowest step here, so only one in ten ordinals is formatted.
      local last_digit = (ordinal_base + leased_count) % 10
      if last_digit == 0 or not token_prefix then
        local tens = (ordinal_base + leased_count - last_digit) / 10
        token_prefix = tens == 0 and token_owner or token_owner .. tens
      end
      ids[leased_count], definitions[leased_count] = id, def
      previous_run_texts[leased_count] = claimable.runs[index] or ''
      local previous_run = claimable.runs[index] and parse_run(claimable.runs[index])
      if previous_run then
        has_run, epoch = true, epoch_after(previous_run.token)
        counts_text = '|' .. (previous_run.attempts + 1) .. '|' .. previous_run.crashes .. '|'
      end
      local pair_end = leased_count * 2
      run_fields[pair_end - 1] = id
      -- The `run` record is `R<token>|<attempts>|<crashes>|<sequence>|<started>,<updated>,<run_at>`.
      run_fields[pair_end] = 'R'
        .. epoch
        .. token_prefix
        .. DIGITS[last_digit + 1]
        .. counts_text
        .. sub(entry, 14, 27)
        .. times_text
        .. sub(entry, 1, 13)
      lease_members[pair_end - 1], lease_members[pair_end] = expires_at, id
    end
  end
  local retry_terms = has_run and read('HMGET', terms, ids) or {}
  local claimed_count = #claimable.definitions
  if claimed_count == 0 and placeholder_count == 0 and not claimable.update_parked then
    return ids, definitions, {}, {}
  end
  local is_plain_fifo = not (has_secondary_sets or has_ready or placeholder_count > 0 or claimable.update_parked)
  -- After its first write, a plain claim sends only ZADD and LTRIM, the first two of `PLAIN_MOVE_COMMANDS`.
  if is_plain_fifo then
    check_permissions(meta, PLAIN_MOVE_COMMANDS, 2)
  else
    check_permissions(meta, MOVE_COMMANDS)
  end
  write('HSET', run, run_fields)
  remove_claimed(claimable.taken, claimable.skipped, placeholder_count)
  if claimable.update_parked then claimable.update_parked(claimable) end
  -- An orphan is an entry whose definition was deleted by hand.
  if claimed_count > #ids then redis.call('HINCRBY', meta, 'orphans', claimed_count - #ids) end
  write('ZREM', aside, claimable.ready_ids)
  if has_secondary_sets and redis.call('EXISTS', deadlines) == 1 then write('ZREM', deadlines, ids) end
  write('ZADD', leases, lease_members)
  if move_feed then
    for _, id in ipairs(ids) do
      move_feed.add_move(id, 'R')
    end
  end
  return ids, definitions, has_run and previous_run_texts or {}, retry_terms
end
