-- Leases the jobs that a claim has chosen: marks them as running, and removes them from the queue. Each lease has a
-- fencing token, `<epoch>:<worker>:<nonce>.<ordinal>`, whose last three parts come from the script's arguments.
--
-- Every kind of claim describes its choice as a `claimable` table:
-- - entries, ids, definitions, runs: the jobs, by position. A job has a run record only if it has run before, or if it
--   was moved before its first run, such as when it was promoted by hand or unblocked.
-- - ready_ids: the jobs that do not come from `Key.fifo`.
-- - taken, placeholders_taken: the entries to remove from the queue (see remove_claimed.lua).
-- - update_indexes: an optional function that updates the claim's own indexes, such as that of the jobs it skipped.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`. `has_ready` and
-- `has_secondary_sets` (check_claim_keys.lua) are false if those sets are empty. `move_feed` (move_hook.lua) is set if
-- the job event feed records every state change.
--@include jobs/claim/ready_order lib/permissions lib/move_hook

-- Returns `runs` and `ready_ids` of a `claimable`, for the first `count` jobs. `may_have_run` has a value at the
-- position of each job that does not come from `Key.fifo`. Jobs in that list are new, so they have no run record.
local function previous_runs(ids, may_have_run, count)
  local ready_ids, positions, runs = {}, {}, {}
  if not next(may_have_run) then return runs, ready_ids end
  for index = 1, count do
    if may_have_run[index] then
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
  local entries, ready_scores, fifo_taken, taken = first_waiting(limit, placeholder_count)
  local ids, sub = {}, string.sub
  for index = 1, #entries do
    ids[index] = sub(entries[index], Entry.ID_START)
  end
  local definitions = read_definitions(ids)
  local runs, ready_ids = previous_runs(ids, ready_scores, #definitions)
  -- If the reply is full, take only the entries up to the last job that fits. `fifo_taken` has the number of `Key.fifo`
  -- entries up to each position, and is empty if that number is always the position itself.
  if #definitions < #entries then taken = { ready = #ready_ids, fifo = fifo_taken[#definitions] or #definitions } end
  -- The entries taken from `Key.fifo`, minus the jobs among them.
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

-- Returns the epoch and the `|<attempts>|<crashes>|` of a job's next run. The epoch is the server's time in
-- microseconds, but exceeds the previous epoch even if the clock went backwards.
local function next_attempt(previous_run)
  local previous_epoch = tonumber(Token.epoch(previous_run.token) or 0)
  local epoch = Format.integer(math.max(previous_epoch + 1, now_us))
  return epoch, '|' .. (previous_run.attempts + 1) .. '|' .. previous_run.crashes .. '|'
end

-- Builds the run record and the lease of each job. An entry whose definition was deleted by hand is skipped.
local function prepare_leases(claimable)
  local leases = {
    ids = {},
    definitions = {},
    previous_records = {}, -- for the reply: the job's run record, its run time if it was only moved, or empty
    runs = {}, -- pairs of id and new run record, for `Key.runs`
    members = {}, -- pairs of expiry and id, for `Key.leases`
    has_run = false, -- whether any job has run before
    has_moved = false, -- whether any job was moved before its first run
  }
  local first_epoch, expires_at = Format.integer(now_us), Format.integer(now + lease_ms)
  local claim_name = ':' .. worker .. ':' .. nonce .. '.' -- the middle of each token
  local started_and_updated = '|' .. now_text .. ',' .. now_text .. ','
  local count, next_ordinal = 0, tonumber(ordinal)
  local sub, format = string.sub, string.format -- locals are faster in the loop
  for index = 1, #claimable.definitions do
    local id, entry, definition = claimable.ids[index], claimable.entries[index], claimable.definitions[index]
    if definition then
      local sequence, run_at = sub(entry, Entry.SEQUENCE_START, Entry.SEQUENCE_END), sub(entry, 1, Entry.RUN_AT_END)
      local epoch, counts, previous_record = first_epoch, RunRecord.FIRST_ATTEMPT_COUNTS, claimable.runs[index]
      if not previous_record then -- a new job
        previous_record = ''
      elseif RunRecord.has_no_attempts(previous_record) then -- a job that was only moved
        previous_record, leases.has_moved = run_at, true
      else -- a job that has run before, unless its record is corrupt
        local previous_run = parse_run(previous_record)
        if previous_run then
          epoch, counts = next_attempt(previous_run)
          leases.has_run = true
        end
      end
      -- `<state><token>|<attempts>|<crashes>|<sequence>|<started>,<updated>,<run at>`. `format_run` would be slower.
      local run_record = RunState.RUNNING .. epoch .. claim_name .. format('%d', next_ordinal) .. counts .. sequence
        .. started_and_updated .. run_at
      count, next_ordinal = count + 1, next_ordinal + 1
      leases.ids[count], leases.definitions[count], leases.previous_records[count] = id, definition, previous_record
      Pairs.set(leases.runs, count, id, run_record)
      Pairs.set(leases.members, count, expires_at, id)
    end
  end
  return leases
end

-- Leases the jobs. Returns their ids, definitions, previous runs and retry settings, all in the same order. The last
-- two lists may be empty if no job has run before. For a job that has only moved, its run time replaces the record.
local function lease_jobs(claimable, placeholder_count)
  -- Buffered state changes are read from the run records, so turn them into events before those are overwritten.
  if move_feed then move_feed.flush_moves() end
  local has_other_writes = placeholder_count > 0 or claimable.update_indexes
  if #claimable.definitions == 0 and not has_other_writes then return {}, {}, {}, {} end
  local leases = prepare_leases(claimable)
  local ids = leases.ids
  local retry_settings = leases.has_run and batch_read('HMGET', Key.retry_settings, ids) or {}
  -- Each permission check takes time, so a plain FIFO claim checks only the commands after its first write.
  local uses_only_fifo = not (has_secondary_sets or has_ready or has_other_writes)
  local write_commands = uses_only_fifo and { 'ZADD', 'LTRIM' } or MOVE_COMMANDS
  check_permissions(Key.meta, write_commands)

  batch_write('HSET', Key.runs, leases.runs)
  remove_claimed(claimable.taken, claimable.placeholders_taken, placeholder_count)
  if claimable.update_indexes then claimable.update_indexes(claimable) end
  local skipped_count = #claimable.definitions - #ids
  if skipped_count > 0 then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, skipped_count) end
  batch_write('ZREM', Key.waiting_index, claimable.ready_ids)
  if has_secondary_sets and redis.call('EXISTS', Key.deadlines) == 1 then batch_write('ZREM', Key.deadlines, ids) end
  batch_write('ZADD', Key.leases, leases.members)
  if move_feed then
    for _, id in ipairs(ids) do
      move_feed.add_move(id, FeedState.RUNNING)
    end
  end
  local previous_records = (leases.has_run or leases.has_moved) and leases.previous_records or {}
  return ids, leases.definitions, previous_records, retry_settings
end
