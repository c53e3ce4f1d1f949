--@include lib/now
--@include dependencies/parent_record
--@include dependencies/child_record
--@include streams/feed_finished
-- Wraps a script that finishes jobs in a queue with dependencies. The reply has four parts: the script's own reply, the
-- finished parents that have children to notify, 1 if the queue has no dependencies left, and 1 if feed events were
-- written.
local function run_wrapped()
--@script
end
local reply = run_wrapped()
if type(reply) == 'table' and reply.err then return reply end
feed_writer.write()
local is_over = not feed_writer.is_on and redis.call('EXISTS', parents, waits) == 0
if is_over then redis.call('HDEL', meta, 'linked') end
return { reply, finished_parents, is_over and 1 or 0, #feed_writer.buffer > 0 and 1 or 0 }
