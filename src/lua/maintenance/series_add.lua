-- Adds job counts to one time bucket of the dashboard's charts. A series is named after its queue and job type. Once
-- there are NAMES_MAX names, new ones are counted together under an empty queue and type.
--
--! keys: series_names series
--! args:
--!   ttl_ms  how long to retain the bucket
--! args per series:
--!   queue
--!   job_type
--!   counts  the numbers to add, separated by spaces
--! returns: the number of names in the bucket
--@include lib/now

local NAMES_MAX, RETENTION_MS = 1000, 8 * 24 * 3600 * 1000 -- 8 days

local function parse_numbers(text)
  local numbers = {}
  for number in string.gmatch(text or '', '%d+') do
    numbers[#numbers + 1] = tonumber(number)
  end
  return numbers
end

local cutoff = Format.integer(now - RETENTION_MS)
-- Remove at most 100 unused names per call, which keeps the script short.
local expired_names = redis.call('ZRANGEBYSCORE', Key.series_names, '-inf', cutoff, 'LIMIT', 0, 100)
if #expired_names > 0 then redis.call('ZREM', Key.series_names, unpack(expired_names)) end

for arg_index = args_read + 1, #ARGV, 3 do
  local queue, job_type, counts = unpack(ARGV, arg_index, arg_index + 2)
  local name = queue .. '\n' .. job_type
  if not redis.call('ZSCORE', Key.series_names, name) and redis.call('ZCARD', Key.series_names) >= NAMES_MAX then
    name = '\n'
  end
  local totals = parse_numbers(redis.call('HGET', Key.series, name))
  for index, number in ipairs(parse_numbers(counts)) do
    totals[index] = (totals[index] or 0) + number
  end
  for index, number in ipairs(totals) do
    totals[index] = Format.integer(number)
  end
  redis.call('HSET', Key.series, name, table.concat(totals, ' '))
  redis.call('ZADD', Key.series_names, Format.integer(now), name)
end
redis.call('PEXPIRE', Key.series_names, RETENTION_MS)
redis.call('PEXPIRE', Key.series, ttl_ms)
return redis.call('HLEN', Key.series)
