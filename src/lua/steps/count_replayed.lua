-- Counts the dead letters that were replayed. They have the score `Time.NEVER` in `Key.step_index`. Deleting the
-- job removes or resets that entry, so the count is never too high, as a separate counter could be.

local count_due = require('lib/count_due')

local function count(meta, step_index, closed_step_index)
  -- While a move has closed the queue, its counter is negative and its index has another key (see move_slot.lua).
  local is_closed = (tonumber(redis.call('HGET', meta, Meta.SEQUENCE)) or 0) < 0
  local set = is_closed and closed_step_index or step_index
  local size = redis.call('ZCARD', set)
  return size > 0 and size - count_due.count(set, Time.NEVER - 1) or 0
end

return { count = count }
