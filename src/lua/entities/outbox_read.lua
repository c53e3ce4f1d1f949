-- Reads the oldest jobs that wait in this queue's outbox for one target queue.
-- The outbox holds the jobs that completions have enqueued, until a client delivers them to their target queues. It is
-- a sorted set of `<target> <number> <job>`, so the jobs for one target form a range, oldest first.
--
--! keys: outbox
--! args:
--!   target
--!   limit      roughly the most jobs to return
--!   bytes_max  roughly the most bytes to return
--! returns:
--!   members   an `OutboxMember` per job, in order
--!   has_more  1 if a limit was reached
--! flags: no-writes

local JOBS_PER_READ = 10 -- a member contains the job's input, which can be large
local min, max = '[' .. target .. ' ', '(' .. target .. SortsAfter.SPACE
local members, bytes = {}, 0
while #members < tonumber(limit) and bytes < tonumber(bytes_max) do
  local page = redis.call('ZRANGEBYLEX', Key.outbox, min, max, 'LIMIT', #members, JOBS_PER_READ)
  for _, member in ipairs(page) do
    members[#members + 1], bytes = member, bytes + #member
  end
  if #page < JOBS_PER_READ then return { members, 0 } end
end
return { members, 1 }
