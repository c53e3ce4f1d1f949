-- Returns jobs to the rotation of a fair queue. A worker without their handler has set them aside under a label for
-- their type, in one group per concurrency key. A claim that handles the type moves some of them back to their keys,
-- where they are claimed like any other job.
--@include limits/keys/key_pick

-- Adds about `max_count` jobs of a label to `batch`, in equal shares from the groups whose turn is next.
local function read_label(batch, label, max_count)
  local digests = next_groups(label, max_count)
  for _, digest in ipairs(digests) do
    for _, member in ipairs(read_group(digest, math.ceil(max_count / #digests))) do
      if batch.bytes >= BYTES_MAX then return end
      table.insert(batch.jobs, read_labelled_job(batch, member))
      table.insert(batch.members, member)
      label.last_digest = digest
    end
  end
end

-- Restores about `max_count` jobs of each type in the set `types` (nil means all), unless `is_skipped(label)`. Returns
-- the rotation members of their keys.
local function restore_jobs(policy, types, max_count, is_skipped)
  local batch, lines = { jobs = {}, members = {}, bytes = 0 }, {}
  for index, label in ipairs(parse_labels(policy.labels_text)) do
    if handles(types, label.type) and #batch.jobs < 2 * SKIPPED_MAX then
      if not is_skipped(label) then read_label(batch, label, max_count) end
      label.is_skipped_next = not label.is_skipped_next
    end
    lines[index] = format_label(label)
  end
  save_labels(policy, table.concat(lines))
  batch_write('ZREM', Key.parked, batch.members)
  restore_own_keys(batch.jobs)
  return park_in_rotation(batch.jobs)
end

-- Restores jobs for the current claim, and returns whether there were any. Their keys get the next turns, which a
-- worker with other handlers could otherwise take every time. To leave room for the other keys, each type is skipped by
-- every second claim.
local function restore_to_front(policy, types, max_count)
  local key_members = restore_jobs(policy, types, max_count, function(label)
    return label.is_skipped_next
  end)
  local first_turns = {}
  for _, member in ipairs(key_members) do
    add_pair(first_turns, '0', member)
  end
  batch_write('ZADD', Key.key_order, first_turns)
  return #key_members > 0
end

-- Restores a large batch for later claims, and returns whether there were any jobs. Their keys wait for their turns.
local function restore_to_back(policy, types)
  local key_members = restore_jobs(policy, types, SKIPPED_MAX, function()
    return false
  end)
  return #key_members > 0
end
