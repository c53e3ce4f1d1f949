--@include limits/keys/key_store
--@include limits/keys/key_labels
--@include limits/parked_member
--@include jobs/claim/remove_claimed
-- Brings `key_order` up to date in bounded batches. Each step is complete in itself, so any claim or maintenance call
-- can continue the work.

-- Adds a type to `labels`, and returns whether it was missing.
local function add_label(policy, type_)
  for known in string.gmatch(policy.labels, '%S* ([^\n]*)\n') do
    if known == type_ then return false end
  end
  policy.labels = policy.labels .. ' ' .. type_ .. '\n'
  redis.call('HSET', meta, 'labels', policy.labels)
  return true
end

-- Parks jobs under their keys. `orders` are `<inverted priority><entry>`, and `names` has the key of each job. Returns
-- the `<digest><key>` of these keys.
local function park_by_key(policy, orders, names)
  local digests, distinct, joining, members = {}, {}, {}, {}
  for index, order in ipairs(orders) do
    local key = names[index] or ''
    if not digests[key] then
      digests[key] = redis.sha1hex(key)
      distinct[#distinct + 1], joining[#joining + 1] = key, digests[key] .. key
    end
    add(members, '0', digests[key] .. order)
  end
  write('ZADD', parked, members)
  if policy.is_fair then join_rotation(joining) else reorder_named(policy, distinct) end
  return joining
end

-- In a fair queue, `fifo` and `ready` only receive jobs. Both are indexed in each batch, so that a long `fifo` does not
-- delay retries.
local function index_runnable(policy, most, removed)
  local fresh, prior = redis.call('LRANGE', fifo, 0, most - 1), redis.call('ZRANGE', ready, 0, most - 1, 'WITHSCORES')
  local orders, ids, index_members, skipped, default_rank = {}, {}, {}, 0, rank_of(0)
  for _, entry in ipairs(fresh) do
    local sequence = string.match(entry, '^.............(%d%d%d%d%d%d%d%d%d%d%d%d%d%d).')
    if sequence then
      orders[#orders + 1], ids[#ids + 1] = default_rank .. entry, string.sub(entry, 28)
      add(index_members, sequence, ids[#ids])
    elseif #entry == 27 then
      skipped = skipped + 1
    end
  end
  local malformed = #fresh - skipped - #ids
  for index = 1, #prior, 2 do
    orders[#orders + 1], ids[#ids + 1] = rank_of(tonumber(prior[index + 1])) .. prior[index], string.sub(prior[index], 28)
  end
  park_by_key(policy, orders, read('HMGET', concurrency, ids))
  write('ZADD', aside, index_members)
  remove_claimed({ #prior / 2, #fresh }, skipped, removed)
  if malformed > 0 then redis.call('HINCRBY', meta, 'orphans', malformed) end
end

-- Indexes the keys and labels of jobs that were parked before the queue entered keyed mode.
local function index_parked(policy, most)
  local names, after = {}, policy.unindexed
  for _ = 1, most do
    local member = redis.call('ZRANGEBYLEX', parked, after == '' and '-' or '(' .. after .. ':', '+', 'LIMIT', 0, 1)[1]
    after = member and string.sub(member, 1, 40)
    if not after then break end
    local place = parked_under(member)
    if is_label(place) then add_label(policy, string.match(place, '^\1([^\2]*)')) else names[#names + 1] = place end
  end
  reorder_named(policy, names)
  if after then redis.call('HSET', meta, 'unindexed', after) else redis.call('HDEL', meta, 'unindexed') end
  policy.unindexed = after
end

-- Indexes one batch of keys: those that are no longer blocked, and those in the band of the other mode after `fair` was
-- turned on or off. Returns whether more keys remain.
local function index_keys(policy, most)
  if policy.unindexed then index_parked(policy, most) end
  local names, due = {}, due_members(policy, key_order, policy.is_fair and BLOCKED or 0, most)
  for index, member in ipairs(due) do names[index] = string.sub(member, 41) end
  local former = policy.is_fair and #due < most and redis.call('ZRANGEBYSCORE', key_order, HEAD, HEAD, 'LIMIT', 0, most - #due) or {}
  for _, member in ipairs(former) do names[#names + 1] = string.sub(member, 38) end
  if #names == 0 then return policy.unindexed and true or false end
  write('ZREM', key_order, due)
  write('ZREM', key_order, former)
  reorder_named(policy, names)
  return #names >= most or policy.unindexed and true or false
end
