-- Stores updates from running jobs: progress, log lines, step checkpoints and live output. An update's arguments are:
-- - id, token: the job and its fencing token.
-- - progress: the new value with its `Encoding`, or empty.
-- - max_lines: how many log lines to retain.
-- - counts: `<lines>[+<checkpoints or empty>[+<chunks>]]`, the lengths of the three lists that follow.
-- - the log lines (see `Log`), the checkpoints (see step_store.lua), and the output chunks, each `<end> <data>`.
--@include lib/batch jobs/lease/lease_token steps/step_store

local UPDATE_COUNTS = '^(%d+)%+?(%d*)%+?(%d*)$'

-- Validates the updates at `args_read`. Returns how many arguments they take, and whether any writes to `Key.steps`.
local function count_update_arguments(count)
  local offset, writes_steps = args_read, false
  for _ = 1, count do
    local max_lines, counts = ARGV[offset + 4], ARGV[offset + 5]
    local line_count, checkpoint_count, chunk_count = string.match(counts or '', UPDATE_COUNTS)
    if not line_count or not tonumber(max_lines) then error({ err = 'HOLDFAST_ARGUMENTS invalid job update' }) end
    offset = offset + ArgCount.UPDATE_HEADER + line_count
    if checkpoint_count ~= '' then
      check_checkpoints(ARGV, offset + 1, checkpoint_count)
      offset, writes_steps = offset + checkpoint_count * ArgCount.CHECKPOINT, true
    end
    for _ = 1, tonumber(chunk_count) or 0 do
      offset, writes_steps = offset + 1, true
      local chunk_end = string.match(ARGV[offset] or '', '^(%d+) ')
      if not chunk_end or #chunk_end > 16 then error({ err = 'HOLDFAST_ARGUMENTS invalid chunk of live output' }) end
    end
  end
  return offset - args_read, writes_steps
end

-- Returns the lines that are not stored yet. A resent line is recognised by its epoch and number.
local function unstored_lines(first_arg, count, stored_epoch, stored_number)
  local new_lines, last_line_id = {}, nil
  for index = first_arg, first_arg + count - 1 do
    local line_epoch, number = Log.line_id(ARGV[index])
    if line_epoch and not (line_epoch == stored_epoch and tonumber(number) <= stored_number) then
      new_lines[#new_lines + 1] = ARGV[index]
      last_line_id = line_epoch .. ' ' .. number
    end
  end
  return new_lines, last_line_id
end

-- Returns the log with the lines at `first_arg` appended, trimmed to the newest `max_lines`. Returns nil if no line is
-- new.
local function append_log_lines(stored_log, first_arg, count, max_lines)
  local stored_epoch, stored_number, stored_count, body = '', 0, 0, ''
  if stored_log then
    local epoch, number, line_count, body_start = Log.header_and_body_start(stored_log)
    if epoch then
      stored_epoch, stored_number, stored_count = epoch, tonumber(number), tonumber(line_count)
      body = string.sub(stored_log, body_start)
    end
  end
  local new_lines, last_line_id = unstored_lines(first_arg, count, stored_epoch, stored_number)
  if not last_line_id then return nil end

  -- Drop the oldest lines: first the stored lines, then new lines if there are still too many.
  local surplus, retained_start = stored_count + #new_lines - max_lines, 1
  if surplus >= stored_count then
    body = ''
    for _ = 1, surplus - stored_count do
      table.remove(new_lines, 1)
    end
    stored_count = 0
  else
    for _ = 1, surplus do
      retained_start = string.find(body, '\n', retained_start, true) + 1
    end
    stored_count = stored_count - math.max(0, surplus)
  end
  -- The empty element makes the last line end with a line feed.
  new_lines[#new_lines + 1] = ''
  local log_header = last_line_id .. ' ' .. (stored_count + #new_lines - 1) .. '\n'
  return log_header .. string.sub(body, retained_start) .. table.concat(new_lines, '\n')
end

-- Applies each update whose token holds the lease. Returns an `AckCode` per update.
local function apply_updates(count)
  local codes, progress_fields = {}, {}
  for index = 1, count do
    local id, token, progress_value, max_lines, counts = unpack(ARGV, args_read + 1, args_read + ArgCount.UPDATE_HEADER)
    local first_line_arg = args_read + (ArgCount.UPDATE_HEADER + 1)
    local line_count, checkpoint_count, chunk_count = string.match(counts, UPDATE_COUNTS)
    local first_chunk_arg = first_line_arg + line_count + (tonumber(checkpoint_count) or 0) * ArgCount.CHECKPOINT
    args_read = first_chunk_arg + (tonumber(chunk_count) or 0) - 1

    local run_record = redis.call('HGET', Key.runs, id)
    if run_record and holds_lease(run_record, token) then
      codes[index] = AckCode.APPLIED
      if checkpoint_count ~= '' then
        get_step_store().record(id, ARGV, first_line_arg + line_count, checkpoint_count)
      end
      if chunk_count ~= '' then get_step_store().append_output(id, run_record, ARGV, first_chunk_arg, chunk_count) end
      if progress_value ~= '' then add_pair(progress_fields, id, progress_value) end
      if line_count ~= '0' then
        local stored_log = redis.call('HGET', Key.logs, id)
        local log = append_log_lines(stored_log, first_line_arg, tonumber(line_count), tonumber(max_lines))
        if log then redis.call('HSET', Key.logs, id, log) end
      end
    else
      codes[index] = (run_record or redis.call('HEXISTS', Key.definitions, id) == 1) and AckCode.LEASE_LOST
        or AckCode.GONE
    end
  end
  if step_store then step_store.save() end
  batch_write('HSET', Key.progress, progress_fields)
  return table.concat(codes)
end
