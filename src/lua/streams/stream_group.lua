--! keys: meta events positions
--! args: group join seen_join from ...4
--! flags: allow-oom
--! returns: now, last and first offset, the group's position and crash record, and a letter per change (d done, h
--!   leased by another, l lease lost, b out of range); or only the stored join number if it differs from `join`
-- Applies changes to a consumer group's position in a stream partition, in order. A position is stored as `join offset
-- epoch leased_until holder`, where `join` is the number that the group got when it joined the stream.
--
-- Each change has four arguments: kind, expected epoch (or empty), number and holder. The kinds are:
-- - hold: acquires or renews the lease for `number` milliseconds;
-- - free: releases the lease;
-- - seek: moves to the offset `number`, or to `start` or `end`, and revokes the lease;
-- - record: stores the fourth argument as the crash record;
-- - any other kind acknowledges the events up to the offset `number`.
--
-- If `from` is set (s for the start, e for the end), a group without a position joins first. A position with a later
-- join number is taken over only if that number is `seen_join`: the caller saw it and did not find it in the stream's
-- record, so the record was lost. The offset is capped at the end of the partition, in case events were lost.
--
-- The crash record is a separate field, `join text`, so that release 0.2.0 neither reads nor overwrites it.
--@include lib/now
local end_offset, latest_join = unpack(redis.call('HMGET', meta, 'end', 'joins'))
local last_offset = tonumber(end_offset or 0)
local pruned_through = last_offset - redis.call('XLEN', events)
local crash_field = group .. '\ncrashes'
local stored_position, stored_crashes = unpack(redis.call('HMGET', positions, group, crash_field))
local crashes = stored_crashes
local stored_join, offset, epoch, leased_until, holder =
  string.match(stored_position or '', '^(%d+) (%d+) (%d+) (%d+) (.*)$')
if stored_join ~= join then
  local is_stored_join_later = tonumber(stored_join or 0) > tonumber(join)
  if from == '' or (is_stored_join_later and stored_join ~= seen_join) then return { stored_join or '' } end
  if not is_stored_join_later then
    offset = from == 's' and pruned_through or last_offset
    leased_until, holder = 0, ''
  end
end
offset, epoch, leased_until = math.min(tonumber(offset), last_offset), tonumber(epoch or 0), tonumber(leased_until)

local function next_epoch()
  return math.max(epoch + 1, now_us)
end

local function acquire_lease(expected_epoch, lease_ms, new_holder)
  local is_same_holder = holder == new_holder
  if expected_epoch ~= '' and not (is_same_holder and tonumber(expected_epoch) == epoch) then return 'l' end
  if not is_same_holder and holder ~= '' and leased_until > now then return 'h' end
  if not is_same_holder then epoch = next_epoch() end
  holder, leased_until = new_holder, now + lease_ms
  return 'd'
end

local function seek(target)
  if target == 'start' then
    target = pruned_through
  elseif target == 'end' then
    target = last_offset
  else
    target = tonumber(target)
  end
  if target < 0 or target > last_offset then return 'b' end
  offset, epoch, holder, crashes = target, next_epoch(), '', false
  return 'd'
end

local function apply_change(kind, expected_epoch, number, new_holder)
  if kind == 'hold' then return acquire_lease(expected_epoch, number, new_holder) end
  if kind == 'seek' then return seek(number) end
  -- @guard redis-stream-ack-checks-epoch
  if expected_epoch ~= '' and tonumber(expected_epoch) ~= epoch then return 'l' end
  if kind == 'free' then
    holder = ''
    return 'd'
  end
  if kind == 'record' then
    crashes = new_holder ~= '' and join .. ' ' .. new_holder
    return 'd'
  end
  if expected_epoch == '' and holder ~= '' and leased_until > now then return 'h' end
  if tonumber(number) < 0 or tonumber(number) > last_offset then return 'b' end
  offset = math.max(offset, tonumber(number))
  return 'd'
end

local letters = ''
for arg_index = args_read + 1, #ARGV, 4 do
  letters = letters .. apply_change(unpack(ARGV, arg_index, arg_index + 3))
end
local position = string.format('%s %.0f %.0f %.0f %s', join, offset, epoch, leased_until, holder)
if position ~= stored_position then redis.call('HSET', positions, group, position) end
if crashes and crashes ~= stored_crashes then redis.call('HSET', positions, crash_field, crashes) end
if stored_crashes and not crashes then redis.call('HDEL', positions, crash_field) end
if tonumber(join) > tonumber(latest_join or 0) then redis.call('HSET', meta, 'joins', join) end
return { now_text, last_offset, pruned_through + 1, { position, crashes }, letters }
