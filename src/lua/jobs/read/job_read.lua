-- Reads jobs with all of their records.
--
--! keys: meta definitions runs scheduled retrying leases failures retry_settings outputs progress history dedupe steps
--! args:
--!   detail     a `ReadDetail`: VALUES adds the payload and output, and HISTORY adds the attempts
--!   bytes_max  a larger payload or output is omitted. Empty for no limit
--! args per job:
--!   id
--! returns: per job that was read, nil if it does not exist, or the row that `read_job` builds
--! flags: no-writes

local checkpoint_headers = require('steps/checkpoint_headers')

bytes_max = tonumber(bytes_max) or math.huge
-- Redis serves no other client meanwhile, so the script stops after this much. The caller asks again for the rest.
local bytes_left = 1024 * 1024

-- Returns the job's attempts in order, and how many were ever written to the ring. The first attempts share one field.
-- Later ones go to a ring of fields, in which the newest overwrites the oldest (see `History`).
local function read_attempts(id)
  local text = redis.call('HGET', Key.history, id) or ''
  local ring_count = tonumber(redis.call('HGET', Key.history, History.counter_field(id)) or 0)
  local fields = {}
  for attempt = math.max(0, ring_count - History.RING_SIZE), ring_count - 1 do
    fields[#fields + 1] = History.ring_field(id, attempt)
  end
  if #fields > 0 then text = text .. table.concat(redis.call('HMGET', Key.history, unpack(fields))) end
  return text, ring_count
end

-- Returns the job that must finish before this debounced job gets its deduplication key, or false.
local function deduplication_key_owner(id)
  -- `Key.dedupe` maps a job's id to the field of its key, and that field to the jobs that hold the key.
  local field = redis.call('HGET', Key.dedupe, id)
  local owner = field and Holders.owner(redis.call('HGET', Key.dedupe, field) or '')
  return owner ~= id and owner or false
end

-- Returns the `StateCode` and due time that apply unless the job is running or finished.
local function read_waiting_state(id, definition)
  local member = Delayed.member(Definition.sequence(definition), (Definition.priority_at_offset(definition) or ''), id)
  local scheduled_at = redis.call('ZSCORE', Key.scheduled, member)
  if scheduled_at then return StateCode.SCHEDULED, scheduled_at end
  local retry_at = redis.call('ZSCORE', Key.retrying, member)
  if retry_at then return StateCode.RETRYING, retry_at end
  return StateCode.QUEUED, ''
end

-- Returns the signal names that wake a scheduled job. A deleted header belongs to an earlier job with the same id.
local function read_awaited_names(id)
  local header = checkpoint_headers.read(id)
  return not header.is_deleted and header.awaited_names
end

-- A value that is missing or was not requested is false, which reaches the client as nil.
local function read_job(id, queue_has_dependencies)
  local definition = redis.call('HGET', Key.definitions, id)
  if not definition then return false end
  local run = redis.call('HGET', Key.runs, id)
  -- A finished job has no due time and no lease.
  local is_unfinished = not RunRecord.is_finished(run or '')
  local waiting_state, due_at = StateCode.QUEUED, ''
  if is_unfinished then
    waiting_state, due_at = read_waiting_state(id, definition)
  end
  local attempts, ring_count = '', 0
  if detail == ReadDetail.HISTORY then
    attempts, ring_count = read_attempts(id)
  end
  local output = detail == ReadDetail.VALUES and redis.call('HGET', Key.outputs, id)
  bytes_left = bytes_left - #definition - #(output or '')
  local omits_payload, omits_output = #definition > bytes_max, output and #output > bytes_max
  local with_payload = detail == ReadDetail.VALUES and not omits_payload
  return {
    -- The client reports an empty definition as corrupt.
    with_payload and definition or Definition.without_payload(definition) or '',
    run,
    waiting_state,
    due_at,
    is_unfinished and redis.call('ZSCORE', Key.leases, id), -- the lease expiry
    redis.call('HGET', Key.failures, id),
    redis.call('HGET', Key.retry_settings, id),
    not omits_output and output,
    redis.call('HGET', Key.progress, id),
    attempts,
    ring_count,
    queue_has_dependencies,
    due_at == Time.NEVER and deduplication_key_owner(id), -- a job that waits for another job is due NEVER
    omits_payload or omits_output,
    waiting_state == StateCode.SCHEDULED and read_awaited_names(id),
  }
end

local has_dependencies = detail == ReadDetail.VALUES and redis.call('HEXISTS', Key.meta, Meta.HAS_DEPENDENCIES)
local rows = {}
for arg_index = args_read + 1, #ARGV do
  table.insert(rows, read_job(ARGV[arg_index], has_dependencies))
  if bytes_left <= 0 then break end
end
return rows
