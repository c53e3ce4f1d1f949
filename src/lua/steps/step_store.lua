-- Writes and deletes the checkpoints, signals and live output of jobs, which are fields of `Key.steps` (see
-- `StepField`).
--@include lib/batch

-- `get_step_store` builds the store on first use, so that jobs without steps do not pay for creating its functions.
local step_store = nil

local function get_step_store()
  if step_store then return step_store end
  step_store = {}
--@include lib/now steps/checkpoint_header
  -- `Key.step_index` holds the id of every job with step data, scored by the time at which maintenance checks that the
  -- job still exists. The data can exist without its job: a release without steps deletes only the job, and a process
  -- can die between storing a replay's checkpoints and enqueuing the replay.
  local next_check = Format.integer(now + 24 * 3600 * 1000)
  -- The approximate number of fields that one script deletes. 200 jobs can have two million fields, and Redis is
  -- blocked meanwhile. Maintenance deletes the rest.
  local deletions_left = 20000
  -- Defines `delete_output` and `step_store.append_output`, which use the two variables above.
--@include live-output/write_output

  local function delete_job_checkpoints(header)
    local id_suffix, fields, digest_fields = ' ' .. header.id, { StepField.HEADER .. header.id }, {}
    for number = 1, header.last do
      fields[number + 1] = StepField.CHECKPOINT .. number .. id_suffix
    end
    for number in string.gmatch(header.unconsumed, '%d+') do
      fields[#fields + 1] = StepField.SIGNAL .. number .. id_suffix
    end
    for number = 1, header.signal_count do
      digest_fields[number] = StepField.KEY_DIGEST .. number .. id_suffix
    end
    for number, digest in ipairs(batch_read('HMGET', Key.steps, digest_fields)) do
      if digest then add_pair(fields, digest_fields[number], StepField.SEEN_KEY .. digest .. id_suffix) end
    end
    batch_write('HDEL', Key.steps, fields)
    redis.call('ZREM', Key.step_index, header.id)
    deletions_left = deletions_left - #fields
  end

  -- Deletes the checkpoints and live output of these jobs. Once `deletions_left` is used up, it only marks them as
  -- deleted, for `sweep`.
  function step_store.drop(ids)
    local fields = {}
    for index, id in ipairs(ids) do
      fields[index * 2 - 1], fields[index * 2] = StepField.HEADER .. id, StepField.OUTPUT_HEADER .. ' ' .. id
    end
    local texts = batch_read('HMGET', Key.steps, fields)
    for index, id in ipairs(ids) do
      local header_text, output_header_text = texts[index * 2 - 1], texts[index * 2]
      local header = header_text and parse_checkpoint_header(id, header_text)
      if header and deletions_left > 0 then
        delete_job_checkpoints(header)
      elseif header and not header.is_deleted then
        redis.call('HSET', Key.steps, StepField.HEADER .. id, StepHeader.DELETED_PREFIX .. header_text)
        redis.call('ZADD', Key.step_index, 0, header.id)
      end
      if output_header_text then delete_output(StepField.OUTPUT_HEADER .. ' ' .. id, id, output_header_text) end
    end
  end

  -- Deletes the data behind a member of `Key.step_index` if its job no longer exists. Returns whether the job exists. A
  -- member is a job id, or the name of a live output header. Job ids contain no spaces.
  local function sweep_member(member)
    local output_prefix, id =
      string.match(member, '^([' .. StepField.OUTPUT_HEADER .. StepField.DELETED_OUTPUT .. '])%d* (.*)$')
    if output_prefix then
      if output_prefix == StepField.OUTPUT_HEADER and redis.call('HEXISTS', Key.definitions, id) == 1 then
        return true
      end
      delete_output(member, id, redis.call('HGET', Key.steps, member))
      return false
    end
    local header = parse_checkpoint_header(member, redis.call('HGET', Key.steps, StepField.HEADER .. member))
    if not header.is_deleted and redis.call('HEXISTS', Key.definitions, member) == 1 then return true end
    delete_job_checkpoints(header)
    return false
  end

  -- Deletes the checkpoints and live output of jobs that no longer exist. Returns whether there may be more.
  function step_store.sweep()
    local SCAN_MAX = 500
    local due_members, next_checks = redis.call('ZRANGEBYSCORE', Key.step_index, '-inf', now, 'LIMIT', 0, SCAN_MAX), {}
    for _, member in ipairs(due_members) do
      if deletions_left <= 0 then break end
      if sweep_member(member) then add_pair(next_checks, next_check, member) end
    end
    batch_write('ZADD', Key.step_index, next_checks)
    return deletions_left <= 0 or #due_members == SCAN_MAX
  end

  -- New checkpoints and signals are buffered, and `save` writes them for all jobs with three commands.
  local open_headers, fields_to_write, fields_to_delete = {}, {}, {}

  -- Returns the job's parsed header (see checkpoint_header.lua). `save` stores any change to it.
  function step_store.open(id)
    local header = open_headers[id]
      or parse_checkpoint_header(id, redis.call('HGET', Key.steps, StepField.HEADER .. id))
    -- @guard redis-new-job-drops-stale-checkpoints
    if header.is_deleted then
      -- This data belongs to an earlier job with the same id.
      delete_job_checkpoints(header)
      header = parse_checkpoint_header(id, nil)
    end
    open_headers[id] = header
    return header
  end

  -- Adds `count` checkpoints from `list`, starting at `first_index`. Each has three values: its number, the signal that
  -- it consumes (or empty), and its data. A resent checkpoint is recognised by its number.
  function step_store.record(id, list, first_index, count)
    local header = step_store.open(id)
    for index = first_index, first_index + count * ArgCount.CHECKPOINT - 1, ArgCount.CHECKPOINT do
      local number, consumed_signal = tonumber(list[index]), list[index + 1]
      -- @guard redis-checkpoint-is-stored-once
      if number > header.last then
        header.last = number
        add_pair(fields_to_write, StepField.CHECKPOINT .. list[index] .. ' ' .. id, now_text .. list[index + 2])
        -- @guard redis-step-consumes-signal
        if consumed_signal ~= '' then
          header.unconsumed = string.gsub(header.unconsumed, ',' .. consumed_signal .. ',', ',', 1)
          fields_to_delete[#fields_to_delete + 1] = StepField.SIGNAL .. consumed_signal .. ' ' .. id
        end
      end
    end
  end

  -- Adds a signal. `digest` is the digest of the signal's key, if it has one.
  function step_store.signal(header, text, digest)
    header.signal_count = header.signal_count + 1
    header.unconsumed = header.unconsumed .. header.signal_count .. ','
    add_pair(fields_to_write, StepField.SIGNAL .. header.signal_count .. ' ' .. header.id, now_text .. text)
    if not digest then return end
    add_pair(fields_to_write, StepField.KEY_DIGEST .. header.signal_count .. ' ' .. header.id, digest)
    add_pair(fields_to_write, StepField.SEEN_KEY .. digest .. ' ' .. header.id, '')
  end

  function step_store.save()
    local new_members = {}
    for id, header in pairs(open_headers) do
      if header.is_new then add_pair(new_members, next_check, id) end
      -- A corrupt header is left as it is. Treating it as empty would run the steps again.
      if not header.is_corrupt then
        local header_text = header.last .. ' ' .. header.signal_count .. ' ' .. header.unconsumed
          .. header.awaited_names
        add_pair(fields_to_write, StepField.HEADER .. id, header_text)
      end
    end
    batch_write('HDEL', Key.steps, fields_to_delete)
    batch_write('ZADD', Key.step_index, new_members)
    batch_write('HSET', Key.steps, fields_to_write)
    open_headers, fields_to_write, fields_to_delete = {}, {}, {}
  end

  return step_store
end

-- Rejects invalid checkpoint arguments before any write. See `step_store.record` for their format.
local function check_checkpoints(list, first_index, count)
  for index = first_index, first_index + count * ArgCount.CHECKPOINT - 1, ArgCount.CHECKPOINT do
    local number, consumed_signal, data = unpack(list, index, index + 2)
    if not (data and Counter.has_up_to_6_digits(number) and string.find(consumed_signal, '^%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid checkpoint' })
    end
  end
end
