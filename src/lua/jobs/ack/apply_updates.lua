-- Stores updates from running jobs: progress, log lines, step checkpoints and live output. A script first decodes them
-- with `read`, so that an invalid update fails the call before any write.

local lease_token = require('jobs/lease/lease_token')

-- Decodes the update after position `offset`, and also returns the position of its last argument. Five arguments are
-- followed by three lists: log lines, checkpoints and output chunks. The lists stay in `ARGV`, and the update has the
-- position and length of each.
local function read_update(offset)
  local id, token, progress, max_lines, counts = unpack(ARGV, offset + 1, offset + ArgCount.UPDATE_HEADER)
  -- The counts are `<lines>[+<checkpoints or empty>[+<chunks>]]`.
  local lines, checkpoints, chunks = string.match(counts or '', '^(%d+)%+?(%d*)%+?(%d*)$')
  if not lines or not tonumber(max_lines) then error({ err = 'HOLDFAST_ARGUMENTS invalid job update' }) end
  local line_count, checkpoint_count, chunk_count = tonumber(lines), tonumber(checkpoints) or 0, tonumber(chunks) or 0
  local first_line = offset + ArgCount.UPDATE_HEADER + 1
  local first_checkpoint = first_line + line_count
  local first_chunk = first_checkpoint + checkpoint_count * ArgCount.CHECKPOINT
  local last_arg = first_chunk + chunk_count - 1

  if checkpoint_count > 0 then require('steps/checkpoint_store').check(ARGV, first_checkpoint, checkpoint_count) end
  for index = first_chunk, last_arg do
    local last_number = string.match(ARGV[index] or '', '^(%d+) ') -- a chunk is `<number of its last value> <data>`
    if not last_number or #last_number > Counter.SAFE_INTEGER_DIGITS then
      error({ err = 'HOLDFAST_ARGUMENTS invalid chunk of live output' })
    end
  end
  local update = {
    id = id,
    token = token,
    progress = progress, -- empty if unchanged
    lines = line_count > 0 and { first = first_line, count = line_count, retained_max = tonumber(max_lines) },
    checkpoints = checkpoint_count > 0 and { first = first_checkpoint, count = checkpoint_count },
    chunks = chunk_count > 0 and { first = first_chunk, count = chunk_count },
  }
  return update, last_arg
end

-- Decodes the updates after position `offset`. Also returns where they end, and whether any writes to `Key.steps`.
local function read(offset, count)
  local updates, writes_steps = {}, false
  for index = 1, count do
    updates[index], offset = read_update(offset)
    if updates[index].checkpoints or updates[index].chunks then writes_steps = true end
  end
  return updates, offset, writes_steps
end

-- Appends lines to a job's log, and drops the oldest lines over the limit. A line is identified by its epoch, which is
-- different for each lease of the job, and its number. The log starts with a header, `<epoch> <number> <line count>`,
-- which identifies its last line, so that resent lines are skipped.
local function append_log(id, lines)
  local log = redis.call('HGET', Key.logs, id) or ''
  local stored_epoch, stored_number, stored_count, body_start = Log.header_and_body_start(log)
  local new_lines, last_line_id = {}, nil
  for index = lines.first, lines.first + lines.count - 1 do
    local epoch, number = Log.line_id(ARGV[index])
    if epoch and (epoch ~= stored_epoch or tonumber(number) > tonumber(stored_number)) then
      new_lines[#new_lines + 1] = ARGV[index]
      last_line_id = epoch .. ' ' .. number
    end
  end
  if not last_line_id then return end

  -- Keep the last of the new lines, and fill any remaining room with the last of the old lines.
  local kept_new_count = math.min(#new_lines, lines.retained_max)
  local kept_old_count = math.min(stored_count or 0, lines.retained_max - kept_new_count)
  local old_text, new_text = '', ''
  if kept_old_count > 0 then
    for _ = 1, stored_count - kept_old_count do
      body_start = string.find(log, '\n', body_start, true) + 1
    end
    old_text = string.sub(log, body_start)
  end
  if kept_new_count > 0 then new_text = table.concat(new_lines, '\n', #new_lines - kept_new_count + 1) .. '\n' end
  local count_text = string.format('%d', kept_old_count + kept_new_count) -- `..` would format a float, which is slower
  redis.call('HSET', Key.logs, id, last_line_id .. ' ' .. count_text .. '\n' .. old_text .. new_text)
end

-- Applies each update whose token holds the lease. Returns an `AckCode` per update.
local function apply(updates)
  local codes, progress_fields, has_checkpoints = {}, {}, false
  for index, update in ipairs(updates) do
    local id, checkpoints, chunks = update.id, update.checkpoints, update.chunks
    local run_record = redis.call('HGET', Key.runs, id)
    if run_record and lease_token.holds_lease(run_record, update.token) then
      codes[index] = AckCode.APPLIED
      if checkpoints then
        require('steps/checkpoint_store').record(id, ARGV, checkpoints.first, checkpoints.count)
        has_checkpoints = true
      end
      if chunks then
        require('live-output/write_output').append_output(id, run_record, ARGV, chunks.first, chunks.count)
      end
      if update.progress ~= '' then
        progress_fields[#progress_fields + 1] = id
        progress_fields[#progress_fields + 1] = update.progress
      end
      if update.lines then append_log(id, update.lines) end
    else
      local job_exists = run_record or redis.call('HEXISTS', Key.definitions, id) == 1
      codes[index] = job_exists and AckCode.LEASE_LOST or AckCode.GONE
    end
  end
  if has_checkpoints then require('steps/checkpoint_store').save() end
  -- The client sends few enough updates for one command (see `BATCH`).
  if #progress_fields > 0 then redis.call('HSET', Key.progress, unpack(progress_fields)) end
  return table.concat(codes)
end

return { read = read, apply = apply }
