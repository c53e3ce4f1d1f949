--@include jobs/ack/ack
--@include lib/running_record_tail
--@if dependencies
--@include dependencies/completion_hook
--@end
-- Completed jobs that are kept: `keep_ms keep_output_ms count`, then id, token, duration, and the output behind a `=` or nothing.
local function settle_kept()
  local keep_ms, keep_output_ms, count = ARGV[args_read + 1], ARGV[args_read + 2], tonumber(ARGV[args_read + 3])
  args_read = args_read + 3
  local ids = {}
  for index = 1, count do ids[index] = ARGV[args_read + index * 4 - 3] end
--@if dependencies
  -- Completions with keep_ms 0 come here too, because a parent must be stored with its output for its children.
  local is_kept, parent_texts = keep_ms ~= '0', {}
  for index, text in ipairs(read('HMGET', parents, ids)) do parent_texts[ids[index]] = text end
  if not is_kept then keep_ms = '' end
--@end
  local texts = read('HMGET', run, ids)
  local done, runs, kept, order, until_, until_output = {}, {}, {}, {}, {}, {}
  local keep_end = keep_ms ~= '' and string.format('%.0f', now + keep_ms)
  local output_end = keep_output_ms ~= '' and string.format('%.0f', now + keep_output_ms)
  for index, id in ipairs(ids) do
    local at = args_read + index * 4
    local text, token, output = texts[index], ARGV[at - 2], ARGV[at]
    if text and is_held(text, token) and string.find(text, TAIL, -57) then
      verdicts[#verdicts + 1] = 'a'
      done[#done + 1] = id
      local is_stored = true
--@if dependencies
      local has_children = string.find(parent_texts[id] or '', '^.%l*n')
      is_stored = is_kept or has_children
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
          add(kept, id, string.sub(output, 2))
          if keep_output_ms ~= '' then add(until_output, output_end, id) end
        end
        if keep_ms ~= '' then until_[pair - 1], until_[pair] = keep_end, id end
      end
    else
      verdicts[#verdicts + 1] = missed(id, text, token, 'complete')
    end
  end
  args_read = args_read + count * 4
  for _, id in ipairs(done) do completed_leases[#completed_leases + 1] = id end
  write('HSET', run, runs)
  write('HSET', outputs, kept)
  write('ZADD', completed, order)
  write('ZADD', keep, until_)
  write('ZADD', keep_outputs, until_output)
--@if dependencies
  after_jobs_completed(done, parent_texts, is_kept)
--@end
end
