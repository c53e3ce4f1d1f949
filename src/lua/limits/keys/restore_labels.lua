-- When a worker has no handler for a job, its claim parks the job: it moves it to `Key.parked`, under a label that
-- stands for the job's type. A claim that handles the type restores some of these jobs to their concurrency keys. They
-- are then claimed like any other job.
--
-- In a fair queue a label has one group of jobs per key, and the groups take turns. The keys of restored jobs go to the
-- front of the rotation, because a worker with other handlers could otherwise take their turn every time. To leave
-- room for the other keys, only every second claim restores jobs of a type.
-- `types` is the set of job types that the claim covers, or nil for all. keyed_claim.lua sets SCAN_MAX.
--@include limits/keys/key_index

-- Returns the digests of up to `max_count` groups of a label, starting after the one that was restored last.
local function next_groups(label, max_count)
  local digests, seen, last_digest = {}, {}, label.last_digest ~= '' and label.last_digest or nil
  while #digests < max_count do
    local member = last_digest and first_parked_under(label, last_digest) or first_parked_under(label)
    last_digest = member and Parked.digest(member)
    if not last_digest or seen[last_digest] then break end
    digests[#digests + 1], seen[last_digest] = last_digest, true
  end
  return digests
end

-- Adds up to about `max_count` jobs of a label to `restored`.
local function take_label(label, max_count, restored)
  local digests = next_groups(label, max_count)
  for _, digest in ipairs(digests) do
    local group_max = math.ceil(max_count / #digests)
    local members =
      redis.call('ZRANGEBYLEX', Key.parked, '[' .. digest, '(' .. digest .. SortsAfter.DIGITS, 'LIMIT', 0, group_max)
    for _, member in ipairs(members) do
      if restored.bytes >= BYTES_MAX then return end
      local definition = redis.call('HGET', Key.definitions, Parked.id(member)) or ''
      restored[#restored + 1] = { member = member, key = parse_concurrency_key(definition) }
      restored.bytes, label.last_digest = restored.bytes + #definition, digest
    end
  end
end

-- Restores up to about `max_count` jobs of each type that the claim covers. Returns whether more such jobs remain, and
-- whether any was restored. With `is_catching_up`, no type is skipped and no key is moved.
local function restore_labels(policy, max_count, options)
  local is_catching_up = options.is_catching_up
  local labels, restored = parse_labels(policy.labels), { bytes = 0 }
  for _, label in ipairs(labels) do
    label.is_covered = not types or types[label.type]
    if label.is_covered and #restored < 2 * SCAN_MAX then
      if is_catching_up or not label.is_skipped_next then take_label(label, max_count, restored) end
      label.is_skipped_next = policy.is_fair and not label.is_skipped_next
    end
  end

  -- Move the jobs from their labels to their own concurrency keys.
  local label_members, orders, key_names, concurrency_fields, keyless_ids = {}, {}, {}, {}, {}
  for index, job in ipairs(restored) do
    local id = Parked.id(job.member)
    label_members[index], orders[index], key_names[index] = job.member, Parked.order(job.member), job.key or false
    if job.key then
      add_pair(concurrency_fields, id, job.key)
    else
      keyless_ids[#keyless_ids + 1] = id
    end
  end
  batch_write('ZREM', Key.parked, label_members)
  batch_write('HSET', Key.concurrency_keys, concurrency_fields)
  batch_write('HDEL', Key.concurrency_keys, keyless_ids)
  local members, in_front = park_by_key(policy, orders, key_names), {}
  -- Only in a fair queue that is not catching up: the score 0 gives these keys the next turns.
  for _, member in ipairs(policy.is_fair and not is_catching_up and members or {}) do
    add_pair(in_front, '0', member)
  end
  batch_write('ZADD', Key.key_order, in_front)

  -- Rewrite the list of labels (see key_labels.lua), without those that have no jobs left.
  local labels_text, has_more = '', false
  for _, label in ipairs(labels) do
    if first_parked_under(label) then
      local skip_mark = label.is_skipped_next and '+' or ''
      labels_text = labels_text .. label.last_digest .. skip_mark .. ' ' .. label.type .. '\n'
      has_more = has_more or label.is_covered
    end
  end
  if labels_text == '' then
    redis.call('HDEL', Key.meta, Meta.TYPE_LABELS)
  elseif labels_text ~= policy.labels then
    redis.call('HSET', Key.meta, Meta.TYPE_LABELS, labels_text)
  end
  policy.labels = labels_text
  return has_more, #restored > 0
end
