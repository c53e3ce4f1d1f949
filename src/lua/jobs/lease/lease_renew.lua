--! keys: defs run leases
--! args: lease_ms ...2
--! flags: allow-oom
--! returns: one letter per lease: r renewed, c renewed and cancellation requested, l lost, g gone
-- Extends the leases that are still held. The arguments are pairs of id and token.
--@include lib/now
--@include lib/batch
--@include jobs/lease/lease_token
local ids, renewed, letters = {}, {}, {}
local expires = string.format('%.0f', now + lease_ms)
for at = args_read + 1, #ARGV, 2 do ids[#ids + 1] = ARGV[at] end
local texts = read('HMGET', run, ids)
for index, id in ipairs(ids) do
  local text, token = texts[index], ARGV[args_read + index * 2]
  -- @guard redis-renew-checks-token
  if text and holds_lease(text, token) then
    letters[index] = string.byte(text, 1) == 88 and 'c' or 'r'
    add(renewed, expires, id)
  else
    letters[index] = (text or redis.call('HEXISTS', defs, id) == 1) and 'l' or 'g'
  end
end
write('ZADD', leases, renewed)
return table.concat(letters)
