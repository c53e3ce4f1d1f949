--@include lib/now
--@include dependencies/parent_record
--@include dependencies/child_record
--@include streams/feed_finished
-- Around a script that runs where jobs have links: behind its answer stand the parents that it has ended and that have children to tell,
-- whether no links are left, and whether the feed was told of something.
local function run_linked()
--@script
end
local answer = run_linked()
if type(answer) == 'table' and answer.err then return answer end
fed.write()
local is_over = not fed.is_on and redis.call('EXISTS', parents, waits) == 0
if is_over then redis.call('HDEL', meta, 'linked') end
return { answer, ended_parents, is_over and 1 or 0, #fed.told > 0 and 1 or 0 }
