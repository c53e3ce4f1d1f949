--@include limits/keys/key_store
--@include limits/keys/key_labels
--@include limits/parked_member
--@include jobs/claim/remove_claimed
-- Brings `key_order` up to date in bounded batches. Each step is complete in itself, so any claim or maintenance call
-- can continue the work.

-- Adds a type to `labels`, and returns whether it was missing.
local function add_label(policy, job_type)
  for listed_type in string.gmatch(policy.labels, '%S* ([^\n]*)\n') do
    if listed_type == job_type then return false end
  end
  policy.labels = policy.labels .. ' ' .. job_type .. '\n'
  redis.call('HSET', meta, 'labels', policy.labels)
  return true
end

-- Parks jobs under their keys. `orders` are `<inverted priority><entry>`, and `names` has the key of each job. Returns
-- the `<digest><key>` of these keys.
local function park_by_key(policy, orders, names)
  local digests, distinct, rotation_members, members = {}, {}, {}, {}
  for index, order in ipairs(orders) do
    local key = names[index] or ''
    if not digests[key] then
      digests[key] = redis.sha1hex(key)
      distinct[#distinct + 1], rotation_members[#rotation_members + 1] = key, digests[key] .. key
    end
    add(members, '0', digests[key] .. order)
  end
  write('ZADD', parked, members)
  if policy.is_fair then
    join_rotation(rotation_members)
  else
    reorder_keys_by_name(policy, distinct)
  end
  return rotation_members
end

-- In a fair queue, `fifo` and `ready` only receive jobs. Both are indexed in each batch, so that a long `fifo` does not
-- delay retries.
local function index_runnable(policy, max_count, placeholder_count)
  local fifo_entries = redis.call('LRANGE', fifo, 0, max_count - 1)
  local ready_members = redis.call('ZRANGE', ready, 0, max_count - 1, 'WITHSCORES')
  local orders, ids, aside_members, skipped, default_rank = {}, {}, {}, 0, priority_rank(0)
  for _, entry in ipairs(fifo_entries) do
    -- An entry is `<run_at 13><sequence 14><id>`. The placeholder of a removed job has no id, so it does not match.
    local sequence = string.match(entry, '^.............(%d%d%d%d%d%d%d%d%d%d%d%d%d%d).')
    if sequence then
      orders[#orders + 1], ids[#ids + 1] = default_rank .. entry, string.sub(entry, 28)
      add(aside_members, sequence, ids[#ids])
    elseif #entry == 27 then
      skipped = skipped + 1
    end
  end
  local malformed = #fifo_entries - skipped - #ids
  for index = 1, #ready_members, 2 do
    local entry, score = ready_members[index], tonumber(ready_members[index + 1])
    orders[#orders + 1], ids[#ids + 1] = priority_rank(score) .. entry, string.sub(entry, 28)
  end
  park_by_key(policy, orders, read('HMGET', concurrency, ids))
  write('ZADD', aside, aside_members)
  remove_claimed({ #ready_members / 2, #fifo_entries }, skipped, placeholder_count)
  if malformed > 0 then redis.call('HINCRBY', meta, 'orphans', malformed) end
end

-- Indexes the keys and labels of jobs that were parked before the queue entered keyed mode.
local function index_parked(policy, max_count)
  local names, last_digest = {}, policy.unindexed
  for _ = 1, max_count do
    local range_start = last_digest == '' and '-' or '(' .. last_digest .. ':'
    local member = redis.call('ZRANGEBYLEX', parked, range_start, '+', 'LIMIT', 0, 1)[1]
    last_digest = member and string.sub(member, 1, 40)
    if not last_digest then break end
    local group = parked_under(member)
    if is_label(group) then
      add_label(policy, string.match(group, '^\1([^\2]*)'))
    else
      names[#names + 1] = group
    end
  end
  reorder_keys_by_name(policy, names)
  if last_digest then
    redis.call('HSET', meta, 'unindexed', last_digest)
  else
    redis.call('HDEL', meta, 'unindexed')
  end
  policy.unindexed = last_digest
end

-- Indexes one batch of keys: those that are no longer blocked, and those in the band of the other mode after `fair` was
-- turned on or off. Returns whether more keys remain.
local function index_keys(policy, max_count)
  if policy.unindexed then index_parked(policy, max_count) end
  local names, due = {}, due_members(policy, key_order, policy.is_fair and BLOCKED or 0, max_count)
  for index, member in ipairs(due) do
    names[index] = string.sub(member, 41)
  end
  local head_members = {}
  if policy.is_fair and #due < max_count then
    head_members = redis.call('ZRANGEBYSCORE', key_order, HEAD, HEAD, 'LIMIT', 0, max_count - #due)
  end
  for _, member in ipairs(head_members) do
    names[#names + 1] = string.sub(member, 38)
  end
  local has_unindexed = policy.unindexed and true or false
  if #names == 0 then return has_unindexed end
  write('ZREM', key_order, due)
  write('ZREM', key_order, head_members)
  reorder_keys_by_name(policy, names)
  return #names >= max_count or has_unindexed
end
