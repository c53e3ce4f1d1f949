-- The step store changes the hash `Key.steps`, which has the checkpoints (stored step results), signals and live output
-- of jobs. This file creates the store, deletes the data of jobs that are gone, and validates checkpoint arguments.
--
-- Data can exist without its job, for example after an earlier release deleted the job. `Key.step_index` therefore
-- lists all data by the time at which `sweep` next checks that its job still exists.
--@include lib/now lib/batch

-- Redis creates a script's functions again on every call. Building the store on first use saves that work for jobs
-- without steps.
local step_store = nil

local function get_step_store()
  if step_store then return step_store end
  step_store = {
    next_sweep_at = Format.integer(now + 24 * 3600 * 1000), -- in a day
    -- About how many more fields this call may delete. 200 jobs can have two million, which would block Redis.
    deletions_left = 20000,
  }
  -- Adds `open`, `record`, `signal`, `save`, `delete_checkpoints`, `append_output` and `delete_output` to the store.
--@include steps/write_checkpoints live-output/write_output

  -- Deletes a job's checkpoints and signals. Once `deletions_left` is used up, it only marks them for `sweep`.
  local function drop_checkpoints(id, header_text)
    local header = parse_checkpoint_header(id, header_text)
    if step_store.deletions_left > 0 then
      step_store.delete_checkpoints(header)
    elseif not header.is_deleted then
      redis.call('HSET', Key.steps, StepField.HEADER .. id, StepHeader.DELETED_PREFIX .. header_text)
      redis.call('ZADD', Key.step_index, 0, id) -- the score 0 is always due
    end
  end

  -- Deletes the checkpoints, signals and live output of these jobs.
  function step_store.drop(ids)
    local header_fields = {}
    for _, id in ipairs(ids) do
      add_pair(header_fields, StepField.HEADER .. id, output_header_field(id))
    end
    local next_headers = each_pair(batch_read('HMGET', Key.steps, header_fields))
    for _, id in ipairs(ids) do
      local checkpoint_header, output_header = next_headers()
      if checkpoint_header then drop_checkpoints(id, checkpoint_header) end
      if output_header then step_store.delete_output(output_header_field(id), id, output_header) end
    end
  end

  -- Returns true if the job of a member of `Key.step_index` exists. Otherwise deletes its data, and returns false. A
  -- member is either the field name of a live output header, or the id of a job with checkpoints or signals.
  local function keep_or_delete(member)
    local output_job_id = StepFieldName.job_of_output_header(member)
    if output_job_id then
      -- The header of partly deleted output has been moved away from the usual field.
      local is_deleted = member ~= output_header_field(output_job_id)
      if not is_deleted and redis.call('HEXISTS', Key.definitions, output_job_id) == 1 then return true end
      step_store.delete_output(member, output_job_id, redis.call('HGET', Key.steps, member))
    else
      local header = read_checkpoint_header(member)
      if not header.is_deleted and redis.call('HEXISTS', Key.definitions, member) == 1 then return true end
      step_store.delete_checkpoints(header)
    end
    return false
  end

  -- Deletes the data of jobs that no longer exist. Returns whether there may be more.
  function step_store.sweep()
    local SCAN_MAX = 500
    local due_members, postponed = redis.call('ZRANGEBYSCORE', Key.step_index, '-inf', now, 'LIMIT', 0, SCAN_MAX), {}
    for _, member in ipairs(due_members) do
      if step_store.deletions_left <= 0 then break end
      if keep_or_delete(member) then add_pair(postponed, step_store.next_sweep_at, member) end
    end
    batch_write('ZADD', Key.step_index, postponed)
    return step_store.deletions_left <= 0 or #due_members == SCAN_MAX
  end

  return step_store
end

-- Raises an error unless `list` has `count` valid checkpoints from `first_index` on. Call it before any write. Each is
-- its number, the number of the signal that its step received (or empty), and its data.
local function check_checkpoints(list, first_index, count)
  for index = first_index, first_index + count * ArgCount.CHECKPOINT - 1, ArgCount.CHECKPOINT do
    local number, consumed_signal, data = unpack(list, index, index + 2)
    if not (data and Counter.has_up_to_6_digits(number) and string.find(consumed_signal, '^%d*$')) then
      error({ err = 'HOLDFAST_ARGUMENTS invalid checkpoint' })
    end
  end
end
