-- Leases the jobs that a claim has chosen: marks them as running, and removes them from the queue. Each lease has a
-- fencing token, `<epoch>:<worker>:<nonce>.<ordinal>`, whose last three parts come from `claim` (queue_claim.lua).
--
-- Every kind of claim describes its choice as a `claimable` table:
-- - entries, ids, definitions, run_records: the jobs, by position. A job has a run record only if it has run before, or
--   if it was moved before its first run, such as when it was promoted by hand or unblocked.
-- - ready_ids: the jobs that do not come from `Key.fifo`.
-- - taken, placeholders_taken: the entries to remove from the queue (see remove_claimed.lua).
-- - update_indexes: an optional function that updates the claim's own indexes, such as that of the jobs it skipped.
--
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local permissions = require('lib/permissions')
local read_definitions = require('jobs/claim/read_definitions')
local ready_order = require('jobs/claim/ready_order')
local remove_claimed = require('jobs/claim/remove_claimed')

-- Returns `run_records` and `ready_ids` of a `claimable`, for the first `count` jobs. `is_outside_fifo` is set at the
-- position of each job that does not come from `Key.fifo`. Jobs in that list are new, so they have no run record.
local function read_run_records(ids, is_outside_fifo, count)
  local ready_ids, positions, run_records = {}, {}, {}
  if not next(is_outside_fifo) then return run_records, ready_ids end
  for index = 1, count do
    if is_outside_fifo[index] then
      ready_ids[#ready_ids + 1] = ids[index]
      positions[#positions + 1] = index
    end
  end
  for index, run_record in ipairs(bulk.read('HMGET', Key.runs, ready_ids)) do
    run_records[positions[index]] = run_record
  end
  return run_records, ready_ids
end

-- Returns a `claimable` with as many of the first waiting jobs as fit into one reply. Writes nothing.
local function read_claimable(queue, limit, placeholder_count)
  local entries, is_outside_fifo, fifo_entries_up_to, taken = ready_order.first_waiting(queue, limit, placeholder_count)
  local ids, sub = {}, string.sub
  for index = 1, #entries do
    ids[index] = sub(entries[index], Entry.ID_START)
  end
  local definitions = read_definitions.read_for_reply(ids) -- stops when the reply is full
  local job_count = #definitions
  local run_records, ready_ids = read_run_records(ids, is_outside_fifo, job_count)
  if job_count < #entries then
    -- Leave the jobs that did not fit. `fifo_entries_up_to` is empty if each job is simply the next `Key.fifo` entry.
    taken = { ready = #ready_ids, fifo = fifo_entries_up_to[job_count] or job_count }
  end
  local fifo_job_count = job_count - #ready_ids
  return {
    entries = entries,
    ids = ids,
    definitions = definitions,
    run_records = run_records,
    ready_ids = ready_ids,
    taken = taken,
    placeholders_taken = taken.fifo - fifo_job_count, -- each entry is either a job or a placeholder
  }
end

-- An epoch is the server's time in microseconds, but exceeds the job's previous epoch even if the clock went backwards.
local function next_epoch(previous_token)
  local previous_epoch = tonumber(Token.epoch(previous_token) or 0)
  return Format.integer(math.max(previous_epoch + 1, clock.now_us))
end

-- Builds the run record and the lease of each job. An entry whose definition was deleted by hand is skipped.
local function prepare_leases(claim, claimable)
  local leases = {
    ids = {},
    definitions = {},
    previous_records = {}, -- by position, only for jobs that have run before
    moved_run_times = {}, -- by position, only for jobs that were moved before their first run
    has_run = false, -- whether any of `previous_records` is valid
  }
  local id_record_pairs, expiry_id_pairs = {}, {}
  local first_epoch, expires_at = clock.now_us_text, Format.integer(clock.now + claim.lease_ms)
  local started, updated = clock.now_text, clock.now_text
  local worker, nonce = claim.worker, claim.nonce
  local count, next_ordinal = 0, tonumber(claim.ordinal)
  local sub, format = string.sub, string.format -- locals are faster in the loop
  for index = 1, #claimable.definitions do
    local id, entry, definition = claimable.ids[index], claimable.entries[index], claimable.definitions[index]
    if definition then
      count = count + 1
      local sequence, run_at = sub(entry, Entry.SEQUENCE_START, Entry.SEQUENCE_END), sub(entry, 1, Entry.RUN_AT_END)
      local epoch, attempts, crashes = first_epoch, '1', '0'
      local previous_record = claimable.run_records[index]
      if previous_record and RunRecord.has_no_attempts(previous_record) then
        leases.moved_run_times[count] = run_at
      elseif previous_record then
        leases.previous_records[count] = previous_record
        local previous = require('lib/job_record').parse_run(previous_record) -- nil if the record is corrupt
        if previous then
          epoch, attempts, crashes = next_epoch(previous.token), previous.attempts + 1, previous.crashes
          leases.has_run = true
        end
      end
      -- This repeats `format_run`, which would need a table per job.
      local run_record = RunState.RUNNING .. Token.of(epoch, worker, nonce, format('%d', next_ordinal))
        .. '|' .. attempts .. '|' .. crashes .. '|' .. sequence .. '|' .. started .. ',' .. updated .. ',' .. run_at
      next_ordinal = next_ordinal + 1
      leases.ids[count], leases.definitions[count] = id, definition
      Pairs.set(id_record_pairs, count, id, run_record)
      Pairs.set(expiry_id_pairs, count, expires_at, id)
    end
  end
  return leases, id_record_pairs, expiry_id_pairs
end

-- Encodes each job's past for backends/redis/jobs/claim.ts. The list is empty in the usual case that all jobs are new.
-- A `+` precedes the run record of a job that has progress.
local function encode_previous_runs(leases)
  local encoded = {}
  if not (leases.has_run or next(leases.moved_run_times)) then return encoded end
  for index = 1, #leases.ids do
    local record = leases.previous_records[index]
    if record and redis.call('HEXISTS', Key.progress, leases.ids[index]) == 1 then record = '+' .. record end
    encoded[index] = record or leases.moved_run_times[index] or ''
  end
  return encoded
end

-- Leases the jobs. Returns their ids, definitions, previous runs and retry settings, all in the same order. The last
-- two lists may be empty if no job has run before.
local function lease(queue, claim, claimable, placeholder_count)
  -- Buffered state changes are read from the run records, so turn them into events before those are overwritten.
  if queue.move_feed then queue.move_feed.flush_moves() end
  local has_other_writes = placeholder_count > 0 or claimable.update_indexes
  if #claimable.definitions == 0 and not has_other_writes then return {}, {}, {}, {} end
  local leases, id_record_pairs, expiry_id_pairs = prepare_leases(claim, claimable)
  local ids = leases.ids
  local retry_settings = leases.has_run and bulk.read('HMGET', Key.retry_settings, ids) or {}
  local previous_runs = encode_previous_runs(leases)
  -- Each permission check takes time, so a plain FIFO claim checks only the commands after its first write.
  local uses_only_fifo = not (queue.has_secondary_sets or queue.has_ready or has_other_writes)
  local write_commands = uses_only_fifo and { 'ZADD', 'LTRIM' } or permissions.MOVE_COMMANDS
  permissions.check(Key.meta, write_commands)

  bulk.write('HSET', Key.runs, id_record_pairs)
  remove_claimed.remove(claimable.taken, claimable.placeholders_taken, placeholder_count)
  if claimable.update_indexes then claimable.update_indexes() end
  local skipped_count = #claimable.definitions - #ids
  if skipped_count > 0 then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, skipped_count) end
  bulk.write('ZREM', Key.waiting_index, claimable.ready_ids)
  if queue.has_secondary_sets and redis.call('EXISTS', Key.deadlines) == 1 then
    bulk.write('ZREM', Key.deadlines, ids)
  end
  bulk.write('ZADD', Key.leases, expiry_id_pairs)
  if queue.move_feed then
    for _, id in ipairs(ids) do
      queue.move_feed.add_move(id, FeedState.RUNNING)
    end
  end
  return ids, leases.definitions, previous_runs, retry_settings
end

return { read_run_records = read_run_records, read_claimable = read_claimable, lease = lease }
