-- Passes a deduplication key on when one of its two holders leaves. The holders are:
-- - the owner, which is the job that took the key first.
-- - the follow-up, a debounced job that waits for the owner to finish. It is in `Key.scheduled` with the score
--   `Time.NEVER`, and its definition has its real run time.
--@include jobs/waiting/add_waiting deduplication/key_holders

-- Adds `change` to the queue's number of follow-ups, by which the statistics tell them from scheduled jobs.
local function count_follow_ups(change)
  local count = (tonumber(redis.call('HGET', Key.meta, Meta.FOLLOW_UP_COUNT)) or 0) + change
  if count > 0 then
    redis.call('HSET', Key.meta, Meta.FOLLOW_UP_COUNT, count)
  else
    redis.call('HDEL', Key.meta, Meta.FOLLOW_UP_COUNT)
  end
end

-- Queues or schedules a follow-up. Returns false if it no longer waits, because it was deleted by hand or is corrupt.
local function release_follow_up(id)
  local header = parse_header(redis.call('HGET', Key.definitions, id) or '')
  if not header or redis.call('ZREM', Key.scheduled, delayed_member(id, header)) == 0 then return false end
  local run = first_run(header)
  local run_at = tonumber(run.run_at)
  redis.call('HSET', Key.runs, id, format_run(run))
  if run_at > now then
    add_delayed(Key.scheduled, id, header, run_at)
  else
    add_ready(id, header, run_at)
  end
  return true
end

-- Removes one of the two jobs from a key that has a follow-up. If the owner leaves, the follow-up becomes the owner.
-- Returns the remaining holders (nil if the key is free), and whether the follow-up was released.
-- The hash `Key.dedupe` maps each holder's id to `field`, and `field` to the holders.
local function leave_shared_key(field, holders, id)
  local follow_up, is_owner = holders.follow_up, holders.owner == id
  count_follow_ups(-1)
  holders.follow_up = ''
  if is_owner then
    holders.owner, holders.kind = follow_up, RuleKind.DEBOUNCE
    local is_released = release_follow_up(follow_up)
    if not is_released then
      redis.call('HDEL', Key.dedupe, id, follow_up, field)
      return nil, false
    end
  end
  redis.call('HDEL', Key.dedupe, id)
  redis.call('HSET', Key.dedupe, field, format_holders(holders))
  return holders, is_owner -- the follow-up was released exactly if the owner left
end
