-- Removes delivered jobs from this queue's outbox. It selects them by number, so a late call removes no newer job.
--
--! keys: outbox
--! args:
--!   target       the queue that has received the jobs
--!   last_number  the number of the last delivered job
--! returns: the number of jobs removed
--! flags: allow-oom

-- Ranks take the place of ZREMRANGEBYLEX, which existing ACL users may not run.
local delivered_end = '(' .. OutboxMember.prefix(target, last_number) .. SortsAfter.SPACE
local first_rank = redis.call('ZLEXCOUNT', Key.outbox, '-', '(' .. target .. ' ')
local end_rank = redis.call('ZLEXCOUNT', Key.outbox, '-', delivered_end)
if end_rank == first_rank then return 0 end
return redis.call('ZREMRANGEBYRANK', Key.outbox, first_rank, end_rank - 1)
