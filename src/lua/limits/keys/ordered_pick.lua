-- Picks jobs in the order of the queue, and parks (sets aside) those that cannot start. It merges three sorted sources,
-- and always visits the earliest:
-- - the window: the jobs at the front of the queue, which no claim has looked at yet.
-- - the heads: the members of `Key.key_order`, each of which stands for the first parked job of one concurrency key.
-- - the open groups: the parked jobs of the keys whose head was reached, and of the types that the worker handles.
--
-- An `order` is a string that sorts jobs in claim order. An open group has a `cursor` over its jobs, the `order` of the
-- next one, and either `is_type` or the `state` (limits) of its key.
-- `pick_ordered` is the entry point. It fills a `pick`, the jobs that the claim will lease (see key_pick.lua).
--@include limits/keys/key_pick

-- Bounds the groups that one claim opens for job types.
local TYPE_GROUPS_MAX = 250

-- Reads the first jobs of `Key.ready` and `Key.fifo`. The latter also has placeholders, which removed jobs leave
-- behind. `fifo_taken[n]` counts its entries up to job n (nil means n), and `all_taken.fifo` those in the whole window.
local function read_window(scan_size, placeholder_count)
  local entries, ready_scores, fifo_taken, all_taken = first_waiting(scan_size, placeholder_count)
  local jobs, default_rank = {}, priority_rank(0)
  for index, entry in ipairs(entries) do
    local rank = ready_scores[index] and priority_rank(ready_scores[index]) or default_rank
    jobs[index] = { order = rank .. entry, key = '', is_from_fifo = not ready_scores[index] }
  end
  read_job_keys(jobs)
  local has_more = #jobs < redis.call('LLEN', Key.fifo) - placeholder_count + redis.call('ZCARD', Key.ready)
  return { jobs = jobs, has_more = has_more, fifo_taken = fifo_taken, all_taken = all_taken }
end

