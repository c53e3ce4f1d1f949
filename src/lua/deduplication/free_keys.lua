-- Frees the unique and debounce keys of jobs that finish or are deleted. A key has up to two holders: the job that owns
-- it, and a follow-up, which is a debounced job that waits for the owner to finish. When the owner leaves, the
-- follow-up is released and becomes the owner.
--@include lib/batch jobs/waiting/add_waiting

-- `check_keys_and_read_meta` sets `exists` if the queue has deduplication keys. `has_released` tells the client to wake
-- a worker.
local dedupe_state = { exists = false, has_released = false }

-- The include is inside the function, so that a queue without deduplication keys does not pay for it.
local function free_dedupe_keys(ids)
  if not dedupe_state.exists then return end
  -- Defines `parse_holders` and `leave_shared_key`.
--@include deduplication/follow_ups
  local holder_ids, fields, deleted_fields = {}, {}, {}
  for index, field in ipairs(batch_read('HMGET', Key.dedupe, ids)) do
    if field then
      holder_ids[#holder_ids + 1], fields[#fields + 1] = ids[index], field
    end
  end
  local is_changed = {}
  for index, record in ipairs(batch_read('HMGET', Key.dedupe, fields)) do
    local id, field = holder_ids[index], fields[index]
    -- `record` is stale if the key's other holder was freed earlier in this loop.
    local holders = parse_holders(is_changed[field] and redis.call('HGET', Key.dedupe, field) or record)
    deleted_fields[#deleted_fields + 1] = id
    -- @guard redis-frees-only-own-key
    if holders and (holders.owner == id or holders.follow_up == id) then
      if holders.follow_up == '' then
        deleted_fields[#deleted_fields + 1] = field
      else
        local _, is_released = leave_shared_key(field, holders, id)
        is_changed[field] = true
        if is_released then dedupe_state.has_released = true end
      end
    end
  end
  batch_write('HDEL', Key.dedupe, deleted_fields)
end

-- Returns the suffix for a reply that tells the client to wake a worker, or ''.
local function released_suffix()
  return dedupe_state.has_released and ReplySuffix.FOLLOW_UP_RELEASED or ''
end
