--@include limits/keys/key_index
-- A claim that handles a job type moves some of the jobs that are parked under that type back under their keys. They
-- are then claimed like any other job.
--
-- In a fair queue a label has one group of jobs per key, and the groups take turns. The keys of restored jobs go to the
-- front of the rotation, because a worker with other handlers could otherwise take their turn every time. To leave
-- room for the other keys, only every second claim restores jobs of a type.

-- Returns the digests of up to `most` groups of a label, starting after the one that was restored last.
local function next_groups(label, most)
  local digests, seen, after = {}, {}, label.after ~= '' and label.after or nil
  while #digests < most do
    local member = after and first_under(label, after) or first_under(label)
    after = member and string.sub(member, 1, 40)
    if not after or seen[after] then break end
    digests[#digests + 1], seen[after] = after, true
  end
  return digests
end

-- Adds up to about `most` jobs of a label to `restored`.
local function take_label(label, most, restored)
  local digests = next_groups(label, most)
  for _, digest in ipairs(digests) do
    for _, member in ipairs(redis.call('ZRANGEBYLEX', parked, '[' .. digest, '(' .. digest .. ':', 'LIMIT', 0, math.ceil(most / #digests))) do
      if restored.bytes >= BYTES_MAX then return end
      local def = redis.call('HGET', defs, string.sub(member, 78)) or ''
      restored[#restored + 1] = { member = member, key = own_key(def) }
      restored.bytes, label.after = restored.bytes + #def, digest
    end
  end
end

-- Restores up to about `most` jobs of each type that the claim covers. Returns whether more such jobs remain, and
-- whether any was restored. With `is_catching_up`, no type is skipped and no key is moved.
local function restore_labels(policy, most, is_catching_up)
  local labels, restored = parse_labels(policy.labels), { bytes = 0 }
  for _, label in ipairs(labels) do
    label.is_covered = not types or types[label.type]
    if label.is_covered and #restored < 2 * SCAN_MAX then
      if is_catching_up or not label.is_resting then take_label(label, most, restored) end
      label.is_resting = policy.is_fair and not label.is_resting
    end
  end
  local gone, orders, names, named, unnamed = {}, {}, {}, {}, {}
  for index, each in ipairs(restored) do
    local id = string.sub(each.member, 78)
    gone[index], orders[index], names[index] = each.member, string.sub(each.member, 41), each.key or false
    if each.key then add(named, id, each.key) else unnamed[#unnamed + 1] = id end
  end
  write('ZREM', parked, gone)
  write('HSET', concurrency, named)
  write('HDEL', concurrency, unnamed)
  local members, in_front = park_by_key(policy, orders, names), {}
  for _, member in ipairs(policy.is_fair and not is_catching_up and members or {}) do add(in_front, '0', member) end
  write('ZADD', key_order, in_front)
  local text, has_more = '', false
  for _, label in ipairs(labels) do
    if first_under(label) then
      text, has_more = text .. label.after .. (label.is_resting and '+ ' or ' ') .. label.type .. '\n', has_more or label.is_covered
    end
  end
  if text == '' then redis.call('HDEL', meta, 'labels') elseif text ~= policy.labels then redis.call('HSET', meta, 'labels', text) end
  policy.labels = text
  return has_more, #restored > 0
end
