-- Tracks the deduplication keys of one enqueue, for the `unique`, `throttle` and `debounce` options. The enqueue calls
-- `split_rule` per job, then `read`, then `take` per job that it creates, and finally `save`. Redis is therefore read
-- once and written once, and later jobs of the call still see the keys of earlier jobs.
--
-- A unique or debounce key has up to two holders: the job that owns it, and a follow-up, which is a debounced job that
-- waits for the owner to finish. The hash `Key.dedupe` stores three mappings (see `Holders` in the key map):
--
--   the field of a unique or debounce key  ->  its holders
--   the id of such a holder                ->  that field, so that the job can free its key when it finishes
--   the field of a throttle key            ->  the end of its period, and the job that started the period

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local key_holders = require('deduplication/key_holders')

-- Only this file writes these tables. A table per job would make every unique job, the common case, allocate.
local job_fields = {} -- a job's position in the call -> the field of its key
local rules = {} -- a job's position in the call -> its throttle or debounce settings, or nil for a unique job
local newest = {} -- field -> the id of the newest job that holds the key, or nil if the key is free
local is_cancelling = {} -- by job id: the owners whose cancellation was requested
-- field -> its unparsed holders. Use `get_holders` to read them.
local holder_records = {}
-- The arguments of the commands in `save`, which are only appended to.
local stale_fields, fields_to_write, throttle_entries = {}, {}, {}

-- `#<RuleKind><throttle period or debounce wait> <max wait> <sender> <field length> `, from `packRule` in
-- backends/redis/deduplication/keys.ts. The field and a space follow.
local RULE_PATTERN = '^#(' .. CodePattern.RULE_KIND .. ')(%d+) (%d*) (%w*) (%d+) ()'

-- A spec is the argument that holds a job's options. It may start with a rule, the job's deduplication settings. Stores
-- that rule for the job at position `index`, and returns the rest of the spec.
local function split_rule(spec, index)
  -- A unique job without other options sends only its field.
  if Holders.is_unique_or_debounce_field(spec) then
    job_fields[index] = spec
    return ''
  end
  local kind, ms, max_wait, sender, field_length, field_start = string.match(spec, RULE_PATTERN)
  if not kind then return spec end
  local space_after_field = field_start + field_length
  job_fields[index] = string.sub(spec, field_start, space_after_field - 1)
  if kind ~= RuleKind.UNIQUE then
    rules[index] = {
      is_debounce = kind ~= RuleKind.THROTTLE,
      may_be_resent = kind == RuleKind.DEBOUNCE_RESEND,
      ms = ms,
      max_wait = max_wait,
      sender = sender,
    }
  end
  return string.sub(spec, space_after_field + 1)
end

