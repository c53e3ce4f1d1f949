--@include sound_claim
--@include unlinked
-- Looks at every key of a lane before anything is written. Keys that are not there, as most of them usually are, cost one command together.
local ENDED_HASHES = { idempotency, keyed, failures, terms, history, outputs, progress, logs, concurrency, steps }
local ENDED_SETS = { completed, cancelled, dlq, keep, keep_outputs, parked, stepped }

local function check_each(command, keys)
  if redis.call('EXISTS', unpack(keys)) == 0 then return end
  for _, key in ipairs(keys) do redis.call(command, key) end
end

local function check_keys()
  redis.call('HLEN', defs)
  redis.call('LLEN', fifo)
  check_each('HLEN', ENDED_HASHES)
  check_each('ZCARD', ENDED_SETS)
  local paused, removed, limits, waited, has_links = check_claim_keys()
  if has_links then meet_links() end
  return paused, removed, limits, waited
end
