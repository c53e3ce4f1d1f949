--! keys: defs run leases
--! args: lease_ms ...2
--! flags: allow-oom
--! returns: one letter per lease: r renewed, c renewed and cancellation requested, l lost, g gone
-- Extends the leases that are still held. The arguments are pairs of id and token.
--@include lib/now
--@include lib/batch
--@include jobs/lease/lease_token
local ids, renewed, letters = {}, {}, {}
local expires_at = string.format('%.0f', now + lease_ms)
for arg_index = args_read + 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[arg_index]
end
local run_texts = read('HMGET', run, ids)
for index, id in ipairs(ids) do
  local run_text, token = run_texts[index], ARGV[args_read + index * 2]
  -- @guard redis-renew-checks-token
  if run_text and holds_lease(run_text, token) then
    -- Byte 88 is the state X: running, with a cancellation request.
    letters[index] = string.byte(run_text, 1) == 88 and 'c' or 'r'
    add(renewed, expires_at, id)
  else
    letters[index] = (run_text or redis.call('HEXISTS', defs, id) == 1) and 'l' or 'g'
  end
end
write('ZADD', leases, renewed)
return table.concat(letters)
