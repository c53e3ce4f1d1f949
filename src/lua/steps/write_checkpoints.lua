-- Shelves are opened, changed here, and saved together: three commands for all.
local opened, added, taken = {}, {}, {}

function Shelves.open(id)
  local shelf = opened[id] or shelf_of(id, redis.call('HGET', steps, 'h ' .. id))
  -- @guard redis-new-job-drops-stale-checkpoints
  if shelf.is_gone then
    -- Of an earlier job with this id.
    clear(shelf)
    shelf = shelf_of(id, nil)
  end
  opened[id] = shelf
  return shelf
end

-- `count` records in `list` from that place on: number, the signal that it takes or nothing, text. Those that came before are known by their numbers.
function Shelves.record(id, list, from, count)
  local shelf = Shelves.open(id)
  for at = from, from + count * 3 - 1, 3 do
    local number, takes = tonumber(list[at]), list[at + 1]
    -- @guard redis-checkpoint-is-stored-once
    if number > shelf.last then
      shelf.last = number
      add(added, 'r' .. list[at] .. ' ' .. id, now_text .. list[at + 2])
      -- @guard redis-step-consumes-signal
      if takes ~= '' then
        shelf.untaken = string.gsub(shelf.untaken, ',' .. takes .. ',', ',', 1)
        taken[#taken + 1] = 's' .. takes .. ' ' .. id
      end
    end
  end
end

-- `digest`: of its key, if it has one.
function Shelves.signal(shelf, text, digest)
  shelf.signalled = shelf.signalled + 1
  shelf.untaken = shelf.untaken .. shelf.signalled .. ','
  add(added, 's' .. shelf.signalled .. ' ' .. shelf.id, now_text .. text)
  if not digest then return end
  add(added, 'n' .. shelf.signalled .. ' ' .. shelf.id, digest)
  add(added, 'k' .. digest .. ' ' .. shelf.id, '')
end

function Shelves.save()
  local fresh = {}
  for id, shelf in pairs(opened) do
    if shelf.is_new then add(fresh, next_look, id) end
    -- A damaged one stays so: were it taken for empty, steps would run again.
    if not shelf.is_damaged then add(added, 'h ' .. id, shelf.last .. ' ' .. shelf.signalled .. ' ' .. shelf.untaken .. shelf.awaits) end
  end
  write('HDEL', steps, taken)
  write('ZADD', stepped, fresh)
  write('HSET', steps, added)
  opened, added, taken = {}, {}, {}
end
