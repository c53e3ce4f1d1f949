--! keys: meta defs run scheduled retrying leases failures terms outputs progress history dedupe
--! args: values ...
--! flags: no-writes
--! returns: per id, nil or: definition, run, set (s scheduled, w retrying, q neither), due time there, lease expiry, failure, terms, output, progress, attempts, number of attempts after the first ones, 1 if the queue has dependencies, the job that it is a follow-up of
-- Reads jobs. `values` selects the detail: 1 includes payload and output, 0 omits them, and h omits them but includes
-- the attempt history.
--@include lib/never
local NEWEST_ATTEMPTS = 50
-- Returns the attempts in order. See jobs/ack/attempt_history.lua for the layout.
local function attempts_of(id)
  local text, count = redis.call('HGET', history, id) or '', tonumber(redis.call('HGET', history, id .. '#') or 0)
  local fields = {}
  for place = math.max(0, count - NEWEST_ATTEMPTS), count - 1 do fields[#fields + 1] = id .. '#' .. place % NEWEST_ATTEMPTS end
  if #fields > 0 then text = text .. table.concat(redis.call('HMGET', history, unpack(fields))) end
  return text, count
end
-- Returns the owner of the key for which a waiting job is the follow-up. See deduplication/key_holders.lua.
local function followed_by(id)
  local field = redis.call('HGET', dedupe, id)
  local owner = field and string.match(redis.call('HGET', dedupe, field) or '', '^%S+')
  return owner ~= id and owner or false
end
local found, has_dependencies = {}, values == '1' and redis.call('HEXISTS', meta, 'linked')
for at = args_read + 1, #ARGV do
  local id = ARGV[at]
  local def = redis.call('HGET', defs, id)
  if def then
    -- The definition starts with `<created 13> <sequence 14> <priority>`.
    local sequence, priority = string.sub(def, 15, 28), string.match(def, '^(%-?%d+) ', 30) or ''
    local member = sequence .. priority .. ':' .. id
    local due = redis.call('ZSCORE', scheduled, member)
    local retry = not due and redis.call('ZSCORE', retrying, member)
    -- The payload follows the first three lines of the definition.
    if values ~= '1' then def = string.match(def, '^[^\n]*\n[^\n]*\n[^\n]*\n') end
    local attempts, count = '', 0
    if values == 'h' then attempts, count = attempts_of(id) end
    found[#found + 1] = {
      def, redis.call('HGET', run, id), due and 's' or retry and 'w' or 'q', due or retry or '', redis.call('ZSCORE', leases, id),
      redis.call('HGET', failures, id), redis.call('HGET', terms, id),
      values == '1' and redis.call('HGET', outputs, id), redis.call('HGET', progress, id), attempts, count,
      has_dependencies, due == NEVER and followed_by(id),
    }
  else
    found[#found + 1] = false
  end
end
return found
