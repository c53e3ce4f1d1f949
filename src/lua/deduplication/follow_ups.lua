--@include lib/never
--@include jobs/waiting/place_job
--@include jobs/waiting/first_run
--@include deduplication/key_holders
-- A follow-up waits in `scheduled` with the score NEVER, like a job that waits for parents. Its definition has its real
-- run time. `follow_ups` in `meta` counts them for the statistics.
local function count_follow_ups(change)
  local count = (tonumber(redis.call('HGET', meta, 'follow_ups')) or 0) + change
  if count > 0 then
    redis.call('HSET', meta, 'follow_ups', count)
  else
    redis.call('HDEL', meta, 'follow_ups')
  end
end

-- Returns false if the follow-up no longer waits, because it was deleted by hand or is corrupt.
local function release_follow_up(id)
  local header = parse_header(redis.call('HGET', defs, id) or '')
  if not header or redis.call('ZREM', scheduled, delayed_member(id, header)) == 0 then return false end
  local job = first_run(header)
  local run_at = tonumber(job.run_at)
  redis.call('HSET', run, id, format_run(job))
  if run_at > now then
    place_delayed(scheduled, id, header, run_at)
  else
    place_ready(id, header, run_at)
  end
  return true
end

-- Removes one of the two jobs from a key that has a follow-up. If the owner leaves, the follow-up becomes the owner.
-- Returns the remaining holders (nil if the key is free), and whether the follow-up was released.
local function leave_shared_key(field, holders, id)
  local follow_up, is_owner = holders.follow_up, holders.owner == id
  count_follow_ups(-1)
  holders.follow_up = ''
  if is_owner then
    holders.owner, holders.kind = follow_up, KIND_DEBOUNCE
    local is_released = release_follow_up(follow_up)
    if not is_released then
      redis.call('HDEL', dedupe, id, follow_up, field)
      return nil, false
    end
  end
  redis.call('HDEL', dedupe, id)
  redis.call('HSET', dedupe, field, format_holders(holders))
  return holders, is_owner
end
