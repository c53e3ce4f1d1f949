-- Applies changes to a consumer group's position in a stream partition, in order.
-- One consumer at a time, the holder, leases the position. The lease's epoch is a fencing token, which increases with
-- each new holder. A join number tells a group from an earlier group with the same name.
--
--! keys: meta events positions
--! args:
--!   group
--!   join       the number that the group got when it joined the stream
--!   seen_join  a later join number that the caller saw here but not in the stream's record, or empty
--!   from       a `StartFrom` to create the position if it is missing, or empty
--! args per change:
--!   kind            a `GroupAction`
--!   expected_epoch  the epoch of the caller's lease, or empty
--!   number          for LEASE, the duration in ms. For ACK, an offset. For SEEK, an offset, `start` or `end`
--!   text            for LEASE, the holder. For SET_CRASHES, the crash record or empty
--! returns: only the stored join number if the position belongs to another join, or else
--!   now           the server's time
--!   last_offset   the newest event
--!   first_offset  the oldest retained event
--!   records       the `GroupPosition` and the crash record
--!   codes         a `GroupCode` per change
--! flags: allow-oom
--@include lib/now

local end_offset, latest_join = unpack(redis.call('HMGET', Key.meta, StreamMeta.LAST_OFFSET, StreamMeta.LATEST_JOIN))
local last_offset = tonumber(end_offset or 0)
local pruned_through = last_offset - redis.call('XLEN', Key.events)
local crash_field = group .. GroupPosition.CRASHES_SUFFIX
local stored_position, stored_crashes = unpack(redis.call('HMGET', Key.positions, group, crash_field))
local crashes = stored_crashes
local stored_join, offset, epoch, leased_until, holder = GroupPosition.fields(stored_position or '')

-- Join if necessary. A later join is taken over only if it is `seen_join`, which means that the stream's record was
-- lost.
if stored_join ~= join then
  local is_stored_join_later = tonumber(stored_join or 0) > tonumber(join)
  if from == '' or (is_stored_join_later and stored_join ~= seen_join) then return { stored_join or '' } end
  if not is_stored_join_later then
    offset = from == StartFrom.START and pruned_through or last_offset
    leased_until, holder = 0, ''
  end
end
-- The offset is capped at the end of the partition, in case events were lost.
offset, epoch, leased_until = math.min(tonumber(offset), last_offset), tonumber(epoch or 0), tonumber(leased_until)

local function next_epoch()
  return math.max(epoch + 1, now_us)
end

local function acquire_lease(expected_epoch, lease_ms, new_holder)
  local is_same_holder = holder == new_holder
  if expected_epoch ~= '' and not (is_same_holder and tonumber(expected_epoch) == epoch) then
    return GroupCode.LEASE_LOST
  end
  if not is_same_holder and holder ~= '' and leased_until > now then return GroupCode.LEASED_BY_OTHER end
  if not is_same_holder then epoch = next_epoch() end
  holder, leased_until = new_holder, now + lease_ms
  return GroupCode.DONE
end

-- Moving the position revokes the lease.
local function seek(target)
  if target == 'start' then
    target = pruned_through
  elseif target == 'end' then
    target = last_offset
  else
    target = tonumber(target)
  end
  if target < 0 or target > last_offset then return GroupCode.OUT_OF_RANGE end
  offset, epoch, holder, crashes = target, next_epoch(), '', false
  return GroupCode.DONE
end

local function apply_change(kind, expected_epoch, number, text)
  if kind == GroupAction.LEASE then return acquire_lease(expected_epoch, number, text) end
  if kind == GroupAction.SEEK then return seek(number) end
  -- @guard redis-stream-ack-checks-epoch
  if expected_epoch ~= '' and tonumber(expected_epoch) ~= epoch then return GroupCode.LEASE_LOST end
  if kind == GroupAction.RELEASE then
    holder = ''
    return GroupCode.DONE
  end
  if kind == GroupAction.SET_CRASHES then
    crashes = text ~= '' and join .. ' ' .. text
    return GroupCode.DONE
  end
  -- The remaining kind is `GroupAction.ACK`.
  if expected_epoch == '' and holder ~= '' and leased_until > now then return GroupCode.LEASED_BY_OTHER end
  if tonumber(number) < 0 or tonumber(number) > last_offset then return GroupCode.OUT_OF_RANGE end
  offset = math.max(offset, tonumber(number))
  return GroupCode.DONE
end

local codes = ''
for arg_index = args_read + 1, #ARGV, 4 do
  codes = codes .. apply_change(unpack(ARGV, arg_index, arg_index + 3))
end
local position = string.format('%s %.0f %.0f %.0f %s', join, offset, epoch, leased_until, holder)
if position ~= stored_position then redis.call('HSET', Key.positions, group, position) end
if crashes and crashes ~= stored_crashes then redis.call('HSET', Key.positions, crash_field, crashes) end
if stored_crashes and not crashes then redis.call('HDEL', Key.positions, crash_field) end
if tonumber(join) > tonumber(latest_join or 0) then redis.call('HSET', Key.meta, StreamMeta.LATEST_JOIN, join) end
return { now_text, last_offset, pruned_through + 1, { position, crashes }, codes }
