-- Stores the progress, log lines, step checkpoints and live output of running jobs.
--
--! keys: definitions runs progress logs steps step_index
--! args:
--!   update_count  the number of updates
--! more args: the updates (see apply_updates.lua)
--! returns: an `AckCode` per update
--! flags: allow-oom

local apply_updates = require('jobs/ack/apply_updates')

local updates, updates_end, writes_steps = apply_updates.read(args_read, tonumber(update_count))
if #ARGV ~= updates_end then return redis.error_reply('HOLDFAST_ARGUMENTS job_update') end
-- Redis does not roll back a script that fails, so check the keys before the first write.
-- Every call reads `Key.runs` before it writes. A single update without steps also reads its log or definition first.
AssertType.hash(Key.progress)
if #updates > 1 or writes_steps then
  AssertType.hash(Key.definitions)
  AssertType.hash(Key.logs)
end
if writes_steps then
  require('lib/clock') -- sends TIME, which an ACL can deny
  AssertType.hash(Key.steps)
  AssertType.sorted_set(Key.step_index)
  require('lib/permissions').check(Key.definitions, { 'HSET', 'HDEL', 'ZADD', 'ZREM' })
end
return apply_updates.apply(updates)
