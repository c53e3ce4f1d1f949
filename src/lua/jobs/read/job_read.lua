--! keys: meta defs run scheduled retrying leases failures terms outputs progress history dedupe
--! args: detail ...
--! flags: no-writes
--! returns: per id, nil or: definition, run, set (s scheduled, w retrying, q neither), due time there, lease expiry,
--!   failure, terms, output, progress, attempts, number of attempts after the first ones, 1 if the queue has
--!   dependencies, the job that it is a follow-up of
-- Reads jobs. `detail` selects the detail: 1 includes payload and output, 0 omits them, and h omits them but includes
-- the attempt history.
--@include lib/never
local NEWEST_ATTEMPTS = 50
-- Returns the attempts in order. See jobs/ack/attempt_history.lua for the layout.
local function read_attempts(id)
  local text, ring_count = redis.call('HGET', history, id) or '', tonumber(redis.call('HGET', history, id .. '#') or 0)
  local fields = {}
  for attempt = math.max(0, ring_count - NEWEST_ATTEMPTS), ring_count - 1 do
    fields[#fields + 1] = id .. '#' .. attempt % NEWEST_ATTEMPTS
  end
  if #fields > 0 then text = text .. table.concat(redis.call('HMGET', history, unpack(fields))) end
  return text, ring_count
end
-- Returns the owner of the key for which a waiting job is the follow-up. See deduplication/key_holders.lua.
local function deduplication_key_owner(id)
  local field = redis.call('HGET', dedupe, id)
  local owner = field and string.match(redis.call('HGET', dedupe, field) or '', '^%S+')
  return owner ~= id and owner or false
end
local reply, has_dependencies = {}, detail == '1' and redis.call('HEXISTS', meta, 'linked')
for arg_index = args_read + 1, #ARGV do
  local id = ARGV[arg_index]
  local def = redis.call('HGET', defs, id)
  if def then
    -- The definition starts with `<created 13> <sequence 14> <priority>`.
    local sequence, priority = string.sub(def, 15, 28), string.match(def, '^(%-?%d+) ', 30) or ''
    local member = sequence .. priority .. ':' .. id
    local scheduled_at = redis.call('ZSCORE', scheduled, member)
    local retry_at = not scheduled_at and redis.call('ZSCORE', retrying, member)
    local set_letter = 'q'
    if scheduled_at then
      set_letter = 's'
    elseif retry_at then
      set_letter = 'w'
    end
    -- The payload follows the first three lines of the definition.
    if detail ~= '1' then def = string.match(def, '^[^\n]*\n[^\n]*\n[^\n]*\n') end
    local attempts, ring_count = '', 0
    if detail == 'h' then
      attempts, ring_count = read_attempts(id)
    end
    reply[#reply + 1] = {
      def,
      redis.call('HGET', run, id),
      set_letter,
      scheduled_at or retry_at or '',
      redis.call('ZSCORE', leases, id),
      redis.call('HGET', failures, id),
      redis.call('HGET', terms, id),
      detail == '1' and redis.call('HGET', outputs, id),
      redis.call('HGET', progress, id),
      attempts,
      ring_count,
      has_dependencies,
      scheduled_at == NEVER and deduplication_key_owner(id),
    }
  else
    reply[#reply + 1] = false
  end
end
return reply
