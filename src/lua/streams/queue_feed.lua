-- Enables or disables the job event feed for a queue. Only the dependency variants of scripts write events for finished
-- jobs, so a queue with the feed is also marked as having dependencies.
--
--! keys: meta parents blocked_children
--! args:
--!   is_enabled    a `Flag`
--!   record_moves  a `Flag`: whether to record every state change. It may be UNCHANGED
--! returns: 1
--! flags: allow-oom
--@include lib/permissions

-- A flag in the sequence counter says whether state changes are recorded (see `Sequence`).
local is_recording_moves = (tonumber(redis.call('HGET', Key.meta, Meta.SEQUENCE)) or 0) >= Sequence.FEED_MOVES_FLAG
if record_moves ~= Flag.UNCHANGED and (record_moves == Flag.ON) ~= is_recording_moves then
  check_permissions(Key.meta, MOVE_COMMANDS)
  redis.call(
    'HINCRBY', Key.meta, Meta.SEQUENCE,
    record_moves == Flag.ON and Sequence.FEED_MOVES_FLAG or -Sequence.FEED_MOVES_FLAG
  )
end

if is_enabled == Flag.ON then
  redis.call('HSET', Key.meta, Meta.HAS_FEED, 1, Meta.HAS_DEPENDENCIES, 1)
else
  redis.call('HDEL', Key.meta, Meta.HAS_FEED)
  if redis.call('EXISTS', Key.parents, Key.blocked_children) == 0 then
    redis.call('HDEL', Key.meta, Meta.HAS_DEPENDENCIES)
  end
end
return 1
