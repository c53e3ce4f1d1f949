--@include deduplication/free_keys
-- Removes up to `limit` expired throttle periods, and returns whether more have expired.
local function expire_throttles(limit)
  local expired = redis.call('ZRANGEBYSCORE', throttles, '-inf', now, 'LIMIT', 0, limit)
  write('HDEL', dedupe, expired)
  write('ZREM', throttles, expired)
  return #expired >= limit
end

-- Releases follow-ups whose owner was deleted by hand, because no script would ever finish that owner. It checks one
-- page of the jobs that wait with the score NEVER, which are at the end of `scheduled`. The page rotates with the time.
local function release_stranded()
  if redis.call('HEXISTS', meta, 'follow_ups') == 0 then return end
--@include lib/count_due
  local PAGE = 100
  local first_waiting_rank, ids, lost_owners = count_due(scheduled, NEVER - 1), {}, {}
  local pages = math.ceil((redis.call('ZCARD', scheduled) - first_waiting_rank) / PAGE)
  if pages == 0 then return end
  -- Maintenance runs at a fixed interval, so whole seconds could select the same pages forever.
  local page_start = first_waiting_rank + now_us % pages * PAGE
  for index, member in ipairs(redis.call('ZRANGE', scheduled, page_start, page_start + PAGE - 1)) do
    -- A member is `<sequence 14><priority>:<id>`.
    ids[index] = string.match(member, '^[^:]*:(.*)$') or ''
  end
  for _, field in ipairs(read('HMGET', dedupe, ids)) do
    local owner = field and string.match(redis.call('HGET', dedupe, field) or '', '^%S+')
    if owner then
      local is_deleted = redis.call('HEXISTS', defs, owner) == 0
      -- The finished states are C (completed), K (cancelled) and D (dead).
      local is_lost = is_deleted or string.find(redis.call('HGET', run, owner) or '', '^[CKD]')
      if is_lost then lost_owners[#lost_owners + 1] = owner end
    end
  end
  free_keys(lost_owners)
end
