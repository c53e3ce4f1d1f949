-- Reads jobs with all of their records.
--
--! keys: meta definitions runs scheduled retrying leases failures retry_settings outputs progress history dedupe
--! args:
--!   detail  a `ReadDetail`
--! args per job:
--!   id
--! returns: per job, nil if it does not exist, or the row at the end of this script
--! flags: no-writes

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
  local field = redis.call('HGET', Key.dedupe, id)
  local owner = field and Holders.owner(redis.call('HGET', Key.dedupe, field) or '')
  return owner ~= id and owner or false
end

local reply = {}
local has_dependencies = detail == ReadDetail.VALUES and redis.call('HEXISTS', Key.meta, Meta.HAS_DEPENDENCIES)
for arg_index = args_read + 1, #ARGV do
  local id = ARGV[arg_index]
  local definition = redis.call('HGET', Key.definitions, id)
  if definition then
    local sequence, priority = Definition.sequence(definition), Definition.priority_at_offset(definition) or ''
    local member = Delayed.member(sequence, priority, id)
    local scheduled_at = redis.call('ZSCORE', Key.scheduled, member)
    local retry_at = not scheduled_at and redis.call('ZSCORE', Key.retrying, member)
    local waiting_state = StateCode.QUEUED
    if scheduled_at then
      waiting_state = StateCode.SCHEDULED
    elseif retry_at then
      waiting_state = StateCode.RETRYING
    end
    if detail ~= ReadDetail.VALUES then definition = Definition.without_payload(definition) end
    local attempts, ring_count = '', 0
    if detail == ReadDetail.HISTORY then
      attempts, ring_count = read_attempts(id)
    end
    reply[#reply + 1] = {
      definition,
      redis.call('HGET', Key.runs, id),
      waiting_state, -- a `StateCode`, which applies unless the job is running or finished
      scheduled_at or retry_at or '', -- the due time
      redis.call('ZSCORE', Key.leases, id), -- the lease expiry
      redis.call('HGET', Key.failures, id),
      redis.call('HGET', Key.retry_settings, id),
      detail == ReadDetail.VALUES and redis.call('HGET', Key.outputs, id),
      redis.call('HGET', Key.progress, id),
      attempts,
      ring_count,
      has_dependencies, -- 1 if the queue has dependencies
      scheduled_at == Time.NEVER and deduplication_key_owner(id),
    }
  else
    reply[#reply + 1] = false
  end
end
return reply
