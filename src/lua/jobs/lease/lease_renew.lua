-- Extends the leases whose tokens are still valid.
--
--! keys: definitions runs leases
--! args:
--!   lease_ms  the new duration, counted from now
--! args per lease:
--!   id
--!   token  the fencing token from the claim
--! returns: a `RenewCode` per lease
--! flags: allow-oom
--@include lib/now lib/batch jobs/lease/lease_token

local ids, renewed, codes = {}, {}, {}
local expires_at = Format.integer(now + lease_ms)
for arg_index = args_read + 1, #ARGV, 2 do
  ids[#ids + 1] = ARGV[arg_index]
end
local run_records = batch_read('HMGET', Key.runs, ids)
for index, id in ipairs(ids) do
  local run_record, token = run_records[index], ARGV[args_read + index * 2]
  -- @guard redis-renew-checks-token
  if run_record and holds_lease(run_record, token) then
    codes[index] = string.byte(run_record, 1) == RunRecord.CANCELLING_BYTE and RenewCode.CANCEL_REQUESTED
      or RenewCode.RENEWED
    add_pair(renewed, expires_at, id)
  else
    codes[index] = (run_record or redis.call('HEXISTS', Key.definitions, id) == 1) and RenewCode.LEASE_LOST
      or RenewCode.GONE
  end
end
batch_write('ZADD', Key.leases, renewed)
return table.concat(codes)