-- Tells `lease_jobs` to remove the first `count` jobs of the window, and the placeholders between them.
local function consume_window(pick, window, count)
  local fifo_jobs = 0
  for index = 1, count do
    if window.jobs[index].is_from_fifo then fifo_jobs = fifo_jobs + 1 end
  end
  local fifo_entries = (count == #window.jobs and window.all_taken.fifo) or window.fifo_taken[count] or count
  pick.taken, pick.placeholders_taken = { ready = count - fifo_jobs, fifo = fifo_entries }, fifo_entries - fifo_jobs
end

local function new_merge(policy, pick, window, heads)
  local keys = {}
  for index, head in ipairs(heads) do
    keys[index] = KeyOrder.head_key(head)
  end
  for _, job in ipairs(window.jobs) do
    keys[#keys + 1] = job.key
  end
  return {
    pick = pick,
    get_state = load_keys(policy, keys),
    open_groups = {}, -- sorted so that the group with the earliest job is last
    moved_keys = {}, -- the states of the keys that need a new head
    old_heads = {}, -- to remove from `Key.key_order`
  }
end

-- Inserts a group into the open groups by binary search, unless it has no job left.
local function open_group(merge, group)
  local member = peek(group.cursor, SHORT_READ)
  if not member then return end
  group.order = Parked.order(member)
  local groups = merge.open_groups
  local low, high = 1, #groups + 1
  while low < high do
    local middle = math.floor((low + high) / 2)
    if groups[middle].order > group.order then
      low = middle + 1
    else
      high = middle
    end
  end
  table.insert(groups, low, group)
end

local function open_handled_types(merge, policy)
  local pick = merge.pick
  for _, label in ipairs(parse_labels(policy.labels_text)) do
    if handles(pick.request.types, label.type) then
      for _, digest in ipairs(next_groups(label, TYPE_GROUPS_MAX - #merge.open_groups)) do
        open_group(merge, { cursor = new_cursor(digest), order = false, is_type = true })
      end
    end
  end
end

-- Records that the key's first parked job may change. A head that `visit_head` has left in place must then go too.
local function mark_for_new_head(merge, state)
  if state.is_moved then return end
  state.is_moved, state.digest = true, redis.sha1hex(state.key)
  table.insert(merge.moved_keys, state)
  if state.kept_head then table.insert(merge.old_heads, state.kept_head) end
end

-- Adds the key's parked jobs to the merge, once, if the key can start a job.
local function open_key(merge, state)
  mark_for_new_head(merge, state)
  if not state.is_opened and can_start(merge.pick, state) then
    open_group(merge, { cursor = new_cursor(state.digest), order = false, state = state })
  end
  state.is_opened = true
end

-- Opens the head's key, unless only its concurrency limit holds it back.
local function visit_head(merge, head)
  local state = merge.get_state(KeyOrder.head_key(head))
  local is_untouched = not (state.is_moved or state.kept_head)
  if is_untouched and is_full(merge.pick, state) and not blocked_until(state) then
    -- Nothing announces a free slot, so the head stays for the next claim to check.
    state.kept_head = head
  else
    table.insert(merge.old_heads, head)
    open_key(merge, state)
  end
end

-- Takes a job that the worker handles, or parks it under its key if the key cannot start a job.
local function take_or_park(merge, job)
  local pick, state = merge.pick, merge.get_state(job.key)
  local may_have_run = not job.is_from_fifo or nil -- `Key.fifo` has only new jobs
  if can_start(pick, state) then return take(pick, state, Order.entry(job.order), may_have_run) end
  mark_for_new_head(merge, state)
  job.key_digest = state.digest
  skip(pick, pick.blocked, job)
end

-- Visits the earliest job of the open groups, and puts its group back if it can supply another.
local function visit_first_group(merge)
  local pick, group = merge.pick, table.remove(merge.open_groups)
  if group.is_type then
    local job = read_labelled_job(pick, unpark_next(pick, group.cursor))
    table.insert(pick.unlabelled, job) -- it is no longer parked under its type
    take_or_park(merge, job)
  elseif can_start(pick, group.state) then
    take_parked(pick, group.state, group.cursor)
  end
  if group.is_type or can_start(pick, group.state) then open_group(merge, group) end
end

-- Reads up to `scan_size` jobs and heads. Returns a function that writes the new heads.
local function pick_ordered(policy, pick, scan_size)
  local window, heads = read_window(scan_size, pick.request.placeholder_count), read_heads(scan_size)
  local merge = new_merge(policy, pick, window, heads)
  open_handled_types(merge, policy)
  if policy.may_lack_heads then
    -- `Key.key_order` is incomplete, but a job from the window must not overtake the parked jobs of its key.
    for _, job in ipairs(window.jobs) do
      open_key(merge, merge.get_state(job.key))
    end
  end

  local jobs_visited, heads_visited = 0, 0
  while has_room(pick) do
    local job, head = window.jobs[jobs_visited + 1], heads[heads_visited + 1]
    local group, head_order = merge.open_groups[#merge.open_groups], head and KeyOrder.head_order(head)
    if (not job and window.has_more) or (not head and #heads >= scan_size) then
      -- A source is used up, and its unread part may come first.
      pick.is_truncated, pick.needs_longer_scan = true, true
    elseif head and (not job or head_order < job.order) and (not group or head_order < group.order) then
      visit_head(merge, head)
      heads_visited = heads_visited + 1
    elseif group and (not job or group.order < job.order) then
      visit_first_group(merge)
    elseif job then
      if not (pick.request.types and skip_if_unhandled(pick, job)) then take_or_park(merge, job) end
      jobs_visited = jobs_visited + 1
    else
      break
    end
  end
  consume_window(pick, window, jobs_visited)
  return function()
    batch_write('ZREM', Key.key_order, merge.old_heads)
    reorder_keys(policy, merge.moved_keys)
  end
end
