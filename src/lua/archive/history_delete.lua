-- Deletes completed jobs before the end of their retention. A job's idempotency key stays, with its entry in
-- `Key.job_expiry`, so that the key deduplicates until maintenance frees it at the usual time.
--
--! keys: JOB_KEYS
--! args per job:
--!   id
--!   expiry  as history_oldest.lua has returned it. It tells the job from a later job with the same id
--! returns:
--!   deleted     the number of jobs deleted
--!   remaining   how many of the jobs are still in `Key.job_expiry`, as a parent or for an idempotency key
--! flags: allow-oom

local bulk = require('lib/bulk')
local finishing = require('lib/finishing')
local permissions = require('lib/permissions')
local finish = require('jobs/ack/finish')

local queue = finishing.open_queue()
permissions.check(Key.meta, permissions.MOVE_COMMANDS)

local ids, keyed_ids, keys, expiries, skipped_count = {}, {}, {}, {}, 0
for id, expiry in bulk.each_pair(ARGV) do
  local is_needed = Variant.DEPENDENCIES and redis.call('HEXISTS', Key.parents, id) == 1
  local is_same_job = redis.call('ZSCORE', Key.job_expiry, id) == expiry and redis.call('ZSCORE', Key.completed, id)
  if is_same_job and is_needed then
    skipped_count = skipped_count + 1
  elseif is_same_job then
    table.insert(ids, id)
    local key = redis.call('HGET', Key.idempotency_keys, id)
    if key then
      table.insert(keyed_ids, id)
      bulk.add_pair(keys, id, key)
      bulk.add_pair(expiries, expiry, id)
    end
  end
end

-- The deletion frees only the keys that it finds in this hash.
bulk.write('HDEL', Key.idempotency_keys, keyed_ids)
if #ids > 0 then finish.remove_finished(queue, ids) end
bulk.write('HSET', Key.idempotency_keys, keys)
bulk.write('ZADD', Key.job_expiry, expiries)
return finishing.reply({ #ids, #keyed_ids + skipped_count })
