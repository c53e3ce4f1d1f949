-- Writes checkpoints and signals. Changes are buffered, and `save` writes them for all jobs with three commands.
local opened, added, taken = {}, {}, {}

function Checkpoints.open(id)
  local stored = opened[id] or parse_checkpoint_header(id, redis.call('HGET', steps, 'h ' .. id))
  -- @guard redis-new-job-drops-stale-checkpoints
  if stored.is_gone then
    -- This data belongs to an earlier job with the same id.
    clear(stored)
    stored = parse_checkpoint_header(id, nil)
  end
  opened[id] = stored
  return stored
end

-- Adds `count` checkpoints from `list`, starting at `from`. Each has three values: its number, the signal that it
-- consumes (or empty), and its data. A resent checkpoint is recognised by its number.
function Checkpoints.record(id, list, from, count)
  local stored = Checkpoints.open(id)
  for at = from, from + count * 3 - 1, 3 do
    local number, takes = tonumber(list[at]), list[at + 1]
    -- @guard redis-checkpoint-is-stored-once
    if number > stored.last then
      stored.last = number
      add(added, 'r' .. list[at] .. ' ' .. id, now_text .. list[at + 2])
      -- @guard redis-step-consumes-signal
      if takes ~= '' then
        stored.unconsumed = string.gsub(stored.unconsumed, ',' .. takes .. ',', ',', 1)
        taken[#taken + 1] = 's' .. takes .. ' ' .. id
      end
    end
  end
end

-- Adds a signal. `digest` is the digest of the signal's key, if it has one.
function Checkpoints.signal(stored, text, digest)
  stored.signalled = stored.signalled + 1
  stored.unconsumed = stored.unconsumed .. stored.signalled .. ','
  add(added, 's' .. stored.signalled .. ' ' .. stored.id, now_text .. text)
  if not digest then return end
  add(added, 'n' .. stored.signalled .. ' ' .. stored.id, digest)
  add(added, 'k' .. digest .. ' ' .. stored.id, '')
end

function Checkpoints.save()
  local fresh = {}
  for id, stored in pairs(opened) do
    if stored.is_new then add(fresh, next_check, id) end
    -- A corrupt header is left as it is. Treating it as empty would run the steps again.
    if not stored.is_corrupt then add(added, 'h ' .. id, stored.last .. ' ' .. stored.signalled .. ' ' .. stored.unconsumed .. stored.awaits) end
  end
  write('HDEL', steps, taken)
  write('ZADD', stepped, fresh)
  write('HSET', steps, added)
  opened, added, taken = {}, {}, {}
end
