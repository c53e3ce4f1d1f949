-- Reads the values of finished jobs that are still in their queue's hashes, and names them as the archive does.

local bulk = require('lib/bulk')
local output_headers = require('live-output/output_headers')
local checkpoint_headers = require('steps/checkpoint_headers')

-- A job moves in one call. Checkpoints or live output beyond these sizes would block Redis, so they are not moved.
local SERIES_BYTES_MAX = 16 * 1024 * 1024
local SERIES_FIELDS_MAX = 20000
local LARGE_BYTES = 128 * 1024 -- from this size, copying a value through Lua costs more than a separate read
local PLAIN_BYTES_MAX = 16 * 1024 -- up to this size, all values of a job share its main part (see parts.ts)

local HASH_BY_KIND = {
  [ValueKind.OUTPUT] = Key.outputs,
  [ValueKind.PROGRESS] = Key.progress,
  [ValueKind.LOG] = Key.logs,
  [ValueKind.FAILURE] = Key.failures,
  [ValueKind.ATTEMPTS] = Key.history,
  [ValueKind.CHECKPOINT] = Key.steps,
  [ValueKind.LIVE_OUTPUT] = Key.steps,
}
local PLAIN_KINDS = { ValueKind.OUTPUT, ValueKind.PROGRESS, ValueKind.LOG, ValueKind.FAILURE }
local OTHER_SINGLE_KINDS = { ValueKind.PROGRESS, ValueKind.LOG, ValueKind.FAILURE, ValueKind.ATTEMPTS }

-- HLEN also checks the type of each key, before the script writes.
local is_in_use = {}
for kind, hash in pairs(HASH_BY_KIND) do
  is_in_use[kind] = redis.call('HLEN', hash) > 0
end

-- Returns the hash and the field of a value other than the input.
local function locate(id, name)
  local hash = HASH_BY_KIND[ValueName.kind(name)]
  return hash, hash == Key.steps and name .. ' ' .. id or id .. ValueName.after_kind(name)
end

-- The permission for HSTRLEN is optional.
local is_measuring_allowed = nil
local function can_measure(id)
  if is_measuring_allowed == nil then is_measuring_allowed = redis.acl_check_cmd('HSTRLEN', Key.definitions, id) end
  return is_measuring_allowed
end

-- Returns false unless the value is known to be large.
local function size_if_large(hash, id)
  local size = can_measure(id) and redis.call('HSTRLEN', hash, id)
  return size and size >= LARGE_BYTES and size
end

local plain_hashes = {}
for _, kind in ipairs(PLAIN_KINDS) do
  if is_in_use[kind] then table.insert(plain_hashes, HASH_BY_KIND[kind]) end
end

local function has_steps(id)
  local headers = redis.call('HMGET', Key.steps, StepField.HEADER .. id, output_headers.header_field(id))
  return headers[1] or headers[2]
end

-- Returns the size of the definition and the values of a plain job, without reading them, and nil for any other job.
-- A plain job is small, and has at most one field in each hash, which is named by its id.
local function size_if_plain(id)
  if not can_measure(id) then return nil end
  if is_in_use[ValueKind.CHECKPOINT] and has_steps(id) then return nil end
  if is_in_use[ValueKind.ATTEMPTS] and redis.call('HEXISTS', Key.history, id) == 1 then return nil end
  local size = redis.call('HSTRLEN', Key.definitions, id)
  for index = 1, #plain_hashes do
    local hash = plain_hashes[index]
    if size <= PLAIN_BYTES_MAX then size = size + redis.call('HSTRLEN', hash, id) end
  end
  return size <= PLAIN_BYTES_MAX and size or nil
end

local function add_size(job, name, size)
  bulk.add_pair(job.values, name, size)
  job.bytes = job.bytes + size
end

local function add_value(job, name)
  local hash, field = locate(job.id, name)
  local value = redis.call('HGET', hash, field)
  if value then
    bulk.add_pair(job.values, name, value)
    job.bytes = job.bytes + #value
  end
  return value
end

local function add_later_attempts(job)
  local ring_count = tonumber(add_value(job, History.counter_field(ValueKind.ATTEMPTS)) or '') or 0
  for slot = 0, math.min(ring_count, History.RING_SIZE) - 1 do
    add_value(job, History.ring_field(ValueKind.ATTEMPTS, slot))
  end
end

-- Adds all `count` numbered values of one kind, or none of them.
local function add_series(job, kind, count, suffix)
  if count > SERIES_FIELDS_MAX then return end
  local series = { id = job.id, values = {}, bytes = 0 }
  for number = 1, count do
    add_value(series, kind .. number .. suffix)
    if series.bytes > SERIES_BYTES_MAX then break end
  end
  job.bytes = job.bytes + series.bytes
  if series.bytes > SERIES_BYTES_MAX then return end
  for name, value in bulk.each_pair(series.values) do
    bulk.add_pair(job.values, name, value)
  end
end

local function add_steps(job)
  local header = checkpoint_headers.read(job.id)
  if not header.is_deleted then add_series(job, ValueKind.CHECKPOINT, header.last, '') end
  local output = output_headers.parse(job.id, redis.call('HGET', Key.steps, output_headers.header_field(job.id)))
  if output and output.sequence == RunRecord.unpadded_sequence(job.run) then
    add_series(job, ValueKind.LIVE_OUTPUT, output.chunk_count, ' ' .. output.sequence)
  end
end

-- Takes a finished, unarchived job. Returns nil if it is corrupt. `values` has pairs of a `ValueName` and a value.
-- The first value is the whole definition, because cutting the input out of it would copy the input.
-- A large definition or output is replaced by its size. With `skips_large`, the result is nil for such a job.
local function read(id, run, skips_large)
  local definition_size = size_if_large(Key.definitions, id)
  local output_size = is_in_use[ValueKind.OUTPUT] and size_if_large(Key.outputs, id)
  if skips_large and (definition_size or output_size) then return nil end
  local job = { id = id, run = run, values = {}, head_bytes = 0, bytes = 0 }
  if definition_size then
    add_size(job, ValueKind.INPUT, definition_size)
  else
    local definition = redis.call('HGET', Key.definitions, id)
    local head = definition and Definition.without_payload(definition)
    if not head then return nil end
    job.values, job.head_bytes, job.bytes = { ValueKind.INPUT, definition }, #head, #definition - #head
  end
  if output_size then
    add_size(job, ValueKind.OUTPUT, output_size)
  elseif is_in_use[ValueKind.OUTPUT] then
    add_value(job, ValueKind.OUTPUT)
  end
  for _, kind in ipairs(OTHER_SINGLE_KINDS) do
    if is_in_use[kind] and add_value(job, kind) and kind == ValueKind.ATTEMPTS then add_later_attempts(job) end
  end
  if is_in_use[ValueKind.CHECKPOINT] then add_steps(job) end
  return job
end

return { locate = locate, read = read, size_if_plain = size_if_plain }
