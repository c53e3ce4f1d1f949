--@include jobs/ack/ack
--@include lib/running_record_tail
--@if dependencies
--@include dependencies/completion_hook
--@end
-- Completes a group of jobs that are retained. The arguments are keep_ms, keep_output_ms and count, and then for each
-- job its id, token, duration and output (prefixed with `=`, or empty).
local function ack_retained()
  local keep_ms, keep_output_ms, count = ARGV[args_read + 1], ARGV[args_read + 2], tonumber(ARGV[args_read + 3])
  args_read = args_read + 3
  local ids = {}
  for index = 1, count do
    ids[index] = ARGV[args_read + index * 4 - 3]
  end
--@if dependencies
  -- Completions with keep_ms 0 come here too, because a parent must be stored with its output for its children.
  local is_retained, parent_texts, completed_runs = keep_ms ~= '0', {}, {}
  for index, parent_text in ipairs(redis.call('EXISTS', parents) == 1 and read('HMGET', parents, ids) or {}) do
    parent_texts[ids[index]] = parent_text
  end
  if not is_retained then keep_ms = '' end
--@end
  local run_texts = read('HMGET', run, ids)
  local completed_ids, run_fields, output_fields = {}, {}, {}
  local completed_members, job_expiries, output_expiries = {}, {}, {}
  local retained_until = keep_ms ~= '' and string.format('%.0f', now + keep_ms)
  local output_retained_until = keep_output_ms ~= '' and string.format('%.0f', now + keep_output_ms)
  for index, id in ipairs(ids) do
    local last_arg = args_read + index * 4
    local run_text, token, duration, output = run_texts[index], ARGV[last_arg - 2], ARGV[last_arg - 1], ARGV[last_arg]
    if run_text and holds_lease(run_text, token) and string.find(run_text, RUNNING_RECORD_TAIL, -57) then
      ack_results[#ack_results + 1] = 'a'
      completed_ids[#completed_ids + 1] = id
      local is_stored = true
--@if dependencies
      completed_runs[#completed_ids] = run_text
      -- The mark n after the state letter of a parent record means that the job has children.
      local has_children = parent_texts[id] and string.find(parent_texts[id], '^.%l*n')
      is_stored = is_retained or has_children
      -- With keepResult: 0 the output is stored only for children to read.
      if not has_children and keep_output_ms == '0' then output = '' end
--@end
      if is_stored then
        local pair_end = #run_fields + 2
        -- The marks are x (cancellation was requested: the state is X, byte 88) and u (the output is undefined).
        local marks = string.byte(run_text, 1) == 88 and 'x' or ''
        if output == '=u' and keep_output_ms == '' then
          marks, output = marks .. 'u', ''
        end
        -- The record ends with `|<sequence 14>|<started 13>,<updated 13>,<run_at 13>`. Replace the state and `updated`.
        local before_updated, after_updated = string.sub(run_text, 2, -28), string.sub(run_text, -14)
        local sequence = string.sub(run_text, -56, -43)
        run_fields[pair_end - 1] = id
        run_fields[pair_end] = 'C' .. before_updated .. now_text .. after_updated .. '|' .. marks .. duration .. '|'
        completed_members[pair_end - 1], completed_members[pair_end] = sequence, id
        if output ~= '' then
          add(output_fields, id, string.sub(output, 2))
          if keep_output_ms ~= '' then add(output_expiries, output_retained_until, id) end
        end
        if keep_ms ~= '' then
          job_expiries[pair_end - 1], job_expiries[pair_end] = retained_until, id
        end
      end
    else
      ack_results[#ack_results + 1] = unapplied_result(id, run_text, token, 'complete')
    end
  end
  args_read = args_read + count * 4
  for _, id in ipairs(completed_ids) do
    completed_leases[#completed_leases + 1] = id
  end
  write('HSET', run, run_fields)
  write('HSET', outputs, output_fields)
  write('ZADD', completed, completed_members)
  write('ZADD', keep, job_expiries)
  write('ZADD', keep_outputs, output_expiries)
  free_keys(completed_ids)
--@if dependencies
  record_completed(completed_ids, completed_runs)
  after_jobs_completed(completed_ids, parent_texts, is_retained)
--@end
end
