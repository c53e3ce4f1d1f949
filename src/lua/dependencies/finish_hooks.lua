--@include dependencies/resolve_by_replay
-- As finish.lua, where jobs have links: whoever has children noted under it is remembered as it ends, and kept.

-- Jobs that end wait for nobody any more.
local function drop_waits(ids)
  if redis.call('EXISTS', waits) == 0 then return end
  for index, text in ipairs(read('HMGET', waits, ids)) do
    local id = ids[index]
    if text then
      spread_waiting(id, text)
      redis.call('HDEL', waits, id)
      redis.call('ZREM', questions, id)
      write('ZREM', open_parents, open_parents_of(id, CHUNK))
    end
  end
end

-- Without one of them, which has ended: nothing when it was the last.
local function without_child(id, parent, child)
  if parent.near ~= '' then
    local left = {}
    for near in string.gmatch(parent.near, '%S+') do
      if near ~= child then left[#left + 1] = near end
    end
    parent.near = table.concat(left, ' ')
    return parent.near ~= ''
  end
  local name = lane .. '/' .. child
  redis.call('ZREM', children, id .. ' a' .. name, id .. ' b' .. name, id .. ' c' .. name)
  return #noted_under(id, 'a', 'd', 1) > 0
end

-- Jobs that end take the parents with them that were only kept for them. Those of other lanes go when somebody asks for the states of their children.
local function free_parents(ids)
  if redis.call('EXISTS', released) == 0 then return end
  local near, child_of, ended = {}, {}, {}
  for index, text in ipairs(read('HMGET', released, ids)) do
    if text then ended[#ended + 1] = ids[index] end
    for id in string.gmatch(text or '', ' (%S+)') do
      near[#near + 1] = id
      child_of[#near] = ids[index]
    end
  end
  if #ended == 0 then return end
  write('HDEL', released, ended)
  write('ZREM', questions, ended)
  local known, records, free = {}, {}, {}
  for index, text in ipairs(read('HMGET', parents, near)) do
    local id, child = near[index], child_of[index]
    -- Nearly all have no other one.
    local parent = text ~= 'Cnt 0  ' .. child and (known[id] or parent_of(text))
    if parent and without_child(id, parent, child) then
      known[id] = parent
    else
      known[id] = nil
      free[#free + 1] = id
    end
  end
  for id, parent in pairs(known) do
    if parent.near ~= '' then add(records, id, parent_text(parent)) end
  end
  write('HSET', parents, records)
  write('HDEL', parents, free)
  for _, set in ipairs({ untold, leaving }) do write('ZREM', set, free) end
  if #free == 0 then return end
  unindex_finished(free)
  delete_records(free)
end

-- Whether others wait for it.
local function end_parent(id, text, state)
  local parent = parent_of(text)
  if state == 'C' and parent.replayed ~= '' then make_good(parent.replayed, id) end
  if not has_mark(parent, 'n') then
    redis.call('HDEL', parents, id)
    return false
  end
  spread(id, parent)
  parent.state, parent.replayed = state, ''
  has_to_tell(id, parent)
  return true
end

-- By hand, or with nothing noted under it. One that had not ended counts as cancelled.
local function before_jobs_deleted(ids)
  tell_all(ids, 'K')
  for index, text in ipairs(read('HMGET', parents, ids)) do
    local id, parent = ids[index], parent_of(text)
    if text and has_mark(parent, 'n') then
      -- Those that wait for it would find nothing any more.
      spread_family(id, parent)
      mark(parent, 'x')
      if parent.state == '-' then parent.state = 'K' end
      redis.call('ZREM', leaving, id)
      has_to_tell(id, parent)
    elseif text then
      redis.call('HDEL', parents, id)
    end
  end
  drop_waits(ids)
  free_parents(ids)
end

local function before_job_finished(id, job, ending)
  tell_end(id, ending.state, job.attempts, ending.code)
  local text = redis.call('HGET', parents, id)
  drop_waits({ id })
  if text and end_parent(id, text, ending.state) and ending.keep_ms == '0' then
    ending.keep_ms = ''
    hold(id, 't')
  end
end
