--@include limits/keys/key_pick
-- Picks jobs in the order of the queue, and skips the keys that cannot start a job. It merges three sorted sources: the
-- front of `fifo` and `ready`, the heads in `key_order`, and the parked jobs of the keys whose head it has passed.

-- Inserts a key into `open`, which is sorted so that the key with the earliest job is last.
local function reopen(open, each)
  local member = can_start(each) and peek(each, 2)
  if not member then return end
  each.order = string.sub(member, 41)
  local low, high = 1, #open + 1
  while low < high do
    local middle = math.floor((low + high) / 2)
    if open[middle].order > each.order then low = middle + 1 else high = middle end
  end
  table.insert(open, low, each)
end

-- Reads up to `size` runnable jobs, each with its order and key.
local function read_window(size, removed)
  local entries, scores, fifo_taken, all_taken = first_waiting(size, removed)
  local ids, window, default_rank = {}, { fifo_taken = fifo_taken, all_taken = all_taken }, rank_of(0)
  for index, entry in ipairs(entries) do ids[index] = string.sub(entry, 28) end
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    local rank = scores[index] and rank_of(scores[index]) or default_rank
    window[index] = { order = rank .. entries[index], key = key or '', is_fresh = not scores[index] }
  end
  window.has_more = #entries < redis.call('LLEN', fifo) - removed + redis.call('ZCARD', ready)
  return window
end

-- Notes how the first `count` jobs of the window leave `ready` and `fifo`, in the form that `lease_jobs` takes.
local function consume_window(pick, window, count)
  local fresh = 0
  for index = 1, count do fresh = fresh + (window[index].is_fresh and 1 or 0) end
  local from_fifo = count == #window and window.all_taken[2] or window.fifo_taken[count] or count
  pick.taken, pick.skipped = { count - fresh, from_fifo }, from_fifo - fresh
end

-- Reads up to `size` jobs and keys. While keys are still being indexed, only parked jobs are picked, because a job from
-- the window could overtake a parked job of its key. Returns a function that parks jobs and writes the new heads.
local function pick_ordered(policy, pick, size, removed)
  local window = policy.is_indexing and { fifo_taken = {}, all_taken = { 0, 0 } } or read_window(size, removed)
  local members, names = redis.call('ZRANGEBYSCORE', key_order, HEAD, HEAD, 'LIMIT', 0, size), {}
  for index, member in ipairs(members) do names[index] = string.sub(member, 38) end
  for _, job in ipairs(window) do names[#names + 1] = job.key end
  local key_named, open, passed, moved, parking, index_members, w, h = load_keys(policy, names), {}, {}, {}, {}, {}, 1, 1

  local function touch(each)
    if each.digest then return end
    moved[#moved + 1], each.digest = each, redis.sha1hex(each.key)
  end

  local function pass_head(each, member)
    -- A key at its concurrency limit keeps its head, so that the next claim checks it again.
    local stays = not each.is_seen and not blocked_until(each) and is_full(each)
    if not stays then
      passed[#passed + 1] = member
      touch(each)
      if not each.is_seen then reopen(open, each) end
    end
    each.is_seen = true
  end

  local function pass_job(each, job)
    local is_free = can_start(each)
    if is_free and (not types or is_handled(pick, each, job.order)) then
      return take(pick, each, string.sub(job.order, 11), not job.is_fresh or nil)
    end
    if job.is_fresh then add(index_members, string.match(string.sub(job.order, 24, 37), '^%d+$') or '0', string.sub(job.order, 38)) end
    if is_free then return end
    touch(each)
    add(parking, '0', each.digest .. job.order)
  end

  while pick.count < pick.allowed and not pick.is_truncated do
    local job, head, each = window[w], members[h], open[#open]
    local head_order = head and string.sub(head, 1, 37)
    if (not job and window.has_more) or (not head and #members >= size) then
      pick.is_truncated = true
    elseif head and (not job or head_order < job.order) and (not each or head_order < each.order) then
      pass_head(key_named(names[h]), head)
      h = h + 1
    elseif each and (not job or each.order < job.order) then
      open[#open] = nil
      if can_start(each) then take_parked(pick, each, peek(each, 2)) end
      reopen(open, each)
    elseif job then
      pass_job(key_named(job.key), job)
      w = w + 1
    else
      break
    end
  end
  consume_window(pick, window, w - 1)
  return function()
    write('ZADD', parked, parking)
    write('ZADD', aside, index_members)
    write('ZREM', key_order, passed)
    reorder_keys(policy, moved)
  end
end
