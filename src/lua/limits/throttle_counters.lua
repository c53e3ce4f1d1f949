-- Writes what limits record in `Key.meta`: token buckets, and how often each limit has throttled the queue.
--@include limits/token_bucket

-- A token bucket's debt is its used tokens, multiplied by the period in milliseconds.
local function format_bucket(debt)
  return Format.integer(debt) .. ' ' .. now_text
end

-- Adds to the counter of the limit with this `ThrottleCode`. A counter is `<count> <first time> <last time>`.
local function count_throttled(code, count)
  local field = Meta.THROTTLED_PREFIX .. code
  local previous_count, first_time = string.match(redis.call('HGET', Key.meta, field) or '', '^(%d+) (%d+) %d+$')
  local total = Format.integer((previous_count or 0) + count)
  redis.call('HSET', Key.meta, field, total .. ' ' .. (first_time or now_text) .. ' ' .. now_text)
end
