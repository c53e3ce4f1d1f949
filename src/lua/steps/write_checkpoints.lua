-- Writes checkpoints and signals. Changes are buffered, and `save` writes them for all jobs with three commands.
local open_headers, fields_to_write, fields_to_delete = {}, {}, {}

-- Returns the job's parsed header (see checkpoint_header.lua). `save` stores any change to it.
function Checkpoints.open(id)
  local header = open_headers[id] or parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id))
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
function Checkpoints.record(id, list, first_index, count)
  local header = Checkpoints.open(id)
  for index = first_index, first_index + count * 3 - 1, 3 do
    local number, consumed_signal = tonumber(list[index]), list[index + 1]
    -- @guard redis-checkpoint-is-stored-once
    if number > header.last then
      header.last = number
      add(fields_to_write, 'r' .. list[index] .. ' ' .. id, now_text .. list[index + 2])
      -- @guard redis-step-consumes-signal
      if consumed_signal ~= '' then
        header.unconsumed = string.gsub(header.unconsumed, ',' .. consumed_signal .. ',', ',', 1)
        fields_to_delete[#fields_to_delete + 1] = 's' .. consumed_signal .. ' ' .. id
      end
    end
  end
end

-- Adds a signal. `digest` is the digest of the signal's key, if it has one.
function Checkpoints.signal(header, text, digest)
  header.signalled = header.signalled + 1
  header.unconsumed = header.unconsumed .. header.signalled .. ','
  add(fields_to_write, 's' .. header.signalled .. ' ' .. header.id, now_text .. text)
  if not digest then return end
  add(fields_to_write, 'n' .. header.signalled .. ' ' .. header.id, digest)
  add(fields_to_write, 'k' .. digest .. ' ' .. header.id, '')
end

function Checkpoints.save()
  local new_members = {}
  for id, header in pairs(open_headers) do
    if header.is_new then add(new_members, next_check, id) end
    -- A corrupt header is left as it is. Treating it as empty would run the steps again.
    if not header.is_corrupt then
      local header_text = header.last .. ' ' .. header.signalled .. ' ' .. header.unconsumed .. header.awaits
      add(fields_to_write, 'h ' .. id, header_text)
    end
  end
  write('HDEL', steps, fields_to_delete)
  write('ZADD', stepped, new_members)
  write('HSET', steps, fields_to_write)
  open_headers, fields_to_write, fields_to_delete = {}, {}, {}
end
