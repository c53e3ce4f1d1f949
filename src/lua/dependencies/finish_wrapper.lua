--@include lib/now
--@include dependencies/parent_record
--@include dependencies/child_record
--@include streams/feed_finished
-- Wraps a script that finishes jobs in a queue with dependencies or with the feed. The reply has four parts: the
-- script's own reply, the finished parents that have children to notify, what the queue still has (0 dependencies,
-- 1 neither, 2 only the feed), and 1 if feed events were written.
local function run_wrapped()
--@script
end
local reply = run_wrapped()
if type(reply) == 'table' and reply.err then return reply end
feed_writer.write()
local remaining = redis.call('EXISTS', parents, waits) > 0 and 0 or feed_writer.is_on and 2 or 1
if remaining == 1 then redis.call('HDEL', meta, 'linked') end
return { reply, finished_parents, remaining, #feed_writer.buffer > 0 and 1 or 0 }
