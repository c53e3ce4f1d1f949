-- Reads the jobs of an enqueue call into a `batch` table, and writes the data that queues and topics store alike.
-- Writes are collected in `batch.writes`, so that the whole batch takes one command per Redis key.
--
-- Two variants add to this. With deduplication, unique_rules.lua tracks the jobs' deduplication keys.
-- In an ordered enqueue, `batch.order` (send_order.lua) has the sender's number and the sequence key of each job. Jobs
-- with the same sequence key run one at a time.

local bulk = require('lib/bulk')
local clock = require('lib/clock')
local unique_rules = Variant.DEDUPLICATION and require('deduplication/unique_rules')
local send_order = Variant.ORDERED and require('sequences/send_order')

-- A spec has the options of a job that the script needs, as encoded by `packSpec` in backends/redis/jobs/definition.ts:
-- `[@<bytes> <concurrency key> ]<priority> <run_at> <delay_ms> <deadline> <idempotency key>`.
-- An option that is not set is empty, in the text and in the result. The result's `run_at` is always a number.
local function parse_spec(text)
  local SPEC_PATTERN = '^(%-?%d+) (%-?%d*) (%d*) (%-?%d*) (.*)$'
  local DEFAULT_FIELDS = '0    ' -- priority 0, and four empty fields
  local concurrency_key, fields = '', text
  local key_bytes, key_start = string.match(text, '^@(%d+) ()')
  if key_bytes then
    concurrency_key = string.sub(text, key_start, key_start + key_bytes - 1)
    fields = string.sub(text, key_start + key_bytes + 1)
  end
  if fields == '' then fields = DEFAULT_FIELDS end
  local priority, run_at, delay_ms, deadline, idempotency_key = string.match(fields, SPEC_PATTERN)
  -- The pattern for an optional signed number also matches a sign without digits.
  if not priority or deadline == '-' or run_at == '-' then error({ err = 'HOLDFAST_ARGUMENTS job_enqueue' }) end
  return {
    priority = priority,
    run_at = (run_at ~= '' and tonumber(run_at)) or (clock.now + (delay_ms ~= '' and delay_ms or 0)),
    deadline = deadline,
    idempotency_key = idempotency_key,
    concurrency_key = concurrency_key,
  }
end

-- Parses the spec of a job, and looks up which job has its idempotency key.
local function add_spec(batch, index, text)
  local spec = parse_spec(text)
  batch.specs[index] = spec
  if spec.concurrency_key ~= '' then batch.has_concurrency_key = true end
  local key = spec.idempotency_key
  if key == '' or batch.idempotency_owners[key] ~= nil then return end
  local owner_id = redis.call('HGET', Key.idempotency_owners, key)
  -- A job that was deleted by hand no longer owns its key, unless it had finished and its retention lasts. A nearly
  -- full server deletes jobs in that way (see history_delete.lua).
  batch.idempotency_owners[key] = owner_id
    and (redis.call('HEXISTS', Key.definitions, owner_id) == 1 or redis.call('ZSCORE', Key.job_expiry, owner_id))
    and owner_id
end

