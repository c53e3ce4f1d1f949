-- Finds the signals that completing jobs have not consumed.
--@include lib/batch

-- Returns the unconsumed signals of the completions at `args_read`. Each is the position of its ack, from 0, and its
-- name as JSON.
local function find_unread_signals()
  local header_fields, signals, offset = {}, {}, args_read
  local function add_jobs(count, args_per_ack)
    for _ = 1, tonumber(count) do
      header_fields[#header_fields + 1] = StepField.HEADER .. ARGV[offset + 1]
      offset = offset + args_per_ack
    end
  end
  add_jobs(unretained_count, ArgCount.UNRETAINED_ACK)
  for _ = 1, tonumber(retained_groups) do
    offset = offset + ArgCount.GROUP_HEADER
    add_jobs(ARGV[offset], ArgCount.RETAINED_ACK)
  end
  for index, header in ipairs(batch_read('HMGET', Key.steps, header_fields)) do
    local deleted_mark, _, _, unconsumed = StepHeader.fields(header or '')
    if deleted_mark == '' then
      for number in string.gmatch(unconsumed, '%d+') do
        local text = redis.call('HGET', Key.steps, StepField.SIGNAL .. number .. string.sub(header_fields[index], 2))
        local name = text and string.match(text, '^%d+("[^\n]*")\n')
        if name then signals[#signals + 1] = { index - 1, name } end
      end
    end
  end
  return signals
end
