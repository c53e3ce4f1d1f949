-- Tracks the deduplication keys of one enqueue, for the `unique`, `throttle` and `debounce` options. The enqueue calls
-- `split_rule` per job, then `load`, then `take` per job that it creates, and finally `save`. Redis is therefore read
-- once and written once, and later jobs of the call still see the keys of earlier jobs.
--
-- Each key is a field of the hash `Key.dedupe`. A unique or debounce key has up to two holders: the job that owns it,
-- and a follow-up, which is a debounced job that waits for the owner to finish.
--@include lib/batch deduplication/key_holders

-- There is one table per property instead of one per job, so that a unique job, the common case, allocates nothing.
local dedupe_keys = {
  fields = {}, -- a job's position in the call -> the field of its key
  rules = {}, -- a job's position in the call -> its throttle or debounce settings, or nil for a unique job
  newest = {}, -- field -> the id of the newest job that holds the key
  records = {}, -- field -> its `Holders` record, unless a unique job of this call took the key
  with_follow_up = {}, -- the fields of the keys that have a follow-up
  has_claimed_owner = false, -- whether a key without a follow-up has an owner that was claimed or changed
}
-- The arguments of the commands in `save`.
local stale_fields, fields_to_write, throttle_entries = {}, {}, {}

-- `#<RuleKind><throttle period or debounce wait> <max wait> <sender> <field length> `, from `packRule` in
-- backends/redis/deduplication/keys.ts. The field and a space follow.
local RULE_PATTERN = '^#(' .. CodePattern.RULE_KIND .. ')(%d+) (%d*) (%w*) (%d+) ()'

-- A spec is the argument that holds a job's options. It may start with a rule, the job's deduplication settings. Stores
-- that rule for the job at position `index`, and returns the rest of the spec.
function dedupe_keys.split_rule(spec, index)
  -- A unique job without other options sends only its field.
  if Holders.is_unique_field(spec) then
    dedupe_keys.fields[index] = spec
    return ''
  end
  local kind, ms, max_wait, sender, field_length, field_start = string.match(spec, RULE_PATTERN)
  if not kind then return spec end
  local space_after_field = field_start + field_length
  dedupe_keys.fields[index] = string.sub(spec, field_start, space_after_field - 1)
  if kind ~= RuleKind.UNIQUE then
    dedupe_keys.rules[index] = {
      is_debounce = kind ~= RuleKind.THROTTLE,
      may_be_resent = kind == RuleKind.DEBOUNCE_RESEND,
      ms = ms,
      max_wait = max_wait,
      sender = sender,
    }
  end
  return string.sub(spec, space_after_field + 1)
end

-- Reads the holders of these keys. Returns the fields of the keys that have only an owner.
local function load_holders(fields)
  local records, newest, with_owner_only = dedupe_keys.records, dedupe_keys.newest, {}
  for index, record in ipairs(batch_read('HMGET', Key.dedupe, fields)) do
    local field = fields[index]
    if record and not Holders.is_unique_field(field) then -- a throttle key
      newest[field] = throttled_by(record)
    elseif record and not records[field] then -- a unique or debounce key, seen for the first time
      local owner, follow_up = Holders.owner_and_follow_up(record)
      if follow_up == '' then
        records[field], newest[field] = record, owner
        with_owner_only[#with_owner_only + 1] = field
      elseif follow_up then -- nil if the record is malformed
        records[field], newest[field] = record, follow_up
        table.insert(dedupe_keys.with_follow_up, field)
      end
    end
  end
  return with_owner_only
end

-- A key is free if its owner has finished or was deleted without freeing it.
local function forget_stale_owners(fields)
  local owner_ids = {}
  for index = 1, #fields do
    owner_ids[index] = dedupe_keys.newest[fields[index]]
  end
  for index, run_record in ipairs(batch_read('HMGET', Key.runs, owner_ids)) do
    local owner, field = owner_ids[index], fields[index]
    if not is_unfinished(owner, run_record) then
      add_pair(stale_fields, owner, field) -- both are fields of `Key.dedupe`
      dedupe_keys.records[field], dedupe_keys.newest[field] = nil, nil
    elseif run_record then
      dedupe_keys.has_claimed_owner = true
    end
  end
end

-- Reads the keys of the call's jobs, and writes nothing. `debounce.repair` checks the keys that have a follow-up.
function dedupe_keys.load(job_count)
  local fields = {}
  for index = 1, job_count do
    fields[#fields + 1] = dedupe_keys.fields[index] -- adds nothing for a job without a key
  end
  if next(dedupe_keys.rules) then AssertType.sorted_set(Key.throttles) end
  forget_stale_owners(load_holders(fields))
end

-- Returns the parsed record of a unique or debounce key, or nil if the key is free.
function dedupe_keys.holders(field)
  local newest = dedupe_keys.newest[field]
  -- A key that a unique job of this call has taken has no entry in `records`, so build its record here.
  return newest and parse_holders(dedupe_keys.records[field] or newest .. Holders.UNIQUE_OWNER_SUFFIX)
end

function dedupe_keys.set_holders(field, holders)
  dedupe_keys.records[field] = format_holders(holders)
  add_pair(fields_to_write, field, dedupe_keys.records[field])
end

-- Makes a new job the newest holder of a key. For a debounced job, the caller must also call `set_holders`.
-- `rule` is nil for a unique job.
function dedupe_keys.take(id, field, rule)
  dedupe_keys.newest[field] = id
  local is_throttle = rule and not rule.is_debounce
  if is_throttle then
    local ends_at = Format.integer(now + rule.ms)
    add_pair(fields_to_write, field, ends_at .. ' ' .. id)
    return add_pair(throttle_entries, ends_at, field)
  end
  add_pair(fields_to_write, id, field) -- lets the job free its key when it finishes
  if not rule then add_pair(fields_to_write, field, id .. Holders.UNIQUE_OWNER_SUFFIX) end
end

function dedupe_keys.save()
  batch_write('HDEL', Key.dedupe, stale_fields)
  batch_write('HSET', Key.dedupe, fields_to_write)
  batch_write('ZADD', Key.throttles, throttle_entries)
end
