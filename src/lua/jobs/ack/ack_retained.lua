-- Completes one group of retained jobs, and advances `args_read` past it. The group's arguments are:
-- - retention_ms: how long to retain the jobs. Empty means forever.
-- - output_retention_ms: how long to retain their outputs. Empty means as long as the job.
-- - count, and then per job: id, token, duration and output. The output has the prefix `=`, or is empty if there is
--   none.
--@include jobs/ack/ack
--@if dependencies
--@include dependencies/completion_hook
--@end

local function ack_retained()
  local retention_ms = ARGV[args_read + 1]
  local output_retention_ms = ARGV[args_read + 2]
  local count = tonumber(ARGV[args_read + 3])
  args_read = args_read + ArgCount.GROUP_HEADER
  local ids = {}
  for index = 1, count do
    ids[index] = ARGV[args_read + (index - 1) * ArgCount.RETAINED_ACK + 1]
  end
--@if dependencies
  -- Unretained completions come here too, because a parent must be stored with its output for its children.
  local is_retained, parent_records, completed_runs = retention_ms ~= '0', {}, {}
  local stored_records = redis.call('EXISTS', Key.parents) == 1 and batch_read('HMGET', Key.parents, ids) or {}
  for index, parent_record in ipairs(stored_records) do
    parent_records[ids[index]] = parent_record
  end
  if not is_retained then retention_ms = '' end
--@end

  local run_records = batch_read('HMGET', Key.runs, ids)
  local completed_ids, run_fields, output_fields = {}, {}, {}
  local completed_members, job_expiries, output_expiries = {}, {}, {}
  local retained_until = retention_ms ~= '' and Format.integer(now + retention_ms)
  local output_retained_until = output_retention_ms ~= '' and Format.integer(now + output_retention_ms)
  for index, id in ipairs(ids) do
    local last_arg = args_read + index * ArgCount.RETAINED_ACK
    local run_record = run_records[index]
    local token, duration, output = ARGV[last_arg - 2], ARGV[last_arg - 1], ARGV[last_arg]
    if run_record and holds_lease(run_record, token) and RunningRecord.is_valid(run_record) then
      ack_results[#ack_results + 1] = AckCode.APPLIED
      completed_ids[#completed_ids + 1] = id
      local is_stored = true
--@if dependencies
      completed_runs[#completed_ids] = run_record
      local has_children = parent_records[id] and ParentRecord.has_children(parent_records[id])
      is_stored = is_retained or has_children
      -- With keepResult: 0 the output is stored only for children to read.
      if not has_children and output_retention_ms == '0' then output = '' end
--@end
      if is_stored then
        local pair_end = #run_fields + 2
        local flags = string.byte(run_record, 1) == RunRecord.CANCELLING_BYTE and FinishFlag.CANCEL_REQUESTED or ''
        -- An undefined output is stored as a flag, which saves a hash field.
        if output == '=' .. Encoding.UNDEFINED and output_retention_ms == '' then
          flags, output = flags .. FinishFlag.OUTPUT_UNDEFINED, ''
        end
        -- Replace the record's state and update time, and append the fields of a finished job.
        local before_updated = RunningRecord.between_state_and_updated(run_record)
        local after_updated = RunningRecord.after_updated(run_record)
        local sequence = RunningRecord.sequence(run_record)
        run_fields[pair_end - 1] = id
        run_fields[pair_end] = RunState.COMPLETED .. before_updated .. now_text .. after_updated .. '|' .. flags
          .. duration .. '|'
        completed_members[pair_end - 1], completed_members[pair_end] = sequence, id
        if output ~= '' then
          add_pair(output_fields, id, string.sub(output, 2))
          if output_retention_ms ~= '' then add_pair(output_expiries, output_retained_until, id) end
        end
        if retention_ms ~= '' then
          job_expiries[pair_end - 1], job_expiries[pair_end] = retained_until, id
        end
      end
    else
      ack_results[#ack_results + 1] = unapplied_result(id, run_record, token, 'complete')
    end
  end

  args_read = args_read + count * ArgCount.RETAINED_ACK
  for _, id in ipairs(completed_ids) do
    completed_leases[#completed_leases + 1] = id
  end
  batch_write('HSET', Key.runs, run_fields)
  batch_write('HSET', Key.outputs, output_fields)
  batch_write('ZADD', Key.completed, completed_members)
  batch_write('ZADD', Key.job_expiry, job_expiries)
  batch_write('ZADD', Key.output_expiry, output_expiries)
  free_dedupe_keys(completed_ids)
--@if dependencies
  record_completed(completed_ids, completed_runs)
  after_jobs_completed(completed_ids, parent_records, is_retained)
--@end
end
