-- The fields of the `dedupe` hash:
-- - `u\n<type>\n<key>` holds the jobs of a unique or debounce key: `<owner> <kind> <follow-up or empty> <senders>`. The
--   kind is u or d, for the option that created the owner. Each sender is its 8 characters and its last applied id,
--   followed by a space. The least recent sender comes first.
-- - `<id>` names that field for an owner or a follow-up, so that the job can free its key.
-- - `t\n<type>\n<key>` holds an open throttle period: `<end> <id>`. `throttles` indexes these fields by their end.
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

-- A job holds no key if it was deleted by hand, or finished by a release that does not know these keys. `text` is
-- its `run` record (false for none), if the caller has read it.
local function is_unfinished(id, text)
  if text == nil then text = redis.call('HGET', run, id) end
  return not (text and string.find(text, '^[CKD]')) and redis.call('HEXISTS', defs, id) == 1
end
