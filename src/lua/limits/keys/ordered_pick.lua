-- Picks jobs in the order of the queue, and skips the concurrency keys that cannot start a job. A tenant is the state
-- of one key. The pick merges three sorted sources, and always takes the earliest:
-- - the window: the jobs at the front of `Key.fifo` and `Key.ready`.
-- - the heads: the members of `Key.key_order`, each of which stands for the first parked job of one key.
-- - the open tenants: the keys whose head was reached, and whose parked jobs are now read one by one.
-- `types` is the set of job types that the claim covers, or nil for all.
--
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key.
-- `placeholder_count` is the number of entries that removed jobs have left in `Key.fifo`.
--@include limits/keys/key_pick

-- Inserts a key into `open_tenants`, which is sorted so that the key with the earliest job is last.
local function open_tenant(open_tenants, tenant)
  local member = can_start(tenant) and peek(tenant, 2)
  if not member then return end
  tenant.order = Parked.order(member)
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
  local ids = {}
  local window = { fifo_taken = fifo_taken, all_taken = all_taken }
  local default_rank = priority_rank(0)
  for index, entry in ipairs(entries) do
    ids[index] = Entry.id(entry)
  end
  for index, key in ipairs(batch_read('HMGET', Key.concurrency_keys, ids)) do
    local rank = scores[index] and priority_rank(scores[index]) or default_rank
    window[index] = { order = rank .. entries[index], key = key or '', is_from_fifo = not scores[index] }
  end
  window.has_more = #entries < redis.call('LLEN', Key.fifo) - placeholder_count + redis.call('ZCARD', Key.ready)
  return window
end

-- Notes how the first `count` jobs of the window leave `Key.ready` and `Key.fifo`, in the form that `lease_jobs` takes.
local function consume_window(pick, window, count)
  local fifo_count = 0
  for index = 1, count do
    fifo_count = fifo_count + (window[index].is_from_fifo and 1 or 0)
  end
  local from_fifo = window.fifo_taken[count] or count
  if count == #window then from_fifo = window.all_taken.fifo end
  pick.taken, pick.placeholders_taken = { ready = count - fifo_count, fifo = from_fifo }, from_fifo - fifo_count
end

-- Reads up to `scan_size` jobs and keys. While keys are still being indexed, only parked jobs are picked, because a job
-- from the window could overtake a parked job of its key. Returns a function that parks jobs and writes the new heads.
local function pick_ordered(policy, pick, scan_size, placeholder_count)
  local window = policy.is_indexing and { fifo_taken = {}, all_taken = { ready = 0, fifo = 0 } }
    or read_window(scan_size, placeholder_count)
  local heads = redis.call('ZRANGEBYSCORE', Key.key_order, KeyOrder.HEAD, KeyOrder.HEAD, 'LIMIT', 0, scan_size)
  local key_names = {}
  for index, member in ipairs(heads) do
    key_names[index] = KeyOrder.head_key(member)
  end
  for _, job in ipairs(window) do
    key_names[#key_names + 1] = job.key
  end
  local get_tenant = load_keys(policy, key_names)
  local open_tenants, visited_heads, moved_tenants, parked_members, index_members = {}, {}, {}, {}, {}
  local window_index, head_index = 1, 1

  -- Notes that the key's member in `Key.key_order` must be rewritten. Only such keys get a digest.
  local function mark_moved(tenant)
    if tenant.digest then return end
    moved_tenants[#moved_tenants + 1], tenant.digest = tenant, redis.sha1hex(tenant.key)
  end

  local function visit_head(tenant, member)
    -- A key at its concurrency limit keeps its head, so that the next claim checks it again.
    local keeps_head = not tenant.is_seen and not blocked_until(tenant) and is_full(tenant)
    if not keeps_head then
      visited_heads[#visited_heads + 1] = member
      mark_moved(tenant)
      if not tenant.is_seen then open_tenant(open_tenants, tenant) end
    end
    tenant.is_seen = true
  end

  -- Takes a job from the window, or parks it if its key cannot start a job.
  local function visit_job(tenant, job)
    local is_free = can_start(tenant)
    if is_free and (not types or is_handled(pick, tenant, job.order)) then
      return take(pick, tenant, Order.entry(job.order), not job.is_from_fifo or nil)
    end
    if job.is_from_fifo then
      add_pair(index_members, string.match(Order.sequence(job.order), '^%d+$') or '0', Order.id(job.order))
    end
    if is_free then return end
    mark_moved(tenant)
    add_pair(parked_members, '0', tenant.digest .. job.order)
  end

  while pick.count < pick.max_jobs and not pick.is_truncated do
    local job, head, tenant = window[window_index], heads[head_index], open_tenants[#open_tenants]
    local head_order = head and KeyOrder.head_order(head)
    if (not job and window.has_more) or (not head and #heads >= scan_size) then
      -- A source is used up, and its unread part may come first.
      pick.is_truncated = true
    elseif head and (not job or head_order < job.order) and (not tenant or head_order < tenant.order) then
      visit_head(get_tenant(key_names[head_index]), head)
      head_index = head_index + 1
    elseif tenant and (not job or tenant.order < job.order) then
      open_tenants[#open_tenants] = nil
      if can_start(tenant) then take_parked(pick, tenant, peek(tenant, 2)) end
      open_tenant(open_tenants, tenant)
    elseif job then
      visit_job(get_tenant(job.key), job)
      window_index = window_index + 1
    else
      break
    end
  end
  consume_window(pick, window, window_index - 1)
  return function()
    batch_write('ZADD', Key.parked, parked_members)
    batch_write('ZADD', Key.waiting_index, index_members)
    batch_write('ZREM', Key.key_order, visited_heads)
    reorder_keys(policy, moved_tenants)
  end
end
