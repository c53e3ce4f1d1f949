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
  local member = SequenceMember.first(Key.sequences, digest)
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

-- Takes distinct digests. Returns whether a job was released, and how many lost jobs were dropped.
local function advance_sequences(digests)
  local changes = { unscheduled = {}, scheduled = {}, ready = {}, runs = {}, lost_count = 0 }
  for _, digest in ipairs(digests) do
    advance_sequence(changes, digest)
  end
  batch_write('HSET', Key.runs, changes.runs)
  batch_write('ZREM', Key.scheduled, changes.unscheduled)
  batch_write('ZADD', Key.scheduled, changes.scheduled)
  batch_write('ZADD', Key.ready, changes.ready)
  return #changes.runs > 0, changes.lost_count
end

-- Ignores jobs that are in no sequence. Returns whether a job was released.
local function leave_sequences(ids)
  local members, digests, is_listed = {}, {}, {}
  for index, position in ipairs(batch_read('HMGET', Key.sequence_positions, ids)) do
    if position then
      local digest = SequenceMember.digest(position)
      members[#members + 1] = position .. ids[index]
      if not is_listed[digest] then digests[#digests + 1] = digest end
      is_listed[digest] = true
    end
  end
  if #members == 0 then return false end
  batch_write('ZREM', Key.sequences, members)
  batch_write('HDEL', Key.sequence_positions, ids)
  return advance_sequences(digests)
end
