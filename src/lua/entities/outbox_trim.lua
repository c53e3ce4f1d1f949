-- Removes delivered jobs from this queue's outbox. It selects them by number, so a late call removes no newer job.
-- The outbox holds the jobs that completions have enqueued, until a client delivers them to their target queues. It is
-- a sorted set of `<target> <number> <job>`, so the jobs for one target form a range, oldest first.
--
--! keys: outbox
--! args:
--!   target       the queue that has received the jobs
--!   last_number  the number of the last delivered job
--! returns: the number of jobs removed
--! flags: allow-oom

-- The ACL rules of existing deployments may deny ZREMRANGEBYLEX, so remove the range by rank. The rank of a bound is
-- the number of members before it.
local delivered_end = '(' .. OutboxMember.prefix(target, last_number) .. SortsAfter.SPACE
local first_rank = redis.call('ZLEXCOUNT', Key.outbox, '-', '(' .. target .. ' ')
local end_rank = redis.call('ZLEXCOUNT', Key.outbox, '-', delivered_end)
if end_rank == first_rank then return 0 end
return redis.call('ZREMRANGEBYRANK', Key.outbox, first_rank, end_rank - 1)
