--! keys: series_names series
--! args: bucket_ms ...3
--! returns: the number of names in the bucket
-- Adds counts to a time bucket, per queue and job type. Once there are NAMES_MAX names, new ones are counted together
-- under an empty name.
--@include lib/now
local NAMES_MAX, RETENTION_MS = 1000, 691200000
local function numbers_of(text)
  local numbers = {}
  for number in string.gmatch(text or '', '%d+') do numbers[#numbers + 1] = tonumber(number) end
  return numbers
end
local cutoff = string.format('%.0f', now - RETENTION_MS)
local old = redis.call('ZRANGEBYSCORE', series_names, '-inf', cutoff, 'LIMIT', 0, 100)
if #old > 0 then redis.call('ZREM', series_names, unpack(old)) end
for at = args_read + 1, #ARGV, 3 do
  local name = ARGV[at] .. '\n' .. ARGV[at + 1]
  if not redis.call('ZSCORE', series_names, name) and redis.call('ZCARD', series_names) >= NAMES_MAX then name = '\n' end
  local sum = numbers_of(redis.call('HGET', series, name))
  for index, number in ipairs(numbers_of(ARGV[at + 2])) do sum[index] = (sum[index] or 0) + number end
  for index, number in ipairs(sum) do sum[index] = string.format('%.0f', number) end
  redis.call('HSET', series, name, table.concat(sum, ' '))
  redis.call('ZADD', series_names, string.format('%.0f', now), name)
end
redis.call('PEXPIRE', series_names, RETENTION_MS)
redis.call('PEXPIRE', series, bucket_ms)
return redis.call('HLEN', series)
