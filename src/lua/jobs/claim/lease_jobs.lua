-- Leases the jobs that a claim has chosen. It reads the script's `worker`, `nonce`, `ordinal` and `lease_ms` arguments.
--
-- Every kind of claim describes its choice as a `claimable` table:
-- - entries, ids, definitions, runs: the jobs, by position. Only jobs that have run or moved before have a run record.
-- - ready_ids: the jobs that do not come from `Key.fifo`.
-- - taken, placeholders_taken: the entries to remove from the queue (see remove_claimed.lua).
-- - update_parked: an optional function that makes the claim's further writes.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
--@include jobs/claim/ready_order lib/permissions lib/move_hook

-- A lease epoch is the server's time in microseconds. It exceeds the previous epoch even if the clock went backwards.
local function epoch_after(token)
  local previous_epoch = tonumber(string.match(token, '^(%d+)') or 0)
  return Format.integer(math.max(previous_epoch + 1, now_us))
end

-- Returns the previous runs by position, and the ids of the jobs from `Key.ready`. Only those can have run before.
local function previous_runs(ids, is_ready, count)
  local ready_ids, positions, runs = {}, {}, {}
  -- The loop is skipped if no job comes from `Key.ready`.
  for index = 1, next(is_ready) and count or 0 do
    if is_ready[index] then
      ready_ids[#ready_ids + 1] = ids[index]
      positions[#positions + 1] = index
    end
  end
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, ready_ids)) do
    runs[positions[index]] = run_record
  end
  return runs, ready_ids
end

-- Returns a `claimable` with as many of the first waiting jobs as fit into one reply. Writes nothing.
local function read_claimable(limit, placeholder_count)
  local entries, is_ready, fifo_taken, taken = first_waiting(limit, placeholder_count)
  local ids, sub = {}, string.sub
  for index = 1, #entries do
    ids[index] = sub(entries[index], Entry.ID_START)
  end
  local definitions = read_definitions(ids)
  local runs, ready_ids = previous_runs(ids, is_ready, #definitions)
  if #definitions < #entries then taken = { ready = #ready_ids, fifo = fifo_taken[#definitions] or #definitions } end
  local placeholders_taken = taken.fifo - (#definitions - #ready_ids)
  return {
    entries = entries,
    ids = ids,
    definitions = definitions,
    runs = runs,
    ready_ids = ready_ids,
    taken = taken,
    placeholders_taken = placeholders_taken,
  }
end

-- Leases the jobs. Returns their ids, definitions, previous runs and retry settings, all in the same order. The last
-- two lists are empty if no job has run before.
local function lease_jobs(claimable, placeholder_count)
  if move_feed then move_feed.flush_moves() end
  local expires_at, times_text = Format.integer(now + lease_ms), '|' .. now_text .. ',' .. now_text .. ','
  local first_epoch, claim_identity = Format.integer(now_us), ':' .. worker .. ':' .. nonce .. '.'
  local ids, definitions, previous_records, run_fields, lease_members, has_run = {}, {}, {}, {}, {}, false
  local DIGITS = { '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' }
  local leased_count, sub, ordinal_base, token_prefix = 0, string.sub, ordinal - 1, nil

  for index = 1, #claimable.definitions do
    local definition = claimable.definitions[index]
    if definition then
      leased_count = leased_count + 1
      local id, entry = claimable.ids[index], claimable.entries[index]
      local epoch, counts_text = first_epoch, RunRecord.FIRST_ATTEMPT_COUNTS
      -- Lua formats numbers as floats, which is the slowest step here, so only one in ten ordinals is formatted.
      local last_digit = (ordinal_base + leased_count) % 10
      if last_digit == 0 or not token_prefix then
        local tens = (ordinal_base + leased_count - last_digit) / 10
        token_prefix = tens == 0 and claim_identity or claim_identity .. tens
      end
      ids[leased_count], definitions[leased_count] = id, definition
      previous_records[leased_count] = claimable.runs[index] or ''
      local previous_run = claimable.runs[index] and parse_run(claimable.runs[index])
      if previous_run then
        has_run, epoch = true, epoch_after(previous_run.token)
        counts_text = '|' .. (previous_run.attempts + 1) .. '|' .. previous_run.crashes .. '|'
      end
      local pair_end = leased_count * 2
      run_fields[pair_end - 1] = id
      -- Build the `RunRecord` directly, which is faster than `format_run`.
      run_fields[pair_end] = RunState.RUNNING .. epoch .. token_prefix .. DIGITS[last_digit + 1] .. counts_text
        .. sub(entry, Entry.SEQUENCE_START, Entry.SEQUENCE_END) .. times_text .. sub(entry, 1, Entry.RUN_AT_END)
      lease_members[pair_end - 1], lease_members[pair_end] = expires_at, id
    end
  end

  local retry_settings = has_run and batch_read('HMGET', Key.retry_settings, ids) or {}
  local claimed_count = #claimable.definitions
  if claimed_count == 0 and placeholder_count == 0 and not claimable.update_parked then
    return ids, definitions, {}, {}
  end
  local is_plain_fifo = not (has_secondary_sets or has_ready or placeholder_count > 0 or claimable.update_parked)
  -- After its first write, a plain claim sends only ZADD and LTRIM, the first two of `PLAIN_MOVE_COMMANDS`.
  if is_plain_fifo then
    check_permissions(Key.meta, PLAIN_MOVE_COMMANDS, 2)
  else
    check_permissions(Key.meta, MOVE_COMMANDS)
  end

  batch_write('HSET', Key.runs, run_fields)
  remove_claimed(claimable.taken, claimable.placeholders_taken, placeholder_count)
  if claimable.update_parked then claimable.update_parked(claimable) end
  -- An orphan is an entry whose definition was deleted by hand.
  if claimed_count > #ids then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, claimed_count - #ids) end
  batch_write('ZREM', Key.waiting_index, claimable.ready_ids)
  if has_secondary_sets and redis.call('EXISTS', Key.deadlines) == 1 then batch_write('ZREM', Key.deadlines, ids) end
  batch_write('ZADD', Key.leases, lease_members)
  if move_feed then
    for _, id in ipairs(ids) do
      move_feed.add_move(id, FeedState.RUNNING)
    end
  end
  return ids, definitions, has_run and previous_records or {}, retry_settings
end
