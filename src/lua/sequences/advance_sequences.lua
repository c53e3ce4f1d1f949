-- Removes jobs from their sequences, and releases the next job of each.
--
-- `Key.sequences` sorts the unfinished jobs by the digest of their sequence key, and then in enqueue order. The first
-- job of a sequence, its head, is an ordinary job. The others are blocked like the follow-up of a debounced job: they
-- are in `Key.scheduled` with the score `Time.NEVER`, and their definitions have their real run times.
--@include lib/now lib/batch lib/job_record lib/move_hook

-- The most lost jobs that one batch drops. Maintenance drops the rest.
local LOST_JOBS_MAX = 300

-- A job is lost if it was deleted by hand, is corrupt, or was finished by a release that does not know sequences. While
-- it has a lease, its handler may still be running.
local function is_lost(id, header)
  if redis.call('ZSCORE', Key.leases, id) then return false end
  return not header or RunRecord.is_finished(redis.call('HGET', Key.runs, id) or '')
end

local function drop_lost(id, member)
  redis.call('ZREM', Key.sequences, member)
  redis.call('HDEL', Key.sequence_positions, id)
  redis.call('ZREM', Key.waiting_index, id)
  if redis.call('HEXISTS', Key.definitions, id) == 0 then redis.call('HDEL', Key.runs, id) end
  -- The priority of a deleted job is unknown, so this finds only a job with the default priority.
  redis.call('ZREM', Key.scheduled, Delayed.member(SequenceMember.number(member), '0', id))
end

-- Collects the writes that release a blocked job. The job is already in the indexes of waiting jobs.
local function release_head(changes, id, header, scheduled_member)
  local is_due = header.run_at == '' or tonumber(header.run_at) <= now
  if is_due then
    changes.unscheduled[#changes.unscheduled + 1] = scheduled_member
    add_pair(changes.ready, header.priority == '0' and '0' or -header.priority, now_text .. header.sequence .. id)
  else
    add_pair(changes.scheduled, header.run_at, scheduled_member)
  end
  local run_at = is_due and now_text or header.run_at
  add_pair(changes.runs, id, RunRecord.unclaimed(header.sequence, now_text, run_at))
  if move_feed then move_feed.add_move(id, is_due and FeedState.QUEUED or FeedState.SCHEDULED) end
end

-- Releases the first job of a sequence if it is blocked.
local function advance_sequence(changes, digest)
  local min, max = '[' .. digest, '(' .. digest .. SortsAfter.DIGITS
  local member = redis.call('ZRANGEBYLEX', Key.sequences, min, max, 'LIMIT', '0', '1')[1]
  if not member then return end
  local id = SequenceMember.id(member)
  local header = parse_header(redis.call('HGET', Key.definitions, id) or '')
  local scheduled_member = header and delayed_member(id, header)
  -- @guard redis-releases-only-blocked-head
  if header and redis.call('ZSCORE', Key.scheduled, scheduled_member) == Time.NEVER then
    release_head(changes, id, header, scheduled_member)
  elseif changes.lost_count < LOST_JOBS_MAX and is_lost(id, header) then
    changes.lost_count = changes.lost_count + 1
    drop_lost(id, member)
    return advance_sequence(changes, digest)
  end
end

-- Takes a list of texts that start with a digest. Returns whether a job was released, and how many lost jobs were
-- dropped.
local function advance_sequences(positions)
  local changes = { unscheduled = {}, scheduled = {}, ready = {}, runs = {}, lost_count = 0 }
  local is_advanced = {}
  for _, position in ipairs(positions) do
    local digest = SequenceMember.digest(position)
    if not is_advanced[digest] then advance_sequence(changes, digest) end
    is_advanced[digest] = true
  end
  batch_write('HSET', Key.runs, changes.runs)
  batch_write('ZREM', Key.scheduled, changes.unscheduled)
  batch_write('ZADD', Key.scheduled, changes.scheduled)
  batch_write('ZADD', Key.ready, changes.ready)
  return #changes.runs > 0, changes.lost_count
end

-- The fast path for completed heads, which sends no command per job: it releases the next job that each
-- `SequencePosition` names. Returns the positions for which that is not possible.
local function release_next_jobs(positions)
  local ids, numbers, scheduled_members = {}, {}, {}
  for index = 1, #positions do
    ids[index] = SequencePosition.next_id(positions[index])
  end
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, ids)) do
    -- A job with a run record was edited or has finished.
    local number = not run_record and ids[index] ~= '' and SequencePosition.next_number(positions[index])
    if number then scheduled_members[#scheduled_members + 1] = Delayed.member(number, '0', ids[index]) end
    numbers[index] = number
  end
  if #scheduled_members == 0 then return positions end
  local is_any_deleted = redis.call('ZREM', Key.scheduled, unpack(scheduled_members)) < #scheduled_members

  local runs, ready, remaining, length = {}, {}, {}, 0
  for index = 1, #ids do
    local id, number = ids[index], numbers[index]
    local is_deleted = is_any_deleted and Definition.sequence(redis.call('HGET', Key.definitions, id) or '') ~= number
    if number and not is_deleted then
      length = length + 2
      runs[length - 1], runs[length] = id, RunRecord.unclaimed(number, now_text, now_text)
      ready[length - 1], ready[length] = '0', now_text .. number .. id
      if move_feed then move_feed.add_move(id, FeedState.QUEUED) end
    else
      remaining[#remaining + 1] = positions[index]
    end
  end
  batch_write('HSET', Key.runs, runs)
  batch_write('ZADD', Key.ready, ready)
  return remaining
end

-- Ignores jobs that are in no sequence. Only a head can run, so completed jobs are known to be heads. Returns whether a
-- job was released.
local function leave_sequences(ids, are_completed)
  local members, positions, count = {}, {}, 0
  for index, position in ipairs(batch_read('HMGET', Key.sequence_positions, ids)) do
    if position then
      count = count + 1
      members[count], positions[count] = SequenceMember.position(position) .. ids[index], position
    end
  end
  if count == 0 then return false end
  batch_write('ZREM', Key.sequences, members)
  batch_write('HDEL', Key.sequence_positions, ids)
  local remaining = are_completed and release_next_jobs(positions) or positions
  return advance_sequences(remaining) or #remaining < count
end
