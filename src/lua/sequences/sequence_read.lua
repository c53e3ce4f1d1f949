-- Reads the unfinished jobs of one sequence. A sequence is the jobs that share a sequence key. They run one at a time,
-- in enqueue order.
-- The sorted set `Key.sequences` has a member `<digest of the key><job number><id>` per job, so a sequence is one
-- range. A job's position is its member without the id.
--
--! keys: sequences sequence_positions
--! args:
--!   sequence_key
--!   limit  the most ids to return
--!   id     the job for which to count `ahead`, or empty
--! returns:
--!   ids     the first jobs, in order
--!   length  the number of jobs
--!   ahead   the number of jobs before `id`, or nil if that job is not in this sequence
--! flags: no-writes

local digest = Digest.short(redis.sha1hex(sequence_key))
local min, max = '[' .. digest, '(' .. digest .. SortsAfter.DIGITS
local ids = {}
for index, member in ipairs(redis.call('ZRANGEBYLEX', Key.sequences, min, max, 'LIMIT', 0, limit)) do
  ids[index] = SequenceMember.id(member)
end
local position = redis.call('HGET', Key.sequence_positions, id)
local is_member = position and SequenceMember.digest(position) == digest
local ahead = is_member and redis.call('ZLEXCOUNT', Key.sequences, min, '(' .. SequenceMember.position(position))
return { ids, redis.call('ZLEXCOUNT', Key.sequences, min, max), ahead }
