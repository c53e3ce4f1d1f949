--! keys: meta events positions
--! args: group join seen from ...4
--! flags: allow-oom
--! returns: now, last and first offset, the group's position and crash record, and a letter per change (d done, h leased by another, l lease lost, b out of range); or only the stored join number if it differs from `join`
-- Applies changes to a group's position in a partition, in order. Each change has four arguments: kind, epoch, number
-- and holder. A position is stored as `join offset epoch until holder`.
--
-- With `from`, a group without a position joins first. It takes over the position of a later join only if the caller
-- has `seen` that join and did not find it in the namespace, which means that the namespace lost it. The offset is
-- capped at the end of the partition, in case events were lost.
--
-- The crash record is a separate field, `join text`, so that release 0.2.0 neither reads nor overwrites it.
--@include lib/now
local state = redis.call('HMGET', meta, 'end', 'joins')
local last = tonumber(state[1] or 0)
local start = last - redis.call('XLEN', events)
local record_field = group .. '\ncrashes'
local text, stored_record = unpack(redis.call('HMGET', positions, group, record_field))
local record = stored_record
local joined, offset, epoch, leased_until, holder = string.match(text or '', '^(%d+) (%d+) (%d+) (%d+) (.*)$')
if joined ~= join then
  local is_later = tonumber(joined or 0) > tonumber(join)
  if from == '' or is_later and joined ~= seen then return { joined or '' } end
  if not is_later then offset, leased_until, holder = from == 's' and start or last, 0, '' end
end
offset, epoch, leased_until = math.min(tonumber(offset), last), tonumber(epoch or 0), tonumber(leased_until)

local function next_epoch() return math.max(epoch + 1, now_us) end

local function hold(known, lease_ms, who)
  local is_own = holder == who
  if known ~= '' and not (is_own and tonumber(known) == epoch) then return 'l' end
  if not is_own and holder ~= '' and leased_until > now then return 'h' end
  if not is_own then epoch = next_epoch() end
  holder, leased_until = who, now + lease_ms
  return 'd'
end

local function seek(to)
  to = to == 'start' and start or to == 'end' and last or tonumber(to)
  if to < 0 or to > last then return 'b' end
  offset, epoch, holder, record = to, next_epoch(), '', false
  return 'd'
end

local function change(kind, known, number, who)
  if kind == 'hold' then return hold(known, number, who) end
  if kind == 'seek' then return seek(number) end
  -- @guard redis-stream-ack-checks-epoch
  if known ~= '' and tonumber(known) ~= epoch then return 'l' end
  if kind == 'free' then
    holder = ''
    return 'd'
  end
  if kind == 'record' then
    record = who ~= '' and join .. ' ' .. who
    return 'd'
  end
  if known == '' and holder ~= '' and leased_until > now then return 'h' end
  if tonumber(number) < 0 or tonumber(number) > last then return 'b' end
  offset = math.max(offset, tonumber(number))
  return 'd'
end

local letters = ''
for at = args_read + 1, #ARGV, 4 do letters = letters .. change(unpack(ARGV, at, at + 3)) end
local where = string.format('%s %.0f %.0f %.0f %s', join, offset, epoch, leased_until, holder)
if where ~= text then redis.call('HSET', positions, group, where) end
if record and record ~= stored_record then redis.call('HSET', positions, record_field, record) end
if stored_record and not record then redis.call('HDEL', positions, record_field) end
if tonumber(join) > tonumber(state[2] or 0) then redis.call('HSET', meta, 'joins', join) end
return { now_text, last, start + 1, { where, record }, letters }
