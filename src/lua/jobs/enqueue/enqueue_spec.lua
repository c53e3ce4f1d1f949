-- Decodes the spec of a new job: `<priority> <run_at> <delay_ms> <deadline> <idempotency key>`, where all but the
-- priority may be empty. A job with a concurrency key has the prefix `@<bytes> <concurrency key> `. An empty spec means
-- all defaults. `packSpec` in backends/redis/jobs/definition.ts encodes it.
local SPEC = '^(%-?%d+) (%-?%d*) (%d*) (%-?%d*) (.*)$'
local DEFAULT_SPEC = '0    '
-- The commands whose permissions an enqueue checks before it writes.
local ENQUEUE_COMMANDS = { 'RPUSH', 'HSET', 'ZADD' }

-- Returns the job that owns an idempotency key. A job that was deleted by hand no longer owns its key.
local function idempotency_owner(idempotency_key)
  local id = redis.call('HGET', Key.idempotency_owners, idempotency_key)
  return id and redis.call('HEXISTS', Key.definitions, id) == 1 and id
end

-- Raises an error for an invalid spec.
local function parse_spec(spec)
  local concurrency_key, fields = '', spec
  local key_bytes, key_start = string.match(spec, '^@(%d+) ()')
  if key_bytes then
    concurrency_key = string.sub(spec, key_start, key_start + key_bytes - 1)
    fields = string.sub(spec, key_start + key_bytes + 1)
  end
  local priority, run_at, delay, deadline, idempotency_key = string.match(fields == '' and DEFAULT_SPEC or fields, SPEC)
  if not priority or deadline == '-' or run_at == '-' then error({ err = 'HOLDFAST_ARGUMENTS job_enqueue' }) end
  return {
    priority = priority,
    run_at = run_at,
    delay = delay,
    deadline = deadline,
    idempotency_key = idempotency_key,
    concurrency_key = concurrency_key,
  }
end
