--! keys: series_names series
--! args: bucket_ms ...3
--! returns: the number of names in the bucket
-- Adds counts to a time bucket, per queue and job type. Once there are NAMES_MAX names, new ones are counted together
-- under an empty name. Each entry has three arguments: queue, job type, and the counts separated by spaces.
--@include lib/now
local NAMES_MAX, RETENTION_MS = 1000, 8 * 24 * 3600 * 1000
local function parse_numbers(text)
  local numbers = {}
  for number in string.gmatch(text or '', '%d+') do
    numbers[#numbers + 1] = tonumber(number)
  end
  return numbers
end
local cutoff = string.format('%.0f', now - RETENTION_MS)
local expired_names = redis.call('ZRANGEBYSCORE', series_names, '-inf', cutoff, 'LIMIT', 0, 100)
if #expired_names > 0 then redis.call('ZREM', series_names, unpack(expired_names)) end
for arg_index = args_read + 1, #ARGV, 3 do
  local name = ARGV[arg_index] .. '\n' .. ARGV[arg_index + 1]
  if not redis.call('ZSCORE', series_names, name) and redis.call('ZCARD', series_names) >= NAMES_MAX then
    name = '\n'
  end
  local totals = parse_numbers(redis.call('HGET', series, name))
  for index, number in ipairs(parse_numbers(ARGV[arg_index + 2])) do
    totals[index] = (totals[index] or 0) + number
  end
  for index, number in ipairs(totals) do
    totals[index] = string.format('%.0f', number)
  end
  redis.call('HSET', series, name, table.concat(totals, ' '))
  redis.call('ZADD', series_names, string.format('%.0f', now), name)
end
redis.call('PEXPIRE', series_names, RETENTION_MS)
redis.call('PEXPIRE', series, bucket_ms)
return redis.call('HLEN', series)
