--@include lib/batch
--@include deduplication/key_holders
-- Applies `unique` and `throttle` to the jobs of one enqueue. backends/protocol/deduplication-messages.ts has the
-- rules, and key_holders.lua describes how deduplication keys are stored.
-- The keys are read once and written once. In between, their state is kept here, so later jobs of the call see the
-- earlier ones. For speed, a unique job allocates no table.
local UNIQUE_FIELD_BYTE, NEW_UNIQUE_RECORD = string.byte('u'), ' u  '
local Keys = {
  -- By position in the call: the key's field in `dedupe`, and the rule (nil for `unique`).
  fields = {},
  rules = {},
  -- By field: the id of the newest job that holds the key, and the record that was stored or that a debounced job set.
  records = {},
  newest = {},
  -- The fields that have a follow-up, and whether any other key has an owner with a `run` record.
  with_follow_up = {},
  has_claimed_owner = false,
}
local stale_fields, dedupe_entries, throttle_entries = {}, {}, {}

-- Removes the deduplication rule from the front of a job's spec, and returns the remaining spec. `packRule` in
-- backends/redis/deduplication/keys.ts encodes it as `#<kind><ms> <max wait> <sender> <bytes> <field> `:
-- - kind: u unique, t throttle, d debounce, r debounce in a request that may be a resend.
-- - ms: the throttle period or the debounce wait.
-- The spec of a unique job that has only defaults is just its field.
function Keys.split_rule(spec, index)
  if string.byte(spec) == UNIQUE_FIELD_BYTE then
    Keys.fields[index] = spec
    return ''
  end
  local kind, ms, max_wait, sender, field_bytes, field_start =
    string.match(spec, '^#([utdr])(%d+) (%d*) (%w*) (%d+) ()')
  if not kind then return spec end
  Keys.fields[index] = string.sub(spec, field_start, field_start + field_bytes - 1)
  if kind ~= 'u' then
    Keys.rules[index] =
      { is_debounce = kind ~= 't', may_be_resent = kind == 'r', ms = ms, max_wait = max_wait, sender = sender }
  end
  return string.sub(spec, field_start + field_bytes + 1)
end

-- Reads the keys of the call's jobs. Writes nothing.
function Keys.load(job_count)
  local fields, owner_ids, owner_fields, records, newest = {}, {}, {}, Keys.records, Keys.newest
  for index = 1, job_count do
    fields[#fields + 1] = Keys.fields[index]
  end
  -- The result is unused: a key of the wrong type must fail the call before the first write.
  if next(Keys.rules) then redis.call('ZCARD', throttles) end
  local stored_records = read('HMGET', dedupe, fields)
  for index = 1, #fields do
    local field, record = fields[index], stored_records[index]
    if record and string.byte(field) ~= UNIQUE_FIELD_BYTE then
      newest[field] = throttled_by(record)
    elseif record and not records[field] then
      local owner, follow_up = string.match(record, '^(%S+) [ud] (%S*) ')
      if follow_up == '' then
        records[field], newest[field] = record, owner
        owner_ids[#owner_ids + 1], owner_fields[#owner_fields + 1] = owner, field
      elseif follow_up then
        -- `Debounce.repair` checks these keys.
        records[field], newest[field] = record, follow_up
        Keys.with_follow_up[#Keys.with_follow_up + 1] = field
      end
    end
  end
  for index, run_record in ipairs(read('HMGET', run, owner_ids)) do
    local owner, field = owner_ids[index], owner_fields[index]
    if is_unfinished(owner, run_record) then
      Keys.has_claimed_owner = Keys.has_claimed_owner or run_record
    else
      add(stale_fields, owner, field)
      records[field], newest[field] = nil, nil
    end
  end
end

-- Returns the parsed record of a unique or debounce key, or nil if the key is free.
function Keys.holders(field)
  local newest = Keys.newest[field]
  return newest and parse_holders(Keys.records[field] or newest .. NEW_UNIQUE_RECORD)
end

function Keys.set_holders(field, holders)
  Keys.records[field] = format_holders(holders)
  add(dedupe_entries, field, Keys.records[field])
end

-- Makes a new job the newest holder of a key. A debounced job's record is set by `record_applied`.
function Keys.take(id, field, rule)
  Keys.newest[field] = id
  if rule and not rule.is_debounce then
    local ends_at = string.format('%.0f', now + rule.ms)
    add(dedupe_entries, field, ends_at .. ' ' .. id)
    return add(throttle_entries, ends_at, field)
  end
  add(dedupe_entries, id, field)
  if not rule then add(dedupe_entries, field, id .. NEW_UNIQUE_RECORD) end
end

function Keys.save()
  write('HDEL', dedupe, stale_fields)
  write('HSET', dedupe, dedupe_entries)
  write('ZADD', throttles, throttle_entries)
end
