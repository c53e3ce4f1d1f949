-- Applies `unique` and `throttle` to the jobs of one enqueue. backends/protocol/deduplication-messages.ts has the
-- rules, and key_holders.lua describes how deduplication keys are stored.
-- The keys are read once and written once. In between, their state is kept here, so later jobs of the call see the
-- earlier ones. For speed, a unique job allocates no table.
--
-- A key has up to two holders: the job that owns it, and a follow-up, which is a debounced job that waits for the owner
-- to finish.
--@include lib/batch deduplication/key_holders

local dedupe_keys = {
  -- By position in the call: the key's field in `Key.dedupe`, and the rule (nil for `unique`).
  fields = {},
  rules = {},
  -- By field: the id of the newest job that holds the key, and the record that was stored or that a debounced job set.
  records = {},
  newest = {},
  -- The fields that have a follow-up, and whether any other key has an owner with a run record.
  with_follow_up = {},
  has_claimed_owner = false,
}
local stale_fields, dedupe_entries, throttle_entries = {}, {}, {}

-- Removes the deduplication rule from the front of a job's spec, and returns the remaining spec. `packRule` in
-- backends/redis/deduplication/keys.ts encodes it as `#<kind><ms> <max wait> <sender> <bytes> <field> `:
-- - kind: a `RuleKind`.
-- - ms: the throttle period or the debounce wait.
-- The spec of a unique job that has only defaults is just its field.
function dedupe_keys.split_rule(spec, index)
  if string.byte(spec) == Holders.FIELD_BYTE then
    dedupe_keys.fields[index] = spec
    return ''
  end
  local kind, ms, max_wait, sender, field_bytes, field_start =
    string.match(spec, '^#(' .. CodePattern.RULE_KIND .. ')(%d+) (%d*) (%w*) (%d+) ()')
  if not kind then return spec end
  dedupe_keys.fields[index] = string.sub(spec, field_start, field_start + field_bytes - 1)
  if kind ~= RuleKind.UNIQUE then
    dedupe_keys.rules[index] = {
      is_debounce = kind ~= RuleKind.THROTTLE,
      may_be_resent = kind == RuleKind.DEBOUNCE_RESEND,
      ms = ms,
      max_wait = max_wait,
      sender = sender,
    }
  end
  return string.sub(spec, field_start + field_bytes + 1)
end

-- Reads the keys of the call's jobs. Writes nothing.
function dedupe_keys.load(job_count)
  local fields, owner_ids, owner_fields, records, newest = {}, {}, {}, dedupe_keys.records, dedupe_keys.newest
  for index = 1, job_count do
    fields[#fields + 1] = dedupe_keys.fields[index]
  end
  if next(dedupe_keys.rules) then AssertType.sorted_set(Key.throttles) end
  local stored_records = batch_read('HMGET', Key.dedupe, fields)
  for index = 1, #fields do
    local field, record = fields[index], stored_records[index]
    if record and string.byte(field) ~= Holders.FIELD_BYTE then
      newest[field] = throttled_by(record)
    elseif record and not records[field] then
      local owner, follow_up = Holders.owner_and_follow_up(record)
      if follow_up == '' then
        records[field], newest[field] = record, owner
        owner_ids[#owner_ids + 1], owner_fields[#owner_fields + 1] = owner, field
      elseif follow_up then
        -- `debounce.repair` checks these keys.
        records[field], newest[field] = record, follow_up
        dedupe_keys.with_follow_up[#dedupe_keys.with_follow_up + 1] = field
      end
    end
  end

  -- A key is free if its owner has finished or was deleted without freeing it.
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, owner_ids)) do
    local owner, field = owner_ids[index], owner_fields[index]
    if is_unfinished(owner, run_record) then
      dedupe_keys.has_claimed_owner = dedupe_keys.has_claimed_owner or run_record
    else
      add_pair(stale_fields, owner, field)
      records[field], newest[field] = nil, nil
    end
  end
end

-- Returns the parsed record of a unique or debounce key, or nil if the key is free.
function dedupe_keys.holders(field)
  local newest = dedupe_keys.newest[field]
  return newest and parse_holders(dedupe_keys.records[field] or newest .. Holders.UNIQUE_OWNER_SUFFIX)
end

function dedupe_keys.set_holders(field, holders)
  dedupe_keys.records[field] = format_holders(holders)
  add_pair(dedupe_entries, field, dedupe_keys.records[field])
end

-- Makes a new job the newest holder of a key. A debounced job's record is set by `record_applied`.
function dedupe_keys.take(id, field, rule)
  dedupe_keys.newest[field] = id
  if rule and not rule.is_debounce then
    local ends_at = Format.integer(now + rule.ms)
    add_pair(dedupe_entries, field, ends_at .. ' ' .. id)
    return add_pair(throttle_entries, ends_at, field)
  end
  add_pair(dedupe_entries, id, field)
  if not rule then add_pair(dedupe_entries, field, id .. Holders.UNIQUE_OWNER_SUFFIX) end
end

function dedupe_keys.save()
  batch_write('HDEL', Key.dedupe, stale_fields)
  batch_write('HSET', Key.dedupe, dedupe_entries)
  batch_write('ZADD', Key.throttles, throttle_entries)
end
