-- The records of deduplication keys. Up to two jobs hold a unique or debounce key: the owner, and a follow-up. The
-- follow-up is a debounced job that arrived when the owner could no longer be replaced, and waits for it to finish.
--
-- The fields of the `dedupe` hash:
-- - `u\n<type>\n<key>` holds `<owner> <kind> <follow-up or empty> <senders>`. The kind is u (unique) or d (debounce),
--   for the option that created the owner. A sender is a client that enqueued debounced jobs. Its entry is its name of
--   8 characters, the last job id that was applied from it, and a space. The least recent sender comes first.
-- - `<id>` names that field for an owner or a follow-up, so that the job can free its key.
-- - `t\n<type>\n<key>` holds an open throttle period: `<end> <id>`. `throttles` indexes these fields by their end.
local KIND_DEBOUNCE = 'd'

local function parse_holders(text)
  local owner, kind, follow_up, senders = string.match(text or '', '^(%S+) ([ud]) (%S*) (.*)$')
  return owner and { owner = owner, kind = kind, follow_up = follow_up, senders = senders }
end

local function format_holders(holders)
  return holders.owner .. ' ' .. holders.kind .. ' ' .. holders.follow_up .. ' ' .. holders.senders
end

-- Returns the job whose throttle period is still open, or nil.
local function throttled_by(text)
  local ends_at, id = string.match(text or '', '^(%d+) (.+)$')
  return ends_at and tonumber(ends_at) > now and id or nil
end

-- A job holds no key if it was deleted by hand, or finished by a release that does not know these keys. A caller that
-- has read the job's `run` record passes it as `run_text` (false if there is none).
local function is_unfinished(id, run_text)
  if run_text == nil then run_text = redis.call('HGET', run, id) end
  -- The finished states are C (completed), K (cancelled) and D (dead).
  if run_text and string.find(run_text, '^[CKD]') then return false end
  return redis.call('HEXISTS', defs, id) == 1
end
