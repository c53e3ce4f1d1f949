-- Finds the signals that were sent to completing jobs, but that no step has received. The ack's reply lists them,
-- because they would otherwise be lost without a warning.
--@include lib/batch

-- Returns `{ position of the ack from 0, signal name as JSON }` per unread signal. It reads the arguments of
-- job_ack_and_claim.lua, in which these acks follow position `args_read`:
-- - `unretained_count` acks of jobs that are deleted on completion.
-- - `retained_groups` groups of acks of jobs that stay stored. Each group starts with a header.
local function find_unread_signals()
  local ids, header_fields, offset = {}, {}, args_read
  -- Collects the job id, which is the first argument, of the next `count` acks, and advances `offset` past them.
  local function collect_ids(count, args_per_ack)
    for _ = 1, tonumber(count) do
      local id = ARGV[offset + 1]
      ids[#ids + 1] = id
      header_fields[#ids] = StepField.HEADER .. id
      offset = offset + args_per_ack
    end
  end
  collect_ids(unretained_count, ArgCount.UNRETAINED_ACK)
  for _ = 1, tonumber(retained_groups) do
    offset = offset + ArgCount.GROUP_HEADER
    collect_ids(ARGV[offset], ArgCount.RETAINED_ACK) -- a group's header ends with its number of jobs
  end

  local signals = {}
  for index, header in ipairs(batch_read('HMGET', Key.steps, header_fields)) do
    local deleted_mark, _, _, unconsumed = StepHeader.fields(header or '')
    if deleted_mark == '' then -- the header exists, and was not left by a deleted job with the same id
      for number in StepHeader.each_number(unconsumed) do
        local text = redis.call('HGET', Key.steps, StepFieldName.of(StepField.SIGNAL, number, ids[index]))
        local name = text and string.match(text, '^%d+("[^\n]*")\n') -- a signal is `<time><name>\n<value>`
        if name then signals[#signals + 1] = { index - 1, name } end
      end
    end
  end
  return signals
end
