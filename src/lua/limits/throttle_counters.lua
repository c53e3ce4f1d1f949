--@include limits/token_bucket
local function format_bucket(debt)
  return string.format('%.0f', debt) .. ' ' .. now_text
end

-- Counts jobs or claims that a limit throttled. `held_<letter>` in `meta` is `<count> <first time> <last time>`.
local function count_throttled(letter, count)
  local field = 'held_' .. letter
  local previous_count, first_time = string.match(redis.call('HGET', meta, field) or '', '^(%d+) (%d+) %d+$')
  local total = string.format('%.0f', (previous_count or 0) + count)
  redis.call('HSET', meta, field, total .. ' ' .. (first_time or now_text) .. ' ' .. now_text)
end