local function count_jobs(args, args_per_job)
  -- In an ordered enqueue, each job has further arguments, and one last argument names the sender.
  local count = Variant.ORDERED and (#args - 1) / (args_per_job + ArgCount.SEND_ORDER) or #args / args_per_job
  if count % 1 ~= 0 then error({ err = 'HOLDFAST_ARGUMENTS job_enqueue' }) end
  return count
end

-- Reads `count` jobs from `args`, and writes nothing. With `skips_empty_specs`, a job that has only default options
-- gets no spec, which saves a table per job.
local function read(args, count, skips_empty_specs)
  local ids = {}
  local batch = {
    ids = ids, -- by position in the call
    specs = {}, -- by position
    codes = {}, -- by position: the `EnqueueCode` for the reply
    owner_ids = {}, -- for the reply: the existing job that each duplicate matched
    is_stored = {}, -- by id: whether the job exists
    idempotency_owners = {}, -- by idempotency key: the id of the job that has it, or false
    has_concurrency_key = false,
    writes = {
      definitions = {},
      scheduled = {},
      waiting_index = {},
      deadlines = {},
      idempotency_owners = {},
      idempotency_keys = {},
      concurrency_keys = {},
    },
  }
  for index = 1, count do
    ids[index] = EnqueueArgs.id(args, index)
    local text, needs_spec = EnqueueArgs.spec(args, index), not skips_empty_specs
    if Variant.DEDUPLICATION then
      -- A unique, throttle or debounce rule comes before the spec.
      text = unique_rules.split_rule(text, index)
      if unique_rules.rules[index] then needs_spec = true end
    end
    if needs_spec or text ~= '' then add_spec(batch, index, text) end
  end
  if Variant.ORDERED then
    batch.order = send_order.read(args, count)
    -- A batch without specs would take the fast path, which neither checks nor saves the sender's receipt.
    local default_spec = parse_spec('')
    for index = 1, count do
      batch.specs[index] = batch.specs[index] or default_spec
    end
  end
  local stored_definitions = bulk.read('HMGET', Key.definitions, ids)
  for index = 1, count do
    if stored_definitions[index] then batch.is_stored[ids[index]] = true end
  end
  return batch
end

-- Collects the writes for the deadline, idempotency key and concurrency key of a new job.
local function add_options(batch, id, spec)
  local writes = batch.writes
  if spec.deadline ~= '' then bulk.add_pair(writes.deadlines, spec.deadline, id) end
  if spec.concurrency_key ~= '' then bulk.add_pair(writes.concurrency_keys, id, spec.concurrency_key) end
  if spec.idempotency_key == '' then return end
  -- @guard redis-batch-deduplicates-key
  batch.idempotency_owners[spec.idempotency_key] = id
  bulk.add_pair(writes.idempotency_owners, spec.idempotency_key, id)
  bulk.add_pair(writes.idempotency_keys, id, spec.idempotency_key)
end

local function write(batch)
  local writes = batch.writes
  bulk.write('HSET', Key.definitions, writes.definitions)
  if Variant.DEDUPLICATION then unique_rules.save() end
  if not next(batch.specs) then return end
  bulk.write('ZADD', Key.scheduled, writes.scheduled)
  bulk.write('ZADD', Key.waiting_index, writes.waiting_index)
  bulk.write('ZADD', Key.deadlines, writes.deadlines)
  bulk.write('HSET', Key.idempotency_owners, writes.idempotency_owners)
  bulk.write('HSET', Key.idempotency_keys, writes.idempotency_keys)
  bulk.write('HSET', Key.concurrency_keys, writes.concurrency_keys)
  if Variant.ORDERED then send_order.save(batch.order) end
end

-- Adds the `holders` of job_enqueue.lua to the reply, after the writes. A later call could not read them reliably,
-- because a holder may finish and be deleted at any time.
local function add_holders(batch, reply)
  if #batch.owner_ids == 0 or not next(batch.idempotency_owners) then return end
  local holders, is_read = {}, {}
  for index = 1, #batch.ids do
    local spec = batch.codes[index] == EnqueueCode.DEDUPLICATED and batch.specs[index]
    local id = spec and batch.idempotency_owners[spec.idempotency_key]
    if id and not is_read[id] then
      is_read[id] = true
      local definition = redis.call('HGET', Key.definitions, id)
      if definition then table.insert(holders, { id, Definition.without_payload(definition) }) end
    end
  end
  reply[4], reply[5], reply[6] = reply[4] or '', reply[5] or false, holders
end

return {
  count_jobs = count_jobs,
  parse_spec = parse_spec,
  read = read,
  add_options = add_options,
  write = write,
  add_holders = add_holders,
}
