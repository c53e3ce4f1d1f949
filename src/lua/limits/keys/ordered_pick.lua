--@include limits/keys/key_pick
-- Picks jobs in the order of the queue, and skips the keys that cannot start a job. It merges three sorted sources: the
-- front of `fifo` and `ready`, the heads in `key_order`, and the parked jobs of the keys whose head it has passed.

-- Inserts a key into `open_tenants`, which is sorted so that the key with the earliest job is last.
local function reopen(open_tenants, tenant)
  local member = can_start(tenant) and peek(tenant, 2)
  if not member then return end
  tenant.order = string.sub(member, 41)
  local low, high = 1, #open_tenants + 1
  while low < high do
    local middle = math.floor((low + high) / 2)
    if open_tenants[middle].order > tenant.order then
      low = middle + 1
    else
      high = middle
    end
  end
  table.insert(open_tenants, low, tenant)
end

-- Reads up to `scan_size` runnable jobs, each with its order and key.
local function read_window(scan_size, placeholder_count)
  local entries, scores, fifo_taken, all_taken = first_waiting(scan_size, placeholder_count)
  local ids, window, default_rank = {}, { fifo_taken = fifo_taken, all_taken = all_taken }, priority_rank(0)
  for index, entry in ipairs(entries) do
    ids[index] = string.sub(entry, 28)
  end
  for index, key in ipairs(read('HMGET', concurrency, ids)) do
    local rank = scores[index] and priority_rank(scores[index]) or default_rank
    window[index] = { order = rank .. entries[index], key = key or '', is_from_fifo = not scores[index] }
  end
  window.has_more = #entries < redis.call('LLEN', fifo) - placeholder_count + redis.call('ZCARD', ready)
  return window
end

-- Notes how the first `count` jobs of the window leave `ready` and `fifo`, in the form that `lease_jobs` takes.
local function consume_window(pick, window, count)
  local fifo_count = 0
  for index = 1, count do
    fifo_count = fifo_count + (window[index].is_from_fifo and 1 or 0)
  end
  local from_fifo = window.fifo_taken[count] or count
  if count == #window then from_fifo = window.all_taken[2] end
  pick.taken, pick.skipped = { count - fifo_count, from_fifo }, from_fifo - fifo_count
end

-- Reads up to `scan_size` jobs and keys. While keys are still being indexed, only parked jobs are picked, because a job
-- from the window could overtake a parked job of its key. Returns a function that parks jobs and writes the new heads.
local function pick_ordered(policy, pick, scan_size, placeholder_count)
  local window = policy.is_indexing and { fifo_taken = {}, all_taken = { 0, 0 } }
    or read_window(scan_size, placeholder_count)
  local members, names = redis.call('ZRANGEBYSCORE', key_order, HEAD, HEAD, 'LIMIT', 0, scan_size), {}
  for index, member in ipairs(members) do
    names[index] = string.sub(member, 38)
  end
  for _, job in ipairs(window) do
    names[#names + 1] = job.key
  end
  local get_tenant = load_keys(policy, names)
  local open_tenants, passed_heads, moved_tenants, parked_members, aside_members = {}, {}, {}, {}, {}
  local window_index, head_index = 1, 1

  -- Notes that the key's member in `key_order` must be rewritten. Only such keys get a digest.
  local function mark_moved(tenant)
    if tenant.digest then return end
    moved_tenants[#moved_tenants + 1], tenant.digest = tenant, redis.sha1hex(tenant.key)
  end

  local function pass_head(tenant, member)
    -- A key at its concurrency limit keeps its head, so that the next claim checks it again.
    local keeps_head = not tenant.is_seen and not blocked_until(tenant) and is_full(tenant)
    if not keeps_head then
      passed_heads[#passed_heads + 1] = member
      mark_moved(tenant)
      if not tenant.is_seen then reopen(open_tenants, tenant) end
    end
    tenant.is_seen = true
  end

  local function pass_job(tenant, job)
    local is_free = can_start(tenant)
    if is_free and (not types or is_handled(pick, tenant, job.order)) then
      return take(pick, tenant, string.sub(job.order, 11), not job.is_from_fifo or nil)
    end
    if job.is_from_fifo then
      add(aside_members, string.match(string.sub(job.order, 24, 37), '^%d+$') or '0', string.sub(job.order, 38))
    end
    if is_free then return end
    mark_moved(tenant)
    add(parked_members, '0', tenant.digest .. job.order)
  end

  while pick.count < pick.max_jobs and not pick.is_truncated do
    local job, head, tenant = window[window_index], members[head_index], open_tenants[#open_tenants]
    local head_order = head and string.sub(head, 1, 37)
    if (not job and window.has_more) or (not head and #members >= scan_size) then
      pick.is_truncated = true
    elseif head and (not job or head_order < job.order) and (not tenant or head_order < tenant.order) then
      pass_head(get_tenant(names[head_index]), head)
      head_index = head_index + 1
    elseif tenant and (not job or tenant.order < job.order) then
      open_tenants[#open_tenants] = nil
      if can_start(tenant) then take_parked(pick, tenant, peek(tenant, 2)) end
      reopen(open_tenants, tenant)
    elseif job then
      pass_job(get_tenant(job.key), job)
      window_index = window_index + 1
    else
      break
    end
  end
  consume_window(pick, window, window_index - 1)
  return function()
    write('ZADD', parked, parked_members)
    write('ZADD', aside, aside_members)
    write('ZREM', key_order, passed_heads)
    reorder_keys(policy, moved_tenants)
  end
end
