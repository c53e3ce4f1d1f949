-- Removes jobs from their sequences, and releases (queues or schedules) the next job of each. A sequence is the jobs
-- that share a sequence key. They run one at a time, in enqueue order.
--
-- - number: a job's number in the enqueue order of its queue. The header of its definition calls it `sequence`.
-- - member: `<digest of the key><number><id>`. The sorted set `Key.sequences` has one per unfinished job.
-- - position: `<digest><number>`, by job id in `Key.sequence_positions`.
-- - head: the first job of a sequence, which is an ordinary job. The others are blocked: they are in `Key.scheduled`
--   with the score `Time.NEVER`, and their definitions have their real run times.
--
-- Example: jobs A (number 7) and B (number 9) have a key with the digest k. Their members are `k7A` and `k9B`.
--
-- The entry points are `leave`, for jobs that finish or are deleted, and `advance`, for repairs.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local job_record = require('lib/job_record')

-- A job is lost if it is still in its sequence although it was deleted by hand, is corrupt, or has finished without
-- leaving it. One call of `advance` drops this many, and maintenance the rest.
local LOST_JOBS_MAX = 300

-- `header` is nil for a deleted or corrupt job. A job with a lease is never lost, because its handler may still run.
local function is_lost(id, header)
  if redis.call('ZSCORE', Key.leases, id) then return false end
  if header and require('sequences/hold_sequence').is_holding(id) then return false end
  return not header or RunRecord.is_finished(redis.call('HGET', Key.runs, id) or '')
end

local function drop_lost(id, member)
  local number = Format.sequence(redis.call('ZSCORE', Key.waiting_index, id) or 0)
  redis.call('ZREM', Key.sequences, member)
  redis.call('HDEL', Key.sequence_positions, id)
  redis.call('ZREM', Key.waiting_index, id)
  if redis.call('HEXISTS', Key.definitions, id) == 0 then redis.call('HDEL', Key.runs, id) end
  -- The priority of a deleted job is unknown, so this finds only a job with the default priority.
  redis.call('ZREM', Key.scheduled, Delayed.member(number, Definition.DEFAULT_PRIORITY, id))
end

-- Collects the writes that release a blocked job. The job is already in the indexes of waiting jobs.
local function release_head(queue, changes, id, header, scheduled_member, was_moved)
  -- A job that has yielded keeps its attempts, its crashes and its token.
  local run = was_moved and job_record.parse_run(redis.call('HGET', Key.runs, id) or '')
  local has_yielded = run and run.token ~= ''
  -- A job without a delay is due even if the clock has gone back since its enqueue.
  local is_due = header.run_at == '' or header.run_at == header.created or tonumber(header.run_at) <= clock.now
  is_due = is_due or has_yielded
  if is_due then
    changes.unscheduled[#changes.unscheduled + 1] = scheduled_member
    -- The score is the negated priority. The usual 0 stays a string, which saves converting it twice.
    local score = header.priority == '0' and '0' or -header.priority
    bulk.add_pair(changes.ready, score, clock.now_text .. header.sequence .. id)
  else
    bulk.add_pair(changes.scheduled, header.run_at, scheduled_member)
  end
  local run_at = is_due and clock.now_text or header.run_at
  if has_yielded then
    run.updated, run.run_at = clock.now_text, run_at
    bulk.add_pair(changes.run_fields, id, job_record.format_run(run))
  else
    bulk.add_pair(changes.run_fields, id, RunRecord.unclaimed(header.sequence, clock.now_text, run_at))
  end
  if queue.move_feed then queue.move_feed.add_move(id, is_due and FeedState.QUEUED or FeedState.SCHEDULED) end
end

-- Releases the head of a sequence if it is blocked. If it is lost, drops it and tries the next job.
local function advance_sequence(queue, changes, digest)
  local min, max = '[' .. digest, '(' .. digest .. SortsAfter.DIGITS
  local member = redis.call('ZRANGEBYLEX', Key.sequences, min, max, 'LIMIT', '0', '1')[1]
  if not member then return end
  local id = SequenceMember.id(member)
  local header = job_record.parse_header(redis.call('HGET', Key.definitions, id) or '')
  local scheduled_member = header and job_record.delayed_member(id, header)
  -- @guard redis-releases-only-blocked-head
  if header and redis.call('ZSCORE', Key.scheduled, scheduled_member) == Time.NEVER then
    release_head(queue, changes, id, header, scheduled_member, SequenceMember.countdown(member))
  elseif changes.lost_count < LOST_JOBS_MAX and is_lost(id, header) then
    changes.lost_count = changes.lost_count + 1
    drop_lost(id, member)
    return advance_sequence(queue, changes, digest)
  end
end

-- Advances each of these sequences once. Returns whether a job was released, and how many lost jobs were dropped.
local function advance(queue, digests_or_positions)
  local changes = { unscheduled = {}, scheduled = {}, ready = {}, run_fields = {}, lost_count = 0 }
  local is_advanced = {}
  for _, digest_or_position in ipairs(digests_or_positions) do
    local digest = SequenceMember.digest(digest_or_position)
    if not is_advanced[digest] then advance_sequence(queue, changes, digest) end
    is_advanced[digest] = true
  end
  bulk.write('HSET', Key.runs, changes.run_fields)
  bulk.write('ZREM', Key.scheduled, changes.unscheduled)
  bulk.write('ZADD', Key.scheduled, changes.scheduled)
  bulk.write('ZADD', Key.ready, changes.ready)
  return #changes.run_fields > 0, changes.lost_count
end

-- Removes these jobs from their sequences, if they have any, and returns whether a job was released.
local function leave(queue, ids)
  local members, positions, count = {}, {}, 0
  for index, position in ipairs(bulk.read('HMGET', Key.sequence_positions, ids)) do
    if position then
      count = count + 1
      members[count], positions[count] = SequenceMember.position(position) .. ids[index], position
    end
  end
  if count == 0 then return false end
  bulk.write('ZREM', Key.sequences, members)
  bulk.write('HDEL', Key.sequence_positions, ids)
  local has_released = advance(queue, positions)
  return has_released
end

return { LOST_JOBS_MAX = LOST_JOBS_MAX, advance = advance, leave = leave }
