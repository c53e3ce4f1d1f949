--! keys: meta fifo ready aside concurrency parked key_order key_state key_expiry key_settings
--! args:
--! flags: allow-oom
--! returns: 1 if another call has more work, else 0
-- Indexes one batch of a queue in keyed mode, and removes the state of idle keys.
--@include lib/now
--@include lib/batch
--@include lib/permissions
--@include limits/keys/key_index
--@include limits/keys/unlist_keys
local BATCH = 200
local policy = read_key_policy()
if not policy.is_keyed then return 0 end
for _, set in ipairs({ ready, aside, parked, key_order, key_expiry, key_settings }) do
  redis.call('ZCARD', set)
end
redis.call('HLEN', concurrency)
local counters = redis.call('HMGET', meta, 'removed', 'orphans')
for _, counter in ipairs(counters) do
  if counter and (#counter > 15 or not string.find(counter, '^%-?%d+$')) then
    return redis.error_reply('HOLDFAST_DAMAGED a counter of the queue is not a number')
  end
end
local has_backlog = policy.is_fair
  and (has_unindexed_backlog(policy, redis.call('LINDEX', fifo, 0)) or redis.call('EXISTS', ready) == 1)
check_permissions(meta, MOVE_COMMANDS)

-- Each step returns whether it has more work. The call then ends, which keeps it short.
local function index_backlog()
  if not has_backlog then return false end
  index_runnable(policy, BATCH, tonumber(counters[1] or 0))
  return has_unindexed_backlog(policy, redis.call('LINDEX', fifo, 0)) or redis.call('EXISTS', ready) == 1
end

local function expire_keys()
  local names, tenants = due_members(policy, key_expiry, '-inf', BATCH), {}
  local get_tenant = load_keys(policy, names)
  for index, key in ipairs(names) do
    tenants[index] = get_tenant(key)
  end
  save_keys(policy, tenants)
  unlist_keys(tenants)
  return #names >= BATCH
end

-- Claims remove the members of keys whose jobs were cancelled, but a queue may have no worker.
local function drop_outdated()
  if redis.call('EXISTS', parked) == 1 then return false end
  local members = redis.call('ZRANGEBYSCORE', key_order, HEAD, BELOW_BLOCKED, 'LIMIT', 0, CHUNK)
  write('ZREM', key_order, members)
  if policy.labels ~= '' then redis.call('HDEL', meta, 'labels') end
  return #members >= CHUNK
end

local has_more = index_keys(policy, BATCH)
if not has_more then has_more = index_backlog() end
if not has_more then has_more = expire_keys() end
if not has_more then has_more = drop_outdated() end
if not has_more then has_more = leave_keyed_mode(policy) end
return has_more and 1 or 0
