-- Raises the retention of a job that finishes without its worker to the age that the worker has recorded.
-- `atLeastOwnerAge` in backends/shared/retention.ts has the same rule.

local owner_ages = require('maintenance/owner_ages')

local owners -- read once per call

-- `finish_kind` is `dead`, `cancelled`, or `cancel_call` for a cancellation by job_cancel.lua.
local function raise(id, finish_kind, age_ms)
  if age_ms == Retention.FOREVER then return age_ms end
  owners = owners or owner_ages.parse(redis.call('HGET', Key.meta, Meta.OWNER_AGES) or '')
  if not next(owners) then return age_ms end
  local definition = redis.call('HGET', Key.definitions, id) or ''
  local owner = owners[Definition.job_type(definition) or ''] or owners['']
  if not owner or (finish_kind == 'cancel_call' and owner.is_cancelled_set ~= Flag.ON) then return age_ms end
  local owner_ms = finish_kind == 'dead' and owner.dead_ms or owner.cancelled_ms
  return (owner_ms == Retention.FOREVER or tonumber(owner_ms) > tonumber(age_ms)) and owner_ms or age_ms
end

return { raise = raise }
