-- Decodes the spec of a new job: `<priority> <run_at> <delay_ms> <deadline> <idempotency key>`, where all but the
-- priority may be empty. A job with a concurrency key has the prefix `@<bytes> <concurrency key> `. An empty spec means
-- all defaults. `packSpec` in backends/redis/jobs/definition.ts encodes it.
local SPEC = '^(%-?%d+) (%-?%d*) (%d*) (%-?%d*) (.*)$'
-- Sequences have 14 digits.
local SEQUENCE_MAX = 99999999999999
local ENQUEUE_COMMANDS = { 'RPUSH', 'HSET', 'ZADD' }

-- Returns the job that owns an idempotency key. A job that was deleted by hand no longer owns its key.
local function owner_of(name)
  local id = redis.call('HGET', idempotency, name)
  return id and redis.call('HEXISTS', defs, id) == 1 and id
end

--@if deduplication
--@include deduplication/rule_spec
--@end
-- Raises an error for an invalid spec.
local function parse_spec(spec)
  local rule = nil
--@if deduplication
  rule, spec = split_rule(spec)
  if spec == '' then
    return { priority = '0', run_at = '', delay = '', deadline = '', name = '', shared = '', rule = rule, is_default = true }
  end
--@end
  local shared, rest = '', spec
  local bytes, from = string.match(spec, '^@(%d+) ()')
  if bytes then shared, rest = string.sub(spec, from, from + bytes - 1), string.sub(spec, from + bytes + 1) end
  local priority, run_at, delay, deadline, name = string.match(rest == '' and '0    ' or rest, SPEC)
  if not priority or deadline == '-' or run_at == '-' then error({ err = 'HOLDFAST_ARGUMENTS job_enqueue' }) end
  return { priority = priority, run_at = run_at, delay = delay, deadline = deadline, name = name, shared = shared, rule = rule }
end
