-- Maintains the index through which claims find parked jobs. A parked job is runnable, but waits in `Key.parked`, in a
-- group for its concurrency key or for its type. `Key.key_order` lists the keys, and `Meta.TYPE_LABELS` the types.
-- A digest (SHA-1) identifies a group. In a fair queue the keys take turns, in an order called the rotation.
--
-- `policy` has the queue's settings for keys, and the progress of the index (see key_policy.lua). It `is_keyed` if the
-- queue is fair, or its keys have rate limits, overrides or pauses.
--
-- Each function does one bounded batch, so any later claim or maintenance call can continue the work.

local bulk = require('lib/bulk')
local remove_claimed = require('jobs/claim/remove_claimed')
local job_keys = require('limits/keys/job_keys')
local key_labels = require('limits/keys/key_labels')
local key_order = require('limits/keys/key_order')
local key_state = require('limits/keys/key_state')
local key_store = require('limits/keys/key_store')
local type_labels = require('limits/type_labels')

-- Stores the list of types. It has one line, called a label, per type.
local function save_labels(policy, text)
  if text == policy.labels_text then return end
  policy.labels_text = text
  if text == '' then return redis.call('HDEL', Key.meta, Meta.TYPE_LABELS) end
  redis.call('HSET', Key.meta, Meta.TYPE_LABELS, text)
end

-- Adds the types in the set `job_types` that are not listed yet.
local function add_labels(policy, job_types)
  if not next(job_types) then return end
  local is_listed, lines = {}, { policy.labels_text }
  for _, label in ipairs(key_labels.parse_labels(policy.labels_text)) do
    is_listed[label.type] = true
  end
  for job_type in pairs(job_types) do
    if not is_listed[job_type] then
      lines[#lines + 1] = key_labels.format_label({ type = job_type, last_digest = '' })
    end
  end
  save_labels(policy, table.concat(lines))
end

-- Parks jobs of a fair queue under their keys, and gives each key a turn. Returns a `KeyMember` per distinct key.
local function park_in_rotation(jobs)
  local digests, key_members, parked_members = {}, {}, {}
  for _, job in ipairs(jobs) do
    if not digests[job.key] then
      digests[job.key] = redis.sha1hex(job.key)
      key_members[#key_members + 1] = digests[job.key] .. job.key
    end
    bulk.add_pair(parked_members, Score.LEXICAL, digests[job.key] .. job.order)
  end
  bulk.write('ZADD', Key.parked, parked_members)
  key_order.join_rotation(key_members)
  return key_members
end

-- Listings find a waiting job in `Key.fifo` or in `Key.waiting_index`, so a job that leaves the first joins the second.
local function keep_listed(jobs)
  local members = {}
  for _, job in ipairs(jobs) do
    if job.is_from_fifo then
      -- The score is the job's sequence number. A corrupt one becomes 0, because it would make ZADD fail.
      bulk.add_pair(members, string.match(Order.sequence(job.order), '^%d+$') or '0', Order.id(job.order))
    end
  end
  bulk.write('ZADD', Key.waiting_index, members)
end

-- Parks the first runnable jobs of a fair queue, which claims only from `Key.parked`. `placeholder_count` is the number
-- of entries that removed jobs have left in `Key.fifo`.
local function index_runnable(max_count, placeholder_count)
  local jobs, counts = job_keys.read_runnable(max_count)
  park_in_rotation(jobs)
  keep_listed(jobs)
  -- Remove the entries that were read from `Key.fifo` and `Key.ready`, as a claim does.
  remove_claimed.remove(counts, counts.placeholders, placeholder_count)
  if counts.malformed > 0 then redis.call('HINCRBY', Key.meta, Meta.ORPHAN_COUNT, counts.malformed) end
end

-- Continues a rebuild of the index with the next groups of `Key.parked`.
local function continue_rebuild(policy, max_count)
  local keys, job_types = {}, {}
  for _ = 1, max_count do
    local member = type_labels.first_after_group(policy.index_cursor)
    policy.index_cursor = member and Parked.digest(member)
    if not member then break end
    local group = type_labels.parked_under(member)
    if type_labels.is_label(group) then
      job_types[TypeLabel.job_type(group)] = true
    else
      keys[#keys + 1] = group
    end
  end
  add_labels(policy, job_types)
  key_store.reorder_keys(policy, key_state.read_keys(policy, keys))
  if not policy.index_cursor then return redis.call('HDEL', Key.meta, Meta.INDEX_CURSOR) end
  redis.call('HSET', Key.meta, Meta.INDEX_CURSOR, policy.index_cursor)
end

-- Reorders the keys that are no longer blocked, and those that still have their score from before `fair` was turned on
-- or off. Returns whether more may remain.
local function reorder_due_keys(policy, max_count)
  -- Scores from 0 up to BLOCKED are turns in the rotation, which are outdated unless the queue is fair.
  local keys, members =
    {}, key_store.due_members(policy, Key.key_order, policy.is_fair and KeyOrder.BLOCKED or 0, max_count)
  for index, member in ipairs(members) do
    keys[index] = KeyMember.key(member)
  end
  -- A queue that is not fair lists each key by its first job, as a head. In a fair queue, heads are outdated.
  if policy.is_fair and #keys < max_count then
    for _, head in ipairs(key_store.read_heads(max_count - #keys)) do
      keys[#keys + 1], members[#members + 1] = KeyOrder.head_key(head), head
    end
  end
  if #keys == 0 then return false end
  bulk.write('ZREM', Key.key_order, members)
  key_store.reorder_keys(policy, key_state.read_keys(policy, keys))
  return #keys >= max_count
end

-- Does one batch of the pending work. Returns whether more remains.
local function index_keys(policy, max_count)
  if policy.index_cursor then continue_rebuild(policy, max_count) end
  local has_due_keys = false
  if policy.is_keyed then has_due_keys = reorder_due_keys(policy, max_count) end
  return has_due_keys or policy.index_cursor
end

-- Returns whether some parked jobs may be missing from the index. A stored queue can have such jobs if its
-- `Meta.INDEX_MARK` is not `KeyOrder.INDEXED`, unless it `is_keyed`.
local function has_unmarked_jobs(policy)
  local is_marked = policy.limits_text and policy.index_mark == KeyOrder.INDEXED
  return not (policy.is_keyed or is_marked) and redis.call('EXISTS', Key.parked) == 1
end

-- Starts a rebuild if the mark is missing. Returns whether that rebuild is postponed, because another is in progress.
local function rebuild_if_outdated(policy)
  -- @guard redis-claim-indexes-jobs-of-earlier-release
  if not has_unmarked_jobs(policy) then return false end
  if policy.index_cursor then return true end
  policy.index_cursor = '' -- before the first group. Without a rebuild, there is no cursor at all
  return false
end

-- Records that the index covers the parked jobs. Claims look for those jobs only while `Meta.LIMITS` exists.
local function mark_indexed(policy)
  if not has_unmarked_jobs(policy) then return end
  redis.call('HSET', Key.meta, Meta.INDEX_MARK, KeyOrder.INDEXED, Meta.LIMITS, policy.limits_text or Limits.NONE)
end

return {
  save_labels = save_labels,
  add_labels = add_labels,
  park_in_rotation = park_in_rotation,
  keep_listed = keep_listed,
  index_runnable = index_runnable,
  index_keys = index_keys,
  rebuild_if_outdated = rebuild_if_outdated,
  mark_indexed = mark_indexed,
}
