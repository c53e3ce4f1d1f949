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
  for index = 1, count do ids[index] = ARGV[args_read + index * 4 - 3] end
--@if dependencies
  -- Completions with keep_ms 0 come here too, because a parent must be stored with its output for its children.
  local is_retained, parent_texts = keep_ms ~= '0', {}
  for index, text in ipairs(read('HMGET', parents, ids)) do parent_texts[ids[index]] = text end
  if not is_retained then keep_ms = '' end
--@end
  local texts = read('HMGET', run, ids)
  local done, runs, output_fields, order, expiries, output_expiries = {}, {}, {}, {}, {}, {}
  local retained_until = keep_ms ~= '' and string.format('%.0f', now + keep_ms)
  local output_end = keep_output_ms ~= '' and string.format('%.0f', now + keep_output_ms)
  for index, id in ipairs(ids) do
    local at = args_read + index * 4
    local text, token, output = texts[index], ARGV[at - 2], ARGV[at]
    if text and holds_lease(text, token) and string.find(text, TAIL, -57) then
      ack_results[#ack_results + 1] = 'a'
      done[#done + 1] = id
      local is_stored = true
--@if dependencies
      -- The mark n after the state letter of a parent record means that the job has children.
      local has_children = string.find(parent_texts[id] or '', '^.%l*n')
      is_stored = is_retained or has_children
      -- With keepResult: 0 the output is stored only for children to read.
      if not has_children and keep_output_ms == '0' then output = '' end
--@end
      if is_stored then
        local pair = #runs + 2
        local marks = string.byte(text, 1) == 88 and 'x' or ''
        if output == '=u' and keep_output_ms == '' then marks, output = marks .. 'u', '' end
        runs[pair - 1] = id
        runs[pair] = 'C' .. string.sub(text, 2, -28) .. now_text .. string.sub(text, -14) .. '|' .. marks .. ARGV[at - 1] .. '|'
        order[pair - 1], order[pair] = string.sub(text, -56, -43), id
        if output ~= '' then
          add(output_fields, id, string.sub(output, 2))
          if keep_output_ms ~= '' then add(output_expiries, output_end, id) end
        end
        if keep_ms ~= '' then expiries[pair - 1], expiries[pair] = retained_until, id end
      end
    else
      ack_results[#ack_results + 1] = unapplied_result(id, text, token, 'complete')
    end
  end
  args_read = args_read + count * 4
  for _, id in ipairs(done) do completed_leases[#completed_leases + 1] = id end
  write('HSET', run, runs)
  write('HSET', outputs, output_fields)
  write('ZADD', completed, order)
  write('ZADD', keep, expiries)
  write('ZADD', keep_outputs, output_expiries)
  free_keys(done)
--@if dependencies
  after_jobs_completed(done, parent_texts, is_retained)
--@end
end
