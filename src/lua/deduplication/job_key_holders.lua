--! keys: defs run dedupe
--! args: shared_field throttle_field
--! flags: no-writes
--! returns: the ids of the owner, the follow-up and the job with an open throttle period, as far as they exist
-- Reads the jobs that hold a deduplication key.
--@include lib/now
--@include deduplication/key_holders
local records, ids = redis.call('HMGET', dedupe, shared_field, throttle_field), {}
local holders = parse_holders(records[1])
for _, id in ipairs(holders and { holders.owner, holders.follow_up } or {}) do
  if id ~= '' and is_unfinished(id) then ids[#ids + 1] = id end
end
ids[#ids + 1] = throttled_by(records[2])
return ids
