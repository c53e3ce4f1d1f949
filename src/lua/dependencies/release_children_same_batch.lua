--@include dependencies/release_child
-- Jobs that were stored together with all that they wait for, of which each has the ids of the others in its own record.

-- Starts jobs that wait for nobody any more, each by what `found` has of it: its text in `waits`, and its sequence.
local function release_all(ids, found)
--@if topic
  for _, id in ipairs(ids) do release_waiting(id, found[id].text) end
--@else
  local runs, entries = {}, {}
  for _, id in ipairs(ids) do
    local text, sequence = found[id].text, found[id].sequence
    local _, _, _, priority, delay, run_at = string.match(text, WAITS)
    if delay ~= '0' or run_at ~= '-' then release_waiting(id, text)
    elseif redis.call('ZREM', scheduled, sequence .. priority .. ':' .. id) == 1 then
      add(runs, id, run_text(first_run({ sequence = sequence, run_at = now_text })))
      add(entries, -priority, now_text .. sequence .. id)
      if move_feed then move_feed.add_move(id, 'Q') end
    end
  end
  write('HSET', run, runs)
  write('ZADD', ready, entries)
--@end
end

-- What the records of these say that wait, by id.
local function waiting_together(ids)
  local found = {}
  for index, text in ipairs(read('HMGET', waits, ids)) do
    local sequence, near = string.match(text or '', TOGETHER)
    if near then found[ids[index]] = { text = text, sequence = sequence, near = near } end
  end
  return found
end

-- Those of its parents that are only kept for it; nothing while it waits for one of them. `ended` has those that have just completed.
local function kept_for(child, ended, texts, is_kept)
  local kept = ''
  for parent in string.gmatch(child.near, '%S+') do
    local text = texts[parent] or ''
    -- @guard redis-child-waits-for-all-parents
    if not ended[parent] and not string.find(text, '^C') then return end
    if ended[parent] and not is_kept or string.find(text, '^C%l*t') then kept = kept .. ' ' .. parent end
  end
  return kept
end

-- Starts those of `found` of which the last parent has completed.
local function release_together(found, ended, is_kept)
  local others, texts, records, free, done, of_lane = {}, {}, {}, {}, {}, lane .. '/'
  for _, child in pairs(found) do
    local before = #others
    for id in string.gmatch(child.near, '%S+') do
      if not ended[id] then others[#others + 1] = id end
    end
    if #others == before then child.kept = is_kept and '' or ' ' .. child.near end
  end
  for index, text in ipairs(read('HMGET', parents, others)) do texts[others[index]] = text end
  for id, child in pairs(found) do
    local kept = child.kept or kept_for(child, ended, texts, is_kept)
    if kept then free[#free + 1] = id end
    -- It stays among those that ask, so that what it takes with it at its end is not forgotten.
    if kept == '' then done[#done + 1] = id elseif kept then add(records, id, of_lane .. id .. kept) end
  end
  if #free == 0 then return end
  release_all(free, found)
  write('HSET', released, records)
  write('HDEL', waits, free)
  write('ZREM', questions, done)
  has_later, has_ready = true, true
end
