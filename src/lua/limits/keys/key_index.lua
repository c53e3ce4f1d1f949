-- Brings `Key.key_order` up to date in bounded batches. Each step is complete in itself, so any claim or maintenance
-- call can continue the work.
--
-- Parked jobs are runnable jobs that wait in `Key.parked`, grouped by the digest (SHA-1) of their concurrency key. Jobs
-- that a worker had no handler for are grouped by a label for their type instead. A queue enters keyed mode when it is
-- fair, or when its concurrency keys have rate limits, overrides or pauses.
--@include limits/keys/key_store limits/keys/key_labels limits/parked_member jobs/claim/remove_claimed

-- Adds a type to `Meta.TYPE_LABELS`, and returns whether it was missing.
local function add_label(policy, job_type)
  for listed_type in string.gmatch(policy.labels, '%S* ([^\n]*)\n') do
    if listed_type == job_type then return false end
  end
  policy.labels = policy.labels .. ' ' .. job_type .. '\n'
  redis.call('HSET', Key.meta, Meta.TYPE_LABELS, policy.labels)
  return true
end

-- Parks jobs under their concurrency keys. The two lists have each job's `Order` and key. Returns a `KeyMember` per
-- distinct key.
local function park_by_key(policy, orders, key_names)
  local digests, distinct, rotation_members, members = {}, {}, {}, {}
  for index, order in ipairs(orders) do
    local key = key_names[index] or ''
    if not digests[key] then
      digests[key] = redis.sha1hex(key)
      distinct[#distinct + 1], rotation_members[#rotation_members + 1] = key, digests[key] .. key
    end
    add_pair(members, '0', digests[key] .. order)
  end
  batch_write('ZADD', Key.parked, members)
  if policy.is_fair then
    join_rotation(rotation_members)
  else
    reorder_keys_by_name(policy, distinct)
  end
  return rotation_members
end

-- Parks runnable jobs under their keys, because a fair queue claims only from `Key.parked`. Each batch takes from both
-- `Key.fifo` and `Key.ready`, so that a long backlog does not delay retries.
local function index_runnable(policy, max_count, placeholder_count)
  local fifo_entries = redis.call('LRANGE', Key.fifo, 0, max_count - 1)
  local ready_members = redis.call('ZRANGE', Key.ready, 0, max_count - 1, 'WITHSCORES')
  local orders, ids, index_members, placeholders_taken = {}, {}, {}, 0
  local default_rank = priority_rank(0)
  for _, entry in ipairs(fifo_entries) do
    local sequence = Entry.sequence_if_valid_job(entry)
    if sequence then
      orders[#orders + 1], ids[#ids + 1] = default_rank .. entry, Entry.id(entry)
      add_pair(index_members, sequence, ids[#ids])
    elseif Entry.is_placeholder(entry) then
      placeholders_taken = placeholders_taken + 1
    end
  end
  local malformed = #fifo_entries - placeholders_taken - #ids
  for index = 1, #ready_members, 2 do
    local entry, score = ready_members[index], tonumber(ready_members[index + 1])
    orders[#orders + 1], ids[#ids + 1] = priority_rank(score) .. entry, Entry.id(entry)
  end
  park_by_key(policy, orders, batch_read('HMGET', Key.concurrency_keys, ids))
  batch_write('ZADD', Key.waiting_index, index_members)
  remove_claimed({ ready = #ready_members / 2, fifo = #fifo_entries }, placeholders_taken, placeholder_count)
  if malformed > 0 then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, malformed) end
end

-- Indexes the keys and labels of jobs that were parked before the queue entered keyed mode.
local function index_parked(policy, max_count)
  local key_names, last_digest = {}, policy.index_cursor
  for _ = 1, max_count do
    local range_start = last_digest == '' and '-' or '(' .. last_digest .. SortsAfter.DIGITS
    local member = redis.call('ZRANGEBYLEX', Key.parked, range_start, '+', 'LIMIT', 0, 1)[1]
    last_digest = member and Parked.digest(member)
    if not last_digest then break end
    local group = parked_under(member)
    if is_label(group) then
      add_label(policy, TypeLabel.job_type(group))
    else
      key_names[#key_names + 1] = group
    end
  end
  reorder_keys_by_name(policy, key_names)
  if last_digest then
    redis.call('HSET', Key.meta, Meta.INDEX_CURSOR, last_digest)
  else
    redis.call('HDEL', Key.meta, Meta.INDEX_CURSOR)
  end
  policy.index_cursor = last_digest
end

-- Indexes one batch of keys: those that are no longer blocked, and those that are still scored for the previous order
-- after `fair` was turned on or off. Returns whether more keys remain.
local function index_keys(policy, max_count)
  if policy.index_cursor then index_parked(policy, max_count) end
  local key_names, due = {}, due_members(policy, Key.key_order, policy.is_fair and KeyOrder.BLOCKED or 0, max_count)
  for index, member in ipairs(due) do
    key_names[index] = KeyMember.key(member)
  end
  local head_members = {}
  if policy.is_fair and #due < max_count then
    head_members =
      redis.call('ZRANGEBYSCORE', Key.key_order, KeyOrder.HEAD, KeyOrder.HEAD, 'LIMIT', 0, max_count - #due)
  end
  for _, member in ipairs(head_members) do
    key_names[#key_names + 1] = KeyOrder.head_key(member)
  end
  local has_unindexed = policy.index_cursor and true or false
  if #key_names == 0 then return has_unindexed end
  batch_write('ZREM', Key.key_order, due)
  batch_write('ZREM', Key.key_order, head_members)
  reorder_keys_by_name(policy, key_names)
  return #key_names >= max_count or has_unindexed
end