-- Caches the holders of these keys. Returns the fields of the keys with only an owner, and of those with a follow-up.
local function load_holders(fields)
  local with_owner_only, with_follow_up = {}, {}
  for index, record in ipairs(bulk.read('HMGET', Key.dedupe, fields)) do
    local field = fields[index]
    if record and not Holders.is_unique_or_debounce_field(field) then
      newest[field] = key_holders.throttled_by(record)
    elseif record and not holder_records[field] then -- several jobs of the call can have the same key
      local owner, follow_up = Holders.owner_and_follow_up(record)
      if follow_up == '' then
        holder_records[field], newest[field] = record, owner
        with_owner_only[#with_owner_only + 1] = field
      elseif follow_up then -- nil if the record is malformed
        holder_records[field], newest[field] = record, follow_up
        with_follow_up[#with_follow_up + 1] = field
      end
    end
  end
  return with_owner_only, with_follow_up
end

-- Updates the cache after a holder has left its key. `remaining` has only an owner, or is nil if the key is now free.
local function holder_left(field, remaining)
  holder_records[field] = remaining and key_holders.format(remaining)
  newest[field] = remaining and remaining.owner
end

-- Frees each key whose owner has finished or was deleted without freeing it. Returns whether all other owners are
-- still as they were enqueued: a job gets a run record with its first change, such as a claim or an edit.
local function free_stale_keys(fields)
  local owner_ids, are_owners_unchanged = {}, true
  for index = 1, #fields do
    owner_ids[index] = newest[fields[index]]
  end
  for index, run_record in ipairs(bulk.read('HMGET', Key.runs, owner_ids)) do
    local owner, field = owner_ids[index], fields[index]
    if not key_holders.is_unfinished(owner, run_record) then
      bulk.add_pair(stale_fields, owner, field) -- deletes the mappings in both directions
      holder_left(field, nil)
    elseif run_record then
      are_owners_unchanged = false
      is_cancelling[owner] = string.byte(run_record) == RunRecord.CANCELLING_BYTE
    end
  end
  return are_owners_unchanged
end

-- Reads the keys of the call's jobs, and writes nothing. Returns:
-- - the fields of the keys that have a follow-up, for `debounce_rules.repair` to check.
-- - whether every holder is an unchanged owner. The enqueue can then report their states without reading each one.
local function read(job_count)
  local fields = {}
  for index = 1, job_count do
    fields[#fields + 1] = job_fields[index] -- adds nothing for a job without a key
  end
  if next(rules) then AssertType.sorted_set(Key.throttles) end
  local with_owner_only, with_follow_up = load_holders(fields)
  local are_owners_unchanged = free_stale_keys(with_owner_only)
  return with_follow_up, are_owners_unchanged and #with_follow_up == 0
end

-- Returns the job of which the job at `index` is a duplicate. A unique job would be lost with a cancelled owner.
local function duplicate_of(index)
  local holder = newest[job_fields[index]]
  if rules[index] or not is_cancelling[holder] then return holder end
end

-- Returns the parsed record of a unique or debounce key, or nil if the key is free.
local function get_holders(field)
  local newest_id = newest[field]
  -- A key that a unique job of this call has taken has no cached record, so build it here.
  return newest_id and key_holders.parse(holder_records[field] or newest_id .. Holders.UNIQUE_OWNER_SUFFIX)
end

local function set_holders(field, holders)
  holder_records[field] = key_holders.format(holders)
  bulk.add_pair(fields_to_write, field, holder_records[field])
end

-- Gives a new unique job the key of an owner that is being cancelled. Returns the ids of the jobs that it replaces.
local function take_over(id, field)
  local replaced = key_holders.list_replaced(get_holders(field))
  table.insert(replaced, newest[field])
  table.insert(stale_fields, newest[field])
  local holders = { owner = id, kind = RuleKind.UNIQUE, follow_up = '', senders = '' }
  key_holders.set_replaced(holders, replaced)
  newest[field] = id
  bulk.add_pair(fields_to_write, id, field)
  set_holders(field, holders)
  return replaced
end

-- Adds the option `replaces` to a new job's definition. A worker then waits for those jobs before it calls the handler.
local function with_replaced(definition, replaced)
  local _, brace = string.find(definition, '\n{', 1, true)
  local option = '"replaces":["' .. table.concat(replaced, '","') .. '"],'
  return string.sub(definition, 1, brace) .. option .. string.sub(definition, brace + 1)
end

-- Makes a new job the newest holder of a key. For a debounced job, the caller must also call `set_holders`.
-- `rule` is nil for a unique job. Returns the result of `take_over` if the key still had an owner.
local function take(id, field, rule)
  if not rule and newest[field] then return take_over(id, field) end
  newest[field] = id
  local is_throttle = rule and not rule.is_debounce
  if is_throttle then
    local ends_at = Format.integer(clock.now + rule.ms)
    bulk.add_pair(fields_to_write, field, ends_at .. ' ' .. id)
    bulk.add_pair(throttle_entries, ends_at, field)
    return nil
  end
  bulk.add_pair(fields_to_write, id, field)
  if not rule then bulk.add_pair(fields_to_write, field, id .. Holders.UNIQUE_OWNER_SUFFIX) end
end

local function save()
  bulk.write('HDEL', Key.dedupe, stale_fields)
  bulk.write('HSET', Key.dedupe, fields_to_write)
  bulk.write('ZADD', Key.throttles, throttle_entries)
end

return {
  job_fields = job_fields,
  rules = rules,
  newest = newest,
  split_rule = split_rule,
  holder_left = holder_left,
  read = read,
  duplicate_of = duplicate_of,
  get_holders = get_holders,
  set_holders = set_holders,
  take = take,
  with_replaced = with_replaced,
  save = save,
}
