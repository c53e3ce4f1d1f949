-- Closes or opens one queue or stream partition for `holdfast move`. Most scripts check `Key.closed`. Closing also
-- makes four fields invalid that enqueues, claims, updates and publishes read before they write. That saves the
-- most frequent scripts a command. A queue has two layouts: its plain keys and its topic keys.
--
--! keys: closed move_version
--! keys per layout: meta leases step_index closed_step_index
--! args:
--!   version  as move_mark.lua has returned it
--!   text     the text of the mark, or empty to open
--! returns: 1, or 0 if a later change has been applied
--! flags: allow-oom

local permissions = require('lib/permissions')
local blocked_keys = require('move/blocked_keys')

local FIRST_LAYOUT_KEY, KEYS_PER_LAYOUT = 3, 4
local VERSION_TTL_MS = 7 * 24 * 3600 * 1000 -- outlasts a stalled command

local is_closing, was_closed = text ~= '', redis.call('EXISTS', Key.closed) == 1

local function set_field(hash, field, value)
  if value == '' or value == '0' then return redis.call('HDEL', hash, field) end
  redis.call('HSET', hash, field, value)
end

local function apply(hash, leases, step_index, closed_step_index)
  -- The index is read before a signal is stored. A running job needs it for its checkpoints, and makes
  -- the move open the store again. No lease begins or ends while the queue is closed.
  if is_closing ~= was_closed and redis.call('EXISTS', leases) == 0 then
    blocked_keys.set_blocked(step_index, closed_step_index, is_closing)
  end
  local sequence, awaited_until = unpack(redis.call('HMGET', hash, Meta.SEQUENCE, StreamMeta.AWAITED_UNTIL))
  local prefix, offset = '', 0
  if is_closing then
    prefix, offset = Closed.COUNT_PREFIX, Closed.SEQUENCE_OFFSET
    set_field(hash, StreamMeta.AWAITED_UNTIL, Closed.TEXT)
  elseif awaited_until == Closed.TEXT then
    set_field(hash, StreamMeta.AWAITED_UNTIL, '')
  end
  local counter = tonumber(sequence or 0)
  if counter then set_field(hash, Meta.SEQUENCE, Format.integer(counter % Closed.SEQUENCE_OFFSET - offset)) end
  for _, field in ipairs({ Meta.ORPHAN_COUNT, Meta.PLACEHOLDER_COUNT }) do
    local count = redis.call('HGET', hash, field) or ''
    set_field(hash, field, prefix .. (Closed.original(count) or count))
  end
end

if tonumber(redis.call('GET', Key.move_version) or 0) > tonumber(version) then return 0 end
for first_key = FIRST_LAYOUT_KEY, #KEYS, KEYS_PER_LAYOUT do
  AssertType.hash(KEYS[first_key])
end
permissions.check(Key.closed, { 'SET', 'DEL', 'HSET', 'HDEL' })

for first_key = FIRST_LAYOUT_KEY, #KEYS, KEYS_PER_LAYOUT do
  apply(unpack(KEYS, first_key, first_key + KEYS_PER_LAYOUT - 1))
end
redis.call('SET', Key.move_version, version, 'PX', VERSION_TTL_MS)
if text == '' then
  redis.call('DEL', Key.closed)
else
  redis.call('SET', Key.closed, text)
end
return 1
