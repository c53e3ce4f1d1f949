-- Does one batch of maintenance for a queue in keyed mode: indexes jobs by concurrency key, and removes the state of
-- idle keys. A queue enters keyed mode when it is fair, or when its concurrency keys have rate limits, overrides or
-- pauses. A tenant is the parsed state of one concurrency key.
--
--! keys: meta fifo ready waiting_index concurrency_keys parked key_order key_state key_expiry key_settings
--! returns: 1 if another call has more work, else 0
--! flags: allow-oom
--@include lib/now lib/batch lib/permissions limits/keys/key_index limits/keys/unlist_keys

local BATCH = 200
local policy = read_key_policy()
if not policy.is_keyed then return 0 end

for _, set in ipairs({ Key.ready, Key.waiting_index, Key.parked, Key.key_order, Key.key_expiry, Key.key_settings }) do
  AssertType.sorted_set(set)
end
AssertType.hash(Key.concurrency_keys)
local counters = redis.call('HMGET', Key.meta, Meta.PLACEHOLDER_COUNT, Meta.ORPHAN_COUNT)
for _, counter in ipairs(counters) do
  if counter and (#counter > Counter.LENGTH_MAX or not Counter.is_integer(counter)) then
    return redis.error_reply('HOLDFAST_DAMAGED a counter of the queue is not a number')
  end
end
-- A fair queue claims only from `Key.parked`, so runnable jobs elsewhere must be moved there.
local has_backlog = policy.is_fair
  and (has_unindexed_backlog(policy, redis.call('LINDEX', Key.fifo, 0)) or redis.call('EXISTS', Key.ready) == 1)
check_permissions(Key.meta, MOVE_COMMANDS)

-- Each step returns whether it has more work. The call then ends, which keeps it short.
local function index_backlog()
  if not has_backlog then return false end
  local placeholder_count = tonumber(counters[1] or 0)
  index_runnable(policy, BATCH, placeholder_count)
  return has_unindexed_backlog(policy, redis.call('LINDEX', Key.fifo, 0)) or redis.call('EXISTS', Key.ready) == 1
end

-- Saving a key deletes its state if the pause has ended and the bucket is full.
local function expire_keys()
  local key_names, tenants = due_members(policy, Key.key_expiry, '-inf', BATCH), {}
  local get_tenant = load_keys(policy, key_names)
  for index, key in ipairs(key_names) do
    tenants[index] = get_tenant(key)
  end
  save_keys(policy, tenants)
  unlist_keys(tenants)
  return #key_names >= BATCH
end

-- Claims remove the members of keys whose jobs were cancelled, but a queue may have no worker.
local function drop_outdated()
  if redis.call('EXISTS', Key.parked) == 1 then return false end
  local members =
    redis.call('ZRANGEBYSCORE', Key.key_order, KeyOrder.HEAD, KeyOrder.BELOW_BLOCKED, 'LIMIT', 0, BATCH_CHUNK)
  batch_write('ZREM', Key.key_order, members)
  if policy.labels ~= '' then redis.call('HDEL', Key.meta, Meta.TYPE_LABELS) end
  return #members >= BATCH_CHUNK
end

local has_more = index_keys(policy, BATCH)
if not has_more then has_more = index_backlog() end
if not has_more then has_more = expire_keys() end
if not has_more then has_more = drop_outdated() end
if not has_more then has_more = leave_keyed_mode(policy) end
return has_more and 1 or 0
